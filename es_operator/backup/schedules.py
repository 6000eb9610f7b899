"""What the core's backups need to know about an Elasticsearch cluster, and the verification of its repositories."""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from typing import Literal

from msgspec.structs import replace

from common.sdk import Apply, Condition, Delete, SnapshotSchedule, SpecFinding, Step
from common.sdk.backups import (
    SNAPSHOT_RETRY_SECONDS,
    SNAPSHOTS_CONDITION,
    Backups,
    JobTemplate,
    schedule_finding,
)
from common.sdk.control import failing_condition
from common.sdk.operations import schedule_error
from es_operator.api.snapshots import IndexSchedule, SnapshotSummary, omitted_indices
from es_operator.backup.objects import (
    cron_job_prefix,
    location_task,
    scheduled_task,
    snapshot_cron_job_name,
    verification_job,
)
from es_operator.cluster.observation import Observation
from es_operator.keystore.rules import s3_keys_blocker
from es_operator.repositories.needs import desired_volumes
from es_operator.repositories.observation import key_source
from es_operator.repositories.rules import (
    AWAITING_RESTART,
    PLUGIN_MISSING,
    VOLUME_SHARERS,
    awaited_restart,
    unsupported_destination,
    volume_probe_steps,
)
from es_operator.restore.drill_isolation import isolated_drill
from es_operator.restore.initial_observation import is_closed, restored_ancestry
from es_operator.restore.objects import drill_cron_job
from es_operator.restore.rules import ELASTICSEARCH, awaits_optional_restore, data_origin
from es_operator.takeover.rules import jobs_blocker
from es_operator.upgrade.rules import target_release


def elasticsearch_backups(observed: Observation) -> Backups[IndexSchedule, SnapshotSummary]:
    """Declare the snapshots and drills of a cluster."""
    return Backups(
        key=observed.key,
        now=observed.now,
        schedules=observed.hub.snapshots,
        snapshots=observed.snapshots,
        drills=observed.drills,
        name_prefix=cron_job_prefix(observed.key),
        cron_job_name=lambda prefix, schedule: snapshot_cron_job_name(observed.key, schedule),
        snapshot_job=partial(_snapshot_job, observed),
        drill_step=partial(_drill_step, observed),
        location_job=partial(_location_job, observed),
        accepts_jobs=partial(_accepts_jobs, observed),
        suspends=partial(_awaits_restart, observed),
        problem=partial(_problem, observed),
        omits=omitted_indices,
        describe=lambda taken: f"{taken.indices} indices, {taken.size} bytes, Elasticsearch {taken.version}",
        application=ELASTICSEARCH,
        origin=partial(data_origin, observed),
        search=lambda origin: replace(observed.backup_search, ancestry=restored_ancestry(observed)),
    )


def _snapshot_job(observed: Observation, schedule: IndexSchedule) -> JobTemplate | None:
    """A CronJob keeps its old destination until the nodes restart for the new one, which may wait for a window."""
    exists = any(cron_job.schedule == schedule.name for cron_job in observed.snapshots.schedules)
    if exists and not schedule.suspend and _awaits_restart(observed, schedule):
        return None
    client = _repository_client(observed, schedule)
    return None if client is None else scheduled_task(observed, schedule, client)


def _location_job(observed: Observation, schedule: SnapshotSchedule, job: JobTemplate) -> JobTemplate | None:
    client = _repository_client(observed, schedule)
    return None if client is None else location_task(observed, schedule.destination, client, job)


def _awaits_restart(observed: Observation, schedule: IndexSchedule) -> bool:
    awaited = awaited_restart(observed, schedule.destination)
    return awaited is not None and awaited.code == AWAITING_RESTART


def _drill_step(observed: Observation, schedule: IndexSchedule, suspend: bool) -> Step | None:
    if (client := _repository_client(observed, schedule)) is None:
        return None
    release = target_release(observed)
    awaits_first_snapshot = not (schedule.suspend or observed.snapshots.catalogue)
    cron_job = drill_cron_job(observed, schedule, client, release, suspend=suspend or awaits_first_snapshot)
    return isolated_drill(observed, schedule, release, cron_job)


def _accepts_jobs(observed: Observation) -> bool:
    """A snapshot of the empty cluster would be the newest one that the next optional restore finds."""
    return jobs_blocker(observed) is None and not is_closed(observed) and not awaits_optional_restore(observed)


def _repository_client(observed: Observation, schedule: SnapshotSchedule) -> str | None:
    """Return the client that has the credentials of a usable schedule. `plan` uses the Secret's name."""
    destination = schedule.destination
    if schedule_error(schedule.schedule, schedule.time_zone):
        return None
    if unsupported_destination(observed, destination) is not None:
        return None
    if destination.volume is not None and destination.name not in desired_volumes(observed):
        return None
    secret = key_source(destination)
    if observed.environment.offline or secret is None:
        return secret or ""
    return None if observed.keystore is None else observed.keystore.client(secret)


def repository_steps(observed: Observation) -> tuple[Step, ...]:
    """Return the steps of the Jobs that verify the repositories and probe their volumes."""
    if jobs_blocker(observed) is not None:
        return ()
    return (*_verification_steps(observed), *volume_probe_steps(observed))


def _verification_steps(observed: Observation) -> Iterator[Step]:
    """Verify each repository from every node as soon as the cluster has formed, before the first snapshot is due.

    Failures are retried after a delay, because no watch reports that a bucket or its policy was fixed.
    """
    if observed.cluster is None or not observed.cluster.formed or not all(observed.cluster.s3_plugin.values()):
        return
    checked = set()
    for schedule in observed.hub.snapshots if _accepts_jobs(observed) else ():
        client = _repository_client(observed, schedule)
        if client is None or schedule.suspend or awaited_restart(observed, schedule.destination) is not None:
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


def _problem(observed: Observation) -> Condition | None:
    """Problems of the spec come first, then those of the nodes."""
    active = [schedule for schedule in observed.hub.snapshots if not schedule.suspend]
    found = [_finding(observed, s, f"spec.snapshots[{index}]") for index, s in enumerate(observed.hub.snapshots)]
    if invalid := [finding for finding in found if finding is not None and finding.error]:
        return failing_condition(SNAPSHOTS_CONDITION, invalid)
    in_s3 = [schedule for schedule in observed.hub.snapshots if schedule.destination.provider == "s3"]
    if in_s3 and (withheld := s3_keys_blocker(observed)) is not None:
        missing = withheld.code == PLUGIN_MISSING
        if any(s.destination.secret_name in observed.s3_secrets or (missing and s in active) for s in in_s3):
            return Condition(SNAPSHOTS_CONDITION, "False" if missing else "Unknown", withheld.code, withheld.message)
    for schedule in active:
        if (awaited := awaited_restart(observed, schedule.destination)) is not None:
            status: Literal["False", "Unknown"] = "False" if awaited.code == PLUGIN_MISSING else "Unknown"
            return Condition(SNAPSHOTS_CONDITION, status, awaited.code, f"{schedule.name}: {awaited.message}")
    return None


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
