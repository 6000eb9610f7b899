"""How the nodes and shards of a simulated cluster follow its pods. Pure."""

from __future__ import annotations

from collections.abc import Collection, Iterator

from msgspec.structs import replace

from es_operator.api.v1 import ALL_ROLES
from es_operator.cluster.elasticsearch import CLOSED, TIER_LETTERS, ClusterState, Health, Node, VotingConfiguration
from es_operator.cluster.observation import Observation
from es_operator.membership.remediation import not_joined_reason, stuck_terminating_reason
from es_operator.settings.observation import Disk
from es_operator.volumes.move_observation import decode_progress, with_extra_node
from es_operator.workload.observation import Pod

ROLE_LETTERS = {
    "master": "m", "data": "d", "ingest": "i", "ml": "l", "remote_cluster_client": "r", "transform": "t",
    "voting_only": "v", **TIER_LETTERS,
}  # fmt: skip


def joined_node(observed: Observation, pod: Pod) -> Node:
    """Return the node that a pod runs. One whose node set is no longer in the spec is given the default roles."""
    group = observed.layout.group(pod.group)
    workload = observed.workload(pod.group)
    names = {*(group.node_set.roles if group else ALL_ROLES), *(["master"] if pod.master else [])}
    roles = "".join(sorted(ROLE_LETTERS[role] for role in names))
    fallback = workload.version if workload is not None else observed.version
    version = observed.template_version(pod) or pod.version or fallback
    return Node(pod.name, pod.name, roles, version=str(version), ip=pod.address)


def without_transients(observed: Observation) -> Observation:
    """Return the cluster once what ends by itself has ended: pods in transit, recoveries, snapshots, restores."""
    going = () if stuck_terminating_reason(observed) else [pod.name for pod in observed.pods if pod.terminating]
    observed = replace(_without_pods(observed, going), tls=replace(observed.tls, untrusting_pods=(), stale=()))
    snapshots = replace(observed.snapshots, runs=tuple(run for run in observed.snapshots.runs if not run.running))
    observed = replace(observed, snapshots=snapshots, backup_operations=(), is_restoring=False)
    if observed.environment.previous_objects:
        environment = replace(observed.environment, previous_objects=())
        retained = tuple(pvc for pvc in observed.claims if not pvc.terminating)
        return replace(
            observed, environment=environment, workloads=(), pods=(), claims=retained, record=None, cluster=None
        )
    cluster = observed.cluster
    if cluster is not None and cluster.health is not None:
        foreign = tuple(record for record in cluster.shutdowns or () if not record.pod)
        observed = _with_cluster(observed, snapshots=(), shutdowns=foreign or None)
        observed = _with_cluster(observed, votes=VotingConfiguration(cluster.votes.excluded))
        if cluster.survey is not None and cluster.survey.features == "IN_PROGRESS":
            observed = _with_cluster(observed, survey=replace(cluster.survey, features="NO_MIGRATION_NEEDED"))
        observed = _recovered(observed) if cluster.health.busy or cluster.awaits_restart else observed
    absent = (p.name for p in observed.pods if not (p.ready and p.name in observed.joined))
    starting = [name for name in absent if not_joined_reason(observed, (name,)).code == "NodesStart"]
    observed = _started(observed, starting, recovers=True)
    return replace(
        observed,
        pods=tuple(replace(pod, ready_since=0.0) if pod.ready else pod for pod in observed.pods),
    )


def after_takeover(observed: Observation) -> Observation:
    """Return the cluster once its takeover is committed, so that the edits which wait for that are predicted too."""
    record = observed.record
    if record is None or record.takeover is None:
        return observed
    return replace(observed, record=replace(record, takeover=replace(record.takeover, committed=True)))


def without_obstacles(observed: Observation) -> Observation:
    """Return the cluster once its user has resolved whatever the operator waits for."""
    observed = replace(observed, rejected=False)
    observed = _started(observed, [p.name for p in observed.pods if not (p.ready and p.name in observed.joined)])
    disks = empty_disks(observed)
    return _with_cluster(
        observed,
        health=Health("green"),
        copies=(),
        disks=disks,
        settings={},
        blocks=(),
        explanation="",
        survey=None,
        shutdowns=None,
    )


def empty_disks(observed: Observation) -> tuple[Disk, ...]:
    """Return a disk without data for each PVC."""
    return tuple(Disk(pvc.node, 0, 0, 0, pvc.capacity) for pvc in observed.claims)


def with_annotations(observed: Observation, annotations: dict[str, str]) -> Observation:
    """Replace the annotations of the resource."""
    layout = with_extra_node(observed.layout, decode_progress(annotations))
    return replace(observed, meta=replace(observed.meta, annotations=annotations), layout=layout)


def following_pods(observed: Observation, before: Observation) -> Observation:
    """Let the nodes leave whose pods or volumes have gone since `before`, and those in new pods join."""
    if observed.operations.hibernation.stopped:
        return replace(observed, cluster=None)
    pods = {pod.uid for pod in before.pods}
    pvcs = {pvc.uid for pvc in before.claims}
    created = [pod.name for pod in observed.pods if pod.uid not in pods]
    empty = {pvc.node for pvc in observed.claims if pvc.uid not in pvcs}
    removed = {pod.name for pod in before.pods} - {pod.name for pod in observed.pods}
    observed = _without_nodes(observed, removed | empty)
    red = observed.health is not None and observed.health.status == "red"  # an empty volume brings no shard back
    recovers = any(observed.node(name) is None and not (red and name in empty) for name in created)
    observed = _started(observed, created, recovers=recovers)
    return _with_cluster(observed, disks=tuple(_disks(observed, before)))


def _disks(observed: Observation, before: Observation) -> Iterator[Disk]:
    """Yield the disks with the space that their PVCs have gained. That of a new PVC is empty."""
    capacities = {pvc.uid: pvc.capacity for pvc in before.claims}
    gains = {pvc.node: pvc.capacity - capacities[pvc.uid] for pvc in observed.claims if pvc.uid in capacities}
    new = {pvc.node: pvc for pvc in observed.claims if pvc.uid not in capacities}
    for disk in observed.cluster.disks if observed.cluster else ():
        if disk.node not in new:
            yield replace(disk, total=disk.total + gains.get(disk.node, 0))
    yield from (Disk(node, 0, 0, 0, pvc.capacity) for node, pvc in new.items())


def _without_pods(observed: Observation, names: Collection[str]) -> Observation:
    return _without_nodes(replace(observed, pods=tuple(p for p in observed.pods if p.name not in names)), names)


def _without_nodes(observed: Observation, names: Collection[str]) -> Observation:
    nodes = observed.cluster.nodes if observed.cluster else ()
    return _with_cluster(observed, nodes=tuple(node for node in nodes if node.name not in names))


def _started(observed: Observation, names: Collection[str], *, recovers: bool = False) -> Observation:
    """Let the nodes of these pods join. None of them is marked as elected, because elections cannot be predicted."""
    if not names:
        return observed
    pods = [
        replace(pod, ready=True, started=True, failure_reason="", exit_error="") if pod.name in names else pod
        for pod in observed.pods
    ]
    observed = replace(observed, pods=tuple(pods))
    if observed.cluster is None or not observed.cluster.formed:
        names = [pod.name for pod in pods if pod.ready]
        formed = ClusterState(uuid=observed.cluster_uuid or "new", health=Health("green"), copies=())
        observed = replace(observed, cluster=formed)
    others = (node for node in (observed.cluster.nodes if observed.cluster else ()) if node.name not in names)
    nodes = (*others, *(joined_node(observed, pod) for pod in pods if pod.name in names))
    observed = _with_cluster(observed, nodes=nodes, explanation="")
    return _recovered(observed) if recovers else observed


def _recovered(observed: Observation) -> Observation:
    """Finish all recoveries, and assign each unassigned copy to a node that can take it."""
    cluster = observed.cluster or ClusterState(uuid="")
    copies = []
    for first in {(copy.index, copy.shard): copy for copy in cluster.copies or ()}.values():
        siblings = cluster.copies_of(first)
        free = (n.name for n in cluster.eligible_nodes(first.index) if all(c.node != n.name for c in siblings))
        for copy in siblings:
            node = "" if copy.state == CLOSED else copy.node or next(free, "")
            copies.append(replace(copy, node=node, state="STARTED", target="") if node else copy)
    return _with_cluster(observed, health=Health("green"), copies=tuple(copies))


def with_shards_moved(observed: Observation) -> Observation:
    """Empty the excluded nodes, unless Elasticsearch has already explained why it cannot."""
    cluster = observed.cluster
    if cluster is None or not cluster.excluded or cluster.explanation or cluster.allocation != "all":
        return observed
    copies = tuple(copy for copy in cluster.copies or () if copy.node not in cluster.excluded)
    return _with_cluster(observed, copies=copies)


def _with_cluster(observed: Observation, **changes: object) -> Observation:
    return observed if observed.cluster is None else replace(observed, cluster=replace(observed.cluster, **changes))
