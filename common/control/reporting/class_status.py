"""Writes the record of a cluster's class into its status. Decoding takes it out again. Pure."""

from __future__ import annotations

from collections.abc import Callable

from common.json_types import JsonDict
from common.resources.class_record import CLASS_RECORDED, FIELD, ClassRecord, RecordedClass, encode_record
from common.resources.decode import with_class_record
from common.resources.kind import CustomResource
from common.workload.manifests import to_unstructured


def record_patch(
    resource: CustomResource, record: ClassRecord | None, shape: Callable[[CustomResource, JsonDict], JsonDict]
) -> JsonDict:
    """Return the merge patch that stores or removes a record. `shape` adds the fields that the CRD requires."""
    status = with_class_record(resource, record).status
    patch = {name: value for name, value in status.items() if resource.status.get(name) != value}
    if resource.kind.accepted_spec == "status":
        stored = record and RecordedClass(name=record.name, revision=record.revision, record=encode_record(record))
        return {**patch, FIELD: to_unstructured(stored)}
    complete = {**shape(resource, {"conditions": []}), **status}
    return _with_condition(resource, record, complete)


def keeping_record(resource: CustomResource, patch: JsonDict) -> JsonDict:
    """Complete any other patch of the status. It replaces all conditions, of which the record can be one."""
    if resource.kind.accepted_spec != "annotation" or "conditions" not in patch:
        return patch
    return _with_condition(resource, resource.class_record, patch)


def _with_condition(resource: CustomResource, record: ClassRecord | None, patch: JsonDict) -> JsonDict:
    if record is None:
        return patch
    condition = {
        "type": CLASS_RECORDED,
        "status": "True",
        "reason": "Recorded",
        "message": encode_record(record),
        "lastTransitionTime": resource.metadata.creation_timestamp,
    }
    return {**patch, "conditions": [*(patch["conditions"] or ()), condition]}
