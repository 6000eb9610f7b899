"""Edits of a cluster: pausing, hibernating, resuming and restarting."""

from __future__ import annotations

import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from typing import TYPE_CHECKING

from common.cli.clusters import is_ready, member_pods
from common.cli.errors import CommandError
from common.cli.features.cluster import Cluster
from common.cli.features.values import value
from common.cli.status.state import State, cluster_state, conditions_by_type
from common.cli.terminal import note
from common.control.verdict import HIBERNATED, HIBERNATION_REFUSED, MAINTENANCE_PENDING
from common.kube.errors import Conflict
from common.operations.api import HIBERNATED_ANNOTATION, WINDOWS_ANNOTATION
from common.polling import poll_delay

if TYPE_CHECKING:
    from common.cli.api import Api, Object

POLL_SECONDS = 1.0
MAX_CONFLICTS = 10
_APPLYING_MANAGERS = ("kubectl-client-side-apply", "argocd", "helm")


def restart_patch(cluster: Cluster, time: str) -> Object:
    """Return the merge patch that restarts the pods. Raises CommandError."""
    if not (path := cluster.kind.restart_field):
        raise CommandError(f"triad restart does not support {cluster.application.title}.")
    patch: object = time.replace(":", "") if "labels" in path else time  # a label value cannot contain a colon
    for name in reversed(path):
        patch = {name: patch}
    return {"spec": patch}


def edit(api: Api, cluster: Cluster, changes: Object, *, dry_run: bool = False) -> Cluster:
    """Merge-patch the resource, unless another one has replaced it, and return the result."""
    return _patch(api, cluster, changes, {"uid": cluster.object["metadata"]["uid"]}, dry_run=dry_run)


def _patch(api: Api, cluster: Cluster, changes: Object, precondition: dict[str, str], *, dry_run: bool) -> Cluster:
    patch = {**changes, "metadata": {**changes.get("metadata", {}), **precondition}}
    patched = api.patch(cluster.kind.resource, cluster.namespace, cluster.name, patch, dry_run=dry_run)
    return replace(cluster, object=patched)


def edit_previewed(api: Api, cluster: Cluster, changes: Object) -> Cluster:
    """Merge-patch the resource if its spec is still the one that was previewed. Raises CommandError.

    A precondition can name only the resource version, which a status update changes too.
    """
    previewed = cluster.object["metadata"]
    for _ in range(MAX_CONFLICTS):
        live = _reread(api, cluster)["metadata"]
        if live["generation"] != previewed["generation"]:
            raise CommandError(f"{cluster} was edited after the preview. Nothing was changed; run the command again.")
        with suppress(Conflict):
            return _patch(api, cluster, changes, {"resourceVersion": live["resourceVersion"]}, dry_run=False)
    raise CommandError(f"{cluster} keeps being updated. Nothing was changed; run the command again.")


def _reread(api: Api, cluster: Cluster) -> Object:
    live = api.get(cluster.kind.resource, cluster.namespace, cluster.name)
    if live is None or live["metadata"]["uid"] != cluster.object["metadata"]["uid"]:
        raise CommandError(f"{cluster} was deleted.")
    return live


def is_paused(cluster: Cluster) -> bool:
    """Whether the spec pauses reconciliation."""
    return cluster.spec.get("paused") is True


def pause_patch(cluster: Cluster, *, paused: bool) -> Object:
    """Resuming removes the field, so that no ownership is left to conflict with a later server-side apply."""
    if not cluster.kind.pausable:
        raise CommandError(f"{cluster} cannot be paused, because {cluster.kind.key} has no spec.paused.")
    return {"spec": {"paused": paused or None}}


def _operations(cluster: Cluster) -> str | None:
    """Return `Kind.operations`. This imports the whole operator."""
    return next(kind.operations for kind in cluster.application.operator().kinds if kind.key == cluster.kind.key)


def is_hibernated(cluster: Cluster) -> bool:
    """Whether the resource asks for hibernation."""
    if cluster.spec.get("hibernated") is True:
        return _operations(cluster) == "spec"
    return cluster.annotations.get(HIBERNATED_ANNOTATION, "false") != "false" and _operations(cluster) == "annotations"


def hibernation_patch(cluster: Cluster, *, hibernated: bool) -> Object:
    """Return the merge patch that sets or removes the field, or the annotation that stands in for it."""
    if _operations(cluster) is None:
        raise CommandError(f"{cluster} cannot hibernate, because {cluster.kind.key} is a legacy kind.")
    if _operations(cluster) == "spec":
        return {"spec": {"hibernated": hibernated or None}}
    return {"metadata": {"annotations": {HIBERNATED_ANNOTATION: "true" if hibernated else None}}}


def has_windows(cluster: Cluster) -> bool:
    """Whether the resource has maintenance windows."""
    if _operations(cluster) == "annotations":
        return WINDOWS_ANNOTATION in cluster.annotations
    return _operations(cluster) is not None and bool(cluster.spec.get("maintenanceWindows"))


def require_active(cluster: Cluster, *, may_be_hibernated: bool = False) -> None:
    """Raise CommandError if the cluster is paused or hibernated."""
    if is_paused(cluster) or (is_hibernated(cluster) and not may_be_hibernated):
        state = "paused" if is_paused(cluster) else "hibernated"
        raise CommandError(f"{cluster} is {state}. Run `triad resume {cluster.argument}` first.")


def _field_path(cluster: Cluster, field: str) -> tuple[str, ...]:
    annotated = field == "hibernated" and _operations(cluster) == "annotations"
    return ("metadata", "annotations", HIBERNATED_ANNOTATION) if annotated else ("spec", field)


def field_name(cluster: Cluster, field: str) -> str:
    """Return where `paused` or `hibernated` is set."""
    return ".".join(_field_path(cluster, field))


def applying_tool(cluster: Cluster, field: str) -> str:
    """Return the tool whose manifest sets `paused` or `hibernated`, or an empty string."""
    *parents, last = (f"f:{part}" for part in _field_path(cluster, field))
    for entry in cluster.object["metadata"].get("managedFields", ()):
        applies = entry["operation"] == "Apply" or entry["manager"].startswith(_APPLYING_MANAGERS)
        if applies and last in value(entry, dict, "fieldsV1", *parents):
            return str(entry["manager"])
    return ""


def wait_for_rollout(api: Api, cluster: Cluster, old_pods: set[str], timeout: float) -> None:
    """Report progress until the pods with these UIDs are gone and the cluster has settled. Raises CommandError."""
    reported = ""
    for live, pods, state in _poll(api, cluster, timeout):
        left = old_pods.intersection(pod["metadata"]["uid"] for pod in pods)
        if state.settled and not left:
            return
        pending = conditions_by_type(live).get(MAINTENANCE_PENDING)
        if state.name in ("Rejected", "Paused", "Hibernated"):
            raise CommandError(f"The restart has stopped. {state}")
        if state.settled and pending is not None and pending.status == "True":
            raise CommandError(f"The restart waits for a maintenance window. {pending.message}.")
        if (progress := f"{len(old_pods) - len(left)}/{len(old_pods)} replaced") != reported:
            note(reported := progress)


def wait_for_state(api: Api, cluster: Cluster, reached: Callable[[State], bool], timeout: float) -> None:
    """Wait until the cluster's state is the expected one. Raises CommandError."""
    for live, _, state in _poll(api, cluster, timeout):
        if reached(state):
            return
        hibernation = conditions_by_type(live).get(HIBERNATED)
        if is_hibernated(live) and hibernation is not None and hibernation.reason == HIBERNATION_REFUSED:
            raise CommandError(hibernation.message)
        if state.name == "Rejected":
            raise CommandError(f"The operator does not carry out the edit. {state}")


def _poll(api: Api, cluster: Cluster, timeout: float) -> Iterator[tuple[Cluster, Sequence[Object], State]]:
    """Yield the live resource with its pods and state, until the timeout raises CommandError."""
    started = time.monotonic()
    while True:
        live = replace(cluster, object=_reread(api, cluster))
        pods = member_pods(api, cluster)
        state = cluster_state(live, sum(map(is_ready, pods)))
        yield live, pods, state
        if timeout and time.monotonic() >= started + timeout:
            raise CommandError(f"Timed out; the operator continues. {state}. See `triad why {cluster.argument}`.")
        time.sleep(poll_delay(time.monotonic() - started, POLL_SECONDS))
