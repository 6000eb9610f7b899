"""The conditions for full volumes, and for the write-ahead logs that they damage."""

from __future__ import annotations

from common.sdk import Condition, format_names
from common.sdk.volumes import VOLUME_FULL, full_volume_message
from prom_operator.server.full_disks.observation import DISKS, REPAIR_PENDING, metrics_port
from prom_operator.server.full_disks.wal_repair import repairable_pods, restart_blocker
from prom_operator.server.names import ALERTMANAGER
from prom_operator.server.observation import Workload
from prom_operator.server.workload.observation import Shard

WAL_DAMAGED = "WALDamaged"
_ENOUGH_ROOM = "200Mi"
"""More than a complete WAL segment and the margin of the Job that measures the room."""


def disk_condition(observed: Workload) -> Condition | None:
    """Report pods that cannot write, or cannot be checked. Until the checks decide, the reported condition stays."""
    failing = [writes.pod for writes in observed.writes or () if writes.failing]
    if failing or observed.out_of_space:
        return Condition(DISKS, "False", VOLUME_FULL, _full_message(observed, failing))
    reported = _reported(observed, DISKS)
    if reported is not None and reported.status == "False" and any(map(_has_pod_down, observed.shards)):
        return reported  # the pod with the full volume is restarting
    if unchecked := [writes for writes in observed.writes or () if writes.problem]:
        message = (
            f"A full volume of pod {format_names([writes.pod for writes in unchecked])} would go unnoticed: "
            f"{unchecked[0].problem}. Allow the operator to read /metrics on port {metrics_port(observed.names)} "
            "without credentials"
        )
        return Condition(DISKS, "Unknown", "WritesNotChecked", message)
    if reported is not None and observed.writes is not None and not any(pod.ready for pod in observed.pods):
        return Condition(DISKS, "Unknown", "NoPodReady", "No pod is ready")
    if reported is None or _is_undecided(observed):
        return reported
    return Condition(DISKS, "True", "NoWriteFails", "No pod reports failing writes")


def damaged_wal(observed: Workload) -> Condition | None:
    """Report the pods that write again after a failure.

    A failed write leaves a partial record. At its next start, Prometheus deletes everything in the WAL that follows it,
    and until then it cannot truncate the WAL. Source: Prometheus, tsdb/wlog, WL.Repair.
    """
    if repairable := repairable_pods(observed):
        return Condition("AtRisk", "True", REPAIR_PENDING, _repair_message(observed, repairable))
    reported = _reported(observed, "AtRisk")
    starting = any(shard.has_starting_pod for shard in observed.shards)
    if reported and reported.reason == REPAIR_PENDING and (starting or _is_undecided(observed)):
        return reported
    pods = [writes.pod for writes in observed.writes or () if writes.has_resumed]
    if not pods:
        return reported if reported and reported.reason == WAL_DAMAGED and _is_undecided(observed) else None
    message = (
        f"Writes have failed in pod {format_names(pods)}, which can damage its write-ahead log. Prometheus then "
        "discards the later samples that are not in a block yet when it next starts. To limit the loss, delete the pod "
        f"once its volume has {_ENOUGH_ROOM} free, unless its data is in an emptyDir"
    )
    return Condition("AtRisk", "True", WAL_DAMAGED, message)


def _repair_message(observed: Workload, pods: list[str]) -> str:
    message = (
        f"Pod {format_names(pods)} writes again, but must restart to repair its write-ahead log, which can discard the "
        "samples that it accepts until then"
    )
    if not (blocker := restart_blocker(observed, pods[0])):
        return message
    return (
        f"{message}. The restart of {pods[0]} waits: {blocker}. If this lasts, make sure that its volume has "
        f"{_ENOUGH_ROOM} free, for example by increasing spec.storage, and delete the pod"
    )


def _has_pod_down(shard: Shard) -> bool:
    return sum(pod.ready and not pod.terminating for pod in shard.pods) < shard.desired


def _is_undecided(observed: Workload) -> bool:
    return observed.writes is None or any(w.failing is None and not w.problem for w in observed.writes)


def _reported(observed: Workload, type_: str) -> Condition | None:
    return next((condition for condition in observed.reported if condition.type == type_), None)


def _full_message(observed: Workload, failing: list[str]) -> str:
    """The counters do not say why a write failed."""
    pods = sorted({*failing, *observed.out_of_space})
    state = "is probably full" if failing else "is full"
    if (template := observed.pvc_template) is None:
        message = f"The data volume of {format_names(pods)} {state}. Free space on the node, or use a PVC"
    else:
        message = full_volume_message([f"{template['metadata']['name']}-{pod}" for pod in pods], "spec.storage", state)
    if not failing:
        return message
    contents = "silences" if observed.names is ALERTMANAGER else "samples"
    if template is not None and not observed.terminating_claims:
        message += f". Do not delete the pod before there is room: a restart on a full volume loses stored {contents}"
    return f"Pod {format_names(failing)} stores no {contents}; its log has the error. {message}"
