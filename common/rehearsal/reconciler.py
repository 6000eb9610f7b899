"""The reconciler of a rehearsal kind."""

from __future__ import annotations

from types import SimpleNamespace

from common.control.key import Key
from common.control.operator import Reconciler, World
from common.control.plan import Plan
from common.rehearsal.api import PENDING
from common.rehearsal.application import RehearsalApplication
from common.resources.kind import CustomResource


def rehearsal_reconciler(app: RehearsalApplication) -> Reconciler:
    """Return the reconciler of an application's rehearsal kind."""

    async def observe(key: Key, resource: CustomResource, world: World) -> SimpleNamespace:
        return SimpleNamespace(key=key)

    return Reconciler((app.kind,), observe, lambda observed: Plan(status={"phase": PENDING}))
