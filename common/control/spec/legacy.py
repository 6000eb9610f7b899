"""Defers corrections to the meaning of a legacy spec, and reports the fields that have no effect. Pure.

0.1.0 read some legacy fields differently from their original operators. Reading them correctly can change a pod
template, a version or the names of volumes, and upgrading the operator must do none of that. So a cluster that 0.1.0
created keeps its reading until an edit that restarts its pods anyway. An annotation on its StatefulSets records this.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence

import msgspec

from common.control.plan import Apply, Condition, Plan, Step
from common.control.spec import accepted_spec
from common.keys import core_keys
from common.kube.objects import Object
from common.kube.resource import STATEFUL_SET
from common.resources.decode import decode_uncorrected
from common.resources.kind import CustomResource, LegacyAPI
from common.workload.manifests import json_digest

ANNOTATION = core_keys.LEGACY_CORRECTIONS
"""APPLIED, or `deferred-` and the digest of the spec whose next change applies them."""
APPLIED = "applied"


def in_effect(resource: CustomResource, stateful_sets: Callable[[], Sequence[Object]]) -> CustomResource:
    """Return the resource as 0.1.0 read it if its corrections are deferred, and otherwise unchanged."""
    api = resource.kind.legacy
    if api is None or resource.kind.one_shot is not None or not (existing := stateful_sets()):
        return resource
    recorded = {found.metadata.annotations.get(ANNOTATION) for found in existing} - {None}
    if APPLIED in recorded or (recorded and recorded != {_deferral(resource, api)}):
        return resource
    return decode_uncorrected(resource, _raw_spec(resource)) or resource


def complete(plan: Plan, resource: CustomResource) -> Plan:
    """Record the reading on a cluster's StatefulSets, or report the ignored fields of a backup or restore."""
    api = resource.kind.legacy
    if api is None:
        return plan
    if resource.kind.one_shot is None:
        value = _deferral(resource, api) if resource.corrections_deferred else APPLIED
        return msgspec.structs.replace(plan, steps=tuple(_annotated(step, value) for step in plan.steps))
    ignored = (*api.ignored_fields(resource.spec), *resource.ignored_keys)
    if not ignored:
        return plan
    condition = Condition("FieldsNotActedOn", "True", "NotSupportedYet", f"Ignoring {', '.join(ignored)}")
    return msgspec.structs.replace(plan, conditions=(*plan.conditions, condition))


def _raw_spec(resource: CustomResource) -> object:
    return msgspec.json.decode(accepted_spec.json_in_effect(resource) or b"{}")


def _deferral(resource: CustomResource, api: LegacyAPI) -> str:
    raw = _raw_spec(resource)
    fields = raw if isinstance(raw, Mapping) else {}
    return "deferred-" + json_digest({k: v for k, v in fields.items() if k not in api.without_rollout})


def _annotated(step: Step, value: str) -> Step:
    action = step.action
    if not isinstance(action, Apply) or action.object["kind"] != STATEFUL_SET.kind:
        return step
    metadata = action.object["metadata"]
    metadata = {**metadata, "annotations": {**metadata.get("annotations", {}), ANNOTATION: value}}
    action = msgspec.structs.replace(action, object={**action.object, "metadata": metadata})
    return msgspec.structs.replace(step, action=action)
