"""Replaces broken pods, and reports missing nodes and unreachable clusters."""

from __future__ import annotations

from collections.abc import Sequence
from fnmatch import fnmatchcase

from common.sdk import Plan, Reason, format_names, step, wait
from common.sdk.control import STRANDED_SECONDS, describe_stranded, is_overdue
from es_operator.cluster.calls import ReplaceBrokenPod, ReplaceRejectedNode
from es_operator.cluster.elasticsearch import ShardCopy
from es_operator.cluster.observation import Observation
from es_operator.takeover.verdict import failed_nodes, may_replace_source_pod
from es_operator.workload.names import settings_file
from es_operator.workload.observation import Pod

UNREACHABLE_POLL_SECONDS = 5.0  # no watch reports that a node has started to respond
STARTUP_POLL_SECONDS = 2.0  # a node joins shortly before or after its pod is ready
JOIN_TIMEOUT_SECONDS = 60.0  # joining takes a few seconds; after this long the node counts as rejected
ALLOCATION_FAILED = "ALLOCATION_FAILED"
_NO_COPY_MESSAGE = "No node in the cluster has a copy of {}"
_FAILED_MESSAGE = "Shard {} fails to start on its node and will be retried"
_NEW_INDEX_MESSAGE = "Shard {} is new and could not be allocated"
_MESSAGE_BY_REASON = {
    ALLOCATION_FAILED: _FAILED_MESSAGE,
    "MANUAL_ALLOCATION": _FAILED_MESSAGE,
    "INDEX_CREATED": _NEW_INDEX_MESSAGE,
    "NEW_INDEX_RESTORED": _NEW_INDEX_MESSAGE,
}
"""Messages by Elasticsearch's unassigned reason. Any other reason means that the shard was lost with its nodes."""
STARTUP_TIMEOUT_SECONDS = 300.0  # a start takes 20-60 s, or minutes with a large translog to replay


def await_ready_pod(observed: Observation) -> Plan | None:
    """Wait while no pod is ready. There is nothing to poll, and a watch reports every relevant change."""
    if observed.cluster is not None or any(p.ready for p in observed.pods):
        return None
    failing = next((p for p in observed.pods if (p.exit_error or p.failure_reason) and not p.terminating), None)
    if failing is not None:
        return wait("PodsDoNotStart", f"{failing.name}: {failing.exit_error or failing.failure_reason}", None)
    if (stuck := stuck_terminating_reason(observed)) is not None:
        return wait(stuck.code, stuck.message, None)
    # No watch reports that a pod has been terminating or pending (`is_stuck_pending`) for too long.
    delay = STARTUP_TIMEOUT_SECONDS if observed.stale_pods else None
    terminating = any(p.terminating for p in observed.pods)
    return wait("WaitingForPods", "No pod is ready yet", STRANDED_SECONDS if terminating else delay)


def replace_broken_pods(observed: Observation) -> Plan | None:
    """Replace a pod that cannot start, if its StatefulSet has a newer template.

    The update strategy is OnDelete and the restart predicates would wait for this very pod, so a bad edit could not be
    fixed otherwise. This includes nodes that are being removed: their volumes may hold shards or the only vote. Source:
    ECK, "forced upgrade of pods that are all pending or bootlooping".
    """
    for pod in observed.stale_pods:
        if pod.ready or pod.terminating or pod.name in observed.joined or observed.has_terminating_pvc(pod):
            continue
        if (pod.adopted and not may_replace_source_pod(observed)) or observed.resizes.blocker_of(pod.name):
            continue
        stuck = "no container has started" if is_stuck_pending(observed, pod) else ""
        if reason := pod.failure_reason or _missing_config(observed, pod) or stuck:
            why = f"Replacing pod {pod.name}: it cannot start ({reason}) and its template has changed"
            return step(ReplaceBrokenPod(pod.name, pod.uid), why=why)
    return None


def is_stuck_pending(observed: Observation, pod: Pod) -> bool:
    """Whether a pod is old and has never run, for example because a volume in its template does not exist.

    The kubelet retries forever and reports the problem only in events.
    """
    return not pod.started and observed.now - pod.created > STARTUP_TIMEOUT_SECONDS


def _missing_config(observed: Observation, pod: Pod) -> str:
    """Detect a pod that waits for an older template's file, which was lost when the ConfigMap was recreated."""
    files = observed.record.files if observed.record is not None else {}
    lost = bool(files) and not pod.started and settings_file(pod.group, pod.config) not in files
    return "its settings file is missing" if lost else ""


def replace_rejected_nodes(observed: Observation) -> Plan | None:
    """Replace a node that cannot rejoin because all other nodes run a newer version.

    This happens if the last old master dies before its turn. The pod looks healthy and the restart predicates would
    wait for it. Its data is unreachable until it is upgraded, even if the node is being removed. Source: Elasticsearch,
    "Rolling upgrades"; ECK #5398.

    A node that a takeover has restarted in vain is replaced likewise, once its template is corrected.
    """
    if observed.cluster is None or not observed.cluster.formed or not observed.running_versions:
        return None
    failed = failed_nodes(observed).keys() - observed.joined
    for pod in observed.stale_pods:
        if pod.name in failed and not observed.has_terminating_pvc(pod):
            why = f"Replacing pod {pod.name}: it has not joined and its template has changed"
            return step(ReplaceRejectedNode(pod.name, pod.uid), why=why)
        workload = observed.workload(pod.group)
        if pod.name in observed.joined or not pod.ready or workload is None or workload.version is None:
            continue
        if workload.version < observed.running_versions[0]:
            continue  # the new pod would be too old as well
        if observed.has_terminating_pvc(pod):
            continue
        if pod.adopted or pod.version in observed.running_versions:
            continue  # its version is accepted, so it can rejoin
        if observed.now - pod.ready_since > JOIN_TIMEOUT_SECONDS:
            why = f"Replacing pod {pod.name}: it cannot join nodes that run {observed.running_versions[0]} or newer"
            return step(ReplaceRejectedNode(pod.name, pod.uid), why=why)
    return None


def await_master(observed: Observation) -> Plan | None:
    """Wait while no node responds or no master is elected.

    Nothing is deleted, however long it takes: after a full restart the masters find each other again. Waiting does not
    help if a majority of the masters lost their volumes or their role, so that case is reported.
    """
    if observed.cluster is not None and observed.cluster.formed:
        return None
    if observed.cluster is None:
        return wait("NotAnswering", "No node responds, although some pods are ready", UNREACHABLE_POLL_SECONDS)
    running = [p for p in observed.pods if p.ready and p.name in observed.layout.masters]
    since = max((p.ready_since for p in running), default=observed.now)
    if len(running) * 2 > len(observed.layout.masters) and observed.now - since > STARTUP_TIMEOUT_SECONDS:
        return wait(
            "NoMasterElected",
            f"{len(running)} of {len(observed.layout.masters)} masters are running, but none is elected. If the "
            "master role was removed from a node set while the other masters were down, revert its roles and keep "
            "its PVCs. If a majority of the masters lost their volumes, the cluster state is "
            "lost: bring the old volumes back, or restore a snapshot into a new cluster.",
            UNREACHABLE_POLL_SECONDS * 6,
        )
    return wait("NoMaster", "The nodes are running and waiting for a quorum of masters", UNREACHABLE_POLL_SECONDS)


def describe_unassigned_primaries(observed: Observation) -> str:
    """Describe the shards that make the cluster red, grouped by cause."""
    by_message: dict[str, set[str]] = {}
    for copy in _unassigned_primaries(observed):
        template = _MESSAGE_BY_REASON.get(copy.why, _NO_COPY_MESSAGE)
        by_message.setdefault(template, set()).add(f"{copy.index}[{copy.shard}]")
    sentences = (template.format(format_names(sorted(shards))) for template, shards in by_message.items())
    return ". ".join(sentences) or "A shard has no started copy"


def red_health_advice(observed: Observation) -> str:
    """Return advice for a red cluster. Restoring an index that only needs a retry would lose recent writes."""
    if gone := sorted({copy.index for copy in _unassigned_primaries(observed) if copy.why not in _MESSAGE_BY_REASON}):
        hint = _latest_snapshot_hint(observed, gone[0])
        return f"Bring the node or its volume back, or restore the index from a snapshot{hint}"
    return "See _cluster/allocation/explain for the cause"


def _latest_snapshot_hint(observed: Observation, index: str) -> str:
    """Name the latest good snapshot of a schedule that covers the index. The status does not list snapshot contents."""
    taking = {schedule.name for schedule in observed.hub.snapshots if _matches_index(schedule.indices, index)}
    newest = next((one for one in observed.snapshots.catalogue if one.schedule in taking), None)
    return "" if newest is None else f" (the latest for {index} is {newest.key}, taken at {newest.time})"


def _matches_index(patterns: Sequence[str], index: str) -> bool:
    """Whether the patterns select the index. The last match wins, and a leading minus excludes."""
    fitting = [pattern for pattern in patterns or ("*",) if fnmatchcase(index, pattern.removeprefix("-"))]
    return bool(fitting) and not fitting[-1].startswith("-")


def _unassigned_primaries(observed: Observation) -> list[ShardCopy]:
    copies = (observed.cluster.copies or ()) if observed.cluster else ()
    return [c for c in copies if c.primary and c.state != "STARTED" and not c.node]


def missing_nodes_reason(observed: Observation) -> Reason | None:
    """Return a reason if any desired node has not joined."""
    return not_joined_reason(observed, observed.missing) if observed.missing else None


def stuck_terminating_reason(observed: Observation) -> Reason | None:
    """Report pods that are stuck in Terminating. The StatefulSet does not replace them, since they may still write."""
    stuck = [p for p in observed.pods if p.terminating and is_overdue(p.termination_deadline, observed.now)]
    if not stuck:
        return None
    names = format_names([p.name for p in stuck if p.node_name == stuck[0].node_name])
    return Reason("PodCannotEnd", f"Pod {names} is {describe_stranded(stuck[0].node_name)}")


def not_joined_reason(observed: Observation, names: tuple[str, ...]) -> Reason:
    """Return why the nodes have not joined: they are still starting, or something prevents it."""
    pods = [p for name in names if (p := observed.pod(name)) is not None]
    stuck = stuck_terminating_reason(observed)
    if stuck is not None and any(p.terminating for p in pods):
        return stuck
    pods = [p for p in pods if not p.terminating]  # a process that exits on SIGTERM leaves its pod in phase Failed
    if all(not (p.exit_error or p.failure_reason) and observed.now - p.created < STARTUP_TIMEOUT_SECONDS for p in pods):
        return Reason("NodesStart", f"Waiting for {format_names(names)} to start")
    why = next((f" ({p.exit_error or p.failure_reason})" for p in pods if p.exit_error or p.failure_reason), "")
    return Reason("NodesMissing", f"Node {format_names(names)} has not joined{why}")


def await_missing_nodes(observed: Observation) -> Plan | None:
    """Wait for desired nodes that have not joined, and change nothing else in the meantime."""
    reason = missing_nodes_reason(observed)
    if reason is None:
        return None
    return wait(reason.code, reason.message, POLL_SECONDS_BY_REASON.get(reason.code, UNREACHABLE_POLL_SECONDS))


POLL_SECONDS_BY_REASON = {"NodesStart": STARTUP_POLL_SECONDS, "NodesMissing": UNREACHABLE_POLL_SECONDS * 2}
"""Requeue delays while nodes are missing. A pod change triggers a reconcile immediately."""
