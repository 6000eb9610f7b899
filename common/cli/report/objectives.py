"""Finds the objectives and the `restoreFrom` in effect for a cluster, without loading its operator's types. Pure."""

from __future__ import annotations

import base64
import zlib
from contextlib import suppress

import msgspec

from common.cli.doctor.survey import inflate
from common.cli.features.cluster import Cluster
from common.cli.features.values import value
from common.control.annotations.values import parse_objectives
from common.control.spec import accepted_spec
from common.json_types import JsonDict
from common.keys import DECLARED
from common.keys.user_keys import RECOVERY_OBJECTIVES, RESTORE_FROM
from common.resources.class_record import ClassRecord, stored_record
from common.workload.objectives import OBJECTIVES_FIELD, RecoveryObjectives

_NO_CLASS = ClassRecord(name="", revision="")


def stated_objectives(cluster: Cluster) -> RecoveryObjectives | str:
    """Return the cluster's own objectives over those of its class, or why they cannot be read."""
    record = stored_record(cluster.status) or _NO_CLASS
    if cluster.kind.resource.kind in DECLARED[RECOVERY_OBJECTIVES].on:
        return parse_objectives(_annotation(cluster, record, RECOVERY_OBJECTIVES) or "")
    fields = {**value(record.defaults, dict, OBJECTIVES_FIELD), **value(_spec(cluster), dict, OBJECTIVES_FIELD)}
    try:
        return msgspec.convert(fields, RecoveryObjectives)
    except msgspec.ValidationError as error:
        return str(error)


def stated_restore_from(cluster: Cluster) -> object:
    """Return the cluster's own `restoreFrom`, or else that of its class. An annotation is returned as text."""
    record = stored_record(cluster.status) or _NO_CLASS
    if cluster.kind.resource.kind in DECLARED[RESTORE_FROM].on:
        return _annotation(cluster, record, RESTORE_FROM)
    return _spec(cluster).get("restoreFrom", record.defaults.get("restoreFrom"))


def asks_for_data(cluster: Cluster) -> bool:
    """Whether the manifest says where a new cluster gets its data. The separate schedules of a class imply it."""
    record = stored_record(cluster.status) or _NO_CLASS
    return stated_restore_from(cluster) is not None or bool(record.schedules or _spec(cluster).get("standby"))


def _annotation(cluster: Cluster, record: ClassRecord, key: str) -> str | None:
    return value(cluster.object, dict, "metadata", "annotations").get(key, record.annotations.get(key))


def _spec(cluster: Cluster) -> JsonDict:
    """While an edit is rejected, the operator goes by the last accepted spec."""
    if cluster.condition("Accepted").get("status") == "False":
        with suppress(ValueError, zlib.error):
            stored = base64.b64decode(value(cluster.status, str, accepted_spec.FIELD))
            return msgspec.json.decode(inflate(stored), type=JsonDict)
    return value(cluster.object, dict, "spec")
