"""Rejects implausible values, unless the cluster already runs with them. Those are only reported."""

from __future__ import annotations

import msgspec

from common.control import verdict
from common.control.key import Key
from common.control.operator import World
from common.control.plan import Plan, Refused, SpecFinding
from common.control.spec import accepted_spec
from common.kube.resource import POD, PVC, STATEFUL_SET
from common.resources.kind import CustomResource
from common.resources.plausibility import Mistake, mistakes

CONDITION = "ValuesPlausible"
REASON = "ImplausibleValue"


def refuse_new_mistakes(key: Key, resource: CustomResource, world: World) -> None:
    """Raise Refused for a value that no pod could work with, if a new cluster or an edit introduces it."""
    fatal = [mistake for mistake in _mistakes(resource, accepted_spec.json_in_effect(resource)) if mistake.fatal]
    if not fatal or accepted_spec.is_paused(resource):
        return
    if accepted := accepted_spec.accepted_json(resource):
        known = {(mistake.path[-1], mistake.value) for mistake in mistakes(accepted)}
        fatal = [mistake for mistake in fatal if (mistake.path[-1], mistake.value) not in known]
    elif any(world.owned(key, kind) for kind in (STATEFUL_SET, POD, PVC) if kind in world.stores):
        return
    if fatal:
        message = " ".join(f"{mistake.field}: {mistake.message}" for mistake in fatal)
        raise Refused("InvalidSpec", message[: verdict.MAX_MESSAGE_LENGTH], field=fatal[0].field)


def report_mistakes(resource: CustomResource) -> Plan | None:
    """Report the values in one condition. A snapshot or restore has not run with them yet."""
    runs_once = resource.kind.one_shot is not None
    spec = msgspec.json.encode(resource.spec) if runs_once else accepted_spec.json_in_effect(resource)
    found = [_finding(mistake, error=runs_once and mistake.fatal) for mistake in _mistakes(resource, spec)]
    return Plan(conditions=(verdict.failing_condition(CONDITION, found),)) if found else None


def _mistakes(resource: CustomResource, spec: bytes) -> list[Mistake]:
    """The legacy kinds have their own reasons for a malformed quantity."""
    return [mistake for mistake in mistakes(spec) if not (mistake.malformed and resource.kind.legacy)]


def _finding(mistake: Mistake, *, error: bool) -> SpecFinding:
    return SpecFinding(REASON, f"{mistake.field}: {mistake.message}", mistake.field, error)
