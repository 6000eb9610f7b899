"""Resumes the schedules of a paused cluster, in which no operation waits for a snapshot. Pure."""

from __future__ import annotations

from collections.abc import Callable, Iterable

from common.control.plan import Apply, Step
from common.kube.resource import CRON_JOB
from common.operations.gate import Gate
from common.snapshot.schedules.observation import ObservedSnapshots, SnapshotEntry


def resume_schedules[T: SnapshotEntry](
    snapshots: ObservedSnapshots[T], gate: Gate, schedule_steps: Callable[[], Iterable[Step]]
) -> tuple[Step, ...]:
    """Return those of the usual `schedule_steps` that resume a CronJob. They are built only if one may be resumed."""
    if not snapshots.resumable or gate.suspends_schedules:
        return ()
    steps = []
    for step in schedule_steps():
        match step.action:
            case Apply(object={"kind": CRON_JOB.kind, "metadata": {"name": name}, "spec": {"suspend": False}}):
                if name in snapshots.resumable:
                    steps.append(Step(step.action, f"Resuming CronJob {name}, because a pause does not stop backups"))
    return tuple(steps)
