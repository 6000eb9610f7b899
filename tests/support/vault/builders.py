"""Builders for the vault operator's resources and caches."""

from common.control.key import Key
from common.control.operator import World
from common.control.reconcile.planner import compute_plan
from common.control.spec import accepted_spec
from common.resources.decode import decode
from common.text import epoch
from tests.support.vault.operator import OPERATOR

CREATED = "2026-01-01T00:00:00Z"


def resource(kind, spec=None, status=None, **metadata):
    metadata = {"name": "db", "namespace": "a", "uid": "new", "generation": 2, "creationTimestamp": CREATED, **metadata}
    return decode(kind, {"metadata": metadata, "spec": spec or {}, "status": status or {}})


def accepted(kind, spec):
    """Return the status of a resource with this last accepted spec."""
    return {accepted_spec.FIELD: accepted_spec.spec_to_store(resource(kind, spec))}


def key_of(found):
    return Key(found.kind.key, found.metadata.namespace, found.metadata.name)


def world_with(*resources, age=0):
    world = World(OPERATOR.kinds, OPERATOR.watches, clock=lambda: epoch(CREATED) + age)
    for found in resources:
        world.custom[found.kind.key].put(found)
    return world


async def plan_of(found, world=None):
    return await compute_plan(OPERATOR, key_of(found), found, world or world_with(found))
