"""Nodes that are lost, and clusters that do not answer."""

from __future__ import annotations

from collections.abc import Sequence
from fnmatch import fnmatchcase

from common.control.plan import Plan, Reason
from es_operator.calls import ReplaceBrokenPod, ReplaceShutOutNode
from es_operator.layout import settings_file
from es_operator.observation import Copy, Observation, Pod
from es_operator.rules.outcome import listed, step, wait

ANSWER_LOOK = 5.0  # seconds; a node that begins to answer changes no object
START_LOOK = 2.0  # seconds; a node joins a while before or after its pod is ready
SHUT_OUT = 60.0  # seconds that a node knocks before it is taken for shut out; joining takes a few
FAILED = "ALLOCATION_FAILED"
_GONE = "no copy of {} is on a node that has joined"
_FAILS, _NEW = "{} fails to start on the node that has it, and is tried again", "{} is new and has found no place"
_FATES = {FAILED: _FAILS, "MANUAL_ALLOCATION": _FAILS, "INDEX_CREATED": _NEW, "NEW_INDEX_RESTORED": _NEW}
"""What became of a shard, by Elasticsearch's reason; for all others it went with its nodes."""
UNSEEN = 60.0  # seconds after a pod was to be killed; a kubelet that is there tells of it within a few
PATIENCE = 300.0  # seconds; a node that starts needs 20-60, one that replays a large translog minutes


def nothing_runs(seen: Observation) -> Plan | None:
    """No pod is ready, so nothing listens: every change that matters arrives by a watch."""
    if seen.cluster is not None or any(p.ready for p in seen.pods):
        return None
    troubled = next((p for p in seen.pods if p.said or p.trouble), None)
    if troubled is not None:
        return wait("PodsDoNotStart", f"{troubled.name}: {troubled.said or troubled.trouble}", None)
    return wait("WaitingForPods", "no pod is ready yet", PATIENCE if seen.behind else None)  # see `hangs`


def replace_broken(seen: Observation) -> Plan | None:
    """A pod that never came up holds nothing, and its StatefulSet has a newer template: let it start from that.

    The StatefulSet is of the kind that never replaces a pod by itself, so a bad edit could not be mended otherwise:
    the checks that protect a healthy cluster would wait for the very pod that cannot start. One that leaves has to
    start too: shards, or the only vote, may be on its volume.
    Source: ECK, "forced upgrade of pods that are all pending or bootlooping".
    """
    for pod in seen.behind:
        trouble = pod.trouble or _without_settings(seen, pod) or ("nothing ran in it yet" if hangs(seen, pod) else "")
        if trouble and not pod.ready and not pod.leaving and pod.name not in seen.joined and not seen.holds_claim(pod):
            why = f"{pod.name} does not start ({trouble}), and its template has changed since"
            return step(ReplaceBrokenPod(pod.name, pod.uid), why=why)
    return None


def hangs(seen: Observation, pod: Pod) -> bool:
    """Whether a pod was made long ago and never ran, as where a volume that its template names is not there.

    The kubelet tries for ever, and says so in events alone.
    """
    return not pod.started and seen.now - pod.created > PATIENCE


def _without_settings(seen: Observation, pod: Pod) -> str:
    """Somebody deleted the ConfigMap: it was made anew without the file of an older template, for which a pod waits."""
    files = seen.record.files if seen.record is not None else {}
    lost = bool(files) and not pod.started and settings_file(pod.group, pod.config) not in files
    return "its settings are gone" if lost else ""


def replace_shut_out(seen: Observation) -> Plan | None:
    """A node of an older version that lost its cluster while all others went on is never let in again.

    It happens when the last old master dies before its turn. The node runs and looks well, and the checks that protect
    a healthy cluster would wait for it; what it holds is out of reach until it has the others' version, also when it is
    to go.
    Source: Elasticsearch, "Rolling upgrades"; ECK #5398.
    """
    if seen.cluster is None or not seen.cluster.formed or not seen.runs:
        return None
    for pod in seen.behind:
        made = seen.workload(pod.group)
        if pod.name in seen.joined or not pod.ready or made is None or made.version is None:
            continue
        if made.version < seen.runs[0]:
            continue  # it would be as old again
        if seen.holds_claim(pod):
            continue
        if pod.version in seen.runs:
            continue  # it lost the others for a moment, and they let it in
        if seen.now - pod.ready_since > SHUT_OUT:
            why = f"{pod.name} is not let in by the others, which run {seen.runs[0]} or newer"
            return step(ReplaceShutOutNode(pod.name, pod.uid), why=why)
    return None


def not_answering(seen: Observation) -> Plan | None:
    """Nodes run and none of them answers, or none knows a master.

    All nodes stopped at once is no loss: the volumes are there, and the masters find each other again. Nothing is
    deleted, whatever the time; only a majority of masters whose volumes are gone is beyond waiting, and that is said.
    """
    if seen.cluster is not None and seen.cluster.formed:
        return None
    if seen.cluster is None:
        return wait("NotAnswering", "no node answers, though some are ready", ANSWER_LOOK)
    running = [p for p in seen.pods if p.ready and p.name in seen.layout.masters]
    since = max((p.ready_since for p in running), default=seen.now)
    if len(running) * 2 > len(seen.layout.masters) and seen.now - since > PATIENCE:
        return wait(
            "NoMasterElected",
            f"{len(running)} of {len(seen.layout.masters)} masters run and elect none of them: if the volumes of a "
            "majority of the masters were lost, the cluster's state is lost with them; restore a snapshot into a new "
            "cluster, or bring the old volumes back",
            ANSWER_LOOK * 6,
        )
    return wait("NoMaster", "the nodes run and wait for a majority of the masters", ANSWER_LOOK)


def lost_copies(seen: Observation) -> str:
    """What a red health means: the shards without any started copy, by name, and what became of them."""
    fates: dict[str, set[str]] = {}
    for copy in _lost(seen):
        fates.setdefault(_FATES.get(copy.why, _GONE), set()).add(f"{copy.index}[{copy.shard}]")
    return "; ".join(fate.format(listed(sorted(s))) for fate, s in fates.items()) or "a shard has no started copy"


def remedy(seen: Observation) -> str:
    """What a person can do. Who restores an index that only has to be tried again loses what was written since."""
    if gone := sorted({copy.index for copy in _lost(seen) if copy.why not in _FATES}):
        return f"bring the node or its volume back, or restore the index from a snapshot{_newest_for(seen, gone[0])}"
    return "_cluster/allocation/explain says why"


def _newest_for(seen: Observation, index: str) -> str:
    """The newest good snapshot of a schedule that takes an index; the status does not list what is in each."""
    taking = {schedule.name for schedule in seen.hub.snapshots if _takes(schedule.indices, index)}
    newest = next((one for one in seen.snapshots.catalogue if one.schedule in taking), None)
    return "" if newest is None else f" (the newest for {index} is {newest.key}, of {newest.time})"


def _takes(patterns: Sequence[str], index: str) -> bool:
    """The last pattern that fits decides; a minus leaves out."""
    fitting = [pattern for pattern in patterns or ("*",) if fnmatchcase(index, pattern.removeprefix("-"))]
    return bool(fitting) and not fitting[-1].startswith("-")


def _lost(seen: Observation) -> list[Copy]:
    copies = (seen.cluster.copies or ()) if seen.cluster else ()
    return [c for c in copies if c.primary and c.state != "STARTED" and not c.node]


def absent(seen: Observation) -> Reason | None:
    """Nodes that shall run and have not joined."""
    return why_absent(seen, seen.missing) if seen.missing else None


def cannot_end(seen: Observation) -> Reason | None:
    """A pod whose machine is gone stays for ever, and its StatefulSet makes no other: the old one might still write.

    Only a person knows that the machine is off. Source: Kubernetes, "Non-graceful node shutdown handling".
    """
    stuck = [p for p in seen.pods if p.leaving and 0 < p.ends < seen.now - UNSEEN]
    if not stuck:
        return None
    machine = stuck[0].machine or "its machine"
    taint = f"kubectl taint node {machine} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute"
    return Reason(
        "PodCannotEnd",
        f"{listed([p.name for p in stuck])} was to end, and {machine} does not say that it has: bring the machine "
        f"back, or, only if it is off, have its pods start elsewhere by `{taint}`",
    )


def why_absent(seen: Observation, names: tuple[str, ...]) -> Reason:
    """Why nodes have not joined: they just start, or are kept from it."""
    pods = [seen.pod(name) for name in names]
    stuck = cannot_end(seen)
    if stuck is not None and any(p is not None and p.leaving for p in pods):
        return stuck
    if all(p is None or (not (p.said or p.trouble) and seen.now - p.created < PATIENCE) for p in pods):
        return Reason("NodesStart", f"{listed(names)} starts")
    why = next((f" ({p.said or p.trouble})" for p in pods if p is not None and (p.said or p.trouble)), "")
    return Reason("NodesMissing", f"{listed(names)} has not joined{why}")


def missing_nodes(seen: Observation) -> Plan | None:
    """Wait for nodes that shall run and have not joined; nothing else is touched meanwhile."""
    reason = absent(seen)
    return None if reason is None else wait(reason.code, reason.message, LOOKS.get(reason.code, ANSWER_LOOK))


LOOKS = {"NodesStart": START_LOOK, "NodesMissing": ANSWER_LOOK * 2}
"""Seconds until the next look, by why nodes are absent; a pod that changes brings one at once."""
