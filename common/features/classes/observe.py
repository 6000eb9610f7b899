"""Reads what decides the class of a cluster."""

from __future__ import annotations

from collections.abc import Iterator

from msgspec.structs import replace

from common.control.key import Key
from common.control.objects import inventory
from common.control.operator import World
from common.control.plan import Condition
from common.control.spec import accepted_spec
from common.features.classes.choice import (
    ClassObservation,
    is_default,
    needs_labels,
    protects_by_default,
    relies_on_class,
)
from common.features.classes.namespaces import namespace_labels
from common.features.classes.observe_new import with_signs_of_class
from common.features.classes.report import missed_class_condition
from common.json_types import JsonDict, JsonMapping
from common.keys import core_keys, user_keys
from common.kube.errors import Forbidden
from common.kube.resource import CRD, POD, PVC, STATEFUL_SET
from common.resources.class_merge import value_at_path
from common.resources.class_meta import recorded_origin
from common.resources.crd import object_schema
from common.resources.kind import CustomResource, Kind
from common.workload.copies import is_copy

_OF_EARLIER_DATA = (inventory.INVENTORY_ANNOTATION, core_keys.RESTORE_UID, user_keys.COPY_OF)


async def observe_class(class_kind: Kind, key: Key, cluster: CustomResource, world: World) -> ClassObservation:
    """Return the observation. For a cluster that has started, it reads at most the labels of the namespace."""
    store = world.custom[class_kind.key]
    classes = None if store.forbids("") or store.unknown else {found.metadata.name: found for found in store}
    earlier = cluster.class_record
    origin = None
    if earlier is None:
        holders = (cluster,) if accepted_spec.stored_spec(cluster) else (*world.owned(key, PVC), cluster)
        origin = next(filter(None, (recorded_origin(found.metadata.annotations) for found in holders)), None)
    has_data = has_earlier_data(key, cluster, world)
    name = cluster.class_name or next((one.name for one in (earlier, origin) if one is not None), None)
    relevant = (one for one in store if (one.metadata.name == name if name else is_default(one) and not has_data))
    labels = await namespace_labels(key.namespace, world) if any(map(needs_labels, relevant)) else None
    observed = ClassObservation(
        cluster=cluster,
        class_kind=class_kind,
        classes=classes,
        namespace_labels=labels,
        origin=origin,
        has_data=has_data,
    )
    is_in_operator = world.enqueue is not None
    if name or has_data or cluster.class_name == "" or classes is None or not is_in_operator or world.lookup is None:
        return observed
    return await with_signs_of_class(observed, world, world.lookup)


async def observe_missed_class(class_kind: Kind, key: Key, cluster: CustomResource, world: World) -> Condition | None:
    """Return the condition of a cluster without a class, if it lacks the backups that a default class would give it."""
    has_default = any(protects_by_default(one, cluster.kind) for one in world.custom[class_kind.key])
    if not has_default or cluster.class_name is not None or is_copy(cluster.metadata):
        return None
    is_separate = cluster.kind in class_kind.spec.backup_support.separate_schedules
    if not relies_on_class(cluster) or (is_separate and _has_separate_schedule(key, world)):
        return None
    observed = await observe_class(class_kind, key, cluster, world)
    return missed_class_condition(replace(observed, namespace_labels=await namespace_labels(key.namespace, world)))


def _has_separate_schedule(key: Key, world: World) -> bool:
    neighbors = (one for store in world.custom.values() for one in store.of(key.namespace))
    snapshots = (one.spec for one in neighbors if one.kind.family == "snapshot" and one.spec is not None)
    return any(spec.schedule and spec.cluster_name == key.name for spec in snapshots)


def has_earlier_data(key: Key, cluster: CustomResource, world: World) -> bool:
    """Whether a cluster is anything but new: it has run, or is imported, restored, recreated or about to adopt one."""
    adoption_fields = cluster.kind.classes.adoption_fields if cluster.kind.classes else ()
    return (
        bool(accepted_spec.stored_spec(cluster))
        or has_objects(key, world)
        or any(name in cluster.metadata.annotations for name in _OF_EARLIER_DATA)
        or any(cluster.condition(type_).get("status") == "True" for type_ in ("Available", "Reconciled"))
        or any(cluster.own_fields.get(name) is not None for name in adoption_fields)
    )


def has_objects(key: Key, world: World) -> bool:
    """Whether a cluster has a workload or volumes."""
    return any(world.owned(key, kind) for kind in (STATEFUL_SET, PVC, POD))


async def crd_defaults(kind: Kind, world: World) -> JsonDict:
    """Return the defaults that the API server puts into a spec, by dotted path. The CRD may be another project's."""
    if (lookup := world.lookup) is None:
        return {}
    name = kind.resource.qualified_name

    async def read() -> JsonDict:
        try:
            crd = await lookup.live(CRD, "", name, JsonDict)
        except Forbidden:
            return dict(_defaults(object_schema(kind)["properties"]["spec"], ""))
        served = (one for one in value_at_path(crd, "spec.versions") or () if one["name"] == kind.resource.version)
        return dict(_defaults(value_at_path(next(served, None), "schema.openAPIV3Schema.properties.spec") or {}, ""))

    return await lookup.derived(CRD, "", f"defaults of {name}", read)


def _defaults(schema: JsonMapping, prefix: str) -> Iterator[tuple[str, object]]:
    for name, field in schema.get("properties", {}).items():
        if field.get("default", {}) != {}:
            yield f"{prefix}{name}", field["default"]
        yield from _defaults(field, f"{prefix}{name}.")
