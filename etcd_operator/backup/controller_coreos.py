"""The EtcdBackup controller: runs a Job or a CronJob against the given endpoints and reports the result."""

from __future__ import annotations

from collections.abc import Mapping

from msgspec.structs import replace

from common.sdk import (
    Apply,
    Condition,
    CustomResource,
    Delete,
    Event,
    Gate,
    JobSettings,
    Key,
    OperationType,
    Plan,
    Reason,
    Refused,
    Retention,
    SnapshotSchedule,
    Step,
    World,
    admitted_steps,
)
from common.sdk.backups import (
    CLUSTER_HIBERNATED,
    OnDemandObservation,
    build_cron_job,
    build_job,
    cron_job_name,
    missing_secret_message,
    name_too_long,
    observe_snapshot_jobs,
    on_demand_job_name,
    retention_warning,
    run_operation,
    schedule_metrics,
    waiting_plan,
    waiting_reason,
)
from common.sdk.storage import stored_failure
from common.sdk.workload import owner_reference, uses_assigned_uids, without_fixed_ids
from etcd_operator.api.coreos_v1beta2_backup import (
    KIND,
    MIN_TIMEOUT_SECONDS,
    PERIODIC,
    BackupPolicy,
    BackupSpec,
    rejection_condition,
)
from etcd_operator.api.hub import spec_of
from etcd_operator.api.ports import CLIENT_PORT
from etcd_operator.api.v1 import EtcdClusterSpec
from etcd_operator.backup.objects import DEFAULT_TIMEOUT_SECONDS, SnapshotOptions, SnapshotSource, snapshot_task
from etcd_operator.backup.observation import BackupObservation, ObservedSnapshotJob
from etcd_operator.backup.observe import SNAPSHOT_FORMAT
from etcd_operator.backup.observe_requests import is_backup_finished, local_cluster_name
from etcd_operator.cluster.observe_resources import effective_spec, find_cluster
from etcd_operator.operations.observe import cached_gate
from etcd_operator.restore.observation import s3_destination

SCHEDULE_NAME = "backup"
JOB_PREFIX = "etcdbackup"


class EtcdBackupObservation(OnDemandObservation, frozen=True, kw_only=True):
    """An EtcdBackup and its Jobs."""

    spec: BackupSpec
    snapshots: BackupObservation
    pod_template: Mapping[str, object] = {}
    """The pod template of the cluster that is backed up, if this operator manages it."""
    settings: JobSettings = JobSettings()
    cluster: Key | None = None
    gate: Gate = Gate()
    """That cluster and its operations."""


async def observe(key: Key, resource: CustomResource, world: World) -> EtcdBackupObservation:
    """Observe an EtcdBackup and its Jobs."""
    spec: BackupSpec = resource.spec
    secrets = (spec.s3.aws_secret if spec.s3 is not None else None, spec.client_tls_secret)
    name = local_cluster_name(spec, key.namespace)
    found = find_cluster(world, key.namespace, name) if name else None
    cluster = None if found is None else _cluster_spec(*found, world)
    assigned = uses_assigned_uids(resource.metadata, platform=world.assigns_uids)
    return EtcdBackupObservation(
        key=key,
        meta=resource.metadata,
        spec=spec,
        now=world.now,
        status=_without_rejection(resource.status),
        snapshots=observe_snapshot_jobs(key, resource, world, [s for s in secrets if s], SNAPSHOT_FORMAT),
        pod_template=cluster.pod_template if cluster is not None else without_fixed_ids({}) if assigned else {},
        settings=cluster.jobs if cluster is not None else JobSettings(),
        cluster=None if found is None else found[0],
        gate=Gate() if found is None else cached_gate(found[0], world),
    )


def _cluster_spec(key: Key, cluster: CustomResource, world: World) -> EtcdClusterSpec | None:
    spec = spec_of(cluster)
    return None if spec is None else effective_spec(key, cluster, spec, world)


def _without_rejection(status: dict[str, object]) -> dict[str, object]:
    """Drop the `Reason` of a rejection, so that the backup can start once the cause is fixed."""
    return status if rejection_condition(status) is None else {k: v for k, v in status.items() if k != "Reason"}


def analyze(observed: EtcdBackupObservation) -> Plan:
    """Plan the Job or CronJob and the status. Raises Refused if the spec cannot be carried out."""
    policy = observed.spec.backup_policy or BackupPolicy()
    source = _source(observed)
    options = _options(observed, policy)
    if observed.snapshots.missing_secrets:
        raise Refused("SecretMissing", missing_secret_message(observed.snapshots.missing_secrets[0]))
    stale = tuple(
        Step(Delete("batch/v1", "CronJob", observed.key.namespace, c.name, c.uid), "The backup is no longer periodic")
        for c in observed.snapshots.schedules
        if not policy.interval
    )
    operation = run_operation(OperationType.SNAPSHOT, observed.meta)
    waiting = None if observed.cluster is None else waiting_reason(observed.gate, operation, observed.cluster.name)
    period = f"@every {policy.interval}s"
    if policy.interval:
        name = cron_job_name(observed.key.name, SCHEDULE_NAME)
        manifest = build_cron_job(name, snapshot_task(source, options), period, suspend=waiting is not None)
        steps: tuple[Step, ...] = (Step(Apply(manifest), f"Scheduling a backup every {policy.interval} s"),)
    elif _one_time_job(observed) is None and not is_backup_finished(observed.status):
        manifest = build_job(on_demand_job_name(observed.meta, JOB_PREFIX), snapshot_task(source, options))
        steps = (Step(Apply(manifest), "Starting the backup"),)
        if observed.cluster is not None:
            steps = () if waiting else admitted_steps(steps, observed.cluster, operation)
    else:
        return _with_status(observed, stale, periodic=False)
    plan = _with_status(observed, stale + steps, periodic=bool(policy.interval))
    is_hibernated = waiting is not None and waiting.code == CLUSTER_HIBERNATED
    if policy.interval and not is_hibernated:
        schedule = SnapshotSchedule(name=SCHEDULE_NAME, schedule=period, destination=options.destination)
        plan = replace(plan, metrics=schedule_metrics(observed.snapshots, [schedule], observed.now))
    return plan if waiting is None else _with_wait(plan, waiting)


def _with_wait(plan: Plan, reason: Reason) -> Plan:
    """Say why no backup starts. The failure of the last one stays in the condition."""
    waiting = waiting_plan(reason)
    failed = any(condition.status == "False" for condition in plan.conditions)
    conditions = plan.conditions if failed else waiting.conditions
    return replace(plan, conditions=conditions, reasons=waiting.reasons, requeue_after=waiting.requeue_after)


def _one_time_job(observed: EtcdBackupObservation) -> ObservedSnapshotJob | None:
    return observed.snapshots.run(on_demand_job_name(observed.meta, JOB_PREFIX))


def _source(observed: EtcdBackupObservation) -> SnapshotSource:
    endpoints = tuple(observed.spec.etcd_endpoints)
    if not endpoints and observed.spec.cluster_name:
        scheme = "https" if observed.spec.client_tls_secret else "http"
        endpoints = (f"{scheme}://{observed.spec.cluster_name}-client.{observed.key.namespace}.svc:{CLIENT_PORT}",)
    if not endpoints:
        raise Refused.at("NoEndpoints", "spec.etcdEndpoints", "specify at least one URL, such as http://db-client:2379")
    if (problem := name_too_long(observed.key)) is not None:
        raise Refused(problem.code, problem.message)
    return SnapshotSource(
        key=observed.key,
        owner=owner_reference(KIND.resource, observed.meta),
        uid=observed.meta.uid,
        endpoints=endpoints,
        tls_secret=observed.spec.client_tls_secret or "",
        image=observed.snapshots.image,
        pod_template=observed.pod_template,
        settings=observed.settings,
    )


def _options(observed: EtcdBackupObservation, policy: BackupPolicy) -> SnapshotOptions:
    if observed.spec.storage_type != "S3":
        message = f"spec.storageType: {observed.spec.storage_type!r} is not supported; use S3 with any compatible store"
        raise Refused("StorageNotSupported", message, field="spec.storageType")
    if observed.spec.s3 is None:
        raise Refused.at("InvalidSpec", "spec.s3", "required when storageType is S3")
    bucket, _, path = observed.spec.s3.path.partition("/")
    if not bucket or not path:
        raise Refused.at(
            "InvalidSpec", "spec.s3.path", f"{observed.spec.s3.path!r} must be <bucket>/<key>, like backups/db"
        )
    return SnapshotOptions(
        destination=s3_destination(observed.spec.s3, bucket),
        prefix=path,
        style="backup" if policy.interval else "once",
        schedule=SCHEDULE_NAME if policy.interval else "",
        retention=Retention(count=policy.max_backups or None),
        longest=max(MIN_TIMEOUT_SECONDS, float(policy.timeout)) if policy.timeout > 0 else DEFAULT_TIMEOUT_SECONDS,
    )


def _with_status(observed: EtcdBackupObservation, steps: tuple[Step, ...], *, periodic: bool) -> Plan:
    run = observed.snapshots.last_finished_run(SCHEDULE_NAME) if periodic else _one_time_job(observed)
    status = {k: v for k, v in observed.status.items() if k not in ("conditions", "observedGeneration", PERIODIC)}
    if periodic:
        status[PERIODIC] = True
    if run is None or run.running:
        if not periodic and is_backup_finished(observed.status):
            return Plan(steps, status=status, conditions=(_condition(status),))
        message = (run.complaint if run is not None else "") or "No backup has been taken yet"
        return Plan(
            steps,
            status=status,
            conditions=(Condition("Succeeded", "Unknown", "NoneYet", message),),
            reasons=(Reason("Waiting", message),),
        )
    if run.succeeded and run.taken is not None:
        taken = run.taken
        status |= {"succeeded": True, "reason": "", "version": taken.version, "revision": taken.revision}
        status |= {"lastSnapshotTime": taken.time, "key": taken.key}
        status.pop("Reason", None)
    else:
        status |= {"succeeded": run.succeeded, "reason": f"{run.reason}: {run.message}" if run.reason else ""}
    warning = retention_warning(run) if run.succeeded else None
    condition = _condition(status) if warning is None else Condition("Succeeded", "True", warning.reason, warning.note)
    return Plan(steps, status=status, conditions=(condition,), events=_events(observed, run, status))


def _condition(status: dict[str, object]) -> Condition:
    if status.get("succeeded"):
        return Condition("Succeeded", "True", "Verified", "")
    failure = stored_failure(str(status.get("reason") or status.get("Reason") or ""))
    return Condition("Succeeded", "False", failure.reason, failure.message)


def _events(observed: EtcdBackupObservation, run: ObservedSnapshotJob, status: dict[str, object]) -> tuple[Event, ...]:
    """Return an event for each new snapshot. The condition reports failures and recoveries."""
    if run.taken is None or observed.status.get("lastSuccessDate") == status.get("lastSnapshotTime"):
        return ()
    message = f"{run.taken.key}: revision {run.taken.revision}, {run.taken.size} bytes"
    return (Event("Normal", "SnapshotTaken", message),)
