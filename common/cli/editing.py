"""Edits of a cluster's spec: pausing, resuming and restarting."""

from __future__ import annotations

import time
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import replace
from typing import TYPE_CHECKING, Any, Protocol

from common.cli.clusters import Cluster, is_ready, member_pods
from common.cli.errors import CommandError
from common.cli.status.state import cluster_state
from common.cli.terminal import note
from common.kube.errors import Conflict

if TYPE_CHECKING:
    from common.cli.api import Api

RESTARTED_AT = "kubectl.kubernetes.io/restartedAt"
"""The pod annotation that `kubectl rollout restart` sets."""
POLL_SECONDS = 1.0
MAX_CONFLICTS = 10
_APPLYING_MANAGERS = ("kubectl-client-side-apply", "argocd", "helm")


class Restart(Protocol):
    """The module `cli.restart` of an application."""

    def restart_patch(self, cluster: Cluster, time: str) -> dict[str, Any]:
        """Return a merge patch of the spec that changes all pod templates, and that a later apply leaves in place."""


def edit_spec(api: Api, cluster: Cluster, spec: Mapping[str, Any], *, dry_run: bool = False) -> Cluster:
    """Merge-patch the spec, unless another resource has replaced this one, and return the result."""
    patch = {"metadata": {"uid": cluster.object["metadata"]["uid"]}, "spec": spec}
    return replace(
        cluster, object=api.patch(cluster.kind.resource, cluster.namespace, cluster.name, patch, dry_run=dry_run)
    )


def edit_previewed_spec(api: Api, cluster: Cluster, spec: Mapping[str, Any]) -> Cluster:
    """Merge-patch the spec if it is still the one that was previewed, and return the result. Raises CommandError.

    A precondition can name only the resource version, which a status update changes too.
    """
    previewed = cluster.object["metadata"]
    for _ in range(MAX_CONFLICTS):
        live = _reread(api, cluster)["metadata"]
        if live["generation"] != previewed["generation"]:
            raise CommandError(f"{cluster} was edited after the preview. Nothing was changed; run the command again.")
        patch = {"metadata": {"resourceVersion": live["resourceVersion"]}, "spec": spec}
        with suppress(Conflict):
            return replace(cluster, object=api.patch(cluster.kind.resource, cluster.namespace, cluster.name, patch))
    raise CommandError(f"{cluster} keeps being updated. Nothing was changed; run the command again.")


def _reread(api: Api, cluster: Cluster) -> dict[str, Any]:
    live = api.get(cluster.kind.resource, cluster.namespace, cluster.name)
    if live is None or live["metadata"]["uid"] != cluster.object["metadata"]["uid"]:
        raise CommandError(f"{cluster} was deleted.")
    return live


def is_paused(cluster: Cluster) -> bool:
    """Whether the spec pauses reconciliation."""
    return cluster.spec.get("paused") is True


def pause_patch(cluster: Cluster, *, paused: bool) -> dict[str, Any]:
    """Resuming removes the field, so that no ownership is left to conflict with a later server-side apply."""
    if not cluster.kind.pausable:
        raise CommandError(f"{cluster} cannot be paused, because {cluster.kind.key} has no spec.paused.")
    return {"paused": paused or None}


def applies_paused(cluster: Cluster) -> str:
    """Return the tool whose manifest sets spec.paused, or an empty string."""
    for entry in cluster.object["metadata"].get("managedFields", ()):
        applies = entry["operation"] == "Apply" or entry["manager"].startswith(_APPLYING_MANAGERS)
        if applies and "f:paused" in entry.get("fieldsV1", {}).get("f:spec", {}):
            return str(entry["manager"])
    return ""


def wait_for_rollout(api: Api, cluster: Cluster, old_pods: set[str], timeout: float) -> None:
    """Report progress until the pods with these UIDs are gone and the cluster has settled. Raises CommandError."""
    deadline, reported = time.monotonic() + timeout, ""
    while True:
        live = _reread(api, cluster)
        pods = member_pods(api, cluster)
        state = cluster_state(replace(cluster, object=live), sum(map(is_ready, pods)))
        left = old_pods.intersection(pod["metadata"]["uid"] for pod in pods)
        if state.settled and not left:
            return
        if state.name in ("Rejected", "Paused"):
            raise CommandError(f"The restart has stopped. {state}")
        if (progress := f"{len(old_pods) - len(left)}/{len(old_pods)} replaced") != reported:
            note(reported := progress)
        if timeout and time.monotonic() >= deadline:
            raise CommandError(f"Timed out; the restart continues. {state}. See `triad why {cluster.argument}`.")
        time.sleep(POLL_SECONDS)
