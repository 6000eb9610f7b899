"""The facts that a resize is decided on, its record on the pod, and its calls. Pure."""

from __future__ import annotations

from collections.abc import Mapping
from functools import cached_property

from msgspec import Struct, field

from common.control.plan import Reason
from common.control.prediction import InertCall
from common.features.resize import sizes
from common.features.resize.sizes import Setting
from common.json_types import JsonDict, JsonMapping
from common.keys import core_keys
from common.kube.objects import Object, ObjectMeta
from common.kube.quantity import parse_quantity
from common.workload.manifests import decode_or

RECORD = core_keys.RESIZE
RESIZED = core_keys.RESIZED


class WholeObject(Object, kw_only=True):
    """A pod, ResourceQuota or LimitRange with all its fields."""

    spec: JsonDict = field(default_factory=dict)
    status: JsonDict = field(default_factory=dict)


class Record(Struct, frozen=True, omit_defaults=True):
    """Is on a pod for as long as its resources may differ from those of its revision."""

    revision: str = ""
    """The revision that the pod is being resized to."""
    since: float = 0.0
    """When the request was sent."""
    original: tuple[tuple[Setting, str], ...] = ()
    """Each setting that a request may have changed, with its earlier value."""
    sent: bool = False
    """Whether the pod's spec has the request. It is not repeated, so an autoscaler has the last word."""
    failure: str = ""
    """Why the attempt was given up. There is no other for the same revision."""
    used_memory: int = 0
    """The bytes in use that have blocked a lower limit."""

    def __post_init__(self) -> None:
        for _, quantity in self.original:
            parse_quantity(quantity or 0)  # an annotation with anything else is not decoded


class Candidate(Struct, frozen=True, kw_only=True, dict=True):
    """A pod whose resources may have to change. All objects are as the API server stores them."""

    metadata: ObjectMeta
    pod: JsonMapping
    """Its spec and status."""
    old: JsonMapping | None
    """The template of its revision; None if that cannot be read."""
    new: JsonMapping
    """The template of its StatefulSet."""
    revision: str
    """The revision of `new`; empty until the StatefulSet controller has seen it."""
    used_memory: int = 0
    """The bytes that the application's container uses; 0 if that is not known."""
    refusal: str = ""
    """Why the operator could not write the record."""

    @property
    def name(self) -> str:
        """The name of the pod."""
        return self.metadata.name

    @cached_property
    def record(self) -> Record:
        """The record on the pod, or an empty one."""
        return decode_or(self.metadata.annotations.get(RECORD, ""), Record())

    @cached_property
    def requested(self) -> dict[Setting, str]:
        """The sizes in the pod's spec."""
        return sizes.sizes_of(self.pod)

    @cached_property
    def actual(self) -> dict[Setting, str]:
        """The sizes that the kubelet reports."""
        return sizes.sizes_in(sizes.statuses_of(self.pod))

    @cached_property
    def changes(self) -> dict[Setting, str]:
        """What was edited, and what an unfinished resize has to take back. Others may have set the rest."""
        edited = sizes.changes_between(self.old or self.pod, self.new)
        if self.old is None:  # what only the pod has may be a default
            edited = {setting: quantity for setting, quantity in edited.items() if quantity}
        return sizes.differing(dict(self.record.original), self.requested) | edited

    @cached_property
    def live_changes(self) -> dict[Setting, str]:
        """The changes of the containers that keep running."""
        exited = sizes.run_once(self.pod)
        return {setting: quantity for setting, quantity in self.changes.items() if setting.container not in exited}

    @property
    def lowered_memory(self) -> list[Setting]:
        """The memory limits that become lower than those in effect."""
        present = self.requested | self.actual
        limits = (one for one in self.live_changes if one.is_memory_limit and sizes.amount(self.changes, one))
        return [one for one in limits if not 0 < sizes.amount(present, one) <= sizes.amount(self.changes, one)]


class ResizeCall(InertCall, frozen=True):
    """A write to a pod, unless it has changed since it was observed."""

    pod: str
    uid: str
    resource_version: str
    revision: str


class RequestResize(ResizeCall, frozen=True):
    """Ask the kubelet for the new resources."""

    record: Record
    spec: JsonMapping


class WithdrawResize(ResizeCall, frozen=True):
    """Take a request back. The kubelet would otherwise apply it at any later time."""

    record: Record
    spec: JsonMapping


class RecordMemoryUse(ResizeCall, frozen=True):
    """Keep a measurement, so that one missing answer does not restart the pod with too little memory."""

    record: Record


class FinishResize(ResizeCall, frozen=True):
    """Mark the pod as one of the new revision."""

    annotations: Mapping[str, str]

    @property
    def is_reverted(self) -> bool:
        """Whether the pod ends with the resources that it had before."""
        return RESIZED not in self.annotations


class Verdict(Struct, frozen=True):
    """How one pod gets its new resources."""

    cause: str = ""
    """Why it needs a restart."""
    blocker: Reason | None = None
    """Why it may be neither resized nor restarted."""
    call: ResizeCall | None = None
    progress: str = ""
    """What the kubelet says about a request that it has not carried out."""

    @property
    def in_place(self) -> bool:
        """Whether the pod keeps running."""
        return not self.cause and self.blocker is None


class Resizes(Struct, frozen=True):
    """The pods of one cluster that have yet to get their resources, and those that got them in place."""

    verdicts: Mapping[str, Verdict] = {}
    resized: tuple[str, ...] = ()

    @property
    def in_place(self) -> list[str]:
        """The pods that are being resized."""
        return [pod for pod, verdict in self.verdicts.items() if verdict.in_place]

    @property
    def blocker(self) -> Reason | None:
        """The first reason why a pod may be neither resized nor restarted."""
        return next((verdict.blocker for verdict in self.verdicts.values() if verdict.blocker), None)

    def blocker_of(self, pod: str) -> Reason | None:
        """Return why a pod could not run with its new resources, so that even replacing a broken one would not help."""
        return self.verdicts[pod].blocker if pod in self.verdicts else None

    def needs_restart(self, pod: str, *, outdated: bool) -> bool:
        """Correct what a pod's revision says: a resize spares a restart, and one that cannot be undone needs one."""
        return not self.verdicts[pod].in_place if pod in self.verdicts else outdated
