"""Schedules the restore drills of a PrometheusSnapshot, one for each shard, and reports them. Pure."""

from __future__ import annotations

from collections.abc import Iterator

from msgspec.structs import replace

from common.sdk import Plan, Step
from common.sdk.backups import (
    ObservedDrills,
    ScheduleWithDrill,
    delete_cron_job,
    drill_condition,
    drill_metrics,
    drill_status,
    drill_step,
)
from common.sdk.operations import schedule_error
from prom_operator.api.v1_snapshot import shard_name
from prom_operator.backup.drill_objects import drill_cron_job
from prom_operator.backup.observation import SnapshotObservation

_WORST_FIRST = ("True", "Unknown", "False")


def drill_steps(observed: SnapshotObservation) -> Iterator[Step]:
    """Apply the CronJobs, and delete the obsolete ones. A drill with an invalid schedule keeps its CronJobs."""
    spec = observed.spec
    drilled = observed.sources if spec.schedule is not None and spec.drill is not None else ()
    for source in drilled:
        shard = source.replica.shard
        if shard in observed.containers and not schedule_error(spec.drill or "", spec.time_zone):
            suspend = observed.hibernated or _awaits_first_snapshot(observed, shard)
            manifest = drill_cron_job(observed, source, suspend=suspend)
            yield drill_step(manifest, "Applying the restore drill", spec.destination, observed.snapshots.secret_keys)
    for shard, drills in observed.drills.items():
        for cron_job in drills.cron_jobs if shard >= len(drilled) else ():
            yield delete_cron_job(observed.key.namespace, cron_job, "The restore drill was removed")


def _awaits_first_snapshot(observed: SnapshotObservation, shard: int) -> bool:
    """Whether a drill could fail only because the schedule has not run yet."""
    snapshots = observed.snapshots
    has_run = snapshots.last_finished_run(shard_name(shard)) is not None
    return not (observed.spec.suspend or has_run or any(taken.shard == shard for taken in snapshots.catalogue))


def with_drill_status(plan: Plan, observed: SnapshotObservation) -> Plan:
    """Add the last drill of each shard. The condition reports a failed one, and passes only once all shards have."""
    spec = observed.spec
    if spec.drill is None:
        return plan
    shards = range(len(observed.sources)) or sorted(observed.drills)
    by_shard = {shard: observed.drills.get(shard, ObservedDrills()) for shard in shards}
    worst = min(by_shard.values(), key=_assurance, default=ObservedDrills())
    schedule = ScheduleWithDrill(
        name=observed.key.name,
        schedule=spec.schedule or "",
        destination=spec.destination,
        time_zone=spec.time_zone,
        drill=spec.drill,
    )
    condition = drill_condition(worst, [schedule])
    assert condition is not None  # noqa: S101 - the schedule has a drill
    schedules = {shard: replace(schedule, name=shard_name(shard)) for shard in shards}
    if not schedule_error(spec.drill, spec.time_zone):
        of_shards = filter(None, (drill_condition(by_shard[shard], [schedules[shard]]) for shard in shards))
        condition = min((condition, *of_shards), key=lambda found: _WORST_FIRST.index(found.status))
    findings = tuple(replace(finding, field="spec.drill") for finding in condition.findings)
    results = [{**drills.last, "shard": shard} for shard, drills in by_shard.items() if drills.last]
    cron_jobs = [cron_job for drills in by_shard.values() for cron_job in drills.cron_jobs]
    metrics = {} if observed.hibernated else drill_metrics(cron_jobs, list(schedules.values()))
    return replace(
        plan,
        conditions=(*plan.conditions, replace(condition, findings=findings)),
        status={**plan.status, **drill_status(worst), "shardDrills": results},
        metrics={**plan.metrics, **metrics},
    )


def _assurance(drills: ObservedDrills) -> tuple[bool, str]:
    """Order a failure first, then a shard without a drill, then the oldest success."""
    return drills.last.get("succeeded", True), drills.last.get("time", "")
