"""Reads the schedules that are in effect for a cluster, whether they are in its spec or resources of their own."""

from collections.abc import Collection, Iterator
from itertools import count

import msgspec
from msgspec.structs import replace

from common.control.operator import World
from common.features.backups.api import SCHEDULES_FIELD, SnapshotSchedule
from common.features.backups.schedules.observation import ObservedSnapshots, SnapshotEntry
from common.features.classes.backups.defaults import SCHEDULES
from common.features.classes.backups.overrides import separate_schedules
from common.features.classes.schedules import EffectiveSchedule, why_unprotected
from common.features.recoverability.evidence import Evidence, SnapshotResource, read_evidence
from common.json_types import JsonDict
from common.keys import core_keys
from common.resources.kind import CustomResource, Kind
from common.workload.copies import is_copy


def schedule_kinds(world: World) -> list[Kind]:
    """Return the kinds whose resources are schedules."""
    snapshot_kinds = (kind for kind in world.kinds if kind.family == "snapshot")
    return [kind for kind in snapshot_kinds if SCHEDULES_FIELD in getattr(kind.status, "__struct_encode_fields__", ())]


def effective_schedules(cluster: CustomResource, world: World) -> list[EffectiveSchedule]:
    """Return the schedules of a cluster. A copy has none."""
    if cluster.spec is None or cluster.kind.isolate_copy is None or is_copy(cluster.metadata):
        return []
    if kinds := schedule_kinds(world):
        return [schedule for kind in kinds for schedule in _separate_schedules(kind, cluster, world)]
    evidence = _evidence(cluster, None, is_separate=False)
    return [
        EffectiveSchedule(
            schedule, replace(evidence, schedules=tuple(s for s in evidence.schedules if s.name == schedule.name))
        )
        for schedule in getattr(cluster.spec, SCHEDULES, ())
    ]


def generated_schedules(cluster: CustomResource, world: World, taken: Collection[str]) -> dict[str, JsonDict]:
    """Return the schedules of a cluster's class, by the names of the resources to generate. A copy gets none.

    A user's resource that has `taken` such a name replaces the schedule, unless that ends the required backups.
    """
    record = cluster.class_record
    if record is None or is_copy(cluster.metadata):
        return {}
    of_class = {f"{cluster.metadata.name}-{fields['name']}": fields for fields in _of_class(cluster, world)}
    generated = {name: fields for name, fields in of_class.items() if name not in taken}
    if not record.limits.backups_required:
        return generated
    if generated != of_class and not _protects(generated, cluster, world):
        for name in (name for name in of_class if name in taken):
            generated[_free_name(name, {*taken, *of_class})] = of_class[name]
    # An apply resets only the fields that its manifest has.
    return {name: {"suspend": False} | fields for name, fields in generated.items()}


def _protects(generated: dict[str, JsonDict], cluster: CustomResource, world: World) -> bool:
    volumes: ObservedSnapshots[SnapshotEntry] = ObservedSnapshots()
    schedules = (one for kind in schedule_kinds(world) for one in _schedules(kind, generated, cluster, world))
    return any(not why_unprotected(one, "", volumes, world.now) for one in schedules)


def _free_name(name: str, taken: Collection[str]) -> str:
    return next(numbered for number in count(2) if (numbered := f"{name}-{number}") not in taken)


def _separate_schedules(kind: Kind, cluster: CustomResource, world: World) -> Iterator[EffectiveSchedule]:
    """The record is ahead of the resources that are generated from it."""
    resources = world.custom[kind.key].of(cluster.metadata.namespace)
    taken = {one.metadata.name for one in resources if not _is_generated(one)}
    return _schedules(kind, generated_schedules(cluster, world, taken), cluster, world)


def _schedules(
    kind: Kind, generated: dict[str, JsonDict], cluster: CustomResource, world: World
) -> Iterator[EffectiveSchedule]:
    meta = cluster.metadata
    for name, fields in generated.items():
        found = world.custom[kind.key].get(meta.namespace, name)
        schedule = replace(msgspec.convert(fields, SnapshotSchedule), name=name)
        yield EffectiveSchedule(schedule, _evidence(cluster, found), resource=found)
    for run in world.runs(kind, meta.namespace, meta.name):
        for schedule in () if _is_generated(run) else run.spec.as_schedules(run.metadata.name):
            yield EffectiveSchedule(schedule, _evidence(cluster, run), is_independent=True, resource=run)


def _of_class(cluster: CustomResource, world: World) -> Iterator[JsonDict]:
    """Yield the schedules of the class with the cluster's own settings, as the operator generates them."""
    for kind in (kind for kind in world.kinds if kind.is_class):
        if (type_ := kind.spec.backup_support.separate_schedules.get(cluster.kind)) is not None:
            yield from separate_schedules(cluster, type_).schedules


def _is_generated(run: CustomResource) -> bool:
    return core_keys.APPLIED_HASH in run.metadata.annotations


def _evidence(cluster: CustomResource, run: CustomResource | None, *, is_separate: bool = True) -> Evidence:
    meta = cluster.metadata
    return read_evidence(
        cluster.status,
        uid=meta.uid,
        created=meta.creation_timestamp,
        annotations=meta.annotations,
        is_copy=False,
        snapshot_resources=[SnapshotResource(True, run.status, generation=run.metadata.generation)] if run else (),
        has_separate_schedules=is_separate,
    )
