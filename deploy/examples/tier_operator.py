"""A small operator without pods: each Tier gets a PriorityClass and a LimitRange."""

import sys
from typing import Annotated, NamedTuple

from msgspec import Struct

from common import sdk

NAME = "tier-operator"
PRIORITY_CLASS = sdk.Resource("scheduling.k8s.io", "v1", "PriorityClass", "priorityclasses", namespaced=False)
LIMIT_RANGE = sdk.Resource("", "v1", "LimitRange", "limitranges")


class TierSpec(Struct, rename="camel", frozen=True, kw_only=True):
    """The desired state."""

    priority: Annotated[int, sdk.doc("Value of the PriorityClass.")] = 0
    description: Annotated[str, sdk.doc("What the tier is for.")] = ""
    max_memory: Annotated[sdk.Quantity, sdk.doc("Largest memory limit of a container.")] = "1Gi"


class TierStatus(Struct, rename="camel", frozen=True, kw_only=True):
    """The observed state."""

    priority_class: Annotated[str, sdk.doc("Name of the PriorityClass, once it exists.")] = ""
    conditions: sdk.Conditions = []
    observed_generation: sdk.ObservedGeneration = 0


class Observation(NamedTuple):
    """All that `analyze` may know."""

    tier: sdk.CustomResource[TierSpec]
    classes: list[sdk.Unstructured]


TIER = sdk.Kind(sdk.Resource("sample.triad.dev", "v1", "Tier", "tiers"), TierSpec, TierStatus, "tier", doc="A tier.")
CLASSES = sdk.watch_owned(NAME, PRIORITY_CLASS, sdk.Unstructured)


async def observe(key: sdk.Key, tier: sdk.CustomResource[TierSpec], world: sdk.World) -> Observation:
    """Read the caches."""
    return Observation(tier, world.objects(key, CLASSES))


def analyze(observed: Observation) -> sdk.Plan[TierStatus]:
    """Return the desired objects. The core writes only those that differ."""
    tier = observed.tier
    meta = observed.tier.metadata
    spec = observed.tier.spec
    priority = {"value": spec.priority, "description": spec.description}
    limits = {"spec": {"limits": [{"type": "Container", "max": {"memory": spec.max_memory}}]}}
    objects = (
        sdk.owned_object(NAME, tier, PRIORITY_CLASS, f"{meta.namespace}-{meta.name}", priority),
        sdk.owned_object(NAME, tier, LIMIT_RANGE, meta.name, limits),
    )
    status = TierStatus(priority_class=observed.classes[0].metadata.name if observed.classes else "")
    return sdk.Plan(sdk.apply_all(objects, "Applying the spec"), status=status)


OPERATOR = sdk.Operator(NAME, (TIER,), (CLASSES,), observe, analyze, unwatched=(LIMIT_RANGE,))

if __name__ == "__main__":
    sys.exit(sdk.main(OPERATOR))
