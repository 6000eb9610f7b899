"""Decide whether an edit waits for a maintenance window, or for another operation.

An edit that restarts pods waits as a whole, because its configuration may need the new version or the new mounts.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, NamedTuple

from msgspec.structs import replace

from common.sdk import Operation, Plan, Reason, Refused
from prom_operator.server.names import CORRECTED_ANNOTATION
from prom_operator.server.observation import Workload
from prom_operator.server.operations.admission import is_repair, rollout_operation
from prom_operator.server.operations.observation import RESTARTING_EDIT
from prom_operator.server.reloads.config_gaps import edit_gaps
from prom_operator.server.reloads.config_needs import need_for_edit, stateful_sets


class RestartingEdit(NamedTuple):
    """An edit that restarts pods, at a time when an ordinary restart would wait."""

    operation: Operation
    blocker: Operation | None
    """If there is one, the last accepted spec stays in effect."""
    need: str = ""
    """What does not work without the edit, as a clause."""
    gaps: tuple[Reason, ...] = ()
    """What may not work without it. That is no ground for a restart outside the window."""


def restarting_edit(observed: Workload, apply: Callable[[Any], Plan]) -> RestartingEdit | None:
    """Compare the submitted spec with the last accepted one. Pods that are stopped start with the newest spec."""
    previous = observed.previous
    running = observed.pods or observed.move or any(shard.desired for shard in observed.shards)
    if previous is None or observed.hibernates or not running:
        return None
    after = apply(replace(observed, shards=()))
    need = ""
    gaps: tuple[Reason, ...] = ()
    try:
        if not previous.unread:
            before = apply(replace(previous, shards=()))
            if _restart_inputs(observed, after) == _restart_inputs(previous, before):
                return None
            need = need_for_edit(observed, before, after)
            gaps = () if need else tuple(edit_gaps(observed, previous, before, after))
    except Refused as refused:
        need = f"the last accepted spec no longer works ({refused.reason.code})"
    repairs = any(is_repair(shard, desired) for desired in stateful_sets(after)[:1] for shard in observed.shards)
    operation = rollout_operation(observed, RESTARTING_EDIT.description, repairs=repairs, needed=bool(need))
    gate = replace(observed, move=None).gate if _may_repair_move(observed, previous) else observed.gate
    return RestartingEdit(operation, gate.blocker(operation), need, gaps)


def _may_repair_move(observed: Workload, previous: Workload) -> bool:
    """A move builds its PVCs and Jobs from the spec, so it must not wait for an edit that waits for it."""
    jobs = (job.state for job in observed.move_jobs.jobs)
    stuck = any(job.start_error or (job.ended and not job.succeeded) for job in jobs)
    return stuck or observed.pvc_template != previous.pvc_template


def _restart_inputs(observed: Workload, plan: Plan) -> list[object]:
    """Return the parts of the desired StatefulSets whose change would restart a pod."""
    adopted = any(shard.adoption is not None for shard in observed.shards)
    inputs: list[object] = []
    for manifest in stateful_sets(plan):
        spec = manifest["spec"]
        inputs += (
            manifest["metadata"]["annotations"][CORRECTED_ANNOTATION],
            [claim["metadata"]["name"] for claim in spec.get("volumeClaimTemplates", ())],
            None if observed.replaced else spec["updateStrategy"],
            spec if adopted else None,
        )
    return inputs
