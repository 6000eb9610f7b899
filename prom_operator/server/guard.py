"""Keep the pods running that would lose data, or leave a gap in it, if they stopped.

Any write to a StatefulSet can make its controller replace pods, so the steps of all rules pass through here. Only a
volume move has checks of its own.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from msgspec.structs import replace

from common.sdk import Plan, Step
from common.sdk.engine import combine
from prom_operator.server.calls import SetOnDeleteStrategy
from prom_operator.server.comparison.rules import hold_rollouts, stopped_rollouts
from prom_operator.server.full_disks.rollouts import keep_full_pods, pause_full_rollouts
from prom_operator.server.observation import Workload
from prom_operator.server.rollout.last_replica import hold_paused_rollouts, keep_last_replica
from prom_operator.server.rollout.resumes import admit_resume, resume_rollouts
from prom_operator.server.volumes.rules import confirm_pvcs, pause_blocked_rollouts, stateful_set_of


def guard(observed: Workload, proposal: Plan) -> Plan:
    """Pause and resume the rollouts, and then take those steps of the rules' proposal that are safe."""
    steps = tuple(_safe_steps(observed, proposal.steps))
    # The dry run that accepts an edit would fail until the partition is gone, so the next plan applies the edit.
    is_postponed = any(isinstance(step.action, SetOnDeleteStrategy) for step in steps)
    return combine(
        pause_full_rollouts(observed, proposal.steps),
        pause_blocked_rollouts(observed),
        Plan((*_safe_steps(observed, resume_rollouts(observed)), *hold_paused_rollouts(observed))),
        Plan(tuple(_safe_steps(observed, hold_rollouts(observed, steps))), reasons=stopped_rollouts(observed)),
        replace(proposal, steps=steps, provisional=proposal.provisional or is_postponed),
    )


def _safe_steps(observed: Workload, proposed: Iterable[Step]) -> Iterator[Step]:
    """A StatefulSet with a Terminating PVC is not changed, and none is recreated while a move has stopped its pod."""
    move = observed.move
    moved = move.record.stateful_set if move is not None and move.stops_pod else None
    for step in proposed:
        if stateful_set_of(step) in observed.blocked_stateful_sets:
            continue
        if (admitted := admit_resume(observed, step)) is None:
            continue
        for safe in keep_last_replica(observed, admitted):
            yield from confirm_pvcs(observed, safe)
            if stateful_set_of(safe) != moved:
                yield keep_full_pods(observed, safe)
