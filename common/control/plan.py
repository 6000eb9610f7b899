"""What an operator means to do: steps, the status to report, when to look again, and why it waits.

A Plan is a value. `analyze` makes it, `plan` prints it, the loop carries it out.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Any, Literal

import msgspec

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


class News(msgspec.Struct, frozen=True):
    """Something that happened since the last look, to be told as an event; analyze knows from the status what was."""

    level: Literal["Normal", "Warning"]
    reason: str
    note: str


class Plan(msgspec.Struct, frozen=True):
    """The outcome of one look at a cluster."""

    steps: tuple[Step, ...] = ()
    conditions: tuple[Condition, ...] = ()
    status: Manifest = msgspec.field(default_factory=dict)
    """The status in the resource's own version, without conditions' times."""
    reasons: tuple[Reason, ...] = ()
    look_again: float | None = None
    """Seconds until the next look, if nothing happens before; None where every change arrives by a watch."""
    news: tuple[News, ...] = ()
    figures: Mapping[str, float] = msgspec.field(default_factory=dict)
    """What metrics show of this cluster, by their names without `triad_`; metrics.FIGURES has them all."""
    refused: bool = False
    """True where only a person can go on; the first reason says what to do."""
    provisional: bool = False
    """The spec can be validated only after these steps, so it is not recorded as accepted yet."""

    @property
    def rejects_spec(self) -> bool:
        """The submitted spec is not in effect, though the cluster may be reconciled with an earlier one."""
        return self.refused or any(c.type == "Accepted" and c.status == "False" for c in self.conditions)


def together(plans: Sequence[Plan]) -> Plan:
    """The last one, and what the others do and say beside it."""
    *beside, last = plans
    dues = [p.look_again for p in plans if p.look_again is not None]
    return msgspec.structs.replace(
        last,
        steps=tuple(s for p in beside for s in p.steps) + last.steps,
        reasons=last.reasons + tuple(r for p in beside for r in p.reasons),
        look_again=min(dues, default=None),
    )


class Refused(Exception):
    """A person must change something. Nothing was changed; nothing is tried again until the resource is edited.

    Or after `look_again` seconds, where it can be mended elsewhere and no watch would tell.
    """

    def __init__(self, code: str, message: str, look_again: float | None = None) -> None:
        super().__init__(message)
        self.reason = Reason(code, message)
        self.look_again = look_again


def healing(plan: Plan) -> tuple[Step, ...]:
    """Its steps, to be taken also while a mistake in a podTemplate, or a policy, has the API server refuse objects."""
    return tuple(msgspec.structs.replace(step, healing=True) for step in plan.steps)


def apply_all(manifests: Iterable[Manifest], why: str) -> tuple[Step, ...]:
    """One Apply step for each manifest, side by side."""
    return tuple(Step(Apply(m), why) for m in manifests)
