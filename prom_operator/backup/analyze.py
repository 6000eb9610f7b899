"""Plans a PrometheusSnapshot: its preconditions, Jobs, CronJobs and status."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import partial

import msgspec

from common.sdk import (
    Apply,
    Condition,
    Event,
    JsonDict,
    Key,
    Manifest,
    Operation,
    OperationType,
    Plan,
    Reason,
    SnapshotSchedule,
    SpecFinding,
    Step,
    admitted_steps,
    timestamp,
)
from common.sdk.backups import (
    CLUSTER_HIBERNATED,
    FINAL_PHASES,
    INVALID_COPY,
    INVALID_SCHEDULE,
    SCHEDULES_FIELD,
    STARTING,
    JobTemplate,
    build_cron_job,
    build_job,
    copies_status,
    copy_steps,
    cron_job_name,
    delete_misdirected_jobs,
    delete_obsolete_cron_jobs,
    delete_spent_first_snapshots,
    due_first_snapshot,
    final_condition,
    first_snapshot_step,
    in_progress_plan,
    located,
    location_job_steps,
    locations_status,
    malformed_schedule,
    missing_secret_message,
    name_too_long,
    on_demand_job_name,
    report_copies,
    run_operation,
    running_plan,
    schedule_metrics,
    schedule_status,
    snapshot_condition,
    snapshot_events,
    snapshot_metrics,
    snapshot_status,
    waiting_reason,
)
from common.sdk.backups import POLL_SECONDS as RETRY_SECONDS
from common.sdk.classes import backups_since
from common.sdk.control import failing_condition
from common.sdk.engine import combine
from common.sdk.operations import OPERATION_WAITS
from common.sdk.resources import epoch
from common.sdk.workload import to_unstructured
from prom_operator.api.v1 import KIND as PROMETHEUS
from prom_operator.api.v1_snapshot import SnapshotInfo, shard_name
from prom_operator.backup.drill_rules import drill_steps, with_drill_status
from prom_operator.backup.locations import outgoing_cron_jobs
from prom_operator.backup.objects import snapshot_task
from prom_operator.backup.observation import (
    FALLBACK,
    FOLLOW_UP,
    SnapshotObservation,
    SnapshotRun,
    SnapshotSource,
)
from prom_operator.backup.predecessor import (
    delete_predecessors_cron_jobs,
    discard_predecessors_jobs,
)
from prom_operator.backup.replicas import (
    delete_spent_jobs,
    due_follow_up,
    fallbacks,
    follow_up_name,
)
from prom_operator.prometheus.replica import volume_blocker

POSSIBLE = "Possible"
SUCCEEDED = "Succeeded"
PROMETHEUS_MISSING = "PrometheusMissing"
POLL_SECONDS = 3.0  # pod events reconcile only the Prometheus, so readiness is polled
HANDOVER_SECONDS = 15.0
"""How long after a run the next one gives way to an edit that has waited for it."""
FIRST_SCRAPE_SECONDS = 60.0
"""A snapshot fails until a new server has samples."""
_WAITING_EDIT = Operation(OperationType.RESTART, "an edit of the Prometheus")


def analyze_snapshot(observed: SnapshotObservation) -> Plan:
    """Return the plan for a PrometheusSnapshot."""
    if observed.spec.schedule is None:
        plan = _on_demand(observed)
    else:
        plan = with_drill_status(_scheduled(observed), observed)
        copies = report_copies(observed.snapshots, idle=observed.hibernated)
        plan = combine(plan, copies, Plan(status=copies_status(observed.snapshots) | _stored(observed)))
    return combine(Plan(tuple(discard_predecessors_jobs(observed))), plan)


def _stored(observed: SnapshotObservation) -> JsonDict:
    """Return what each shard has stored. That is still true while the Prometheus is missing or cannot be backed up."""
    shards = [source.replica.shard for source in observed.sources]
    statuses = (
        msgspec.structs.replace(schedule_status(observed.snapshots, _schedule(observed, shard)), shard=shard)
        for shard in shards or [status.shard for status in observed.snapshots.reported_schedules]
    )
    return {SCHEDULES_FIELD: to_unstructured(list(statuses))} | locations_status(observed.snapshots.locations)


def blocker(observed: SnapshotObservation) -> Reason | None:
    """Return a problem that the user must fix first. Existing CronJobs keep running in the meantime."""
    name = observed.spec.prometheus_name
    prometheus = observed.prometheus
    schedule = observed.spec.schedule
    if (too_long := name_too_long(observed.key)) is not None:
        return too_long
    if schedule is not None and (malformed := malformed_schedule(_schedule(observed, shard=0), "spec")):
        return Reason(malformed.reason, malformed.message, malformed.field)
    if schedule is None and observed.spec.copy is not None:
        return Reason(INVALID_COPY, "spec.copy needs spec.schedule; add one, or use `triad backups copy`", "spec.copy")
    if schedule is None and observed.spec.drill is not None:
        return Reason(INVALID_SCHEDULE, "spec.drill needs spec.schedule; add one, or remove the drill", "spec.drill")
    if prometheus is None:
        message = f"Prometheus {name} does not exist in this namespace or is invalid"
        return Reason(PROMETHEUS_MISSING, message, "spec.prometheusName")
    if (reason := volume_blocker(name, prometheus)) is not None:
        return reason
    if prometheus.listen_local:
        return Reason("ListensLocally", f"Jobs cannot reach Prometheus {name}; disable its spec.listenLocal")
    if observed.missing_secret:
        is_credentials = observed.missing_secret == observed.spec.destination.secret_name
        field = "spec.destination.secretName" if is_credentials else "spec.destination.clientEncryption.secretName"
        return Reason("SecretMissing", missing_secret_message(observed.missing_secret), field)
    return None


def _on_demand(observed: SnapshotObservation) -> Plan:
    """Create one Job per shard, once."""
    if observed.status.get("phase") in FINAL_PHASES:
        return Plan(status=observed.status, conditions=_final_conditions(observed.status))
    runs = {run.name: run for run in observed.snapshots.runs if not run.schedule}
    sources = (source for source in observed.sources if not _was_added(observed, source))
    desired = {_job_name(observed, source): source for source in sources}
    cleanup = delete_obsolete_cron_jobs(observed.snapshots, observed.key.namespace, set())
    cleanup += (*delete_spent_jobs(observed), *copy_steps(observed.snapshots), *drill_steps(observed))
    if runs and runs.keys() >= desired.keys():
        return msgspec.structs.replace(_report_runs(observed, tuple(runs.values())), steps=cleanup)
    if (reason := blocker(observed)) is not None:
        blocked = _blocked(observed, reason, Condition(SUCCEEDED, "Unknown", reason.code, reason.message))
        return msgspec.structs.replace(blocked, steps=cleanup)
    if observed.hibernated:
        return _pending(Reason(CLUSTER_HIBERNATED, _hibernated_message(observed)), cleanup)
    if observed.not_ready:
        message = f"Waiting for {', '.join(observed.not_ready[:5])} to be ready"
        return _pending(Reason("PodsNotReady", message), cleanup)
    server = Key(PROMETHEUS.key, observed.key.namespace, observed.spec.prometheus_name)
    operation = run_operation(OperationType.SNAPSHOT, observed.meta)
    if (reason := waiting_reason(observed.gate, operation, server.name)) is not None:
        return _pending(reason, cleanup)
    tasks = {name: _on_demand_task(observed, name, s) for name, s in desired.items() if name not in runs}
    steps = (Step(Apply(build_job(name, task)), "Taking an on-demand snapshot") for name, task in tasks.items())
    admitted = admitted_steps(steps, server, operation)
    return _pending(Reason(STARTING, "Creating the snapshot Jobs"), (*cleanup, *admitted))


def _job_name(observed: SnapshotObservation, source: SnapshotSource) -> str:
    first = on_demand_job_name(observed.meta, f"promsnap-{source.replica.shard}")
    referred = first in observed.jobs and observed.jobs[first].fuller is not None
    return follow_up_name(first) if referred or follow_up_name(first) in observed.jobs else first


def _on_demand_task(observed: SnapshotObservation, name: str, source: SnapshotSource) -> JobTemplate:
    if name in map(follow_up_name, observed.jobs):
        return snapshot_task(observed, source)
    return snapshot_task(observed, source, (source, *(other for other in source.others if not other.down)))


def _was_added(observed: SnapshotObservation, source: SnapshotSource) -> bool:
    """Whether a shard was added after the snapshot had started. It has no samples, so its Job would fail."""
    if observed.status.get("phase") != "Running" or not observed.snapshots.runs:
        return False
    if source.volume_created is None:
        return any(other.volume_created is not None for other in observed.sources)
    return source.volume_created >= epoch(observed.status.get("startTime"))


def _hibernated_message(observed: SnapshotObservation) -> str:
    return f"No snapshot is taken while Prometheus {observed.spec.prometheus_name} is hibernated; run `triad resume`"


def _pending(reason: Reason, steps: tuple[Step, ...]) -> Plan:
    status = {"phase": "Pending", "message": reason.message}
    return _with_possible(in_progress_plan(reason.code, status, steps, POLL_SECONDS))


def _with_possible(plan: Plan) -> Plan:
    return msgspec.structs.replace(plan, conditions=(_possible(), *plan.conditions))


def _scheduled(observed: SnapshotObservation) -> Plan:
    """Apply the CronJobs of each shard."""
    reason = blocker(observed)
    schedules = [_schedule(observed, source.replica.shard) for source in observed.sources]
    condition = snapshot_condition(observed.snapshots, schedules, observed.now, "spec")
    if reason is not None:
        known = filter(None, [condition] if observed.snapshots.schedules else [])
        conditions = [one for one in known if one.reason != reason.code]  # one cause is reported once
        steps = tuple(delete_predecessors_cron_jobs(observed))
        return msgspec.structs.replace(_blocked(observed, reason, *conditions), steps=steps)
    awaited = next(filter(None, (_awaited(observed, source) for source in observed.sources)), None)
    waiting = "" if awaited is None else f"The schedule is suspended for {awaited.description}"
    if waiting and condition is not None and condition.status == "True":
        code = CLUSTER_HIBERNATED if observed.hibernated else OPERATION_WAITS
        condition = Condition(condition.type, "Unknown", code, f"{waiting}. {condition.message}")
    problem = condition.message if condition is not None and condition.status == "False" else waiting
    metrics = {**snapshot_metrics(observed.snapshots), **schedule_metrics(observed.snapshots, schedules, observed.now)}
    return Plan(
        steps=tuple(_schedule_steps(observed)),
        conditions=(_possible(), *([condition] if condition is not None else [])),
        status={
            "phase": "Scheduled",
            "message": _hibernated_message(observed) if observed.hibernated else problem,
            "bucket": observed.spec.destination.name,
            **snapshot_status(observed.snapshots),
        },
        events=_events(observed),
        metrics={} if observed.hibernated else metrics,
        requeue_after=POLL_SECONDS if waiting and not observed.hibernated else RETRY_SECONDS,
    )


def _awaited(observed: SnapshotObservation, source: SnapshotSource) -> Operation | None:
    """Return the operation for which a shard's schedule is suspended. The CronJob makes up for a missed run."""
    gate = observed.gate.including(_WAITING_EDIT if observed.edit_waits else None)
    if gate.suspends_schedules:
        return gate.blocker(run_operation(OperationType.SNAPSHOT, observed.meta)) or _WAITING_EDIT
    just_ended = any(observed.now < run.ended + HANDOVER_SECONDS for run in observed.snapshots.runs)
    return _WAITING_EDIT if observed.edit_waits and just_ended else source.interruption


def _schedule_steps(observed: SnapshotObservation) -> Iterator[Step]:
    cron_jobs = [manifest for source in observed.sources for manifest in _cron_jobs(observed, source)]
    yield from (Step(Apply(manifest), "Applying the snapshot schedule") for manifest in cron_jobs)
    names = {manifest["metadata"]["name"] for manifest in cron_jobs}
    yield from delete_obsolete_cron_jobs(observed.snapshots, observed.key.namespace, names)
    yield from copy_steps(observed.snapshots, suspend=observed.hibernated or not observed.deployed)
    yield from drill_steps(observed)
    yield from delete_spent_jobs(observed)
    for source in observed.sources:
        if (name := due_follow_up(observed, source)) and _awaited(observed, source) is None:
            task = located(snapshot_task(observed, source, role=FOLLOW_UP), _schedule(observed, source.replica.shard))
            yield Step(Apply(build_job(name, task)), f"Taking the snapshot of {source.replica.pod} instead")
    yield from delete_spent_first_snapshots(observed.snapshots, observed.key.namespace)
    schedules = [_schedule(observed, source.replica.shard) for source in observed.sources]
    yield from delete_misdirected_jobs(observed.snapshots, schedules, observed.key.namespace)
    for source in observed.sources:
        yield from _first_snapshot_steps(observed, source)
    yield from location_job_steps(
        observed.snapshots, lambda: observed.ancestry, suspend=observed.hibernated or not observed.deployed
    )


def _first_snapshot_steps(observed: SnapshotObservation, source: SnapshotSource) -> tuple[Step, ...]:
    if (
        source.replica.pod in observed.not_ready
        or _awaited(observed, source) is not None
        or due_follow_up(observed, source)
    ):
        return ()
    if source.volume_created is None or observed.now < source.volume_created + FIRST_SCRAPE_SECONDS:
        return ()
    schedule = _schedule(observed, source.replica.shard)
    restored = epoch(observed.ancestry.time) if observed.ancestry is not None else 0.0
    data_since = max(epoch(source.meta.creation_timestamp), restored, epoch(backups_since(source.meta)))
    cron_job = cron_job_name(observed.key.name, schedule.name)
    name = due_first_snapshot(observed.snapshots, schedule, cron_job, data_since, observed.now)
    if not name:
        return ()
    step = first_snapshot_step(name, _on_demand_task(observed, name, source), schedule)
    server = Key(PROMETHEUS.key, observed.key.namespace, observed.spec.prometheus_name)
    return admitted_steps([step], server, run_operation(OperationType.SNAPSHOT, observed.meta))


def _cron_jobs(observed: SnapshotObservation, source: SnapshotSource) -> Iterator[Manifest]:
    """A replica whose CronJob is suspended is no peer of the others, which would leave the snapshot to it."""
    spec = observed.spec
    build = partial(build_cron_job, schedule=spec.schedule or "", time_zone=spec.time_zone)
    suspend = spec.suspend or _awaited(observed, source) is not None
    yield from outgoing_cron_jobs(observed, source, suspend=suspend)
    others = fallbacks(observed, source)
    peers = [source, *(other for other in others.values() if other.mountable and other is not source)]
    name = cron_job_name(observed.key.name, shard_name(source.replica.shard))
    schedule = _schedule(observed, source.replica.shard)
    yield build(name, located(snapshot_task(observed, source, peers), schedule), suspend=suspend)
    for name, other in others.items():
        task = snapshot_task(observed, other, peers if other.mountable else [*peers, other], FALLBACK)
        yield build(name, located(task, schedule), suspend=suspend or not other.mountable)


def _schedule(observed: SnapshotObservation, shard: int) -> SnapshotSchedule:
    return SnapshotSchedule(
        name=shard_name(shard),
        schedule=observed.spec.schedule or "",
        time_zone=observed.spec.time_zone,
        suspend=observed.spec.suspend,
        destination=observed.spec.destination,
        retention=observed.spec.retention,
    )


def _possible() -> Condition:
    return Condition(POSSIBLE, "True", "NothingInTheWay")


def _blocked(observed: SnapshotObservation, reason: Reason, *more: Condition) -> Plan:
    """Keep listing the known snapshots, and poll, because no watch may report that the problem is fixed."""
    known = snapshot_status(observed.snapshots) if observed.snapshots.catalogue else {}
    # The Prometheus may be in other files than the snapshot.
    finding = SpecFinding(reason.code, reason.message, reason.field, reason.code != PROMETHEUS_MISSING)
    return Plan(
        conditions=(failing_condition(POSSIBLE, [finding]), *more),
        status={"phase": "Pending", "message": reason.message, **known},
        reasons=(reason,),
        events=_events(observed),
        requeue_after=RETRY_SECONDS,
    )


def _events(observed: SnapshotObservation) -> tuple[Event, ...]:
    return snapshot_events(observed.snapshots, _describe)


def _describe(info: SnapshotInfo) -> str:
    return f"samples from {info.samples_from} until {info.samples_until}, {info.size} bytes"


def _report_runs(observed: SnapshotObservation, runs: Sequence[SnapshotRun]) -> Plan:
    """Report the progress or result of an on-demand snapshot's Jobs."""
    started = min(run.started for run in runs)
    if running := [run for run in runs if run.running]:
        return _with_possible(running_plan(next((run for run in running if run.complaint), running[0]), started))
    status: JsonDict = {"phase": "Succeeded", "startTime": timestamp(started)}
    status["message"] = next((run.outcome.warning for run in runs if run.outcome and run.outcome.warning), "")
    status["completionTime"] = timestamp(max(r.ended for r in runs))
    status |= snapshot_status(observed.snapshots)
    status["bucket"] = next((r.outcome.bucket for r in runs if r.outcome and r.outcome.bucket), "")
    failed = next((run for run in runs if not run.succeeded), None)
    if failed is not None:
        status |= {"phase": "Failed", "message": f"{failed.reason}: {failed.message}"}
    return Plan(status=status, conditions=_final_conditions(status), events=_events(observed))


def _final_conditions(status: JsonDict) -> tuple[Condition, ...]:
    keys = ", ".join(s["key"] for s in status.get("snapshots") or ())
    return (_possible(), final_condition(status, "Taken", keys[:1000]))
