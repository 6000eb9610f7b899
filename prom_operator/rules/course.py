"""The order of the rules, which is the policy: the same for all kinds of servers."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import TypeVar

from msgspec.structs import replace

from common.control.plan import Apply, Condition, Delete, Plan, Step
from common.kube.resource import STATEFUL_SET
from prom_operator.rules.inherited import look_at_inherited, refuse_outdated_fallback
from prom_operator.rules.paused import ending, paused
from prom_operator.rules.recreate import recreate
from prom_operator.rules.references import read_references
from prom_operator.rules.terminating import protect_terminating_claims
from prom_operator.rules.volumes import grow_volumes
from prom_operator.servers.report import beside
from prom_operator.servers.seen import ServersSeen

Seen = TypeVar("Seen", bound=ServersSeen)


def course(
    seen: Seen, refuse_invalid: Callable[[Seen], None], apply: Callable[[Seen], Plan], remarks: Iterable[Condition] = ()
) -> Plan:
    """What is done next. `remarks` are said while it is paused too. Raises Refused where only a person can go on."""
    if (plan := ending(seen)) is not None:
        return plan
    if (plan := paused(seen)) is not None:
        return replace(plan, conditions=(*plan.conditions, *remarks))
    refuse_outdated_fallback(seen)
    refuse_invalid(seen)
    plan = look_at_inherited(seen) or read_references(seen)
    if plan is None:
        whole = apply(seen)  # first: what it refuses must not have cost a StatefulSet, which nobody would make anew
        plan = recreate(seen) or whole
        plan = replace(plan, steps=tuple(_succeeded(seen, step, apply) for step in plan.steps))
    return protect_terminating_claims(seen, beside(plan, grow_volumes(seen)))


def _succeeded(seen: Seen, step: Step, apply: Callable[[Seen], Plan]) -> Step:
    """A StatefulSet that is made anew goes only if the API server would take the next one.

    What cannot be applied over it was never seen by that server: a volume or a policy that it refuses would leave the
    pods without anybody who makes them anew.
    """
    gone = step.action
    if not isinstance(gone, Delete) or gone.kind != STATEFUL_SET.kind:
        return step
    without = replace(seen, shards=tuple(shard for shard in seen.shards if shard.name != gone.name))
    applied = (s.action.object for s in apply(without).steps if isinstance(s.action, Apply))
    named = (m for m in applied if (m["kind"], m["metadata"]["name"]) == (gone.kind, gone.name))
    return replace(step, action=replace(gone, successor=next(named, None)))
