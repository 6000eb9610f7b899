"""Decides the replica count of each workload, and deletes workloads that are no longer needed."""

from __future__ import annotations

from collections.abc import Iterator

from common.sdk import Delete, Manifest, Plan, step
from es_operator.cluster.observation import Observation
from es_operator.membership.bootstrap import initial_masters
from es_operator.operations.admission import scale_up_operation
from es_operator.rollout.hibernation import hibernation_gate
from es_operator.settings.objects import quorum
from es_operator.settings.observation import MINIMUM_MASTERS_SETTING
from es_operator.upgrade.observation import Release
from es_operator.workload.layout import NodeGroup
from es_operator.workload.objects import workload_manifest


def desired_workloads(observed: Observation, release: Release) -> Iterator[Manifest]:
    """Yield the workloads of all desired groups, except one that is being deleted: it would be recreated unchanged."""
    for group in observed.layout.groups:
        existing = observed.workload_for(group)
        if existing is None or not existing.terminating:
            yield workload_manifest(observed, group, release, next_replicas(observed, group))


def next_replicas(observed: Observation, group: NodeGroup) -> int:
    """Return the replica count to apply now. A StatefulSet is scaled down only by the drain rule.

    No master is added during the first election, whose voters are frozen, or before 7.0 while the quorum is too low.
    """
    existing = observed.workload_for(group)
    if existing is None:
        return max(group.count if _may_add(observed, group) else 0, _orphaned_replicas(observed, group))
    if group.count <= existing.replicas:
        return existing.replicas if group.workload == "StatefulSet" else group.count
    if not _may_add(observed, group) or (group.node_set.master and initial_masters(observed)):
        return existing.replicas
    if group.node_set.master and not minimum_masters_covers(observed, len(observed.layout.masters)):
        return existing.replicas + _can_add_master(observed, group)
    return group.count


def _may_add(observed: Observation, group: NodeGroup) -> bool:
    """A hibernated StatefulSet records only the nodes that have a volume, so that the loss of one is noticed."""
    return hibernation_gate(observed).admits(scale_up_operation(group.nodes))


def observed_replicas(observed: Observation, workload: Manifest) -> int | None:
    """Return the count that `next_replicas` relied on, to confirm with a live read. None if no data is at stake."""
    if workload["kind"] != "StatefulSet" or not observed.cluster_uuid:
        return None
    existing = observed.workload(workload["metadata"]["name"])
    return 0 if existing is None else existing.replicas


def _orphaned_replicas(observed: Observation, group: NodeGroup) -> int:
    """Count the nodes of a StatefulSet that was deleted without them, so that none is dropped without a drain.

    A PVC reveals a node whose pod has since exited. With `Retain` it may also belong to a node that was properly
    removed, so it then counts only if no pod is left.
    """
    if group.workload != "StatefulSet":
        return 0
    pods = [pod.name for pod in observed.pods if pod.group == group.name]
    volumes = [c.node for c in observed.claims if c.group == group.name and not c.waits and not c.terminating]
    kept = group.node_set.storage.when_scaled_down == "Retain"
    present = (pods or volumes) if kept else [*pods, *volumes]
    return max((int(name.rpartition("-")[2]) + 1 for name in present), default=0)


def minimum_masters_covers(observed: Observation, masters: int) -> bool:
    """Whether the quorum is safe for this many masters. Before 7.0 that depends on `minimum_master_nodes`."""
    settings = observed.cluster.settings if observed.cluster else {}
    return observed.has_voting_configuration or int(settings.get(MINIMUM_MASTERS_SETTING, 0)) >= quorum(masters)


def _can_add_master(observed: Observation, group: NodeGroup) -> bool:
    """Whether this group may add the next master before 7.0.

    A single master is its own quorum until there are two. There may be none if a user scaled them all down.
    """
    lives = [
        (g, existing.replicas)
        for g in observed.layout.groups
        if g.node_set.master and (existing := observed.workload_for(g)) is not None
    ]
    growing = next(g for g, replicas in lives if replicas < g.count)
    present = len({*observed.masters_joined, *(g.node(i) for g, replicas in lives for i in range(replicas))})
    return group == growing and (present <= 1 or minimum_masters_covers(observed, present + 1))


def delete_empty_workloads(observed: Observation) -> Plan | None:
    """Delete the workload of a removed node set or zone once its last pod is gone.

    Its PVCs may go with it (`whenDeleted`). If a user scaled it to zero, they may hold the shards that are missing.
    """
    complete = observed.health is not None and observed.health.status != "red"
    for workload in observed.workloads:
        removed = observed.layout.group(workload.name) is None
        if removed and workload.replicas == 0 and not any(p.group == workload.name for p in observed.pods):
            if not complete and any(c.group == workload.name for c in observed.claims):
                continue
            delete = Delete("apps/v1", workload.kind, observed.key.namespace, workload.name, workload.uid)
            return step(delete, why=f"Deleting {workload.kind} {workload.name}: it is empty and no longer in the spec")
    return None
