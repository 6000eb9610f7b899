"""Plans, which `analyze` returns, the `plan` command prints and the controller executes."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import ClassVar, Literal, cast

import msgspec

from common.control.admission import Admission, Operation, OperationStatus
from common.json_types import JsonMapping

Manifest = JsonMapping
"""A Kubernetes object, or a part of one, as plain values."""


class Apply(msgspec.Struct, frozen=True):
    """Server-side apply of a whole object. No request is made if the live object is up to date."""

    object: Manifest
    replicas_seen: int | None = None
    """For scaling a StatefulSet: apply only if it still has this many replicas (0 if none was observed)."""
    recheck: bool = False
    """For a kind without a watch: read the object again even if it was applied recently, because it has changed."""


class Delete(msgspec.Struct, frozen=True):
    """Delete an object, with `uid` and `resource_version` as preconditions.

    With `propagation` Orphan, the pods of a StatefulSet keep running.
    """

    api_version: str
    kind: str
    namespace: str
    name: str
    uid: str
    resource_version: str | None = None
    propagation: Literal["Background", "Foreground", "Orphan"] = "Background"
    successor: Manifest | None = None
    """The object that the next reconcile creates in its place. Nothing is deleted if its dry run is rejected."""
    grace_seconds: int | None = None
    """Replaces the grace period of a pod."""


class Call(msgspec.Struct, frozen=True):
    """A call to the application's API. Each operator defines subclasses and executes them in its `act`."""

    printed_name: ClassVar[str] = "Call"
    """The name that `plan` and `why` print, and the reason of the call's event. It defaults to the class name."""
    destructive: ClassVar[bool] = False
    """Set it in a call that stops a pod, or gives up a copy of the data. The PVCs are then read live before it."""

    def __init_subclass__(cls) -> None:
        super().__init_subclass__()
        if "printed_name" not in vars(cls):
            cls.printed_name = cls.__name__


Action = Apply | Delete | Call


class Step(msgspec.Struct, frozen=True):
    """An action and its explanation for users.

    Consecutive Apply steps run concurrently unless they are `alone`; all other steps run in order. A failure skips the
    remaining steps. `healing` marks remediation, which still runs after the API server has rejected an Apply that is
    not `alone`, and so must not depend on one. `quiet` marks routine work that emits no event.

    Consecutive steps that have a `lane` form one batch, which follows a single live read of the resource. Its lanes run
    concurrently, and the steps of each lane in order. A failure skips the rest of its lane and all later batches.
    """

    action: Action
    why: str
    alone: bool = False
    quiet: bool = False
    healing: bool = False
    lane: str = ""
    admission: Admission | None = None
    prepares: Operation | None = None
    """The operation that a later step starts. If that step is held back, so is this one."""


class Reason(msgspec.Struct, frozen=True, omit_defaults=True, repr_omit_defaults=True):
    """Why a cluster is waiting or blocked: a CamelCase code, and a message that says what to do."""

    code: str
    message: str
    field: str = ""
    """The path of the field to change, if it is known."""


class SpecFinding(msgspec.Struct, frozen=True):
    """One thing that is wrong with a spec. The message ends with the remedy."""

    reason: str
    message: str
    field: str = ""
    """Such as `spec.snapshots[0].schedule`; empty if it is not about one field."""
    error: bool = True
    """Whether part of the spec is not carried out. False for a warning."""
    subject: tuple[str, str, str] | None = None
    """The kind, namespace and name of the resource to change, if it is a selected one such as a ServiceMonitor."""


class Condition(msgspec.Struct, frozen=True, repr_omit_defaults=True):
    """A condition as analyze reports it. The controller adds the transition time."""

    type: str
    status: Literal["True", "False", "Unknown"]
    reason: str
    message: str = ""
    findings: tuple[SpecFinding, ...] = ()
    """What the message summarizes. They are not stored in the status."""


class Event(msgspec.Struct, frozen=True):
    """A Kubernetes Event to record. Analyze detects what happened by comparing with the previous status."""

    level: Literal["Normal", "Warning"]
    reason: str
    note: str


class Plan[StatusT = JsonMapping](msgspec.Struct, frozen=True, repr_omit_defaults=True):
    """The result of analyzing a cluster in one reconcile."""

    steps: tuple[Step, ...] = ()
    conditions: tuple[Condition, ...] = ()
    status: StatusT = msgspec.field(default_factory=dict)  # type: ignore[assignment]
    """A mapping, or an instance of the kind's status type. The core adds the conditions and observedGeneration."""
    reasons: tuple[Reason, ...] = ()
    requeue_after: float | None = None
    """Seconds until the next reconcile at the latest; None if watches report every relevant change."""
    events: tuple[Event, ...] = ()
    metrics: Mapping[str, float] = msgspec.field(default_factory=dict)
    """The cluster's gauges, named without `triad_`. Only those that metrics.CLUSTER_METRICS knows are exported."""
    refused: bool = False
    """True if manual action is required, which the first reason describes."""
    provisional: bool = False
    """The spec can be validated only after these steps, so it is not recorded as accepted yet."""
    annotations: Mapping[str, str | None] = msgspec.field(default_factory=dict)
    """Annotations of the resource itself, recorded before the steps unless it is new. None removes one."""
    unready_pods: tuple[str, ...] = ()
    """Pods that no Service sends requests to yet. A new or edited cluster does not become Ready before them."""
    operations: tuple[OperationStatus, ...] = ()
    """What runs and what waits. The core reports it in `status.operations`, or as a condition."""
    decided: tuple[Operation, ...] = ()
    """The operations that the rules start or hold back, if the observation alone does not show them."""
    accepted_json: bytes = b""
    """Set by the core while an upgrade waits for its rehearsal: what to record in place of the submitted spec."""

    def with_status[NewT: msgspec.Struct](self, status: NewT, *conditions: Condition) -> Plan[NewT]:
        """Return the plan with a typed status, and with these conditions in addition."""
        changed = msgspec.structs.replace(self, status=status, conditions=(*self.conditions, *conditions))
        return cast("Plan[NewT]", changed)

    @property
    def rejects_spec(self) -> bool:
        """Whether the submitted spec is not in effect. The cluster may still be reconciled with an earlier one."""
        return self.refused or any(c.type == "Accepted" and c.status == "False" for c in self.conditions)


class Refused(Exception):
    """Manual action is required. Nothing was changed, and nothing is retried until the resource is edited.

    Set `requeue_after` to retry anyway if the fix may be a change that no watch reports.
    """

    def __init__(self, code: str, message: str, requeue_after: float | None = None, *, field: str = "") -> None:
        super().__init__(message)
        self.reason = Reason(code, message, field)
        self.requeue_after = requeue_after

    @classmethod
    def at(cls, code: str, field: str, problem: str, requeue_after: float | None = None) -> Refused:
        """Return the rejection of one field, such as `spec.size`. The message is the field and the problem."""
        return cls(code, f"{field}: {problem}", requeue_after, field=field)


class Tolerated(Exception):
    """Raised by a call whose request was denied, if later steps do not depend on it. Its cause is reported."""


def as_remediation(plan: Plan) -> Plan:
    """Mark a rule's steps to run even if a bad podTemplate or a policy gets other objects rejected."""
    steps = tuple(msgspec.structs.replace(step, healing=True) for step in plan.steps)
    return msgspec.structs.replace(plan, steps=steps)


def apply_all(manifests: Iterable[Manifest], why: str) -> tuple[Step, ...]:
    """Return an Apply step for each manifest. The steps run concurrently."""
    return tuple(Step(Apply(m), why) for m in manifests)


def in_lane(lane: str, steps: Iterable[Step]) -> tuple[Step, ...]:
    """Return the steps in a lane. They may only create Kubernetes objects, and must not depend on another lane."""
    return tuple(msgspec.structs.replace(step, lane=lane) for step in steps)


def with_rejection(reason: Reason, plan: Plan, requeue_after: float | None = None, *, note: str = "") -> Plan:
    """Return the plan with Accepted=False and this reason first, keeping its steps and status.

    `note` is a sentence about the consequences, which follows the message in the status.
    """
    found = (SpecFinding(reason.code, reason.message, reason.field),) if note else ()
    if note:
        stop = "" if reason.message.endswith("?") else "."
        reason = msgspec.structs.replace(reason, message=f"{reason.message.rstrip('.')}{stop} {note}")
    accepted = Condition("Accepted", "False", reason.code, reason.message, found)
    return msgspec.structs.replace(
        plan,
        conditions=(*(c for c in plan.conditions if c.type != accepted.type), accepted),
        reasons=(reason, *(r for r in plan.reasons if r != reason)),
        requeue_after=min((due for due in (plan.requeue_after, requeue_after) if due is not None), default=None),
    )


def refused_plan(reason: Reason, requeue_after: float | None = None) -> Plan:
    """Return the plan for a resource that requires manual action."""
    accepted = Condition("Accepted", "False", reason.code, reason.message)
    return Plan(conditions=(accepted,), reasons=(reason,), refused=True, requeue_after=requeue_after)
