"""Says in the status of a copy that it is one, and which fields have no effect until it becomes a replacement. Pure."""

from __future__ import annotations

import msgspec

from common.control.plan import Condition, Plan
from common.control.spec.accepted_spec import json_in_effect
from common.json_types import JsonDict
from common.resources.decode import isolated_spec
from common.resources.kind import CustomResource
from common.text import format_names
from common.workload.copies import COPY_OF, original_of

CONDITION = "Isolated"
MAX_FIELDS = 20


def report_copy(resource: CustomResource) -> Plan | None:
    """Return the condition if the resource is a copy."""
    original = original_of(resource.metadata)
    if not (original and resource.kind.isolate_copy) or resource.spec is None:
        return None
    stored = msgspec.json.decode(json_in_effect(resource), type=JsonDict)
    in_effect = isolated_spec(resource.kind, resource.metadata, stored)
    changed = [f"spec.{name}" for name, value in stored.items() if in_effect.get(name) != value]
    message = f"This is a copy of {original}. To make it a replacement, remove the annotation {COPY_OF}"
    if changed:
        message += f". Until then, these do not apply in full: {format_names(changed, MAX_FIELDS)}"
    return Plan(conditions=(Condition(CONDITION, "True", "Copy", message),))
