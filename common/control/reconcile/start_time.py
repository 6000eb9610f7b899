"""Times the start of a new cluster, which a recovery would have to repeat. Pure."""

from __future__ import annotations

import math
from collections.abc import Sequence

from common.control.objects.inventory import recorded_inventory
from common.keys import core_keys
from common.kube.objects import Object
from common.resources.kind import CustomResource
from common.text import epoch


def start_annotation(cluster: CustomResource, pods: Sequence[Object], now: float) -> dict[str, str]:
    """Return the annotation for a cluster that is available now, unless it was before or has adopted running pods."""
    if cluster.condition("Available").get("status") == "True":
        return {}
    meta = cluster.metadata
    inventory = recorded_inventory(meta.annotations)
    if inventory is not None and inventory.uid == meta.uid:
        return {}
    if not pods or any(pod.metadata.creation_timestamp < meta.creation_timestamp for pod in pods):
        return {}
    return {core_keys.START_SECONDS: str(max(math.ceil(now - epoch(meta.creation_timestamp)), 0))}
