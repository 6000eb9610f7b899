"""Says in the status of a copy that it is one, and which fields have no effect until it becomes a replacement. Pure."""

from __future__ import annotations

import msgspec
from msgspec.structs import replace

from common.control.outcome import format_names
from common.control.plan import Condition, Plan
from common.control.spec.accepted_spec import json_in_effect
from common.kube.json_types import JsonDict
from common.resources.decode import isolated_spec
from common.resources.kind import CustomResource
from common.workload.copies import COPY_OF, original_of

CONDITION = "Isolated"
MAX_FIELDS = 20


def with_copy_condition(plan: Plan, resource: CustomResource) -> Plan:
    """Add the condition, or remove one that the rules carried over."""
    others = tuple(condition for condition in plan.conditions if condition.type != CONDITION)
    original = original_of(resource.metadata)
    if not (others and original and resource.kind.isolate_copy) or resource.spec is None:
        return replace(plan, conditions=others)
    stored = msgspec.json.decode(json_in_effect(resource), type=JsonDict)
    in_effect = isolated_spec(resource.kind, resource.metadata, stored)
    changed = [f"spec.{name}" for name, value in stored.items() if in_effect.get(name) != value]
    message = f"This is a copy of {original}. To make it a replacement, remove the annotation {COPY_OF}"
    if changed:
        message += f". Until then, these do not apply in full: {format_names(changed, MAX_FIELDS)}"
    return replace(plan, conditions=(*others, Condition(CONDITION, "True", "Copy", message)))
