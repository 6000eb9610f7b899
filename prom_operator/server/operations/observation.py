"""The operations of a server that are under way, and can therefore make others wait.

server/operations/requests.py adds those that are only requested.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence

from msgspec.structs import replace

from common.sdk import Exemption, Hibernation, Operation, OperationType
from prom_operator.server.workload.observation import Shard

RESTARTING_EDIT = Operation(OperationType.RESTART, "an edit of the spec that restarts the pods")
SCALE_DOWN = Operation(OperationType.SCALE_DOWN, "the removal of replicas or shards")
WAL_REPAIR = Operation(OperationType.REPAIR, "the repair of a write-ahead log", identity="wal")


def is_serving(shards: Iterable[Shard], replicas: int) -> bool:
    """Whether a start is over. Replicas are independent, so the first one that is ready ends it."""
    return not replicas or any(shard.available or any(pod.ready for pod in shard.pods) for shard in shards)


def creation(shards: Sequence[Shard], hibernation: Hibernation) -> Operation | None:
    """Return the first start of a new server. If its pods fail, it delays nothing: the next edit may be the remedy."""
    if hibernation.stopped or (hibernation.requested and not shards):
        return None
    failing = any(pod.failing for shard in shards for pod in shard.pods)
    return Operation(OperationType.CREATE, "the first start of the pods", started=not failing)


def started_rollouts(shards: Iterable[Shard]) -> Iterator[Operation]:
    """Yield the rollouts that the StatefulSet controller is carrying out, and an upgrade between two shards.

    Pinned pods may keep their version for ever, so nothing waits for them.
    """
    running = [shard for shard in shards if shard.desired]
    for shard in running:
        upgrading = _replaces_version(shard)
        if upgrading or shard.rolling:
            yield shard_rollout(shard.name, OperationType.UPGRADE if upgrading else OperationType.RESTART)
    versions = {shard.version for shard in running if shard.adoption is None}
    if len(versions) > 1 and not any(shard.pinned for shard in running):
        yield Operation(OperationType.UPGRADE, "the upgrade of the remaining shards", started=True)


def shard_rollout(name: str, type_: OperationType) -> Operation:
    """Return the rollout of a StatefulSet that has its new template."""
    description = f"the rollout of {name}"
    return Operation(type_, description, started=True, exemptions=(Exemption.ROLLOUT_BEGUN,), identity=name)


def _replaces_version(shard: Shard) -> bool:
    old = (pod for pod in shard.pods if pod.outdated or not shard.generation_observed)
    return not shard.pinned and any(pod.version != shard.version for pod in old)


def started_scale_down(shards: Iterable[Shard]) -> Operation | None:
    """Return the scale-down whose pods are stopping. One that is lost with its node delays nothing."""
    running = (shard for shard in shards if shard.resumed_replicas is None)
    stopping = any(pod.stopping and pod.ordinal >= shard.desired for shard in running for pod in shard.pods)
    return replace(SCALE_DOWN, started=True) if stopping else None


def volume_move(pod: str, *, started: bool = False) -> Operation:
    """Return the move of one replica."""
    return Operation(OperationType.VOLUME_MOVE, f"the move of the volume of {pod}", started)
