"""Lets a snapshot or restore start as soon as its cluster is ready for it, instead of at its next poll."""

from __future__ import annotations

from common.control.key import Key
from common.control.operator import Operator, World
from common.resources.kind import CustomResource


def wake_pending_runs(operator: Operator, world: World) -> None:
    """Requeue the Pending runs of a cluster whenever its resource changes, which includes its status."""
    run_kinds = [kind for kind in operator.kinds if kind.one_shot is not None]

    def on_change(old: CustomResource | None, new: CustomResource | None) -> None:
        if new is None:
            return
        meta = new.metadata
        for kind in run_kinds:
            for run in world.runs(kind, meta.namespace, meta.name):
                if run.status.get("phase") == "Pending":
                    world.requeue(Key(kind.key, meta.namespace, run.metadata.name))

    for kind in operator.kinds:
        if run_kinds and kind.is_cluster:
            world.custom[kind.key].on_change.append(on_change)
