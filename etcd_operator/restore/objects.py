"""Builds the Jobs for restores and rebuilds, and the CronJobs for drills."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

import msgspec
from msgspec import Struct, field

from common.sdk import Apply, Delete, Destination, JobSettings, JsonMapping, Step, StorageLocation
from common.sdk.backups import (
    S3_CREDENTIALS_DIRECTORY,
    SCHEDULE_LABEL,
    RecoveryTarget,
    drill_name,
    fit_job_pod,
    format_args,
    key_prefix,
    with_container_user,
    without_empty,
)
from common.sdk.kube import APPLIED_HASH, with_applied_hash
from common.sdk.operations import DEFAULT_TIME_ZONE, cron_job_schedule
from common.sdk.resources import label_keys
from common.sdk.workload import Registry, container_security, object_metadata, pod_security, standard_labels
from etcd_operator.api.v1_stream import EtcdSchedule, streaming_schedules
from etcd_operator.api.versions import parse_version
from etcd_operator.backup.objects import DEFAULT_TIMEOUT_SECONDS
from etcd_operator.cluster.observation import Observation
from etcd_operator.restore.arguments import (
    DATA_DIR,
    bucket_args,
    choose_args,
    drill_args,
    drill_restore_args,
    restore_command,
    snapshot_restore_args,
    stage_args,
    standalone_etcd_args,
    subcommand_args,
    volume_args,
)
from etcd_operator.restore.history import PromotionNotice
from etcd_operator.restore.observation import (
    ObservedRestoreJob,
    RestoreJobType,
    RestoreRequest,
    RestoreSource,
    destination_digest,
)
from etcd_operator.restore.recovery import ActiveRebuild, ActiveRestore
from etcd_operator.restore.selection import Selection
from etcd_operator.workload.names import (
    CONTAINER,
    DATA_VOLUME,
    OPERATOR,
    RUN_AS_USER,
    TEMPLATES,
    Manifest,
    image_for_version,
    peer_url,
)
from etcd_operator.workload.resources import HELPER_RESOURCES, job_etcd_resources

RESTORE_APPLICATION = "etcd-restore"
"""The application label, which keeps these pods out of the Services and the member count."""
RESTORE_ID_LABEL = label_keys.RESTORE_ID
RESTORE_PART_LABEL = label_keys.RESTORE_PART
RESTORE_MEMBER_LABEL = label_keys.RESTORE_MEMBER
RESTORE_NAME_LABEL = label_keys.RESTORE
"""Labels with the restore's ID, the Job's type, the pod whose volume it uses, and the EtcdRestore's name."""
RESTORE_SOURCE_LABEL = label_keys.RESTORE_SOURCE
RESELECTING = "Selecting the snapshot again, because its destination has changed"
_TTL_SECONDS = 900
_TTL_WITH_PVC_SECONDS = 30


class JobContext(Struct, frozen=True):
    """The owner of the Jobs and the settings of their pods."""

    kind: str
    namespace: str
    cluster: str
    image: str
    owner: Mapping[str, object]
    pod_template: JsonMapping
    registry: Registry = Registry()
    settings: JobSettings = JobSettings()
    etcd_resources: Mapping[str, object] = field(default_factory=lambda: HELPER_RESOURCES)

    @property
    def deadline(self) -> int:
        """The time limit of a Job in seconds."""
        return round(self.settings.deadline(DEFAULT_TIMEOUT_SECONDS))


def job_context(observed: Observation) -> JobContext:
    """Return the context for Jobs that the cluster owns."""
    key = observed.key
    spec = observed.spec
    restores = observed.restores
    owner = observed.owner
    return JobContext(
        key.kind,
        key.namespace,
        key.name,
        restores.image,
        owner,
        spec.pod_template,
        restores.registry,
        spec.jobs,
        job_etcd_resources(spec),
    )


def member_version(observed: Observation) -> str:
    """Return the etcd version that performs a restore: the deployed one, or else the spec's."""
    return str(observed.deployed_version or observed.spec.version.removeprefix("v"))


def selection_job(context: JobContext, request: RestoreRequest, source: RestoreSource, version: str) -> Manifest:
    """Return the Job that selects and verifies a snapshot."""
    name = request.resource_name
    arguments = choose_args(source, version)
    job = _job(context, request.id, "choose", resource_name=name, location=source.destination, arguments=arguments)
    labels = {**job["metadata"]["labels"], RESTORE_SOURCE_LABEL: destination_digest(source.destination)}
    return {**job, "metadata": {**job["metadata"], "labels": labels}}


def selection_steps(
    context: JobContext, request: RestoreRequest, selection: Selection, version: str
) -> tuple[Step, ...]:
    """Return the steps that run a selection Job for each destination."""
    steps: list[Step] = []
    for search in selection.searches:
        job = selection_job(context, msgspec.structs.replace(request, id=search.id), search.source, version)
        steps += ensure_job(job, search.run, "Selecting a snapshot")
    return tuple(steps)


def discard_selection(namespace: str, run: ObservedRestoreJob) -> tuple[Step, ...]:
    """Return the step that deletes the Job of a former destination."""
    delete = Delete("batch/v1", "Job", namespace, run.name, run.uid, propagation="Foreground")
    return () if run.terminating else (Step(delete, RESELECTING),)


def notification_job(observed: Observation, destination: Destination, prefix: str, notice: PromotionNotice) -> Manifest:
    """Return the Job that records a promotion in the former primary's backup."""
    options = {
        "prefix": prefix,
        "primary": notice.primary or None,
        "promotion": notice.promotion and msgspec.json.encode(notice.promotion).decode(),
        "branch": notice.branch and msgspec.json.encode(notice.branch).decode(),
    }
    arguments = subcommand_args("notify", *bucket_args(destination), *format_args(options))
    return _job(job_context(observed), notice.id, "notify", location=destination, arguments=arguments)


def ensure_job(manifest: Manifest, run: ObservedRestoreJob | None, why: str) -> tuple[Step, ...]:
    """Return the step that creates a Job, or that deletes one whose pod cannot start so that it is recreated.

    A Job's template is immutable, so a corrected image or toleration needs a new Job. Foreground deletion frees the
    name only after the pod is gone, so that two pods never use one volume.
    """
    if run is None:
        return (Step(Apply(manifest), why),)
    if run.ended or run.terminating or not run.stall_reason:
        return ()
    if run.applied in {"", with_applied_hash(manifest)["metadata"]["annotations"][APPLIED_HASH]}:
        return ()
    gone = Delete("batch/v1", "Job", manifest["metadata"]["namespace"], run.name, run.uid, propagation="Foreground")
    return (Step(gone, f"Recreating Job {run.name} with new settings: its pod cannot start ({run.stall_reason})"),)


def cleanup_job(observed: Observation, pod: str) -> Manifest:
    """Return the Job that deletes the old data from a member's volume, on the member's node."""
    return _job(
        job_context(observed),
        observed.recovery_state.last_id,
        "tidy",
        member=pod,
        neighbor=pod,
        arguments=subcommand_args("tidy", f"--folder={DATA_DIR}"),
        data=_pvc_source(pod),
    )


def staging_job(observed: Observation, active: ActiveRestore, source: StorageLocation, pod: str) -> Manifest:
    """Return the Job that restores the snapshot next to a running member. It is not retried, as it is optional."""
    context = job_context(observed)
    version = parse_version(member_version(observed))
    assert version is not None  # noqa: S101 - validated by an earlier rule
    active = msgspec.structs.replace(active, staged=True)
    urls = [peer_url(observed, i) for i in range(len(active.members))]
    fetch = {"name": "fetch", "image": context.image, "arguments": stage_args(active)}
    etcdutl = {
        "name": "etcdutl",
        "image": member_image(observed),
        "command": restore_command(version),
        "arguments": snapshot_restore_args(active, context.cluster, urls, pod, version),
    }
    return _job(
        context,
        active.id,
        "stage",
        member=pod,
        retries=0,
        neighbor=pod,
        location=source,
        steps=[fetch, etcdutl],
        arguments=volume_args("staged", active.id),
        data=_pvc_source(pod),
    )


def unstaging_job(observed: Observation, id_: str, pod: str) -> Manifest:
    """Return the Job that deletes the staged data from a member's volume."""
    arguments = volume_args("unstage", id_)
    context = job_context(observed)
    return _job(context, id_, "unstage", member=pod, neighbor=pod, arguments=arguments, data=_pvc_source(pod))


def rebuild_job(observed: Observation, active: ActiveRebuild) -> Manifest:
    """Return the Job that backs up the survivor's data and turns it into a single-member cluster."""
    forced = ("--force-new-cluster", f"--name={active.survivor}")
    keep = {"name": "keep", "image": observed.restores.image, "arguments": volume_args("keep", active.id)}
    return _job(
        job_context(observed),
        active.id,
        "rebuild",
        steps=[keep],
        etcd={"image": member_image(observed), "arguments": standalone_etcd_args(f"{DATA_DIR}/data", *forced)},
        arguments=volume_args("check", active.id, f"--member={active.member:x}"),
        data=_pvc_source(active.survivor),
    )


def drill_cron_job(observed: Observation, schedule: EtcdSchedule, *, suspend: bool = False) -> Manifest:
    """Return the CronJob that test-restores a schedule's newest data. It runs even while the operator is down."""
    context = job_context(observed)
    version = member_version(observed)
    parsed = parse_version(version)
    assert parsed is not None  # noqa: S101 - validated by an earlier rule
    image = member_image(observed)
    prefix = key_prefix(schedule.destination, context.namespace, context.cluster)
    target = RecoveryTarget() if streaming_schedules([schedule]) else None
    source = RestoreSource(destination=schedule.destination, prefix=prefix, target=target, backups_of=observed.meta.uid)
    labels = standard_labels(OPERATOR, RESTORE_APPLICATION, context.kind, context.cluster)
    labels |= {RESTORE_PART_LABEL: "drill", SCHEDULE_LABEL: schedule.name}
    bring = {"name": "bring", "image": context.image, "arguments": drill_args(source, version)}
    put = {"name": "put", "image": image, "command": restore_command(parsed), "arguments": drill_restore_args()}
    access = {"name": "access", "image": context.image, "arguments": subcommand_args("access", f"--folder={DATA_DIR}")}
    template = _pod_template(
        context,
        labels,
        location=schedule.destination,
        steps=[bring, put, access],
        etcd={"image": image, "arguments": standalone_etcd_args(f"{DATA_DIR}/data")},
        arguments=subcommand_args("compare", f"--folder={DATA_DIR}"),
        data={"emptyDir": {}},
    )
    return TEMPLATES.render(
        "drill_cron_job",
        metadata=object_metadata(context.namespace, drill_name(context.cluster, schedule.name), labels, context.owner),
        labels=labels,
        schedule=cron_job_schedule(schedule.drill or ""),
        time_zone=schedule.time_zone or DEFAULT_TIME_ZONE,
        suspend=suspend,
        deadline=context.deadline,
        template=template,
    )


def member_image(observed: Observation) -> str:
    """Return the image that the members run."""
    stateful_set = observed.stateful_set
    version = parse_version(observed.spec.version)
    assert version is not None  # noqa: S101 - validated by an earlier rule
    if stateful_set is not None and stateful_set.image:
        return stateful_set.image
    return image_for_version(observed.spec, version)


def restore_job_name(cluster: str, part: RestoreJobType, id_: str, member: str = "") -> str:
    """Return the name of a Job. `member` is the pod whose volume it uses."""
    return "-".join(filter(None, (cluster[:36].rstrip("-"), part, member.rpartition("-")[2], id_)))


def _pod_template(
    context: JobContext,
    labels: Mapping[str, str],
    location: StorageLocation | None = None,
    data: Mapping[str, object] | None = None,
    **pod: object,
) -> Manifest:
    """`data` is the source of the data volume, if the pod has one."""
    mounts: list[object] = [] if data is None else [{"name": "data", "mountPath": DATA_DIR}]
    volumes: list[object] = [] if data is None else [{"name": "data", **data}]
    if location is not None and location.secret_name:
        mounts.append({"name": "s3", "mountPath": S3_CREDENTIALS_DIRECTORY, "readOnly": True})
        volumes.append({"name": "s3", "secret": {"secretName": location.secret_name, "defaultMode": 0o440}})
    generated = TEMPLATES.render(
        "restore_pod",
        labels=labels,
        image=context.image,
        **({"neighbor": "", "etcd": None, "steps": []} | pod),
        mounts=mounts,
        volumes=volumes,
        resources=HELPER_RESOURCES,
        etcd_resources=context.etcd_resources,
        pod_security=pod_security(RUN_AS_USER),
        container_security=container_security(),
    )
    members = with_container_user(context.pod_template, CONTAINER)
    return fit_job_pod(
        generated, image=context.image, application=members, settings=context.settings, location=location
    )


def _job(
    context: JobContext,
    id_: str,
    part: RestoreJobType,
    *,
    resource_name: str = "",
    member: str = "",
    retries: int = 3,
    **pod: Any,
) -> Manifest:
    labels = standard_labels(OPERATOR, RESTORE_APPLICATION, context.kind, context.cluster)
    labels |= {RESTORE_ID_LABEL: id_, RESTORE_PART_LABEL: part}
    labels |= without_empty({RESTORE_MEMBER_LABEL: member, RESTORE_NAME_LABEL: resource_name})
    return TEMPLATES.render(
        "restore_job",
        metadata=object_metadata(
            context.namespace, restore_job_name(context.cluster, part, id_, member), labels, context.owner
        ),
        deadline=context.deadline,
        retries=retries,
        kept=_TTL_SECONDS if part in ("choose", "notify") else _TTL_WITH_PVC_SECONDS,
        # The registry is applied here, because `ensure_job` compares the Job's hash.
        template=context.registry.pod_template(_pod_template(context, labels, **pod)),
    )


def _pvc_source(pod: str) -> dict[str, object]:
    return {"persistentVolumeClaim": {"claimName": f"{DATA_VOLUME}-{pod}"}}
