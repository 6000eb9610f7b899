"""How Kubernetes and Elasticsearch respond to the operator when nothing fails. Pure."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from functools import partial
from typing import assert_never

from msgspec.structs import replace

from common.certificates.calls import IssueCertificates, RemovePreviousCas, RotateCa
from common.control.objects.storage import GrowClaim
from common.kube.quantity import to_bytes
from es_operator.api.v1 import ALL_ROLES
from es_operator.cli.forecast.calls import ClusterCall, InertCall, ObjectCall
from es_operator.objects.storage import desired_volume
from es_operator.observation import calls, settings
from es_operator.observation.cluster import Observation
from es_operator.observation.elasticsearch import CLOSED, TIER_LETTERS, ClusterState, Health, Node, VotingConfiguration
from es_operator.observation.node_shutdown import ShutdownRecord, shutdown_reason
from es_operator.observation.tls import HTTP
from es_operator.observation.volume_move import decode_progress, with_extra_node
from es_operator.observation.workloads import Pod, Pvc, Workload
from es_operator.rules.remediation import not_joined_reason, stuck_terminating_reason

EDITED = "edited"
"""Stands in for a revision or digest that differs from the current one."""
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
    return Node(pod.name, pod.name, roles, version=str(version), ip=pod.ip)


def without_transients(observed: Observation) -> Observation:
    """Return the cluster once what ends by itself has ended: pods in transit, recoveries, snapshots, restores."""
    going = () if stuck_terminating_reason(observed) else [pod.name for pod in observed.pods if pod.terminating]
    observed = replace(without_pods(observed, going), tls=replace(observed.tls, untrusting_pods=(), stale=()))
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
        migrating = cluster.survey is not None and cluster.survey.features == "IN_PROGRESS"
        foreign = tuple(record for record in cluster.shutdowns or () if not record.pod)
        observed = _with_cluster(observed, snapshots=(), shutdowns=foreign or None)
        observed = _with_cluster(observed, votes=VotingConfiguration(cluster.votes.excluded))
        observed = after_call(observed, calls.MigrateFeatures()) if migrating else observed
        observed = _recovered(observed) if cluster.health.busy or cluster.awaits_restart else observed
    absent = (p.name for p in observed.pods if not (p.ready and p.name in observed.joined))
    starting = [name for name in absent if not_joined_reason(observed, (name,)).code == "NodesStart"]
    observed = _started(observed, starting, recovers=True)
    return replace(
        observed,
        pods=tuple(replace(pod, ready_since=0.0) if pod.ready else pod for pod in observed.pods),
        claims=tuple(replace(c, capacity=c.requested) if c.growing and not c.complaint else c for c in observed.claims),
    )


def after_takeover(observed: Observation) -> Observation:
    """Return the cluster once its takeover is committed, so that the edits which wait for that are predicted too."""
    record = observed.record
    if record is None or record.takeover is None:
        return observed
    return replace(observed, record=replace(record, takeover=replace(record.takeover, committed=True)))


def without_obstacles(observed: Observation) -> Observation:
    """Return the cluster once its user has resolved whatever the operator waits for."""
    observed = replace(
        without_pods(observed, [pod.name for pod in observed.pods if pod.terminating]),
        claims=tuple(replace(pvc, terminating=False) for pvc in observed.claims),
        rejected=False,
    )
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


def empty_disks(observed: Observation) -> tuple[settings.Disk, ...]:
    """Return a disk without data for each PVC."""
    return tuple(settings.Disk(pvc.node, 0, 0, 0, pvc.capacity) for pvc in observed.claims)


def with_annotations(observed: Observation, changes: Mapping[str, str | None]) -> Observation:
    """Record annotations on the resource."""
    annotations = {name: text for name, text in {**observed.meta.annotations, **changes}.items() if text is not None}
    layout = with_extra_node(observed.layout, decode_progress(annotations))
    return replace(observed, meta=replace(observed.meta, annotations=annotations), layout=layout)


def without_volume(observed: Observation, pvc: str, node: str) -> Observation:
    """Delete a PVC and its pod for a move, which forgets the size that the volume had grown to."""
    if (record := observed.record) is not None:
        sizes = {name: size for name, size in record.grown_volumes.items() if name != node}
        observed = replace(observed, record=replace(record, grown_volumes=sizes))
    disks = tuple(disk for disk in observed.cluster.disks if disk.node != node) if observed.cluster else ()
    observed = replace(observed, claims=tuple(claim for claim in observed.claims if claim.name != pvc))
    return _with_cluster(without_pods(observed, [node]), disks=disks)


def with_pods(observed: Observation) -> Observation:
    """Run the StatefulSet controller: create the missing pods and PVCs, and delete the pods beyond `replicas`."""
    observed = _with_stopped_pods(observed)
    sets = [workload for workload in observed.workloads if workload.kind == "StatefulSet" and not workload.stopped]
    surplus = [p.name for w in sets for p in observed.pods if p.group == w.name and p.ordinal >= w.replicas]
    present = {pod.name for pod in observed.pods}
    volumes = {pvc.node for pvc in observed.claims}
    new = [(w, w.node(i)) for w in sets for i in range(w.replicas) if w.node(i) not in present]
    pvcs = tuple(_new_pvc(observed, workload, name) for workload, name in new if name not in volumes)
    observed = without_pods(observed, surplus)
    pods = (
        Pod(name, name, w.name, w.update_revision, ready=False, version=w.version, master=w.master) for w, name in new
    )
    cluster = observed.cluster or ClusterState(uuid="")
    red = cluster.health is not None and cluster.health.status == "red"  # an empty volume brings no shard back
    recovers = any(cluster.node(name) is None and (name in volumes or not red) for _, name in new)
    observed = replace(observed, pods=(*observed.pods, *pods), claims=(*observed.claims, *pvcs))
    observed = _started(observed, [name for _, name in new], recovers=recovers)
    if observed.cluster is None or not pvcs:
        return observed
    empty = (settings.Disk(pvc.node, 0, 0, 0, pvc.capacity) for pvc in pvcs)
    return _with_cluster(observed, disks=(*observed.cluster.disks, *empty))


def _with_stopped_pods(observed: Observation) -> Observation:
    """Delete the pods of hibernated StatefulSets."""
    stopped = {workload.name for workload in observed.workloads if workload.stopped}
    hibernation = replace(observed.operations.hibernation, stopped=bool(stopped))
    observed = replace(observed, operations=replace(observed.operations, hibernation=hibernation))
    running = tuple(pod for pod in observed.pods if pod.group not in stopped)
    return replace(observed, pods=running, cluster=None) if stopped else observed


def _new_pvc(observed: Observation, workload: Workload, node: str) -> Pvc:
    name = f"{observed.layout.claim}-{node}"
    size = to_bytes(workload.storage_size or "0")
    return Pvc(
        name=name,
        uid=name,
        requested=size,
        capacity=size,
        storage_class=workload.storage_class or "",
        group=workload.name,
        node=node,
    )


def without_pods(observed: Observation, names: Collection[str], *, restarting: bool = False) -> Observation:
    """Delete pods. The nodes of those that restart stay listed until their successors take their place."""
    observed = replace(observed, pods=tuple(pod for pod in observed.pods if pod.name not in names))
    if observed.cluster is None or restarting:
        return observed
    return _with_cluster(observed, nodes=tuple(node for node in observed.cluster.nodes if node.name not in names))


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


def after_call(observed: Observation, call: ClusterCall | ObjectCall | InertCall) -> Observation:
    """Return the cluster after a call that deletes nothing."""
    if isinstance(call, ClusterCall):
        return replace(observed, cluster=observed.cluster and _after_request(observed.cluster, call))
    return _after_object_call(observed, call) if isinstance(call, ObjectCall) else observed


def _after_object_call(observed: Observation, call: ObjectCall) -> Observation:
    match call:
        case GrowClaim(claim, _, size):
            return _with_expanded(observed, claim, to_bytes(size))
        case calls.RemoveDeletionMark(claim):
            claims = (replace(pvc, drained=False) if pvc.name == claim else pvc for pvc in observed.claims)
            return replace(observed, claims=tuple(claims))
        case calls.RecreateStatefulSet(name) if group := observed.layout.group(name):
            size = str(group.node_set.storage.size)
            volume = desired_volume(group)
            renewed = partial(replace, storage_size=size, storage_class=group.storage_class, created_for=volume)
            workloads = (renewed(w) if w.name == name else w for w in observed.workloads)
            return replace(observed, workloads=tuple(workloads))
        case IssueCertificates(parts=parts) if HTTP in parts:
            return _with_http_certificate(observed, fingerprint=EDITED)
        case calls.CopyCertificate(part) if part == HTTP:
            return _with_http_certificate(observed, fingerprint=EDITED)
        case RotateCa() | RemovePreviousCas():
            return _with_http_certificate(observed, trust=EDITED)
        case calls.RecreateStatefulSet() | IssueCertificates() | calls.CopyCertificate():
            return observed
        case _:
            assert_never(call)


def _with_http_certificate(observed: Observation, **changes: str) -> Observation:
    """Change what the pod templates of Kibana and Cerebro record about the certificate."""
    leaves = {part: replace(leaf, **changes) if part == HTTP else leaf for part, leaf in observed.tls.leaves.items()}
    return replace(observed, tls=replace(observed.tls, leaves=leaves))


def _after_request(cluster: ClusterState, call: ClusterCall) -> ClusterState:
    """Return the cluster state after a request to Elasticsearch."""
    match call:
        case calls.ExcludeFromAllocation(nodes):
            return _with_setting(cluster, settings.EXCLUDE_SETTING, cluster.exclusions.with_drained(nodes))
        case calls.EnableAllocation(shards):
            return _with_setting(cluster, settings.ALLOCATION_SETTING, None) if shards is None else cluster
        case calls.ResumeLifecycle():
            return _with_setting(cluster, settings.LIFECYCLE_PAUSED_SETTING, None)
        case calls.SetAwareness(attribute):
            return replace(_with_setting(cluster, settings.AWARENESS_SETTING, attribute), explanation="")
        case calls.SetMinimumMasters(count):
            return _with_setting(cluster, settings.MINIMUM_MASTERS_SETTING, count)
        case calls.ExcludeFromVoting(name):
            node = cluster.node(name)
            votes = VotingConfiguration((*cluster.votes.excluded, (name, node.node_id if node else name)))
            joined = tuple(replace(n, elected=False) if n is node else n for n in cluster.nodes)
            return replace(cluster, votes=votes, nodes=joined)
        case calls.ClearVotingExclusions():
            return replace(cluster, votes=VotingConfiguration())
        case calls.RegisterShutdown(pod, uid, node_id, kind):
            record = ShutdownRecord(node_id, kind, shutdown_reason(pod, uid))
            return replace(cluster, shutdowns=(*(r for r in cluster.shutdowns or () if r.node_id != node_id), record))
        case calls.DeleteShutdown(_, node_id):
            return replace(cluster, shutdowns=tuple(r for r in cluster.shutdowns or () if r.node_id != node_id))
        case calls.MigrateFeatures():
            return replace(cluster, survey=cluster.survey and replace(cluster.survey, features="NO_MIGRATION_NEEDED"))
        case _:
            assert_never(call)


def _with_expanded(observed: Observation, claim: str, size: int) -> Observation:
    pvc = next(pvc for pvc in observed.claims if pvc.name == claim)
    disks = observed.cluster.disks if observed.cluster else ()
    disks = tuple(replace(d, total=d.total + size - pvc.capacity) if d.node == pvc.node else d for d in disks)
    claims = tuple(replace(c, requested=size, capacity=size) if c is pvc else c for c in observed.claims)
    return _with_cluster(replace(observed, claims=claims), disks=disks)


def _with_setting(cluster: ClusterState, name: str, value: str | int | None) -> ClusterState:
    others = {other: text for other, text in cluster.settings.items() if other != name}
    return replace(cluster, settings=others if value is None else {**others, name: str(value)})


def _with_cluster(observed: Observation, **changes: object) -> Observation:
    return observed if observed.cluster is None else replace(observed, cluster=replace(observed.cluster, **changes))
