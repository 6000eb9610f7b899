"""What `triad plan` asks of an application.

A Plan has only the next step, so each application's `cli.forecast` module predicts the rest:
`async def forecast(edit: Edit) -> Forecast`. It is called for each new, changed or affected resource of any kind that
the operator reconciles and accepts, except for a snapshot or restore that has already run.
A call that is not a PredictedCall is reported as unknown.

An application whose upgrades cannot be undone has `def is_irreversible(live, edited) -> bool`, of two clusters.

An operator that selects other resources has
`async def check_unselected(documents: Sequence[Document], namespace: str) -> list[SpecFinding]`.

An operator that reads some objects in a reconcile of their own also has
`async def prepare(world: World, keys: Iterable[Key]) -> Operator`, which returns one that has read them.
"""

from __future__ import annotations

from dataclasses import dataclass

from common.control.key import Key
from common.control.operator import Operator, World
from common.control.plan import Apply, Plan
from common.kube.resource import DEPLOYMENT, POD, PVC, STATEFUL_SET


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
