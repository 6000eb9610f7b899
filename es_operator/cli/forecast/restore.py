"""Predicts what an ElasticsearchRestore overwrites. The contents of its snapshot are not read."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from common.sdk import CustomResource, Key, World, format_names
from common.sdk.forecast import DataLoss, Forecast
from es_operator.api import v1
from es_operator.api.snapshots import NO_FEATURE_STATES
from es_operator.api.v1_restore import ElasticsearchRestoreSpec
from es_operator.api.versions import OLDEST_ELASTICSEARCH
from es_operator.client.cluster import RequestFailed, Unauthorized, Unreachable, connect
from es_operator.cluster.observe import current_credentials, ready_addresses
from es_operator.cluster.observe_cache import observe_cached
from es_operator.restore.observation import Inventory, SnapshotContents
from es_operator.restore.selection import select


async def closed_indices(key: Key, cluster: CustomResource, world: World) -> list[str] | None:
    """Return the closed indices of a cluster, or None if its nodes cannot be queried."""
    addresses = ready_addresses(observe_cached(key, cluster, world), world)
    if world.offline or not addresses:
        return None
    try:
        async with connect(addresses, await current_credentials(key, cluster, world)) as client:
            return sorted(copy.index for copy in await client.unallocated_closed_indices(()))
    except Unreachable, Unauthorized, RequestFailed:
        return None


def predict_restore(
    restore: ElasticsearchRestoreSpec, closed: Sequence[str] | None, *, scheduled: bool = True, copy: bool = False
) -> Forecast:
    """Return what a restore replaces in a cluster that has these closed indices."""
    losses = tuple(
        DataLoss(v1.RESOURCE.kind, restore.cluster_name, f"The restore replaces {what}")
        for what in _replaced(restore, closed or ())
    )
    if restore.skip_safety_snapshot:
        safety = "spec.skipSafetySnapshot is set, so this cannot be undone."
    elif scheduled:
        safety = "A safety snapshot of the replaced data is taken first. If it fails, nothing is restored."
    elif copy:
        safety = "A copy takes no safety snapshot, so this cannot be undone."
    else:
        safety = "A safety snapshot is stored in the source's destination. If that refuses it, this cannot be undone."
    unknown = "Whether the restore replaces closed indices: the nodes could not be queried."
    return Forecast(
        data_loss=losses,
        messages=("Open indices are never replaced.", *([safety] if losses else [])),
        unknown=(unknown,) if closed is None else (),
    )


def _replaced(restore: ElasticsearchRestoreSpec, closed: Sequence[str]) -> Iterator[str]:
    if restore.rename is None:  # otherwise the patterns say nothing about the names that are written
        snapshot = SnapshotContents(indices=tuple(closed))
        closed = select(snapshot, Inventory(), OLDEST_ELASTICSEARCH, restore.indices).indices
    if closed:
        yield f"closed indices that have the name of a restored one: {format_names(closed)}"
    if restore.include_global_state:
        yield "templates, pipelines and persistent settings"
    if features := [name for name in restore.feature_states if name.lower() != NO_FEATURE_STATES]:
        yield f"the system indices of {', '.join(features)}"
