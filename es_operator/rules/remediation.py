"""Nodes that are lost, and clusters that do not answer."""

from __future__ import annotations

from collections.abc import Sequence
from fnmatch import fnmatchcase

from common.control.outcome import format_names, step, wait
from common.control.plan import Plan, Reason
from es_operator.objects.names import settings_file
from es_operator.observation.calls import ReplaceBrokenPod, ReplaceShutOutNode
from es_operator.observation.cluster import Observation
from es_operator.observation.elasticsearch import ShardCopy
from es_operator.observation.workloads import Pod

UNREACHABLE_POLL_SECONDS = 5.0  # a node that begins to answer changes no object
STARTUP_POLL_SECONDS = 2.0  # a node joins a while before or after its pod is ready
JOIN_TIMEOUT_SECONDS = 60.0  # seconds that a node knocks before it is taken for shut out; joining takes a few
ALLOCATION_FAILED = "ALLOCATION_FAILED"
_NO_COPY_MESSAGE = "no copy of {} is on a node that has joined"
_FAILED_MESSAGE, _NEW_INDEX_MESSAGE = (
    "{} fails to start on the node that has it, and is tried again",
    "{} is new and has found no place",
)
_MESSAGE_BY_REASON = {
    ALLOCATION_FAILED: _FAILED_MESSAGE,
    "MANUAL_ALLOCATION": _FAILED_MESSAGE,
    "INDEX_CREATED": _NEW_INDEX_MESSAGE,
    "NEW_INDEX_RESTORED": _NEW_INDEX_MESSAGE,
}
"""What became of a shard, by Elasticsearch's reason; for all others it went with its nodes."""
TERMINATION_TIMEOUT_SECONDS = (
    60.0  # seconds after a pod was to be killed; a kubelet that is there tells of it within a few
)
STARTUP_TIMEOUT_SECONDS = 300.0  # a node that starts needs 20-60, one that replays a large translog minutes


def await_ready_pod(observed: Observation) -> Plan | None:
    """No pod is ready, so nothing listens: every change that matters arrives by a watch."""
    if observed.cluster is not None or any(p.ready for p in observed.pods):
        return None
    troubled = next((p for p in observed.pods if p.said or p.trouble), None)
    if troubled is not None:
        return wait("PodsDoNotStart", f"{troubled.name}: {troubled.said or troubled.trouble}", None)
    return wait(
        "WaitingForPods", "no pod is ready yet", STARTUP_TIMEOUT_SECONDS if observed.stale_pods else None
    )  # see `is_stuck_pending`


def replace_broken_pods(observed: Observation) -> Plan | None:
    """A pod that never came up holds nothing, and its StatefulSet has a newer template: let it start from that.

    The StatefulSet is of the kind that never replaces a pod by itself, so a bad edit could not be mended otherwise:
    the checks that protect a healthy cluster would wait for the very pod that cannot start. One that leaves has to
    start too: shards, or the only vote, may be on its volume.
    Source: ECK, "forced upgrade of pods that are all pending or bootlooping".
    """
    for pod in observed.stale_pods:
        trouble = (
            pod.trouble
            or _missing_config(observed, pod)
            or ("nothing ran in it yet" if is_stuck_pending(observed, pod) else "")
        )
        if (
            trouble
            and not pod.ready
            and not pod.leaving
            and pod.name not in observed.joined
            and not observed.has_terminating_pvc(pod)
        ):
            why = f"{pod.name} does not start ({trouble}), and its template has changed since"
            return step(ReplaceBrokenPod(pod.name, pod.uid), why=why)
    return None


def is_stuck_pending(observed: Observation, pod: Pod) -> bool:
    """Whether a pod was made long ago and never ran, as where a volume that its template names is not there.

    The kubelet tries for ever, and says so in events alone.
    """
    return not pod.started and observed.now - pod.created > STARTUP_TIMEOUT_SECONDS


def _missing_config(observed: Observation, pod: Pod) -> str:
    """Somebody deleted the ConfigMap: it was made anew without the file of an older template, for which a pod waits."""
    files = observed.record.files if observed.record is not None else {}
    lost = bool(files) and not pod.started and settings_file(pod.group, pod.config) not in files
    return "its settings are gone" if lost else ""


def replace_rejected_nodes(observed: Observation) -> Plan | None:
    """A node of an older version that lost its cluster while all others went on is never let in again.

    It happens when the last old master dies before its turn. The node runs and looks well, and the checks that protect
    a healthy cluster would wait for it; what it holds is out of reach until it has the others' version, also when it is
    to go.
    Source: Elasticsearch, "Rolling upgrades"; ECK #5398.
    """
    if observed.cluster is None or not observed.cluster.formed or not observed.running_versions:
        return None
    for pod in observed.stale_pods:
        workload = observed.workload(pod.group)
        if pod.name in observed.joined or not pod.ready or workload is None or workload.version is None:
            continue
        if workload.version < observed.running_versions[0]:
            continue  # it would be as old again
        if observed.has_terminating_pvc(pod):
            continue
        if pod.version in observed.running_versions:
            continue  # it lost the others for a moment, and they let it in
        if observed.now - pod.ready_since > JOIN_TIMEOUT_SECONDS:
            why = f"{pod.name} is not let in by the others, which run {observed.running_versions[0]} or newer"
            return step(ReplaceShutOutNode(pod.name, pod.uid), why=why)
    return None


def await_master(observed: Observation) -> Plan | None:
    """Nodes run and none of them answers, or none knows a master.

    All nodes stopped at once is no loss: the volumes are there, and the masters find each other again. Nothing is
    deleted, whatever the time; only a majority of masters whose volumes are gone is beyond waiting, and that is said.
    """
    if observed.cluster is not None and observed.cluster.formed:
        return None
    if observed.cluster is None:
        return wait("NotAnswering", "no node answers, though some are ready", UNREACHABLE_POLL_SECONDS)
    running = [p for p in observed.pods if p.ready and p.name in observed.layout.masters]
    since = max((p.ready_since for p in running), default=observed.now)
    if len(running) * 2 > len(observed.layout.masters) and observed.now - since > STARTUP_TIMEOUT_SECONDS:
        return wait(
            "NoMasterElected",
            f"{len(running)} of {len(observed.layout.masters)} masters run and elect none of them: if the volumes of a "
            "majority of the masters were lost, the cluster's state is lost with them; restore a snapshot into a new "
            "cluster, or bring the old volumes back",
            UNREACHABLE_POLL_SECONDS * 6,
        )
    return wait("NoMaster", "the nodes run and wait for a majority of the masters", UNREACHABLE_POLL_SECONDS)


def describe_unassigned_primaries(observed: Observation) -> str:
    """What a red health means: the shards without any started copy, by name, and what became of them."""
    by_message: dict[str, set[str]] = {}
    for copy in _unassigned_primaries(observed):
        by_message.setdefault(_MESSAGE_BY_REASON.get(copy.why, _NO_COPY_MESSAGE), set()).add(
            f"{copy.index}[{copy.shard}]"
        )
    return (
        "; ".join(template.format(format_names(sorted(s))) for template, s in by_message.items())
        or "a shard has no started copy"
    )


def red_health_advice(observed: Observation) -> str:
    """What a person can do. Who restores an index that only has to be tried again loses what was written since."""
    if gone := sorted({copy.index for copy in _unassigned_primaries(observed) if copy.why not in _MESSAGE_BY_REASON}):
        return (
            "bring the node or its volume back, or restore the index from a "
            f"snapshot{_latest_snapshot_hint(observed, gone[0])}"
        )
    return "_cluster/allocation/explain says why"


def _latest_snapshot_hint(observed: Observation, index: str) -> str:
    """The newest good snapshot of a schedule that takes an index; the status does not list what is in each."""
    taking = {schedule.name for schedule in observed.hub.snapshots if _matches_index(schedule.indices, index)}
    newest = next((one for one in observed.snapshots.catalogue if one.schedule in taking), None)
    return "" if newest is None else f" (the newest for {index} is {newest.key}, of {newest.time})"


def _matches_index(patterns: Sequence[str], index: str) -> bool:
    """The last pattern that fits decides; a minus leaves out."""
    fitting = [pattern for pattern in patterns or ("*",) if fnmatchcase(index, pattern.removeprefix("-"))]
    return bool(fitting) and not fitting[-1].startswith("-")


def _unassigned_primaries(observed: Observation) -> list[ShardCopy]:
    copies = (observed.cluster.copies or ()) if observed.cluster else ()
    return [c for c in copies if c.primary and c.state != "STARTED" and not c.node]


def missing_nodes_reason(observed: Observation) -> Reason | None:
    """Nodes that shall run and have not joined."""
    return not_joined_reason(observed, observed.missing) if observed.missing else None


def stuck_terminating_reason(observed: Observation) -> Reason | None:
    """A pod whose machine is gone stays for ever, and its StatefulSet makes no other: the old one might still write.

    Only a person knows that the machine is off. Source: Kubernetes, "Non-graceful node shutdown handling".
    """
    stuck = [p for p in observed.pods if p.leaving and 0 < p.ends < observed.now - TERMINATION_TIMEOUT_SECONDS]
    if not stuck:
        return None
    host = stuck[0].machine or "its machine"
    taint = f"kubectl taint node {host} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute"
    return Reason(
        "PodCannotEnd",
        f"{format_names([p.name for p in stuck])} was to end, and {host} does not say that it has: bring the machine "
        f"back, or, only if it is off, have its pods start elsewhere by `{taint}`",
    )


def not_joined_reason(observed: Observation, names: tuple[str, ...]) -> Reason:
    """Why nodes have not joined: they just start, or are kept from it."""
    pods = [observed.pod(name) for name in names]
    stuck = stuck_terminating_reason(observed)
    if stuck is not None and any(p is not None and p.leaving for p in pods):
        return stuck
    if all(
        p is None or (not (p.said or p.trouble) and observed.now - p.created < STARTUP_TIMEOUT_SECONDS) for p in pods
    ):
        return Reason("NodesStart", f"{format_names(names)} starts")
    why = next((f" ({p.said or p.trouble})" for p in pods if p is not None and (p.said or p.trouble)), "")
    return Reason("NodesMissing", f"{format_names(names)} has not joined{why}")


def await_missing_nodes(observed: Observation) -> Plan | None:
    """Wait for nodes that shall run and have not joined; nothing else is touched meanwhile."""
    reason = missing_nodes_reason(observed)
    return (
        None
        if reason is None
        else wait(reason.code, reason.message, POLL_SECONDS_BY_REASON.get(reason.code, UNREACHABLE_POLL_SECONDS))
    )


POLL_SECONDS_BY_REASON = {"NodesStart": STARTUP_POLL_SECONDS, "NodesMissing": UNREACHABLE_POLL_SECONDS * 2}
"""Seconds until the next look, by why nodes are absent; a pod that changes brings one at once."""
