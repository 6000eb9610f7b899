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
        world.custom[kind.key].on_change.append(partial(_wake_for_schedule, cluster_kinds, world))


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


def _wake_for_schedule(kinds: list[Kind], world: World, old: CustomResource | None, new: CustomResource | None) -> None:
    """A cluster records the locations of its schedules, and passes them on when a schedule comes or goes."""
    clusters = {cluster_of_run(run) for run in (old, new) if run is not None and _is_scheduled(run)}
    for namespace, name in sorted(filter(None, clusters)):
        world.requeue_named(kinds, namespace, name)
        if (old is None or new is None) and (run := old or new) is not None:
            for sibling in filter(_is_scheduled, world.runs(run.kind, namespace, name)):
                world.requeue(Key(run.kind.key, namespace, sibling.metadata.name))


def _is_scheduled(run: CustomResource) -> bool:
    return bool(getattr(run.spec, "schedule", None))
