"""From a key to a plan: what the loop and the `plan` command have in common."""

from __future__ import annotations

from collections.abc import Awaitable, Callable

import msgspec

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
    """Observe and analyze one cluster. A refusal anywhere becomes a plan that changes nothing and says why.

    `turn` is awaited in between: what was seen is small, a plan holds every object of the cluster.
    """
    try:
        _refuse_undecodable(resource)
        _refuse_name_taken(key, world)
        seen = await operator.observe(key, resource, world)
        await turn()
        return _with_registry(operator.analyze(seen), world.registry)
    except Refused as refused:
        return refusal(refused.reason, refused.look_again)
    except Unacceptable as unacceptable:
        return refusal(Reason(unacceptable.problem.code, str(unacceptable)))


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


def _refuse_undecodable(resource: CustomResource) -> None:
    if resource.problem is not None:
        raise Refused(resource.problem.code, resource.problem.message)


def _refuse_name_taken(key: Key, world: World) -> None:
    """Both would own the same StatefulSet and Services, and undo each other's work for ever."""
    rival = world.rival(key)
    if rival is not None:
        raise Refused(
            "NameTaken",
            f"{rival.kind} {rival.namespace}/{rival.name} is older and owns the objects of this name; "
            f"delete one of the two, or create this one under another name",
        )
