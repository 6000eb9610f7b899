"""Reads from a cluster's status whether it runs the revision in its record. Pure."""

from __future__ import annotations

from collections.abc import Sequence

from common.control.errors.failures import RECONCILE_FAILED
from common.control.reporting.readiness import READY, STALLED
from common.control.spec.accepted_spec import is_paused
from common.control.verdict import CLASS_APPLIED, HIBERNATED, MAINTENANCE_PENDING, STANDBY, UPGRADE_REHEARSED
from common.features.backups.schedules.observation import SNAPSHOTS_CONDITION
from common.features.classes.selector import NAMESPACE_NOT_SELECTED
from common.features.classes.waves.summary import Health
from common.features.recoverability.evidence import BACKUP_ACCESS
from common.json_types import JsonDict
from common.kube.objects import StatefulSet
from common.resources.class_record import ClassRecord
from common.resources.kind import CustomResource, Readiness
from common.text import epoch

_REFUSALS = frozenset({"UpgradeRefused", "DowngradeRefused"})
"""The application reports these after the spec was accepted, and leaves its pods alone."""
_WARNINGS = (SNAPSHOTS_CONDITION, BACKUP_ACCESS, "ReloadSucceeded")
"""An edit can make these False while every pod stays ready."""


def read_health(cluster: CustomResource, stateful_sets: Sequence[StatefulSet]) -> tuple[Health, str]:
    """Return the health and its reason. The StatefulSets expose a status that is older than an outage."""
    if is_paused(cluster):
        return Health.STOPPED, "Paused"
    if cluster.status.get("observedGeneration", _generation_of_conditions(cluster)) != cluster.metadata.generation:
        return Health.BUSY, "EditNotReconciled"
    if found := _find(cluster, "Accepted", "False"):
        return Health.REJECTED, found["reason"]
    if found := _find(cluster, HIBERNATED, "True"):
        return Health.STOPPED, found["reason"]
    if found := _failure(cluster):
        return Health.REJECTED if found["reason"] in _REFUSALS else Health.STALLED, found["reason"]
    if found := _find(cluster, UPGRADE_REHEARSED, "Unknown"):
        return Health.REHEARSING, found["reason"]
    if found := _fault(cluster):
        return Health.UNHEALTHY, found["reason"]
    if any(one.status.ready_replicas < one.replicas for one in stateful_sets):
        return Health.UNHEALTHY, "PodsNotReady"
    if found := _work_in_progress(cluster):
        return Health.BUSY, found["reason"]
    if found := _find(cluster, MAINTENANCE_PENDING, "True"):
        return Health.AWAITS_WINDOW, found["reason"]
    return (Health.SETTLED, "") if _matches_spec(cluster, stateful_sets) else (Health.BUSY, "UpdatingPods")


def read_obstacle(cluster: CustomResource, record: ClassRecord) -> str:
    """Return why a running cluster would not take another revision now, or an empty string.

    What it says about the class itself is out of date, because only a valid class is rolled out.
    """
    if cluster.condition(CLASS_APPLIED).get("reason") == NAMESPACE_NOT_SELECTED:
        return NAMESPACE_NOT_SELECTED
    is_starting = not (record.revision or _find(cluster, "Available", "True") or _find(cluster, "Accepted", "False"))
    return "Starting" if is_starting else ""


def read_warnings(cluster: CustomResource) -> dict[str, float]:
    """Return when each problem began that leaves the cluster healthy, by reason."""
    found = filter(None, (_find(cluster, type_, "False") for type_ in _WARNINGS))
    return {one["reason"]: epoch(one.get("lastTransitionTime")) for one in found}


def _generation_of_conditions(cluster: CustomResource) -> int:
    """The CRDs of prometheus-operator prune the field of the status."""
    return int(cluster.condition("Reconciled").get("observedGeneration", 0))


def _failure(cluster: CustomResource) -> JsonDict | None:
    return (
        _find(cluster, UPGRADE_REHEARSED, "False")
        or _find(cluster, STALLED, "True")
        or _find(cluster, "Reconciled", "False")
    )


def _fault(cluster: CustomResource) -> JsonDict | None:
    degraded = _find(cluster, "Degraded", "True", "Unknown")
    if degraded and degraded["reason"] not in (cluster.kind.readiness or Readiness()).tolerated:
        return degraded
    unavailable = None if _find(cluster, STANDBY, "True") else _find(cluster, "Available", "False", "Unknown")
    return unavailable or _find(cluster, RECONCILE_FAILED, "True")


def _work_in_progress(cluster: CustomResource) -> JsonDict | None:
    found = _find(cluster, READY, "False", "Unknown") or _find(cluster, "Reconciled", "Unknown")
    return None if found is None or found["reason"] == MAINTENANCE_PENDING else found


def _matches_spec(cluster: CustomResource, stateful_sets: Sequence[StatefulSet]) -> bool:
    """A kind without Ready is Reconciled as soon as its StatefulSets are applied, before they have replaced a pod."""
    if any(one.status.observed_generation != one.metadata.generation for one in stateful_sets):
        return False
    if cluster.kind.readiness is not None:
        return _find(cluster, READY, "True") is not None
    is_rolled_out = all(one.status.updated_replicas == one.status.replicas == one.replicas for one in stateful_sets)
    return is_rolled_out and _find(cluster, "Reconciled", "True") is not None


def _find(cluster: CustomResource, type_: str, *statuses: str) -> JsonDict | None:
    found = cluster.condition(type_)
    return {"reason": type_, **found} if found.get("status") in statuses else None
