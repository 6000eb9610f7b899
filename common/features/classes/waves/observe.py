"""Keeps the census of each class current. A reconcile of a class reads only the clusters that have changed."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping
from dataclasses import dataclass, field
from functools import partial
from weakref import WeakKeyDictionary

import msgspec

from common.control.key import Key, owner_key
from common.control.operator import World
from common.control.plan import Refused
from common.control.reconcile.bookkeeping import resource_key
from common.features.classes.api import ClassSpec, class_revision
from common.features.classes.rollout import Rollout, RolloutStatus
from common.features.classes.selector import LabelSelector
from common.features.classes.waves.census import Census
from common.features.classes.waves.changes import changed_fields, own_fields
from common.features.classes.waves.health import read_health, read_warnings
from common.features.classes.waves.summary import ClusterSummary
from common.kube.lookup import LookupForbidden
from common.kube.objects import Object, StatefulSet
from common.kube.resource import NAMESPACE, STATEFUL_SET
from common.operations.settings import read_operations
from common.operations.window import Window
from common.resources.class_record import ClassRecord, stored_record
from common.resources.kind import CustomResource, Kind
from common.text import epoch
from common.workload.rehearsal_copy import is_rehearsal_copy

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


def stored_rollout(cluster_class: CustomResource) -> RolloutStatus:
    """Return the progress in the status of a class."""
    return msgspec.convert(cluster_class.status.get("rollout", {}), RolloutStatus)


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
        namespace_labels = await _namespace_labels(spec.rollout, key.namespace, world)
        roster.changed.discard(key)
        roster.census.discard(roster.uids.pop(key, ""))
        cluster = world.custom[key.kind].get(key.namespace, key.name)
        if cluster is not None and key in roster.members and (record := _record(cluster)) is not None:
            roster.census.put(_summarize(cluster_class, cluster, record, namespace_labels, world))
            roster.uids[key] = cluster.metadata.uid
    return roster.census


def _summarize(
    cluster_class: CustomResource[ClassSpec],
    cluster: CustomResource,
    record: ClassRecord,
    namespace_labels: Mapping[str, str],
    world: World,
) -> ClusterSummary:
    meta = cluster.metadata
    key = resource_key(cluster)
    stateful_sets: list[StatefulSet] = world.owned(key, STATEFUL_SET)
    health, reason = read_health(cluster, stateful_sets)
    in_effect = world.resource(key) or cluster
    return ClusterSummary(
        name=f"{meta.namespace}/{meta.name}",
        uid=meta.uid,
        created=epoch(meta.creation_timestamp),
        labels=meta.labels,
        namespace_labels=namespace_labels,
        revision=record.revision,
        changes=changed_fields(cluster_class, cluster, record),
        own_spec=own_fields(cluster),
        health=health,
        reason=reason,
        warnings=read_warnings(cluster),
        window=Window() if in_effect.spec is None else read_operations(in_effect, (), world.now).window,
        updated_pods=sum(one.status.updated_replicas for one in stateful_sets),
    )


async def _namespace_labels(rollout: Rollout, name: str, world: World) -> Mapping[str, str]:
    if all(wave.namespace_selector == LabelSelector() for wave in rollout.waves):
        return {}
    try:
        found = None if world.lookup is None else await world.lookup.get(NAMESPACE, None, name, Object)
    except LookupForbidden:
        problem = "The order is not known, because namespaces cannot be read. Apply the RBAC rules of this release."
        raise Refused.at("NamespacesUnreadable", "spec.rollout.waves", problem, RETRY_SECONDS) from None
    return {} if found is None else found.metadata.labels


def _record(cluster: CustomResource | None) -> ClassRecord | None:
    """The copy of a rehearsal has the spec that it is meant to try, and takes no revision."""
    if cluster is None or cluster.metadata.deletion_timestamp or is_rehearsal_copy(cluster.metadata):
        return None
    return stored_record(cluster.status)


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
