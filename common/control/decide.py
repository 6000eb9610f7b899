"""From a key to a plan: what the loop and the `plan` command have in common."""

from __future__ import annotations

from collections.abc import Awaitable, Callable

import msgspec

from common.control import accepted_spec, inventory, one_shot
from common.control.operator import Key, Operator, World
from common.control.plan import Action, Apply, Condition, Delete, Plan, Reason, Refused, together
from common.resources.kind import CustomResource
from common.resources.problem import Unacceptable
from common.workload.registry import Registry


async def at_once() -> None:
    """Nothing to wait for."""


async def decide(
    operator: Operator,
    key: Key,
    resource: CustomResource,
    world: World,
    turn: Callable[[], Awaitable[None]] = at_once,
) -> Plan:
    """Observe and analyze one cluster. If its spec is rejected, the plan follows the last accepted one and says why.

    `turn` is awaited once, in between: what was seen is small, a plan holds every object of the cluster.
    """
    resource = resource.submitted or resource
    if (conflict := _name_conflict(key, world)) is not None and resource.problem is None:
        return refusal(conflict)
    if (blocked := one_shot.blocked(resource, world) or inventory.await_import(resource, world)) is not None:
        return blocked
    turns = [turn]

    async def first_turn() -> None:
        if turns:
            await turns.pop()()

    rejection = world.rejections.pop(key, None)
    if rejection is not None and rejection.reason is not None and rejection.holds(resource, world.now):
        plan = refusal(rejection.reason, rejection.until - world.now)
    else:
        rejection = accepted_spec.Rejection.of(resource)
        plan = await _plan(operator, key, resource, world, first_turn)
    previous = accepted_spec.fallback(resource) if plan.rejects_spec and conflict is None else None
    if previous is None:
        return plan
    world.rejections[key] = rejection
    continued = await _plan(operator, key, previous, world, first_turn)
    if continued.rejects_spec:
        # Its status is the better one: it describes the cluster that runs.
        return rejected(plan.reasons[0], continued, plan.look_again) if continued.status else plan
    reason = plan.reasons[0]
    message = f"{reason.message.rstrip('.')}. The cluster is still reconciled with the last accepted spec."
    return rejected(Reason(reason.code, message), continued, plan.look_again)


async def _plan(
    operator: Operator, key: Key, resource: CustomResource, world: World, turn: Callable[[], Awaitable[None]]
) -> Plan:
    if resource.problem is not None:
        return refusal(Reason(resource.problem.code, resource.problem.message))
    try:
        seen = await operator.observe(key, resource, world)
        await turn()
        return _with_registry(operator.analyze(seen), world.registry)
    except Refused as refused:
        return refusal(refused.reason, refused.look_again)
    except Unacceptable as unacceptable:
        return refusal(Reason(unacceptable.problem.code, str(unacceptable)))


def rejected(reason: Reason, plan: Plan, look_again: float | None = None) -> Plan:
    """A plan with its own steps, conditions and status, that also reports the spec as not accepted."""
    accepted = Condition("Accepted", "False", reason.code, reason.message)
    return msgspec.structs.replace(
        plan,
        conditions=(*(c for c in plan.conditions if c.type != accepted.type), accepted),
        reasons=(reason, *(r for r in plan.reasons if r != reason)),
        look_again=min((due for due in (plan.look_again, look_again) if due is not None), default=None),
    )


def refusal(reason: Reason, look_again: float | None = None) -> Plan:
    """The plan for a resource that only a person can mend."""
    accepted = Condition("Accepted", "False", reason.code, reason.message)
    return Plan(conditions=(accepted,), reasons=(reason,), refused=True, look_again=look_again)


def refused_but(refused: Refused, *rest: Plan | None) -> Plan:
    """The same, where some things go on all the same: a mistake may stay for months. Raises it where nothing does."""
    plans = [plan for plan in rest if plan is not None]
    if not plans:
        raise refused
    beside = together([*plans, Plan(look_again=refused.look_again)])
    return msgspec.structs.replace(refusal(refused.reason), steps=beside.steps, look_again=beside.look_again)


def _with_registry(plan: Plan, registry: Registry) -> Plan:
    """Apply the mirror and the pull secrets to every pod template of the plan.

    A builder whose result is hashed or serialized during analysis has to apply them itself.
    """
    if not (registry.mirror or registry.pull_secrets):
        return plan
    steps = tuple(msgspec.structs.replace(step, action=_rewritten(step.action, registry)) for step in plan.steps)
    return msgspec.structs.replace(plan, steps=steps)


def _rewritten(action: Action, registry: Registry) -> Action:
    if isinstance(action, Apply):
        return msgspec.structs.replace(action, object=registry.manifest(action.object))
    if isinstance(action, Delete) and action.successor is not None:
        return msgspec.structs.replace(action, successor=registry.manifest(action.successor))
    return action


def _name_conflict(key: Key, world: World) -> Reason | None:
    """Both would own the same StatefulSet and Services, and undo each other's work for ever."""
    rival = world.rival(key)
    if rival is None:
        return None
    return Reason(
        "NameTaken",
        f"{rival.kind} {rival.namespace}/{rival.name} is older and owns the objects of this name; "
        f"delete one of the two, or create this one under another name",
    )
