"""Gives the schedules in the defaults of a class their destinations, and checks them. Pure."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import NamedTuple

import msgspec
from msgspec.structs import replace

from common.features.backups.one_time.restore import without_nulls
from common.features.classes.backups.api import ClassBackups, ClassDestination
from common.features.classes.backups.grant import Grant, backups_to_record
from common.json_types import JsonDict, JsonMapping
from common.resources import class_merge
from common.resources.class_record import ClassRecord
from common.resources.kind import CustomResource, Kind
from common.resources.validate import Fault, FieldPath, find_faults
from common.workload.manifests import to_unstructured
from common.workload.pod_template import as_mapping, as_mappings

SCHEDULES = class_merge.SCHEDULES
_SOURCES = ("restoreFrom", "standby", "importFrom")


class BackupSupport(NamedTuple):
    """What differs between the backups of applications."""

    client_encryption: bool = True
    separate_schedules: Mapping[Kind, object] = {}
    """For a kind whose schedules are resources of their own, the type of the list `snapshots` in its defaults."""


def with_backups(
    record: ClassRecord, backups: ClassBackups | None, support: BackupSupport, cluster: CustomResource
) -> ClassRecord:
    """Complete a record whose defaults are as the class states them."""
    defaults = dict(record.defaults)
    schedules = [dict(schedule) for schedule in as_mappings(defaults.get(SCHEDULES))]
    is_separate = cluster.kind in support.separate_schedules
    if backups is not None and (is_separate or SCHEDULES in cluster.kind.spec.__struct_fields__):
        grant = Grant.of(backups, cluster)
        schedules = [_with_destinations(schedule, grant) for schedule in schedules]
        record = replace(record, backups=to_unstructured(backups_to_record(grant, cluster)))
    if is_separate:
        defaults.pop(SCHEDULES, None)
        return replace(record, defaults=defaults, schedules=schedules)
    if schedules:
        defaults[SCHEDULES] = schedules
        defaults.setdefault("restoreFrom", {"optional": True})
    return replace(record, defaults=defaults)


def with_generation(record: ClassRecord, generation: str, cluster: CustomResource) -> ClassRecord:
    """Return the present record of a cluster with the folder of another generation, and the same revision."""
    grant = replace(Grant.of(msgspec.convert(record.backups, ClassBackups), cluster), generation=generation)

    def unresolved(fields: JsonMapping) -> JsonDict:
        is_granted = not as_mapping(fields.get("destination")).get("volume")
        return {name: value for name, value in fields.items() if not (name == "destination" and is_granted)}

    def moved(schedules: object) -> list[JsonDict]:
        stated = (
            unresolved(one) | ({"copy": unresolved(one["copy"])} if one.get("copy") else {})
            for one in as_mappings(schedules)
        )
        return [_with_destinations(schedule, grant) for schedule in stated]

    in_spec = {SCHEDULES: moved(record.defaults[SCHEDULES])} if SCHEDULES in record.defaults else {}
    return replace(
        record,
        defaults=record.defaults | in_spec,
        schedules=moved(record.schedules),
        backups=record.backups | {"generation": generation, "generationOf": grant.namespace},
        sequence=record.sequence + 1,
    )


def _with_destinations(schedule: JsonDict, grant: Grant) -> JsonDict:
    def completed(fields: JsonMapping, place: ClassDestination) -> JsonDict:
        destination = fields.get("destination") or without_nulls(to_unstructured(grant.destination(place)))
        return {**fields, "destination": destination}

    schedule = completed(schedule, grant.backups.destination)
    if schedule.get("copy") is not None and grant.backups.copy_destination is not None:
        schedule["copy"] = completed(schedule["copy"], grant.backups.copy_destination)
    return schedule


def backup_faults(
    kind: Kind, defaults: JsonMapping, backups: ClassBackups | None, support: BackupSupport, path: FieldPath
) -> Iterator[Fault]:
    """Yield the mistakes in the destinations and schedules of the defaults at `path`."""
    if backups is not None and backups.client_encryption is not None and not support.client_encryption:
        problem = f"The backups of an {kind.resource.kind} cannot be encrypted in the pod"
        yield Fault(("backups", "clientEncryption"), f"{problem}. Use the encryption of the storage")
    if kind in support.separate_schedules:
        yield from _separate_faults(defaults.get(SCHEDULES) or [], support.separate_schedules[kind], (*path, SCHEDULES))
    for source in _SOURCES:
        yield from _shared_identity(as_mapping(defaults.get(source)), (*path, source))
    for index, schedule in enumerate(as_mappings(defaults.get(SCHEDULES))):
        at = (*path, SCHEDULES, index)
        yield from _shared_identity(schedule, at)
        if backups is None and not schedule.get("destination"):
            yield Fault(at, "The schedule has no destination. Set backups.destination")
        if isinstance(copy := schedule.get("copy"), dict):
            yield from _shared_identity(copy, (*at, "copy"))
            if (backups is None or backups.copy_destination is None) and not copy.get("destination"):
                yield Fault((*at, "copy"), "The copy has no destination. Set backups.copyDestination")


def _separate_faults(schedules: object, type_: object, path: FieldPath) -> Iterator[Fault]:
    for fault in find_faults(schedules, type_, path):
        if not (fault.warning or (fault.missing and fault.path[-1] == "destination")):
            yield fault


def _shared_identity(fields: JsonMapping, path: FieldPath) -> Iterator[Fault]:
    """Only a PVC belongs to one namespace by nature."""
    destination = as_mapping(fields.get("destination"))
    if destination and not destination.get("volume"):
        problem = "All namespaces would share this destination and its identity, and could delete each other's backups"
        yield Fault((*path, "destination"), f"{problem}. Remove it, and set backups.destination")
