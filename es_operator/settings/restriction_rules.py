"""Reports the write blocks and allocation filters that are in effect, whoever set them. Health can stay green."""

from __future__ import annotations

from common.sdk import Condition, Plan, Reason, format_names, wait
from es_operator.cluster import calls
from es_operator.cluster.observation import Observation
from es_operator.rollout.overrides import unless_skipped
from es_operator.settings.observation import flatten_settings
from es_operator.settings.restrictions import CREATE_INDEX, allocation_filters, excluding_filters
from es_operator.workload.observation import Pod

BLOCK_POLL_SECONDS = 10.0  # no watch reports that a block was lifted
_METADATA_WRITES = (
    calls.ClearVotingExclusions,
    calls.DeleteShutdown,
    calls.DropSurplusCopies,
    calls.EnableAllocation,
    calls.ExcludeFromAllocation,
    calls.ExcludeFromVoting,
    calls.RemoveReadOnlyBlocks,
    calls.MigrateFeatures,
    calls.RegisterShutdown,
    calls.ResumeLifecycle,
    calls.RetryAllocation,
    calls.SetAwareness,
    calls.SetMinimumMasters,
)


def write_restriction(observed: Observation) -> Reason | None:
    """Return why the whole cluster rejects writes or new indices."""
    return read_only(observed) or _index_creation_blocked(observed) or _all_nodes_excluded(observed)


def writable_condition(observed: Observation) -> Condition | None:
    """Return Writable if it is False. Degraded may name a consequence instead, such as red health."""
    reason = write_restriction(observed)
    return None if reason is None else Condition("Writable", "False", reason.code, reason.message)


def read_only(observed: Observation) -> Reason | None:
    """Report a read-only cluster. Its allocation could neither be limited for a restart nor be enabled afterwards."""
    if observed.cluster is None or not observed.cluster.read_only:
        return None
    return Reason(
        "ClusterReadOnly",
        "The cluster rejects all writes and restores, and restarts and drains wait, because "
        f"{observed.cluster.read_only} is true. Set it to false in the ElasticsearchConfig that has it. Otherwise, "
        "reset its persistent and its transient value with PUT _cluster/settings, each in a request of its own.",
    )


def unless_read_only(observed: Observation, plan: Plan) -> Plan:
    """Wait instead of making a call that the cluster would reject. Its failure would cancel the steps after it."""
    reason = read_only(observed)
    if reason is None or not any(isinstance(step.action, _METADATA_WRITES) for step in plan.steps):
        return plan
    return wait(reason.code, reason.message, BLOCK_POLL_SECONDS)


def _index_creation_blocked(observed: Observation) -> Reason | None:
    if observed.cluster is None or CREATE_INDEX not in observed.cluster.blocks:
        return None
    return Reason(
        "IndexCreationBlocked",
        f"No index can be created, because {CREATE_INDEX} is true. OpenSearch sets it while all disks "
        "are above the high watermark; then increase storage.size. Otherwise, set it to false in the "
        "ElasticsearchConfig that has it, or reset it with PUT _cluster/settings.",
    )


def effective_filters(observed: Observation) -> dict[str, list[str]]:
    """Return the filters of the elected master: the dynamic ones, and those of its elasticsearch.yml if known."""
    if observed.cluster is None:
        return {}
    master = next((observed.pod(node.name) for node in observed.cluster.nodes if node.elected), None)
    static: dict[str, object] = {}
    if master is not None and master not in observed.stale_pods and (group := observed.layout.group(master.group)):
        static = flatten_settings(observed.hub.config) | flatten_settings(group.node_set.config)
    return allocation_filters({**static, **observed.cluster.settings})


def _all_nodes_excluded(observed: Observation) -> Reason | None:
    cluster = observed.cluster
    if cluster is None or not cluster.node_attributes:
        return None
    staying = [node.name for node in cluster.nodes if node.data and node.name not in cluster.excluded]
    if not staying or not cluster.node_attributes.keys() >= set(staying):
        return None
    filters = effective_filters(observed)
    by_node = [excluding_filters(filters, cluster.node_attributes[name]) for name in staying]
    if not all(by_node):
        return None
    names = format_names(sorted({name for found in by_node for name in found}))
    return Reason(
        "AllNodesExcluded",
        f"No shard can be allocated, so new indices reject writes: every data node is excluded by {names}. Correct "
        "it in the ElasticsearchConfig that has it. Otherwise, set it to an empty string with PUT _cluster/settings, "
        "and remove it from spec.config.",
    )


def node_filtered_out(observed: Observation, pod: Pod) -> Reason | None:
    """Block the restart of a node that a dynamic filter excludes. Only a restart can remove a static one."""
    cluster = observed.cluster
    if cluster is None or pod.name not in cluster.node_attributes or not cluster.copies_on(pod.name):
        return None
    names = excluding_filters(allocation_filters(cluster.settings), cluster.node_attributes[pod.name])
    if not names:
        return None
    message = (
        f"{pod.name} is excluded by {format_names(names)} and still has shards, which would not all return after a "
        "restart. Remove that filter, or make room for the shards elsewhere."
    )
    return unless_skipped(observed, Reason("ExcludedByHand", message))
