"""Reports whether a class is valid."""

from __future__ import annotations

from typing import NamedTuple

from common.control.key import Key
from common.control.operator import Reconciler, World
from common.control.plan import Plan
from common.features.classes.api import ClassSpec, class_revision
from common.resources.kind import CustomResource, Kind


class Observation(NamedTuple):
    """A valid class."""

    key: Key
    spec: ClassSpec


def class_reconciler(kind: Kind) -> Reconciler:
    """Return the reconciler of a class kind."""
    return Reconciler((kind,), _observe, _analyze)


async def _observe(key: Key, resource: CustomResource[ClassSpec], world: World) -> Observation:
    return Observation(key, resource.spec)


def _analyze(observed: Observation) -> Plan:
    return Plan(status={"revision": class_revision(observed.spec)})
