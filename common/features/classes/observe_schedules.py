"""Reads the schedules that are in effect for a cluster, whether they are in its spec or resources of their own."""

from collections.abc import Iterator

import msgspec
from msgspec.structs import replace

from common.control.operator import World
from common.features.backups.api import SCHEDULES_FIELD, SnapshotSchedule
from common.features.classes.backups.defaults import SCHEDULES
from common.features.classes.backups.overrides import separate_schedules
from common.features.classes.schedules import EffectiveSchedule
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


def _separate_schedules(kind: Kind, cluster: CustomResource, world: World) -> Iterator[EffectiveSchedule]:
    """The record is ahead of the resources that are generated from it. A user's resource takes the place of one."""
    meta = cluster.metadata
    for fields in _of_class(cluster, world):
        name = f"{meta.name}-{fields['name']}"
        found = world.custom[kind.key].get(meta.namespace, name)
        if found is None or _is_generated(found):
            schedule = replace(msgspec.convert(fields, SnapshotSchedule), name=name)
            yield EffectiveSchedule(schedule, _evidence(cluster, found), resource=found)
    for run in world.runs(kind, meta.namespace, meta.name):
        for schedule in () if _is_generated(run) else run.spec.as_schedules(run.metadata.name):
            evidence = _evidence(cluster, run)
            yield EffectiveSchedule(
                replace(schedule, suspend=run.spec.suspend), evidence, is_independent=True, resource=run
            )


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
