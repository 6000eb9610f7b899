"""What an operator means to do: steps, the status to report, when to look again, and why it waits.

A Plan is a value. `analyze` makes it, `plan` prints it, the loop carries it out.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Any, Literal

import msgspec

from common.compat import ALIASES

Manifest = Mapping[str, Any]


class Apply(msgspec.Struct, frozen=True):
    """Server-side apply of a whole object. No request is made when the live object already is so."""

    object: Manifest
    replicas_seen: int | None = None
    """Of a StatefulSet whose size follows from its present one: only while it has so many; 0 where none was seen."""


class Delete(msgspec.Struct, frozen=True):
    """Delete an object, only while it still is the one that was seen.

    `uid` and `resource_version` become preconditions of the request. `propagation` Orphan leaves the pods of a
    StatefulSet running.
    """

    api_version: str
    kind: str
    namespace: str
    name: str
    uid: str
    resource_version: str | None = None
    propagation: Literal["Background", "Foreground", "Orphan"] = "Background"
    successor: Manifest | None = None
    """What is to take its place at the next look: where the API server would refuse that, nothing is deleted."""


class Call(msgspec.Struct, frozen=True):
    """A call of the application's own API. Each operator's calls extend this; its act.py matches over them."""


Action = Apply | Delete | Call


class Step(msgspec.Struct, frozen=True):
    """One action and, for people, why.

    Neighbouring Apply steps are carried out side by side. Any other step waits for those before it, and those after
    wait for it; `alone` asks the same of an Apply. When a step fails the rest are not tried.
    But `healing` ones are where the API server refused an Apply that is not `alone`: they must not rest on any such.
    `quiet` steps emit no event: routine upkeep, such as the seed list of running nodes.
    """

    action: Action
    why: str
    alone: bool = False
    quiet: bool = False
    healing: bool = False


class Reason(msgspec.Struct, frozen=True):
    """Why a cluster is held where it is: a CamelCase code for machines, a sentence for people that says what to do."""

    code: str
    message: str


class Condition(msgspec.Struct, frozen=True):
    """A condition as analyze decides it; the loop adds the times."""

    type: str
    status: Literal["True", "False", "Unknown"]
    reason: str
    message: str = ""


class Event(msgspec.Struct, frozen=True):
    """Something that happened since the last look, to be told as an event; analyze knows from the status what was."""

    level: Literal["Normal", "Warning"]
    reason: str
    note: str


class Plan(msgspec.Struct, frozen=True, repr_omit_defaults=True):
    """The outcome of one look at a cluster."""

    steps: tuple[Step, ...] = ()
    conditions: tuple[Condition, ...] = ()
    status: Manifest = msgspec.field(default_factory=dict)
    """The status in the resource's own version, without conditions' times."""
    reasons: tuple[Reason, ...] = ()
    requeue_after: float | None = None
    """Seconds until the next look, if nothing happens before; None where every change arrives by a watch."""
    events: tuple[Event, ...] = ()
    metrics: Mapping[str, float] = msgspec.field(default_factory=dict)
    """The cluster's gauges, named without `triad_`. Only those that metrics.CLUSTER_METRICS knows are exported."""
    refused: bool = False
    """True where only a person can go on; the first reason says what to do."""
    provisional: bool = False
    """The spec can be validated only after these steps, so it is not recorded as accepted yet."""
    # The field names of 0.1.0. An alias is not enough for them, because msgspec.structs.replace accepts only fields.
    look_again: Any = msgspec.UNSET
    news: Any = msgspec.UNSET
    figures: Any = msgspec.UNSET

    def __post_init__(self) -> None:
        for slot, name in _LEGACY_FIELDS:
            if (value := slot.__get__(self)) is not msgspec.UNSET:
                msgspec.structs.force_setattr(self, name, value)
                slot.__set__(self, msgspec.UNSET)

    @property
    def rejects_spec(self) -> bool:
        """The submitted spec is not in effect, though the cluster may be reconciled with an earlier one."""
        return self.refused or any(c.type == "Accepted" and c.status == "False" for c in self.conditions)


_LEGACY_FIELDS = [(vars(Plan)[old], new) for old, new in ALIASES["members"][__name__]["Plan"].items()]


def merge_plans(plans: Sequence[Plan]) -> Plan:
    """The last one, and what the others do and say beside it."""
    *others, last = plans
    delays = [p.requeue_after for p in plans if p.requeue_after is not None]
    return msgspec.structs.replace(
        last,
        steps=tuple(s for p in others for s in p.steps) + last.steps,
        reasons=last.reasons + tuple(r for p in others for r in p.reasons),
        requeue_after=min(delays, default=None),
    )


class Refused(Exception):
    """A person must change something. Nothing was changed; nothing is tried again until the resource is edited.

    Or after `look_again` seconds, where it can be mended elsewhere and no watch would tell.
    """

    def __init__(self, code: str, message: str, requeue_after: float | None = None) -> None:
        super().__init__(message)
        self.reason = Reason(code, message)
        self.requeue_after = requeue_after


def remediation_steps(plan: Plan) -> tuple[Step, ...]:
    """Its steps, to be taken also while a mistake in a podTemplate, or a policy, has the API server refuse objects."""
    return tuple(msgspec.structs.replace(step, healing=True) for step in plan.steps)


def apply_all(manifests: Iterable[Manifest], why: str) -> tuple[Step, ...]:
    """One Apply step for each manifest, side by side."""
    return tuple(Step(Apply(m), why) for m in manifests)


def with_rejection(reason: Reason, plan: Plan, requeue_after: float | None = None) -> Plan:
    """A plan with its own steps, conditions and status, that also reports the spec as not accepted."""
    accepted = Condition("Accepted", "False", reason.code, reason.message)
    return msgspec.structs.replace(
        plan,
        conditions=(*(c for c in plan.conditions if c.type != accepted.type), accepted),
        reasons=(reason, *(r for r in plan.reasons if r != reason)),
        requeue_after=min((due for due in (plan.requeue_after, requeue_after) if due is not None), default=None),
    )


def refused_plan(reason: Reason, requeue_after: float | None = None) -> Plan:
    """The plan for a resource that only a person can mend."""
    accepted = Condition("Accepted", "False", reason.code, reason.message)
    return Plan(conditions=(accepted,), reasons=(reason,), refused=True, requeue_after=requeue_after)


def refused_with_steps(refused: Refused, *rest: Plan | None) -> Plan:
    """The same, where some things go on all the same: a mistake may stay for months. Raises it where nothing does."""
    plans = [plan for plan in rest if plan is not None]
    if not plans:
        raise refused
    others = merge_plans([*plans, Plan(requeue_after=refused.requeue_after)])
    return msgspec.structs.replace(refused_plan(refused.reason), steps=others.steps, requeue_after=others.requeue_after)
