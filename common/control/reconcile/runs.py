"""Lets a cluster and its snapshots and restores wait for each other without the delay of a poll."""

from __future__ import annotations

from functools import partial

from common.control.key import Key
from common.control.operator import Operator, World, cluster_of_run
from common.resources.kind import CustomResource, Kind


def watch_runs(operator: Operator, world: World) -> None:
    """Requeue the Pending runs of a cluster whenever it changes, and a cluster whenever a run changes its phase."""
    run_kinds = [kind for kind in operator.kinds if kind.one_shot is not None]
    cluster_kinds = [kind for kind in operator.kinds if kind.is_cluster]
    for kind in cluster_kinds:
        world.custom[kind.key].on_change.append(partial(_wake_pending_runs, run_kinds, world))
    for kind in run_kinds:
        world.custom[kind.key].on_change.append(partial(_wake_cluster, cluster_kinds, world))


def _wake_pending_runs(kinds: list[Kind], world: World, old: CustomResource | None, new: CustomResource | None) -> None:
    if new is None:
        return
    meta = new.metadata
    for kind in kinds:
        for run in world.runs(kind, meta.namespace, meta.name):
            if run.status.get("phase") == "Pending":
                world.requeue(Key(kind.key, meta.namespace, run.metadata.name))


def _wake_cluster(kinds: list[Kind], world: World, old: CustomResource | None, new: CustomResource | None) -> None:
    if old is None or new is None or old.status.get("phase") == new.status.get("phase"):
        return
    if (cluster := cluster_of_run(new)) is not None:
        world.requeue_named(kinds, *cluster)
