"""Keeps the census of each class current. A reconcile of a class reads only the clusters that have changed."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping
from dataclasses import dataclass, field
from functools import partial
from weakref import WeakKeyDictionary

from common.control.key import Key, owner_key
from common.control.operator import World
from common.control.plan import Refused
from common.control.reconcile.bookkeeping import resource_key
from common.features.classes.api import ClassSpec, class_revision, section_name
from common.features.classes.namespaces import namespace_labels
from common.features.classes.observe_schedules import effective_schedules, schedule_kinds
from common.features.classes.rollout import Rollout, stored_rollout
from common.features.classes.selector import selects_by_label
from common.features.classes.waves.census import Census
from common.features.classes.waves.changes import changed_fields, own_values
from common.features.classes.waves.decision import admitted_uids
from common.features.classes.waves.health import read_health, read_obstacle, read_warnings
from common.features.classes.waves.summary import ClusterSummary, Health
from common.features.classes.waves.trial import read_backup_failures, read_trial
from common.kube.objects import Object, StatefulSet
from common.kube.resource import NAMESPACE_NAME_LABEL, STATEFUL_SET
from common.operations.settings import read_operations
from common.operations.window import Window
from common.resources.class_record import ClassRecord
from common.resources.kind import CustomResource, Kind
from common.text import epoch
from common.workload.manifests import to_unstructured

RETRY_SECONDS = 60.0  # no watch reports a change of RBAC


@dataclass
class _Roster:
    """The clusters of one class."""

    members: set[Key] = field(default_factory=set)
    changed: set[Key] = field(default_factory=set)
    """Those whose entry in the census is out of date, including former members."""
    census: Census | None = None
    uids: dict[Key, str] = field(default_factory=dict)
    """Those in the census."""


_Rosters = defaultdict[str, _Roster]
_ROSTERS: WeakKeyDictionary[World, _Rosters] = WeakKeyDictionary()


async def observe_census(cluster_class: CustomResource[ClassSpec], world: World) -> Census:
    """Return the census of a valid class. The first call subscribes to the caches. Raises Refused."""
    spec = cluster_class.spec
    roster = _roster(cluster_class, world)
    state = (spec.rollout, class_revision(spec), stored_rollout(cluster_class))
    if roster.census is None or not roster.census.applies_to(*state):
        roster.census = Census(*state)
        roster.changed = set(roster.members)
        roster.uids.clear()
    for key in list(roster.changed):
        labels = await _labels_for_waves(spec.rollout, key.namespace, world)
        roster.changed.discard(key)
        roster.census.discard(roster.uids.pop(key, ""))
        cluster = world.custom[key.kind].get(key.namespace, key.name)
        if cluster is not None and key in roster.members and (record := _record(cluster)) is not None:
            roster.census.put(_summarize(cluster_class, cluster, record, labels, world))
            roster.uids[key] = cluster.metadata.uid
    return roster.census


def _summarize(
    cluster_class: CustomResource[ClassSpec],
    cluster: CustomResource,
    record: ClassRecord,
    labels_of_namespace: Mapping[str, str] | None,
    world: World,
) -> ClusterSummary:
    meta = cluster.metadata
    key = resource_key(cluster)
    stateful_sets: list[StatefulSet] = world.owned(key, STATEFUL_SET)
    is_current = record.revision == class_revision(cluster_class.spec)
    obstacle = "" if is_current else read_obstacle(cluster, record)
    health, reason = (Health.STOPPED, obstacle) if obstacle else read_health(cluster, stateful_sets)
    in_effect = world.resource(key) or cluster
    schedules = effective_schedules(cluster, world)
    failures = read_backup_failures(schedules)
    return ClusterSummary(
        key=key,
        uid=meta.uid,
        section="" if cluster.kind is cluster_class.spec.cluster_kinds[0] else section_name(cluster.kind),
        created=epoch(meta.creation_timestamp),
        labels=meta.labels,
        namespace_labels=labels_of_namespace,
        revision=record.revision,
        changes=frozenset() if is_current else changed_fields(cluster_class, cluster),
        own_values=own_values(cluster),
        health=health,
        reason=reason,
        warnings=read_warnings(cluster) | failures,
        trial=read_trial(schedules, record.backups_since),
        backup_failure=next(iter(failures), ""),
        window=Window() if in_effect.spec is None else read_operations(in_effect, (), world.now).window,
        updated_pods=sum(one.status.updated_replicas for one in stateful_sets),
    )


async def _labels_for_waves(rollout: Rollout, namespace: str, world: World) -> Mapping[str, str] | None:
    """A preview reads with the user's rights, so it cannot tell whether the operator may."""
    by_name = {NAMESPACE_NAME_LABEL: namespace}
    if not any(selects_by_label(to_unstructured(wave.namespace_selector)) for wave in rollout.waves):
        return by_name
    labels = await namespace_labels(namespace, world)
    if labels is None and world.enqueue is not None:
        problem = "The order is not known, because a namespace cannot be read. Apply the RBAC rules of this release."
        raise Refused.at("NamespacesUnreadable", "spec.rollout.waves", problem, RETRY_SECONDS)
    return labels


def _record(cluster: CustomResource | None) -> ClassRecord | None:
    """Return the record of a cluster that follows its class."""
    if cluster is None or cluster.metadata.deletion_timestamp is not None:
        return None
    record = cluster.class_record
    return record if record is not None and cluster.class_name in (None, record.name) else None


def _roster(cluster_class: CustomResource[ClassSpec], world: World) -> _Roster:
    if world not in _ROSTERS:
        _ROSTERS[world] = _subscribe(cluster_class.kind, world)
    return _ROSTERS[world][cluster_class.metadata.name]


def _subscribe(class_kind: Kind, world: World) -> _Rosters:
    rosters: _Rosters = defaultdict(_Roster)
    for kind in class_kind.spec.cluster_kinds:
        for cluster in world.custom[kind.key]:
            if (record := _record(cluster)) is not None:
                rosters[record.name].members.add(resource_key(cluster))
        world.custom[kind.key].on_change.append(partial(_on_cluster, class_kind, rosters, world))
    world.store(STATEFUL_SET).on_change.append(partial(_on_stateful_set, class_kind, rosters, world))
    for kind in schedule_kinds(world):
        world.custom[kind.key].on_change.append(partial(_on_schedule, class_kind, rosters, world))
    world.custom[class_kind.key].on_change.append(partial(_on_class, rosters, world))
    return rosters


def _on_cluster(
    class_kind: Kind, rosters: _Rosters, world: World, old: CustomResource | None, new: CustomResource | None
) -> None:
    for cluster, update in ((old, set.discard), (new, set.add)):
        if cluster is not None and (record := _record(cluster)) is not None:
            update(rosters[record.name].members, resource_key(cluster))
            rosters[record.name].changed.add(resource_key(cluster))
            world.requeue(Key(class_kind.key, "", record.name))


def _on_stateful_set(class_kind: Kind, rosters: _Rosters, world: World, old: Object | None, new: Object | None) -> None:
    stateful_set = new or old
    owner = None if stateful_set is None else owner_key(stateful_set)
    if owner is not None and owner.kind in world.custom:
        cluster = world.custom[owner.kind].get(owner.namespace, owner.name)
        _on_cluster(class_kind, rosters, world, cluster, cluster)


def _on_schedule(
    class_kind: Kind, rosters: _Rosters, world: World, old: CustomResource | None, new: CustomResource | None
) -> None:
    schedule = new or old
    if schedule is not None and schedule.spec is not None:
        for kind in class_kind.spec.backup_support.separate_schedules:
            cluster = world.custom[kind.key].get(schedule.metadata.namespace, schedule.spec.cluster_name)
            _on_cluster(class_kind, rosters, world, cluster, cluster)


def _on_class(rosters: _Rosters, world: World, old: CustomResource | None, new: CustomResource | None) -> None:
    """Requeue the clusters whose turn has come, and all of them once the revision is stable."""
    if old is None or new is None:
        return
    roster = rosters[new.metadata.name]
    before = stored_rollout(old)
    after = stored_rollout(new)
    if before.stable_revision != after.stable_revision:
        for key in roster.members:
            world.requeue(key)
    elif roster.census is not None:
        known = admitted_uids(before) if before.revision == after.revision else set()
        for cluster in filter(None, map(roster.census.get, admitted_uids(after) - known)):
            world.requeue(cluster.key)
