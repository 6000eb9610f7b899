"""Which version the nodes' pods are made with, and what has to come before another one."""

from __future__ import annotations

from collections.abc import Iterator

from common.control.outcome import step
from common.control.plan import Plan, Reason
from es_operator.api.distribution import DISTRIBUTIONS
from es_operator.api.v1 import ElasticsearchClusterSpec
from es_operator.api.versions import Version, upgrade_error
from es_operator.objects.workloads import image_for_version
from es_operator.observation.cluster import Observation
from es_operator.observation.upgrade import Release, UpgradePrerequisite
from es_operator.rules.remediation import is_stuck_pending
from es_operator.rules.upgrade_checks import UPGRADE_CHECKS, UpgradeBlocker

UPGRADE_REFUSED, DOWNGRADE_REFUSED = "UpgradeRefused", "DowngradeRefused"
UPGRADE_POLL_SECONDS = 30.0  # a look before an upgrade asks every node for its settings


def target_release(observed: Observation) -> Release:
    """The version that is asked for, or the present one while that may not be had (yet).

    Until a node has started on a version, the edit that asked for it can be taken back, or made another one. Whatever
    is held back here, healing and resizing go on.
    """
    desired = observed.version
    assert desired is not None  # noqa: S101 - check_version came first
    requested = Release(version=desired, image=desired_image(observed.hub, desired))
    newest = max(
        (v for v in (observed.newest_started_version, *_starting_versions(observed)) if v is not None), default=None
    )
    if newest is None or desired == newest:
        return requested
    if desired < newest:
        return _blocked_release(observed, newest, Reason(DOWNGRADE_REFUSED, _downgrade_message(observed, newest)))
    # also where nobody knows of a cluster: a node writes its version into its volume before it joins one
    error = upgrade_error(min((*observed.running_versions, newest)), desired)
    if error:
        return _blocked_release(observed, newest, Reason(UPGRADE_REFUSED, f"spec.version: {error}"))
    if not observed.cluster_uuid or _upgrade_started(observed, desired) or desired[:2] == newest[:2]:
        return requested  # another patch release at once: it may be what heals the cluster
    found = next((o for check in UPGRADE_CHECKS if (o := check(observed, desired)) is not None), None)
    return requested if found is None else _blocked_release(observed, newest, *_describe_blocker(found, desired))


def _starting_versions(observed: Observation) -> Iterator[Version | None]:
    """Of pods that are there: no edit reaches them any more, unless they turn out not to start at all.

    During the first start a terminating pod counts too, because its successor may be created before an edit is applied.
    """
    pods = (p for p in observed.pods if not p.leaving or observed.newest_started_version is None)
    return (observed.template_version(p) for p in pods if not (p.started or p.trouble or is_stuck_pending(observed, p)))


def desired_image(hub: ElasticsearchClusterSpec, version: Version) -> str:
    """The image that is asked for, or upstream's."""
    return hub.image or f"{DISTRIBUTIONS[hub.distribution].repository}:{version}"


def prepare_upgrade(observed: Observation) -> Plan | None:
    """Do what comes before the new version."""
    release = target_release(observed)
    return (
        None
        if release.prerequisite is None or release.blocker is None
        else step(release.prerequisite, why=release.blocker.message, requeue_after=UPGRADE_POLL_SECONDS)
    )


def _upgrade_started(observed: Observation, desired: Version) -> bool:
    """The templates say it already: what was checked before is not checked again at every restart."""
    return any(w.version == desired for w in observed.workloads if w.kind == "StatefulSet")


def _blocked_release(
    observed: Observation, version: Version, why: Reason, prerequisite: UpgradePrerequisite | None = None
) -> Release:
    """The newest version that a node has started on stays."""
    return Release(version=version, image=image_for_version(observed, version), blocker=why, prerequisite=prerequisite)


def _describe_blocker(found: UpgradeBlocker, desired: Version) -> tuple[Reason, UpgradePrerequisite | None]:
    return Reason(found.code, f"before {desired} comes, {found.message}"), found.prerequisite


def _downgrade_message(observed: Observation, newest: Version) -> str:
    ahead = [n.name for n in observed.cluster.nodes if n.version == str(newest)] if observed.cluster else []
    who = f"{ahead[0]} has" if len(ahead) == 1 else "nodes have"
    return (
        f"spec.version: {who} started on {newest}, whose data no older version reads. No further node follows; set the "
        f"version to {newest} to go on, or restore a snapshot from before into a new cluster of {observed.version}"
    )
