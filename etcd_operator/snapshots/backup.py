"""EtcdBackup: one Job or a CronJob for a cluster that is known by its endpoints, and what became of it."""

from __future__ import annotations

from typing import Any

from msgspec import Struct

from common.control.operator import Key, World
from common.control.plan import Apply, Condition, Delete, News, Plan, Reason, Refused, Step
from common.control.snapshots.look import snapshots_of
from common.kube.objects import Meta
from common.resources.kind import LONGEST_LABEL, CustomResource
from common.snapshot.spec import Destination, Retention
from common.workload.jobs import cron_job, cron_job_name, job, job_of
from common.workload.owner import owner_reference
from etcd_operator.api.v1beta2_backup import KIND, PERIODIC, BackupPolicy, BackupSpec, refusal
from etcd_operator.flags import CLIENT_PORT
from etcd_operator.snapshots.jobs import LONGEST_SECONDS, Errand, Source, task
from etcd_operator.snapshots.look import WORDS
from etcd_operator.snapshots.of_cluster import OPERATOR
from etcd_operator.snapshots.seen import RunSeen, SnapshotsSeen

SCHEDULE = "backup"
JOB = "etcdbackup"
LEAST_SECONDS = 30.0
"""A pod takes some of it to start: less than this, whatever the timeout says, is no time for a backup."""


class Wish(Struct, frozen=True, kw_only=True):
    """An EtcdBackup and its Jobs."""

    key: Key
    meta: Meta
    spec: BackupSpec
    status: dict[str, Any]
    snapshots: SnapshotsSeen


async def observe(key: Key, resource: CustomResource, world: World) -> Wish:
    """See its Jobs."""
    spec: BackupSpec = resource.spec
    secrets = (spec.s3.aws_secret if spec.s3 is not None else None, spec.client_tls_secret)
    return Wish(
        key=key,
        meta=resource.metadata,
        spec=spec,
        status=_told(resource.status),
        snapshots=snapshots_of(key, resource, world, [s for s in secrets if s], WORDS),
    )


def _told(status: dict[str, Any]) -> dict[str, Any]:
    """Without the reason of a refusal: nothing was begun then, and it may begin when that is mended."""
    return status if refusal(status) is None else {k: v for k, v in status.items() if k != "Reason"}


def analyze(seen: Wish) -> Plan:
    """Make the Job or the CronJob, and report. Raises Refused for what cannot be served."""
    policy = seen.spec.backup_policy or BackupPolicy()
    source, errand = _source(seen), _errand(seen, policy)
    if seen.snapshots.missing_secrets:
        raise Refused("SecretMissing", f"the Secret {seen.snapshots.missing_secrets[0]} is not there; create it")
    stale = tuple(
        Step(Delete("batch/v1", "CronJob", seen.key.namespace, c.name, c.uid), "one backup is wanted, no series")
        for c in seen.snapshots.schedules
        if not policy.interval
    )
    if policy.interval:
        name = cron_job_name(seen.key.name, SCHEDULE)
        made = cron_job(name, task(source, errand), f"@every {policy.interval}s")
        steps: tuple[Step, ...] = (Step(Apply(made), f"a backup every {policy.interval} s"),)
    elif _single(seen) is None and not _is_over(seen.status):
        steps = (Step(Apply(job(job_of(seen.meta, JOB), task(source, errand))), "a backup is taken"),)
    else:
        steps = ()
    return _reported(seen, stale + steps, periodic=bool(policy.interval))


def _is_over(status: dict[str, Any]) -> bool:
    """A single backup is taken once, as its users know it: also when its Job is long gone."""
    return bool(status.get("succeeded") or status.get("Reason"))


def _single(seen: Wish) -> RunSeen | None:
    return next((r for r in seen.snapshots.runs if r.name == job_of(seen.meta, JOB)), None)


def _source(seen: Wish) -> Source:
    endpoints = tuple(seen.spec.etcd_endpoints)
    if not endpoints and seen.spec.cluster_name:
        scheme = "https" if seen.spec.client_tls_secret else "http"
        endpoints = (f"{scheme}://{seen.spec.cluster_name}-client.{seen.key.namespace}.svc:{CLIENT_PORT}",)
    if not endpoints:
        raise Refused("NoEndpoints", "spec.etcdEndpoints: name at least one URL of the cluster")
    if len(seen.key.name) > LONGEST_LABEL:
        raise Refused("NameTooLong", f"metadata.name is a label's value: {LONGEST_LABEL} characters at most")
    return Source(
        key=seen.key,
        operator=OPERATOR,
        owner=owner_reference(KIND.resource, seen.meta),
        uid=seen.meta.uid,
        endpoints=endpoints,
        tls_secret=seen.spec.client_tls_secret or "",
        image=seen.snapshots.image,
    )


def _errand(seen: Wish, policy: BackupPolicy) -> Errand:
    if seen.spec.storage_type != "S3":
        raise Refused(
            "StorageNotSupported", f"spec.storageType: {seen.spec.storage_type!r} is not served; S3 is, with any server"
        )
    if seen.spec.s3 is None:
        raise Refused("InvalidSpec", "spec.s3: Required for storageType S3, but missing")
    bucket, _, path = seen.spec.s3.path.partition("/")
    if not bucket or not path:
        raise Refused("InvalidSpec", f"spec.s3.path: {seen.spec.s3.path!r} is not <bucket>/<key>")
    return Errand(
        destination=Destination(
            bucket=bucket,
            endpoint=seen.spec.s3.endpoint or None,
            path_style=seen.spec.s3.force_path_style,
            secret_name=seen.spec.s3.aws_secret,
        ),
        prefix=path,
        style="backup" if policy.interval else "once",
        schedule=SCHEDULE if policy.interval else "",
        retention=Retention(count=policy.max_backups or None),
        longest=max(LEAST_SECONDS, float(policy.timeout)) if policy.timeout else LONGEST_SECONDS,
    )


def _reported(seen: Wish, steps: tuple[Step, ...], *, periodic: bool) -> Plan:
    run = seen.snapshots.newest_of(SCHEDULE) if periodic else _single(seen)
    status = {k: v for k, v in seen.status.items() if k not in ("conditions", "observedGeneration", PERIODIC)}
    if periodic:
        status[PERIODIC] = True
    if run is None or run.running:
        if not periodic and _is_over(seen.status):
            return Plan(steps, status=status, conditions=(_condition(status),))
        message = (run.complaint if run is not None else "") or "it has not been taken yet"
        return Plan(
            steps, status=status, conditions=(Condition("Succeeded", "Unknown", "NoneYet", message),),
            reasons=(Reason("Waiting", message),),
        )  # fmt: skip
    if run.succeeded and run.taken is not None:
        taken = run.taken
        status |= {"succeeded": True, "reason": "", "version": taken.version, "revision": taken.revision}
        status |= {"lastSnapshotTime": taken.time}
        status.pop("Reason", None)
    else:
        status |= {"succeeded": run.succeeded, "reason": f"{run.reason}: {run.message}" if run.reason else ""}
    return Plan(steps, status=status, conditions=(_condition(status),), news=_news(seen, run, status))


def _condition(status: dict[str, Any]) -> Condition:
    if status.get("succeeded"):
        return Condition("Succeeded", "True", "Verified", "")
    reason, _, message = str(status.get("reason") or status.get("Reason") or "").partition(": ")
    return Condition("Succeeded", "False", reason or "Failed", message)


def _news(seen: Wish, run: RunSeen, status: dict[str, Any]) -> tuple[News, ...]:
    """Each success of a series is told; failures, and the first success after one, are by the condition."""
    if run.taken is None or seen.status.get("lastSuccessDate") == status.get("lastSnapshotTime"):
        return ()
    return (News("Normal", "SnapshotTaken", f"{run.taken.key}: revision {run.taken.revision}, {run.taken.size} bytes"),)
