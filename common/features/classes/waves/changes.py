"""What the current revision of a class would change in one cluster. Pure."""

from __future__ import annotations

import msgspec
from msgspec.structs import replace

from common.control.plan import Refused
from common.features.backups.api import SnapshotSchedule
from common.features.backups.location_records import ClusterName
from common.features.classes.api import ClassSpec
from common.features.classes.backups.defaults import SCHEDULES
from common.features.classes.backups.grant import recorded_grant
from common.features.classes.resolve import resolve
from common.features.classes.waves.summary import BACKUPS
from common.json_types import JsonDict
from common.resources.class_meta import CLASS_NAME, own_metadata
from common.resources.class_record import ClassRecord
from common.resources.decode import with_class_record
from common.resources.kind import CustomResource
from common.text import timestamp
from common.workload.copies import is_copy
from common.workload.manifests import to_unstructured
from common.workload.pod_template import as_mappings

SETTLE_SECONDS = 15.0
"""The Secrets and schedules of a revision are written after its record, so an earlier snapshot may lack them."""
_WITHOUT_TRIAL = frozenset({"schedule", "timeZone", "retention", "drill", "suspend"})
"""A snapshot says nothing about these fields of a schedule, and would carry out a mistaken retention at once."""


def changed_fields(cluster_class: CustomResource[ClassSpec], cluster: CustomResource) -> frozenset[str]:
    """Return the top-level fields and the annotations that get another value, and `backups` if those need a trial."""
    try:
        record = resolve(cluster_class, cluster)
    except Refused:
        return frozenset({CLASS_NAME})  # the cluster reports why when it is its turn
    updated = with_class_record(cluster, record)
    before, after = ({**one.metadata.annotations, **_fields(one)} for one in (cluster, updated))
    changed = frozenset(name for name in {*before, *after} if before.get(name) != after.get(name))
    return changed | {BACKUPS} if _needs_trial(cluster, updated) else changed


def leaves_a_location(cluster_class: CustomResource[ClassSpec], cluster: CustomResource) -> bool:
    """Whether the cluster backs up to a place that it would not have with this class. Raises Refused."""
    return not _addresses(cluster) <= _addresses(with_class_record(cluster, resolve(cluster_class, cluster)))


def _addresses(cluster: CustomResource) -> set[tuple[str, str]]:
    name = ClusterName(cluster.metadata.namespace, cluster.metadata.name)
    schedules = () if cluster.spec is None else _fields(cluster).get(SCHEDULES) or ()
    return set(map(name.address, msgspec.convert(schedules, list[SnapshotSchedule])))


def with_backup_trial(record: ClassRecord, cluster: CustomResource, now: float) -> ClassRecord:
    """Complete a cluster's next record with the time from which a snapshot shows that its backups work."""
    if (previous := cluster.class_record) is None:
        return record
    if _needs_trial(cluster, with_class_record(cluster, record)):
        return replace(record, backups_since=timestamp(now + SETTLE_SECONDS))
    return replace(record, backups_since=previous.backups_since)


def values_in_effect(cluster: CustomResource) -> JsonDict:
    """Return all that a class can change in a cluster, for a preview."""
    annotations = cluster.metadata.annotations
    return {"metadata": {"annotations": annotations}, "spec": _fields(cluster), BACKUPS: _access(cluster)}


def own_values(cluster: CustomResource) -> JsonDict:
    """Return the fields and annotations that a cluster sets itself."""
    return {**own_metadata(cluster.metadata).annotations, **cluster.own_fields}


def _fields(cluster: CustomResource) -> JsonDict:
    """Return the effective spec, with the class's schedules also if they become resources of their own."""
    fields: JsonDict = msgspec.json.decode(cluster.spec_json)
    record = cluster.class_record
    if record is not None and record.schedules and not is_copy(cluster.metadata):
        fields[SCHEDULES] = record.schedules
    return fields


def _needs_trial(cluster: CustomResource, updated: CustomResource) -> bool:
    before = _snapshot_settings(cluster)
    return any(settings not in before for settings in _snapshot_settings(updated))


def _snapshot_settings(cluster: CustomResource) -> list[JsonDict]:
    """Return, for each schedule that is not suspended, all that decides whether its snapshots succeed."""
    fields = _fields(cluster)
    shared = {"sharedJobs": fields.get("jobs"), BACKUPS: _access(cluster)}
    active = (schedule for schedule in as_mappings(fields.get(SCHEDULES)) if not schedule.get("suspend"))
    return [{name: value for name, value in one.items() if name not in _WITHOUT_TRIAL} | shared for one in active]


def _access(cluster: CustomResource) -> JsonDict:
    """Return the sources of the granted Secrets that its schedules use. Their names do not change with these."""
    if (grant := recorded_grant(cluster)) is None:
        return {}
    backups = grant.backups
    schedules = msgspec.json.encode(_fields(cluster).get(SCHEDULES))
    access: JsonDict = {}
    for name, place in (("destination", backups.destination), ("copyDestination", backups.copy_destination)):
        if place is not None and grant.credentials_secret(place).encode() in schedules:
            access[name] = to_unstructured({"sts": place.sts, "namespaceSecrets": place.namespace_secrets})
    if grant.keys_secret.encode() in schedules:
        access["clientEncryption"] = to_unstructured(backups.client_encryption)
    return access
