"""What an edit does to pods and data by the time the operator has finished with it.

A Plan has only the next step, so each application's `cli.forecast` module predicts the rest:
`async def forecast(edit: Edit) -> Forecast`. It is called for each new, changed or affected resource of any kind that
the operator reconciles and accepts, except for a snapshot or restore that has already run.
The module's `KnownCall` is the union of the calls whose effects it predicts. Any other call is reported as unknown.

An application whose upgrades cannot be undone has `def is_irreversible(live, edited) -> bool`, of two clusters.

An operator that selects other resources has
`async def check_unselected(documents: Sequence[Document], namespace: str) -> list[SpecFinding]`.

An operator that reads some objects in a reconcile of their own also has
`async def prepare(world: World, keys: Iterable[Key]) -> Operator`, which returns one that has read them.
"""

from __future__ import annotations

from dataclasses import dataclass

import msgspec

from common.control.admission import OperationStatus
from common.control.key import Key
from common.control.operator import Operator, World
from common.control.plan import Apply, Plan, Reason, SpecFinding, Step
from common.control.reporting.events import step_reason
from common.kube.resource import DEPLOYMENT, POD, PVC, STATEFUL_SET

HIBERNATION_NOTE = "The cluster is unavailable until it is resumed. Its PVCs are kept, and its schedules are suspended."


@dataclass(frozen=True)
class Edit:
    """One resource, before and after the manifests are applied. Nothing may be written."""

    operator: Operator
    key: Key
    before: World
    """The live objects. It lacks the resource if that is new. Both Worlds are `offline` if the user cannot read
    Secrets; the forecast then reports what depends on them as unknown."""
    after: World
    """The same objects, with the manifests applied. Those that change have a new resourceVersion."""
    plan: Plan = Plan()  # noqa: RUF009 - immutable
    """The first reconcile after the edit."""

    def created_pods(self) -> tuple[str, ...]:
        """Return the pods of a cluster that the first reconcile creates from nothing, which needs no simulation."""
        if self.plan.provisional or any(self.before.owned(self.key, kind) for kind in (STATEFUL_SET, POD, PVC)):
            return ()
        applied = (step.action.object for step in self.plan.steps if isinstance(step.action, Apply))
        return tuple(
            f"{manifest['metadata']['name']}-{ordinal if manifest['kind'] == STATEFUL_SET.kind else '*'}"
            for manifest in applied
            if manifest["kind"] in (STATEFUL_SET.kind, DEPLOYMENT.kind)
            for ordinal in range(manifest["spec"].get("replicas", 1))
        )


class Restart(msgspec.Struct, frozen=True):
    """A running pod that is replaced by one of the same name."""

    pod: str
    why: str
    wave: int
    """Waves run in order, starting at 1. The pods of one wave restart together, or in no fixed order."""


class Resize(msgspec.Struct, frozen=True, rename="camel"):
    """A running pod that gets new resources in place. It is restarted if Kubernetes refuses that."""

    pod: str
    restart_loses_data: bool = False


class DataLoss(msgspec.Struct, frozen=True):
    """Stored data that is deleted or overwritten."""

    kind: str
    """PersistentVolumeClaim; Pod, for an emptyDir; or the cluster's kind, for part of its contents."""
    name: str
    why: str
    replicated: bool = False
    """Whether the cluster keeps all of this data on other members."""


class Forecast(msgspec.Struct, frozen=True, rename="camel"):
    """The effects of an edit."""

    restarts: tuple[Restart, ...] = ()
    added: tuple[str, ...] = ()
    """New pods."""
    removed: tuple[str, ...] = ()
    """Pods that are deleted for good, in order."""
    data_loss: tuple[DataLoss, ...] = ()
    messages: tuple[str, ...] = msgspec.field(default=(), name="notes")
    """Other effects, as sentences: expanded or retained PVCs, downtime, fields without effect."""
    blocked: Reason | None = None
    """Why the operator would accept the edit but not carry it out now."""
    unknown: tuple[str, ...] = ()
    """What could not be determined, and why. A gate fails on these, because an effect may be missing."""
    findings: tuple[SpecFinding, ...] = ()
    """What the operator reports about the spec, and about the resources that it selects."""
    selected: frozenset[tuple[str, str, str]] = frozenset()
    """The kind, namespace and name of those resources."""
    deferred_until: str = ""
    """When the maintenance window opens that some of these effects wait for."""
    waits: tuple[OperationStatus, ...] = ()
    """The operations that would have to wait for another one."""
    resizes: tuple[Resize, ...] = ()


def unknown_effect(step: Step) -> str:
    """Return the `unknown` entry for a step that a forecast does not know."""
    return f"The effects of the step {step_reason(step)} are not known: {step.why}"
