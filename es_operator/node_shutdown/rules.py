"""Keeps the operator's shutdown records in line with the restarts and removals that are under way.

Elasticsearch never deletes such a record. One that is left behind keeps persistent tasks off its node, and after a
reverted removal also shards. `rolling_restart` creates the restart records.
"""

from __future__ import annotations

from common.sdk import Plan, Reason, format_names, step
from es_operator.cluster.calls import DeleteShutdown, RegisterShutdown
from es_operator.cluster.elasticsearch import ClusterState, Node
from es_operator.cluster.observation import Observation
from es_operator.membership.drain import drain, drain_blocker
from es_operator.node_shutdown.observation import ShutdownRecord
from es_operator.operations.admission import queued_removals
from es_operator.rollout.restarts import next_to_restart, restart_batch
from es_operator.settings.rules import restarting_nodes


def reconcile_shutdown_records(observed: Observation) -> Plan | None:
    """Delete the records that are no longer needed, and announce the removal of each node that is being drained."""
    cluster = observed.cluster
    if cluster is None or cluster.shutdowns is None:
        return None
    removals = [node for node in cluster.nodes if _is_being_removed(observed, cluster, node)]
    stale = [r for r in cluster.own_shutdowns if not _is_needed(observed, cluster, r, removals)]
    if stale:
        return _delete(stale)
    registered = {record.node_id for record in cluster.shutdowns}
    calls = [
        RegisterShutdown(node.name, pod.uid, node.node_id, "remove")
        for node in removals
        if node.node_id not in registered and (pod := observed.pod(node.name)) is not None
    ]
    why = f"Preparing {format_names([call.pod for call in calls])} for removal"
    return step(*calls, why=why) if calls else None


def delete_records_despite_invalid_spec(observed: Observation) -> Plan | None:
    """Delete the records of the restarts and removals that an invalid spec has stopped."""
    records = observed.cluster.own_shutdowns if observed.cluster else ()
    stale = [record for record in records if record.removes or record.pod not in restarting_nodes(observed)]
    return _delete(stale) if stale else None


def _delete(records: list[ShutdownRecord]) -> Plan:
    why = f"Deleting the shutdown record of {format_names([record.pod for record in records])}: it is no longer needed"
    return step(*(DeleteShutdown(record.pod, record.node_id) for record in records), why=why)


def _is_being_removed(observed: Observation, cluster: ClusterState, node: Node) -> bool:
    """Whether a node should have a removal record.

    A data node is excluded by name as well, which still applies if it comes back on a new volume with a new ID. From
    8.13 a record pauses snapshots of the node's shards until they have moved, so a stuck drain would hang the snapshot.
    """
    if node.name not in observed.departing or (cluster.snapshots and cluster.copies_on(node.name)):
        return False
    if node.data:
        return node.name in cluster.excluded
    return drain_blocker(observed) is None and node.name not in queued_removals(observed)


def _is_needed(observed: Observation, cluster: ClusterState, record: ShutdownRecord, removals: list[Node]) -> bool:
    node = next((node for node in cluster.nodes if node.node_id == record.node_id), None)
    if record.removes:
        return node is not None and (node in removals or not _is_expected(observed, node.name))
    if node in removals:
        return False
    return record.pod in restarting_nodes(observed) or (node is not None and record.pod in _next_batch(observed))


def _is_expected(observed: Observation, name: str) -> bool:
    """Whether a StatefulSet still includes the node. One that was removed runs for a few more seconds."""
    return any(w.node(i) == name for w in observed.workloads for i in range(w.replicas))


def _next_batch(observed: Observation) -> set[str]:
    """Return the pods that `rolling_restart` is about to restart. A drain goes first."""
    if not observed.outdated or drain(observed) is not None:
        return set()
    first = next_to_restart(observed)
    return set() if isinstance(first, Reason) else {first.name, *(p.name for p in restart_batch(observed, first.name))}
