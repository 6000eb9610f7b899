"""Whether Elasticsearch has prepared a node for its restart or removal."""

from __future__ import annotations

from common.sdk import Reason
from es_operator.cluster.calls import RegisterShutdown
from es_operator.cluster.observation import Observation
from es_operator.node_shutdown.observation import shutdown_reason
from es_operator.rollout.overrides import unless_skipped
from es_operator.workload.observation import Pod

SHUTDOWN_STALLED = "ShutdownStalled"


def restarts_by_record(observed: Observation, pod: Pod) -> bool:
    """Whether a shutdown record can keep the node's shards in place. Otherwise allocation has to be limited."""
    cluster = observed.cluster
    if cluster is None or cluster.shutdowns is None or pod.name not in observed.joined:
        return False
    record = cluster.shutdown(pod.name)
    return record is None or not record.removes


def missing_restart_record(observed: Observation, pod: Pod) -> RegisterShutdown | None:
    """Return the call that announces this pod's restart, unless it has been announced by anyone."""
    node = observed.node(pod.name)
    if observed.cluster is None or node is None or not restarts_by_record(observed, pod):
        return None
    record = observed.cluster.shutdown(pod.name)
    if record is not None and (not record.pod or record.reason == shutdown_reason(pod.name, pod.uid)):
        return None
    return RegisterShutdown(pod.name, pod.uid, node.node_id, "restart")


def shutdown_blocker(observed: Observation, name: str) -> Reason | None:
    """Wait until a node's record is complete, so that machine learning jobs can save their state and move.

    This is never a reason to skip another check: a removal also counts as complete while the node holds shards that
    cannot move but have another copy. Source: Elasticsearch, TransportGetShutdownStatusAction.
    """
    record = observed.cluster.shutdown(name) if observed.cluster else None
    if record is None or record.status == "COMPLETE":
        return None
    if record.status == "STALLED":
        return Reason(SHUTDOWN_STALLED, f"The shutdown of {name} has stalled: {record.explanation}"[:600])
    message = (
        f"Waiting for Elasticsearch to move tasks, such as machine learning jobs, off {name}. See GET "
        f"_nodes/{record.node_id}/shutdown"
    )
    return unless_skipped(observed, Reason("PreparingShutdown", message))


def restart_not_prepared(observed: Observation, pod: Pod) -> Reason | None:
    """Return why the record of a pod's restart does not let it go yet."""
    return shutdown_blocker(observed, pod.name) if restarts_by_record(observed, pod) else None
