"""Runs the Jobs that delete what a restore has left on the members' volumes."""

from __future__ import annotations

from collections.abc import Callable, Mapping

from common.sdk import Plan, Reason, wait
from common.sdk.control import REQUEUE_WAIT_SECONDS
from etcd_operator.restore.objects import ensure_job
from etcd_operator.restore.observation import ObservedRestoreJob
from etcd_operator.workload.names import Manifest

RETRY_SECONDS = 60.0


def run_cleanup_jobs(
    runs: Mapping[str, ObservedRestoreJob | None], job_for: Callable[[str], Manifest], message: str
) -> Plan:
    """Create the missing Job of each pod, and report those that have failed or cannot start."""
    failed = [f"{pod}: {run.why}" for pod, run in runs.items() if run is not None and run.ended and not run.succeeded]
    if failed:
        return wait("TidyingFailed", f"{message}; {'; '.join(failed)}", RETRY_SECONDS)
    steps = tuple(step for pod, run in runs.items() for step in ensure_job(job_for(pod), run, message))
    problems = "".join(
        f"; {pod}: {run.stall_reason}" for pod, run in runs.items() if run is not None and run.stall_reason
    )
    return Plan(steps=steps, reasons=(Reason("TidyingUp", message + problems),), requeue_after=REQUEUE_WAIT_SECONDS)
