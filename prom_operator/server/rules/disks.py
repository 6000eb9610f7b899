"""The conditions for full volumes, and the restart of a pod that cannot write."""

from __future__ import annotations

from common.sdk import POD, Condition, Delete, Plan, Step, format_names
from common.workload.full_volumes import VOLUME_FULL, full_volume_message
from prom_operator.server.observation.workload import Shard, Workload

DISKS = "DisksHaveRoom"
WAL_DAMAGED = "WALDamaged"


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
            f"{unchecked[0].problem}. Allow the operator to read /metrics on port 9090 without credentials"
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
    pods = [writes.pod for writes in observed.writes or () if writes.has_failed and writes.failing is False]
    if not pods:
        reported = _reported(observed, "AtRisk")
        return reported if reported and reported.reason == WAL_DAMAGED and _is_undecided(observed) else None
    message = (
        f"Writes have failed in pod {format_names(pods)}, which can damage its write-ahead log. Prometheus then "
        "discards the later samples that are not in a block yet when it next starts. To limit the loss, delete the pod "
        "now, unless its data is in an emptyDir"
    )
    return Condition("AtRisk", "True", WAL_DAMAGED, message)


def restart_failing_pods(observed: Workload) -> Plan:
    """Delete the pods whose writes fail now, so that they repair their WAL before they accept samples again.

    They store nothing meanwhile, so all restart at once. An outdated pod is skipped: it would get another template, and
    its data may not be on a PVC.
    """
    failing = {writes.pod for writes in observed.writes or () if writes.failing}
    return Plan(
        tuple(
            Step(
                Delete(POD.api_version, POD.kind, observed.meta.namespace, name, pod.uid),
                f"Restarting pod {name}: its writes fail, and it must repair its write-ahead log before it resumes",
            )
            for shard in observed.shards
            if shard.claim_templates and shard.generation_observed and not shard.deleting
            for pod in shard.pods
            if (name := f"{shard.name}-{pod.ordinal}") in failing and not pod.outdated
        )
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
    if template is not None and not observed.terminating_claims:
        message += ". The pod must restart before it writes again, so that it repairs its write-ahead log"
    return f"Pod {format_names(failing)} stores no samples; its log has the error. {message}"
