"""Plans snapshot CronJobs, repository verification and pre-upgrade snapshots, and reports their condition."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Literal

from msgspec.structs import replace

from common.control.verdict import failing
from common.sdk import Apply, Condition, Delete, SpecFinding, Step
from common.snapshot.copies.rules import copy_steps
from common.snapshot.schedules.observation import SNAPSHOTS_CONDITION
from common.snapshot.schedules.rules import (
    SNAPSHOT_RETRY_SECONDS,
    PendingSnapshot,
    delete_obsolete_cron_jobs,
    require_snapshot,
    schedule_finding,
    snapshot_condition,
)
from common.snapshot.workloads.arguments import default_destination
from common.snapshot.workloads.jobs import job_name
from common.workload.schedule import schedule_error
from es_operator.api.snapshots import IndexSchedule, SnapshotSummary
from es_operator.api.versions import Version
from es_operator.objects.backup import snapshot_cron_job, snapshot_cron_job_name, snapshot_job, verification_job
from es_operator.objects.repository_needs import desired_volumes
from es_operator.observation.cluster import Observation
from es_operator.observation.initial_restore import is_closed
from es_operator.observation.repositories import key_source
from es_operator.rules.keystore import s3_keys_blocker
from es_operator.rules.repositories import (
    AWAITING_RESTART,
    PLUGIN_MISSING,
    VOLUME_SHARERS,
    awaited_restart,
    unsupported_destination,
)


def snapshot_steps(observed: Observation, *, suspend: bool = False) -> Iterator[Step]:
    """Apply a CronJob for each usable schedule, and delete the CronJobs of removed schedules.

    An invalid schedule does not block the cluster, and its existing CronJob keeps running. So does that of a
    schedule whose new destination the nodes can reach only after a restart, which may wait for a window.
    """
    kept = {snapshot_cron_job_name(observed.key, s.name) for s in observed.hub.snapshots}
    existing = {cron_job.schedule for cron_job in observed.snapshots.schedules}
    for schedule, client in usable_schedules(observed):
        suspended = suspend or schedule.suspend
        unreachable = not suspended and _awaits_restart(observed, schedule)
        if not (unreachable and schedule.name in existing):
            manifest = snapshot_cron_job(observed, replace(schedule, suspend=suspended or unreachable), client)
            yield Step(Apply(manifest), f"Applying snapshot schedule {schedule.name}")
    yield from copy_steps(observed.snapshots, suspend=suspend)
    yield from _verification_steps(observed)
    yield from delete_obsolete_cron_jobs(observed.snapshots, observed.key.namespace, kept)


def _awaits_restart(observed: Observation, schedule: IndexSchedule) -> bool:
    awaited = awaited_restart(observed, schedule.destination)
    return awaited is not None and awaited.code == AWAITING_RESTART


def usable_schedules(observed: Observation) -> Iterator[tuple[IndexSchedule, str]]:
    """Yield each valid schedule with the repository client that has its credentials. `plan` uses the Secret's name."""
    for schedule in observed.hub.snapshots:
        if unsupported_destination(observed, schedule.destination) is not None:
            continue
        if schedule.destination.volume is not None and schedule.destination.name not in desired_volumes(observed):
            continue
        secret = key_source(schedule.destination)
        known = observed.keystore.client(secret) if observed.keystore is not None else None
        client = secret or "" if observed.environment.offline or secret is None else known
        if client is not None and not schedule_error(schedule.schedule, schedule.time_zone):
            yield schedule, client


def _verification_steps(observed: Observation) -> Iterator[Step]:
    """Verify each repository from every node as soon as the cluster has formed, before the first snapshot is due.

    Failures are retried after a delay, because no watch reports that a bucket or its policy was fixed.
    """
    if observed.cluster is None or not observed.cluster.formed or not all(observed.cluster.s3_plugin.values()):
        return
    checked = set()
    for schedule, client in usable_schedules(observed):
        if schedule.suspend or awaited_restart(observed, schedule.destination) is not None:
            continue
        manifest = verification_job(observed, schedule, client)
        name = manifest["metadata"]["name"]
        if name in checked:
            continue  # schedules with one destination share the Job
        checked.add(name)
        run = observed.snapshots.run(name)
        if run is None:
            yield Step(Apply(manifest), f"Verifying the repository of schedule {schedule.name} on every node")
        elif run.ended and not run.succeeded and observed.now - run.ended > SNAPSHOT_RETRY_SECONDS:
            if any(other.succeeded and other.ended > run.ended for other in observed.snapshots.runs):
                continue
            delete = Delete("batch/v1", "Job", observed.key.namespace, name, run.uid)
            yield Step(delete, f"Retrying the repository verification of schedule {schedule.name}")


def schedules_condition(observed: Observation) -> Condition | None:
    """Return the condition of the snapshot schedules. Problems of the spec come first, then those of the nodes."""
    active = [schedule for schedule in observed.hub.snapshots if not schedule.suspend]
    found = [_finding(observed, s, f"spec.snapshots[{index}]") for index, s in enumerate(observed.hub.snapshots)]
    if invalid := [finding for finding in found if finding is not None and finding.error]:
        return failing(SNAPSHOTS_CONDITION, invalid)
    in_s3 = [schedule for schedule in observed.hub.snapshots if schedule.destination.provider == "s3"]
    if in_s3 and (withheld := s3_keys_blocker(observed)) is not None:
        missing = withheld.code == PLUGIN_MISSING
        if any(s.destination.secret_name in observed.s3_secrets or (missing and s in active) for s in in_s3):
            return Condition(SNAPSHOTS_CONDITION, "False" if missing else "Unknown", withheld.code, withheld.message)
    for schedule in active:
        if (awaited := awaited_restart(observed, schedule.destination)) is not None:
            status: Literal["False", "Unknown"] = "False" if awaited.code == PLUGIN_MISSING else "Unknown"
            return Condition(SNAPSHOTS_CONDITION, status, awaited.code, f"{schedule.name}: {awaited.message}")
    return snapshot_condition(observed.snapshots, observed.hub.snapshots, observed.now)


def _finding(observed: Observation, schedule: IndexSchedule, path: str) -> SpecFinding | None:
    found = schedule_finding(observed.snapshots, schedule, path, VOLUME_SHARERS)
    if schedule.suspend or (found is not None and found.error):
        return found
    if (refused := unsupported_destination(observed, schedule.destination)) is not None:
        return SpecFinding(refused.code, f"{schedule.name}: {refused.message}", f"{path}.destination")
    secret = key_source(schedule.destination) or ""
    origin = observed.keystore.origins.get(secret) if observed.keystore is not None else None
    if origin is not None and origin.complaint and origin.version == observed.s3_secrets.get(secret):
        return SpecFinding("SecretIncomplete", f"{schedule.name}: {origin.complaint}", f"{path}.destination.secretName")
    return found


def describe_snapshot(taken: SnapshotSummary) -> str:
    """Describe a snapshot for an event."""
    return f"{taken.indices} indices, {taken.size} bytes, Elasticsearch {taken.version}"


def pre_upgrade_snapshot(observed: Observation, desired: Version) -> PendingSnapshot | None:
    """Return the snapshot that an upgrade has to wait for; None if it was taken or there is no destination.

    A node that has started on a newer version cannot be downgraded. The Job is named after the version and
    metadata.generation, so each upgrade request gets a new snapshot. The caller applies the result's `job`. Source:
    Elasticsearch, "Upgrade Elasticsearch".
    """
    if default_destination(observed.hub.snapshots) is None or is_closed(observed):
        return None
    return require_snapshot(
        observed.snapshots,
        observed.now,
        lambda attempt: pre_upgrade_job_name(observed, desired, attempt),
        lambda name: snapshot_job(observed, name),
    )


def pre_upgrade_job_name(observed: Observation, desired: Version, attempt: int) -> str:
    """Return the name of the Job for an attempt, counted from 1."""
    before = f"{observed.key.name}-before-{desired.major}-{desired.minor}-{desired.patch}"
    return job_name(before, f"{observed.meta.generation}-{attempt}")
