"""The state of a cluster, snapshot, restore, user or configuration object, and the conditions that block it. Pure.

The state comes from the conditions that every release writes. `Ready` can only add a blocker.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Literal, NamedTuple

from common.cli.features.cluster import Cluster
from common.cli.features.status import status_module
from common.cli.features.values import mappings, value
from common.control.verdict import (
    HIBERNATED,
    MAINTENANCE_PENDING,
    STANDBY,
    UPGRADE_REHEARSED,
    VOLUMES_REACHABLE,
    reports_problem,
)
from common.json_types import JsonDict

StateName = Literal[
    "Ready", "Progressing", "Paused", "Degraded", "Unavailable", "Rejected", "Unknown", "Stale", "Deleting",
    "Scheduled", "Succeeded", "Failed", "Hibernated", "Standby",
]  # fmt: skip

BROKEN_STATES = ("Degraded", "Unavailable", "Rejected")
NOT_RECONCILED = "NeverReconciled"
EDIT_PENDING = "EditNotReconciled"
PODS_DISAGREE = "PodsContradictStatus"
_AT_REST = frozenset({"Settled", "Running", MAINTENANCE_PENDING})
"""The reasons of Progressing=False with nothing to do now."""
_USER_WAITS = frozenset({"Provisioning", "ClusterNotFound", "ClusterStopped"})
_FAILED = "ReconcileFailed"


class ReportedCondition(NamedTuple):
    """A condition. One that the command concludes itself has no type."""

    reason: str = ""
    message: str = ""
    type: str = ""
    status: str = ""
    transition_time: str = ""


class State(NamedTuple):
    """A word for the state, and the findings behind it, the most important first."""

    name: StateName
    blockers: tuple[ReportedCondition, ...] = ()
    settled: bool = False
    """Whether the current generation is fully in effect. Replica shards may be unallocated, as with `Ready`."""

    def __str__(self) -> str:
        first = self.blockers[0] if self.blockers else ReportedCondition()
        return ": ".join(filter(None, (self.name, first.message or first.reason)))


def cluster_state(cluster: Cluster, ready_pods: int | None = None) -> State:
    """Return the state of a cluster, whose `str` is one line. `ready_pods` exposes a status that is out of date."""
    by_type = conditions_by_type(cluster)
    if (stale := _not_current(cluster, by_type)) is not None:
        return stale
    if (hibernation := _hibernation(by_type)) is not None:
        return hibernation
    if by_type.get(STANDBY, ReportedCondition()).status == by_type.get("Ready", ReportedCondition()).status == "True":
        return State("Standby", (by_type[STANDBY],), settled=True)
    found = list(_problems(cluster, by_type))
    desired = 0 if ready_pods is None else status_module(cluster).summary(cluster).desired
    pods_missing = ready_pods is not None and ready_pods < desired
    if found:
        settled = not pods_missing and [finding.reason for _, finding in found] == ["Yellow"]
        return State(found[0][0], _distinct([finding for _, finding in found]), settled)
    if pods_missing:
        message = f"{ready_pods} of {desired} pods are ready, but the status reports no problem"
        return State("Stale", (ReportedCondition(PODS_DISAGREE, message),))
    return State("Ready", settled=True)


def _hibernation(by_type: dict[str, ReportedCondition]) -> State | None:
    """Return the state of a cluster whose pods are stopped on purpose, unless something else is wrong."""
    own = by_type.get(HIBERNATED)
    if own is None or own.reason != by_type.get("Available", _TRUE).reason:
        return None
    if (accepted := by_type.get("Accepted", _TRUE)).status == "False":
        return State("Rejected", (accepted, own))
    if _FAILED in by_type:
        return State("Degraded", (by_type[_FAILED], own))
    if (degraded := by_type.get("Degraded", ReportedCondition())).status == "True":
        return State("Degraded", (degraded, own))
    return State("Hibernated" if own.status == "True" else "Progressing", (own,))


def run_state(run: Cluster) -> State:
    """Return the state of a snapshot or restore."""
    by_type = conditions_by_type(run)
    result = by_type.get("Succeeded", ReportedCondition())
    periodic = value(run.object, bool, "status", "periodic")  # an EtcdBackup, whose result is that of its last run
    if result.status == "True" and not periodic:  # later edits have no effect
        return State("Succeeded", settled=True)
    if result.status == "False":
        return State("Degraded" if periodic else "Failed", (result,))
    if (stale := _not_current(run, by_type)) is not None:
        return stale
    if (accepted := by_type.get("Accepted", _TRUE)).status == "False":
        return State("Rejected", (accepted,))
    failing = [by_type[_FAILED]] if _FAILED in by_type else []
    failing += (c for type_ in ("Possible", "SnapshotsSucceed") if (c := by_type.get(type_, _TRUE)).status == "False")
    if failing:
        return State("Degraded", _distinct(failing))
    if periodic or value(run.object, str, "status", "phase") == "Scheduled":
        return State("Scheduled", settled=True)
    return State("Progressing", (result,) if result.type else ())


def auxiliary_state(resource: Cluster) -> State:
    """Return the state of a user or configuration object."""
    by_type = conditions_by_type(resource)
    if (stale := _not_current(resource, by_type)) is not None:
        return stale
    if (accepted := by_type.get("Accepted", _TRUE)).status == "False":
        return State("Rejected", (accepted,))
    if "Ready" not in by_type and _FAILED in by_type:  # a registered application's kind need not have Ready
        return State("Degraded", (by_type[_FAILED],))
    if (ready := by_type.get("Ready", _TRUE)).status == "True":
        return State("Ready", settled=True)
    if (degraded := by_type.get("Degraded", ReportedCondition())).status == "True":
        return State("Degraded", (degraded,))
    progress = by_type.get("Progressing", ReportedCondition())
    waits = ready.reason in _USER_WAITS or (progress.status, progress.reason) == ("True", ready.reason)
    return State("Progressing" if waits and "Stalled" not in by_type else "Degraded", (ready,))


def warnings(cluster: Cluster, state: State) -> list[ReportedCondition]:
    """Return the conditions that report a problem without blocking anything."""
    blocking = {finding.reason for finding in state.blockers}
    found = conditions_by_type(cluster).values()
    return [c for c in found if c.reason not in blocking and reports_problem(c.type, c.status, c.reason)]


def conditions_by_type(resource: Cluster) -> dict[str, ReportedCondition]:
    """Return the conditions by type."""
    found = map(_finding, mappings(resource.object, "status", "conditions"))
    return {condition.type: condition for condition in found}


_TRUE = ReportedCondition(status="True")


def _finding(condition: JsonDict) -> ReportedCondition:
    fields = (condition.get(name) for name in ("reason", "message", "type", "status", "lastTransitionTime"))
    return ReportedCondition._make([field if isinstance(field, str) else "" for field in fields])


def observed_generation(resource: Cluster) -> int:
    """Return the generation that the status describes, or 0. prometheus-operator records it only in conditions."""
    places = [value(resource.object, dict, "status"), *mappings(resource.object, "status", "conditions")]
    return next((value(p, int, "observedGeneration") for p in places if "observedGeneration" in p), 0)


def _not_current(resource: Cluster, by_type: dict[str, ReportedCondition]) -> State | None:
    metadata = resource.object["metadata"]
    if "deletionTimestamp" in metadata:
        finalizers = ", ".join(metadata.get("finalizers", ())) or "none"
        return State(
            "Deleting", (ReportedCondition("BeingDeleted", f"The deletion waits for finalizers: {finalizers}"),)
        )
    observed = observed_generation(resource)
    if observed != metadata["generation"] and _FAILED in by_type:
        return State("Degraded", (by_type[_FAILED],))
    if not by_type or not observed:
        return State("Stale", (ReportedCondition(NOT_RECONCILED, "No operator has reconciled this resource yet"),))
    if observed != metadata["generation"]:  # an imported status can be ahead
        message = f"The status describes generation {observed}, but the spec is at generation {metadata['generation']}"
        return State("Stale", (ReportedCondition(EDIT_PENDING, message),))
    return None


def _problems(cluster: Cluster, by_type: dict[str, ReportedCondition]) -> Iterator[tuple[StateName, ReportedCondition]]:
    """Yield what keeps a cluster from being Ready, in order of importance."""
    available = by_type.get("Available")
    accepted = by_type.get("Accepted", _TRUE)
    found = list(_server_problems(cluster, by_type) if "Reconciled" in by_type else _store_problems(by_type))
    yield from (problem for problem in found if problem[0] == "Unavailable")
    if accepted.status == "False":
        yield "Rejected", accepted
    if VOLUMES_REACHABLE in by_type:  # the cause of what the application reports
        yield "Degraded", by_type[VOLUMES_REACHABLE]
    if _FAILED in by_type:
        yield "Degraded", by_type[_FAILED]
    elif available is None and accepted.status != "False":
        yield "Unknown", ReportedCondition("NotObserved", "The status has no Available condition")
    if available is not None and available.status == "Unknown":
        yield "Unknown", available
    if (rehearsal := by_type.get(UPGRADE_REHEARSED, _TRUE)).status == "False":
        yield "Rejected", rehearsal
    yield from (problem for problem in found if problem[0] != "Unavailable")
    if (ready := by_type.get("Ready", _TRUE)).status != "True":
        yield "Degraded" if "Stalled" in by_type else "Progressing", ready


def _store_problems(by_type: dict[str, ReportedCondition]) -> Iterator[tuple[StateName, ReportedCondition]]:
    """Read the conditions of etcd and Elasticsearch."""
    available, degraded, progress = (
        by_type.get(t, ReportedCondition()) for t in ("Available", "Degraded", "Progressing")
    )
    creating = progress.status == "True" and degraded.status != "True"
    if available.status == "False" and not creating:
        yield "Unavailable", available
    if degraded.reason == progress.reason:  # Progressing may also say what is wrong with the pods
        degraded = degraded._replace(message=max(degraded.message, progress.message, key=len))
    expected = progress.status == "True" and (degraded.reason == "Yellow" or _is_restart(progress, degraded))
    if degraded.status == "True" and not expected:
        yield "Degraded", degraded
    if progress.status == "True" or (progress.status == "False" and progress.reason not in _AT_REST):
        yield "Paused" if progress.reason == "Paused" else "Progressing", by_type.get("Paused", progress)
    if degraded.status == "Unknown" or (degraded.status == "True" and expected):
        yield "Progressing", degraded


def _is_restart(progress: ReportedCondition, degraded: ReportedCondition) -> bool:
    return degraded.reason == "MembersDown" and progress.reason in ("Rolling", "Upgrading", "Downgrading")


def _server_problems(
    cluster: Cluster, by_type: dict[str, ReportedCondition]
) -> Iterator[tuple[StateName, ReportedCondition]]:
    """Read the conditions of the monitoring.coreos.com kinds."""
    available = by_type.get("Available", _TRUE)
    reconciled = by_type["Reconciled"]
    pods, updated = (value(cluster.object, int, "status", name) for name in ("replicas", "updatedReplicas"))
    if available.reason == "NoPodReady":
        yield "Unavailable", available
    if reconciled.status == "False" and reconciled.reason != "SpecRejected":
        yield "Rejected", reconciled
    elif reconciled.status == "Unknown" and reconciled.reason != MAINTENANCE_PENDING:
        yield "Paused" if reconciled.reason == "Paused" else "Progressing", reconciled
    elif updated < pods:
        yield "Progressing", ReportedCondition("UpdatingPods", f"{updated} of {pods} pods are up to date")
    if available.status not in ("True", "Unknown"):
        yield "Degraded", available


def _distinct(findings: list[ReportedCondition]) -> tuple[ReportedCondition, ...]:
    first: dict[str, ReportedCondition] = {}
    for finding in findings:
        first.setdefault(finding.reason, finding)
    return tuple(first.values())
