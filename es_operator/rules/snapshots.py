"""Snapshots: which schedules run, and whether they could."""

from __future__ import annotations

from collections.abc import Iterator

from common.control.plan import Apply, Condition, Delete, Step
from common.control.snapshots.first import AGAIN, Missing, awaited
from common.control.snapshots.rules import snapshot_condition, stale
from common.control.snapshots.seen import CONDITION
from common.snapshot.schedule import complaint
from common.workload.jobs import job_name
from es_operator.api.snapshots import IndexSchedule, SnapshotTaken
from es_operator.keystore.s3_plugin import MISSING, keys_withheld
from es_operator.observation import Observation
from es_operator.snapshots.of_cluster import default_destination, schedule_name, scheduled, snapshot_job, trial
from es_operator.versions import Version


def snapshot_steps(seen: Observation) -> tuple[Step, ...]:
    """A CronJob for each schedule whose keys are in the keystore, and none for those that are gone from the resource.

    One with a mistake in it does not hold the cluster up, and the CronJob from before the mistake goes on.
    """
    kept = {schedule_name(seen.key, s.name) for s in seen.hub.snapshots}
    return (
        *(
            Step(Apply(scheduled(seen, schedule, client)), f"snapshots on the schedule {schedule.name}")
            for schedule, client in usable(seen)
        ),
        *_trials(seen),
        *stale(seen.snapshots, seen.key.namespace, kept),
    )


def usable(seen: Observation) -> Iterator[tuple[IndexSchedule, str]]:
    """With the name of the S3 client that has the keys; under `plan` nobody knows more of it than the Secret's."""
    for schedule in seen.hub.snapshots:
        secret = schedule.destination.secret_name
        known = seen.keystore.client(secret) if seen.keystore is not None else None
        client = secret or "" if seen.around.offline or secret is None else known
        if client is not None and not complaint(schedule.schedule):
            yield schedule, client


def _trials(seen: Observation) -> Iterator[Step]:
    """Find out now what would fail tonight: each place is tried from every node as soon as the cluster answers.

    One that failed is tried again after a while, since a bucket or a policy may be mended where no watch tells of it.
    """
    if seen.cluster is None or not seen.cluster.formed:
        return
    for schedule, client in usable(seen):
        if schedule.suspend:
            continue
        made = trial(seen, schedule, client)
        name = made["metadata"]["name"]
        run = seen.snapshots.run(name)
        if run is None:
            yield Step(Apply(made), f"{schedule.name}: the repository is tried from every node")
        elif run.ended and not run.succeeded and seen.now - run.ended > AGAIN and not _good_since(seen, run.ended):
            yield Step(Delete("batch/v1", "Job", seen.key.namespace, name, run.uid), "the repository is tried again")


def _good_since(seen: Observation, moment: float) -> bool:
    return any(run.succeeded and run.ended > moment for run in seen.snapshots.runs)


def schedules_condition(seen: Observation) -> Condition | None:
    """How the schedules fare; first whether there are keys at all."""
    if seen.s3_secrets and (withheld := keys_withheld(seen)) is not None:
        return Condition(CONDITION, "False" if withheld.code == MISSING else "Unknown", withheld.code, withheld.message)
    origins = seen.keystore.origins if seen.keystore is not None else {}
    for schedule in seen.hub.snapshots:
        origin = origins.get(schedule.destination.secret_name or "")
        if origin is not None and origin.complaint and not schedule.suspend:
            return Condition(CONDITION, "False", "SecretIncomplete", f"{schedule.name}: {origin.complaint}")
    return snapshot_condition(seen.snapshots, seen.hub.snapshots, seen.now)


def described(taken: SnapshotTaken) -> str:
    """For an event."""
    return f"{taken.indices} indices, {taken.size} bytes, Elasticsearch {taken.version}"


def snapshot_first(seen: Observation, wanted: Version) -> Missing | None:
    """Hold another version back until a snapshot was taken since it was asked for; None where one was, or none can.

    A node that has started on a newer version never goes back. The Job is named for the version and for the edit that
    asked for it (metadata.generation); `job` of what is missing is to be applied.
    Source: Elasticsearch, "Upgrade Elasticsearch": take a snapshot first.
    """
    if default_destination(seen.hub.snapshots) is None:
        return None
    before = f"{seen.key.name}-before-{wanted.major}-{wanted.minor}-{wanted.patch}"
    return awaited(
        seen.snapshots,
        seen.now,
        lambda attempt: job_name(before, f"{seen.meta.generation}-{attempt}"),
        lambda name: snapshot_job(seen, name),
    )
