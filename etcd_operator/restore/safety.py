"""The snapshot that is taken right before an in-place restore, so that the restore can be undone. Pure."""

from __future__ import annotations

from itertools import count

import msgspec

from common.control.plan import Apply, Plan, Reason, Step
from common.snapshot.spec import Destination
from common.workload.jobs import job, job_name
from etcd_operator.observation import Observation
from etcd_operator.restore.progress import Safety
from etcd_operator.snapshots.jobs import Errand, prefix_of, task
from etcd_operator.snapshots.of_cluster import default_destination, source
from etcd_operator.snapshots.seen import RunSeen

TIMEOUT_SECONDS = 1800.0
START_TIMEOUT_SECONDS = 120.0
MAX_AGE_SECONDS = 300.0
"""A restore that was held up for longer than this takes a new one."""
POLL_SECONDS = 5.0


def safety_snapshot(seen: Observation, restore_id: str, restored_from: Destination) -> Safety | Plan:
    """The outcome, or the plan that waits for it. A restore may be the only way out, so no failure blocks it."""
    name, run = _attempt(seen, restore_id)
    if run is not None:
        return _outcome(run, seen.now) or _waiting(name, run.complaint)
    if not seen.known and not any(pod.ready for pod in seen.pods):
        return Safety(skipped="the cluster had no quorum")
    destination = default_destination(seen.spec.snapshots) or restored_from
    if destination.secret_name in seen.snapshots.missing_secrets:
        return Safety(skipped=f"Secret {destination.secret_name} does not exist")
    # Below the prefix, so that "the newest snapshot" never means the data that the user wanted to get rid of.
    prefix = f"{prefix_of(destination, seen.key)}/before-restore-{restore_id}"
    errand = Errand(destination=destination, prefix=prefix, longest=TIMEOUT_SECONDS)
    step = Step(Apply(job(name, task(source(seen), errand))), "Taking a safety snapshot before the restore")
    return msgspec.structs.replace(_waiting(name, ""), steps=(step,))


def undo_advice(safety: Safety | None) -> str:
    """How to undo a restore, to follow a sentence; empty if it overwrote nothing."""
    if safety is None:
        return ""
    if safety.skipped:
        return f". No safety snapshot was taken: {safety.skipped}"
    return (
        f". To undo it, create an EtcdRestore with source.key {safety.key} "
        f"(the safety snapshot of revision {safety.revision}, in bucket {safety.bucket})"
    )


def _attempt(seen: Observation, restore_id: str) -> tuple[str, RunSeen | None]:
    """The name of the first Job that is not outdated, and that Job if it exists."""
    names = (job_name(seen.key.name, f"safety-{attempt}-{restore_id}") for attempt in count(1))
    runs = ((name, seen.snapshots.run(name)) for name in names)
    return next(
        (name, run) for name, run in runs if run is None or run.running or seen.now - run.ended < MAX_AGE_SECONDS
    )


def _outcome(run: RunSeen, now: float) -> Safety | None:
    if run.running:
        timeout = START_TIMEOUT_SECONDS if run.complaint else TIMEOUT_SECONDS
        if now - run.started < timeout:
            return None
        return Safety(
            skipped=f"Job {run.name} did not finish in {timeout:g} s" + f": {run.complaint}" * bool(run.complaint)
        )
    if not run.succeeded:
        return Safety(skipped=f"Job {run.name} failed: {run.reason}: {run.message}")
    if run.taken is not None and run.said is not None:
        return Safety(bucket=run.said.bucket, key=run.taken.key, revision=run.taken.revision)
    # The pod's result may reach the cache after the Job's.
    return None if now - run.ended < START_TIMEOUT_SECONDS else Safety(skipped=f"the result of Job {run.name} was lost")


def _waiting(name: str, complaint: str) -> Plan:
    message = f"Job {name} takes a safety snapshot before the restore" + f": {complaint}" * bool(complaint)
    return Plan(reasons=(Reason("SafetySnapshot", message),), look_again=POLL_SECONDS)
