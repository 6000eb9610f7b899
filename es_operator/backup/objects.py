"""Builds the Jobs that take snapshots, and names their repositories."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Mapping

from msgspec.structs import replace

from common.sdk import Destination, Key
from common.sdk.backups import (
    ON_DEMAND_LABEL,
    SCHEDULE_LABEL,
    JobTemplate,
    Manifest,
    SecretMount,
    bucket_options,
    build_job,
    cron_job_name,
    default_destination,
    format_args,
    inherited_patch,
    job_name,
    lineage_options,
    s3_mounts,
    with_container_user,
    without_empty,
)
from common.sdk.certificates import CA_BUNDLE, CERTIFICATE
from common.sdk.recovery import with_carried_out
from common.sdk.resources import label_keys
from common.sdk.workload import as_mapping, merge_pod_template, owner_reference, standard_labels, without_fixed_ids
from es_operator.api import enterprises_v1
from es_operator.api.snapshots import IndexSchedule
from es_operator.api.v1 import ElasticsearchClusterSpec, NodeSet
from es_operator.backup.observation import (
    TRUST_MOUNT,
    USER_MOUNT,
    JobCredentials,
    JobTarget,
    Repository,
    SnapshotJobSpec,
)
from es_operator.cluster.observation import Observation
from es_operator.repositories.observation import key_source
from es_operator.restore.initial_observation import restored_ancestry
from es_operator.tls.objects import service_name
from es_operator.volumes.objects import grown_volumes
from es_operator.workload.names import CONTAINER, OPERATOR, RUN_AS_GROUP, RUN_AS_USER

SNAPSHOT_APPLICATION = "elasticsearch-snapshot"
RESTORE_APPLICATION = "elasticsearch-restore"
"""Application labels that exclude Job pods from the Services and from the node count."""
VERIFICATION_LABEL = label_keys.TRIAL
"""Marks a Job that only verifies the repository."""
JOB_DEADLINE_SECONDS = 86400.0
"""The first snapshot of several terabytes can take hours."""


def repository_for(key: Key, uid: str, destination: Destination) -> Repository:
    """Return the cluster's repository. Its path contains the UID, so a recreated cluster gets a new one.

    Two clusters that write to one path corrupt each other's snapshots. The legacy API names the repository after the
    bucket and uses the bucket's root. Source: Elasticsearch, "Register a snapshot repository".
    """
    legacy = _is_legacy(key)
    default = "" if legacy else f"{key.namespace}/{key.name}/{uid}"
    path = (destination.prefix or default).strip("/")  # Elasticsearch rejects a slash at either end
    elsewhere = () if destination.provider == "s3" else (destination.url(),)
    suffix = "" if legacy else f"-{_digest(destination.endpoint, destination.region, path, *elsewhere)}"
    return Repository(name=destination.name + suffix, base_path=path, destination=destination)


def _digest(*parts: str | None) -> str:
    return hashlib.sha256("\0".join(part or "" for part in parts).encode()).hexdigest()[:8]


def job_template(
    target: JobTarget, program: str, options: Mapping[str, object], labels: Mapping[str, str], destination: Destination
) -> JobTemplate:
    """Return the template of a Job that connects to the cluster. It never mounts the nodes' private key."""
    key = target.key
    secrets = s3_mounts(destination)
    if target.access is not None:
        secrets[USER_MOUNT] = SecretMount(target.access.user)
    if target.access is not None and target.access.http_certificate:
        secrets[TRUST_MOUNT] = SecretMount(target.access.http_certificate, (CA_BUNDLE, CERTIFICATE))
    application = SNAPSHOT_APPLICATION if program == "snapshot" else RESTORE_APPLICATION
    return JobTemplate(
        program=program,
        namespace=key.namespace,
        labels=standard_labels(OPERATOR, application, key.kind, key.name) | without_empty(labels),
        owner=target.owner,
        image=target.image,
        arguments=["es_operator", program, *format_args({"host": target.host, **options})],
        secrets=secrets,
        longest=JOB_DEADLINE_SECONDS,
        pod_template=with_node_user(target.pod_template, destination),
        settings=target.settings,
        location=destination,
    )


def snapshot_task(target: JobTarget, job_spec: SnapshotJobSpec) -> JobTemplate:
    """Return the template of one snapshot run; backup/jobs/backup.py reads its options."""
    destination = job_spec.repository.destination
    options = {
        **bucket_options(destination),
        "repository": job_spec.repository.name,
        "base-path": job_spec.repository.base_path or None,
        "client": job_spec.client or None,
        "style": "2017" if _is_legacy(target.key) else None,
        "index": list(job_spec.indices),
        "owner-uid": target.uid,
        "owner": f"{target.key.namespace}/{target.key.name}",
        "schedule": job_spec.schedule or None,
        "label": job_spec.on_demand or None,
        "keep": job_spec.retention.count,
        "max-age": job_spec.retention.oldest,
        "path-style": destination.path_style,
        "only-repository": bool(job_spec.verification),
        **target.lineage,
    }
    labels = {
        SCHEDULE_LABEL: job_spec.schedule,
        ON_DEMAND_LABEL: job_spec.on_demand,
        VERIFICATION_LABEL: job_spec.verification,
    }
    return job_template(target, "snapshot", options, labels, destination)


def scheduled_task(observed: Observation, schedule: IndexSchedule, client: str) -> JobTemplate:
    """Return the Job of a snapshot schedule."""
    return snapshot_task(job_target(observed), _scheduled_job_spec(observed, schedule, client))


def location_task(observed: Observation, destination: Destination, client: str, job: JobTemplate) -> JobTemplate:
    """Give the Job of a former location its access to the cluster; backup/jobs/expiry.py reads the options."""
    target = job_target(observed)
    connected = job_template(target, job.program, {}, {}, destination)
    repository = repository_for(observed.key, observed.meta.uid, destination)
    options = {"host": target.host, "repository": repository.name, "client": client or None}
    pod = connected.pod_template
    for schedule in observed.hub.snapshots:  # it also writes to the location of the successor
        pod = with_node_user(pod, schedule.destination)
    return replace(
        job,
        arguments=[*job.arguments, *format_args(options)],
        secrets={**connected.secrets, **job.secrets},
        pod_template=pod,
    )


def snapshot_cron_job_name(key: Key, schedule: str) -> str:
    """Return the CronJob's name. The legacy API has a fixed name for it."""
    return f"elastic-{key.name}-snapshot"[:52] if _is_legacy(key) else cron_job_name(cron_job_prefix(key), schedule)


def cron_job_prefix(key: Key) -> str:
    """Return the prefix of CronJob names, which avoids collisions with an etcd cluster of the same name."""
    return f"{key.name}-es"


def verification_job(observed: Observation, schedule: IndexSchedule, client: str) -> Manifest:
    """Build the Job that registers a schedule's repository and verifies it from every node.

    Its name contains a hash of everything that affects the result, so a new bucket or new credentials get a new Job.
    """
    job_spec = _scheduled_job_spec(observed, schedule, client)
    place = job_spec.repository
    to = place.destination
    later = [repr(field) for field in (to.service_account_name, to.web_identity, to.encryption) if field is not None]
    digest = _digest(place.name, place.base_path, client, to.endpoint, to.region, str(bool(to.path_style)), *later)
    verify_only = SnapshotJobSpec(repository=place, client=client, schedule=schedule.name, verification=digest)
    name = job_name(observed.key.name, f"repository-{digest}")
    return build_job(name, snapshot_task(job_target(observed), verify_only))


def snapshot_job(observed: Observation, name: str) -> Manifest | None:
    """Build a Job that takes one snapshot to the default destination; None without one, or without credentials.

    Jobs are immutable, so apply it only while `observed.snapshots.run(name)` is None.
    """
    place = default_destination(observed.hub.snapshots)
    keystore = observed.keystore
    client = keystore.client(key_source(place)) if place is not None and keystore is not None else None
    if place is None or client is None:
        return None
    repository = repository_for(observed.key, observed.meta.uid, place)
    job_spec = SnapshotJobSpec(repository=repository, client=client, on_demand=name)
    return build_job(name, snapshot_task(job_target(observed), job_spec))


def _scheduled_job_spec(observed: Observation, schedule: IndexSchedule, client: str) -> SnapshotJobSpec:
    return SnapshotJobSpec(
        repository=repository_for(observed.key, observed.meta.uid, schedule.destination),
        client=client,
        indices=schedule.indices,
        schedule=schedule.name,
        retention=schedule.retention,
    )


def job_target(observed: Observation) -> JobTarget:
    """Return the target of the Jobs that the cluster owns."""
    key = observed.key
    secrets = observed.layout.secrets
    tls = observed.tls.config
    credentials = JobCredentials(secrets.operator_user, secrets.http if tls.https else "", secrets.admin)
    return JobTarget(
        key=key,
        owner=owner_reference(observed.resource, observed.meta),
        uid=observed.meta.uid,
        host=service_name(key, observed.layout),
        discovery_host=f"{observed.layout.discovery_service}.{key.namespace}.svc",
        image=observed.snapshots.image,
        access=credentials if tls.secured else None,
        pod_template=job_pod_template(observed.hub),
        settings=observed.hub.jobs,
        lineage=_lineage_options(observed),
    )


def _lineage_options(observed: Observation) -> dict[str, object]:
    volumes = [json.dumps(volume) for volume in grown_volumes(observed).items()]
    return {
        **lineage_options(observed.meta.annotations, with_carried_out(restored_ancestry(observed), observed.meta)),
        "volume": volumes,
        "cluster-id": observed.current_uuid or None,
    }


def job_pod_template(hub: ElasticsearchClusterSpec) -> Mapping[str, object]:
    """Return the pod settings of the first node set that has any for a Job to inherit."""
    return inherited_pod_template(hub, next((s for s in hub.node_sets if _is_customized(s)), hub.node_sets[0]))


def inherited_pod_template(hub: ElasticsearchClusterSpec, node_set: NodeSet) -> Mapping[str, object]:
    """Return the pod settings of a node set, including those that the spec has for all nodes."""
    template = with_container_user(node_set.pod_template, CONTAINER)
    spec = as_mapping(template.get("spec"))
    own = spec.get("imagePullSecrets")
    pull_secrets = [*({"name": name} for name in hub.image_pull_secrets), *(own if isinstance(own, list) else ())]
    return {
        **template,
        "spec": {"serviceAccountName": hub.service_account_name, **spec, "imagePullSecrets": pull_secrets},
    }


def node_user(hub: ElasticsearchClusterSpec, node_set: NodeSet) -> dict[str, object]:
    """Return the user and group that the nodes request, for containers of a Job that run their image."""
    default = {"spec": {"securityContext": {"runAsUser": RUN_AS_USER, "runAsGroup": RUN_AS_GROUP}}}
    spec = merge_pod_template(default, inherited_patch(inherited_pod_template(hub, node_set)))["spec"]
    return {k: v for k, v in as_mapping(spec.get("securityContext")).items() if k in ("runAsUser", "runAsGroup")}


def with_node_user(template: Mapping[str, object], destination: Destination) -> Mapping[str, object]:
    """If the destination is a PVC, make a Job with this template run as the nodes do, so that both can write to it."""
    spec = as_mapping(template.get("spec"))
    security = {"runAsUser": RUN_AS_USER, "runAsGroup": RUN_AS_GROUP, "fsGroup": RUN_AS_GROUP}
    if not destination.volume or spec.get("securityContext", {}) is None:
        return template
    return {**template, "spec": {**spec, "securityContext": {**security, **as_mapping(spec.get("securityContext"))}}}


def _is_customized(node_set: NodeSet) -> bool:
    """Whether a node set has settings that a Job inherits, other than the defaults for assigned UIDs."""
    return inherited_patch(node_set.pod_template) not in (inherited_patch({}), inherited_patch(without_fixed_ids({})))


def _is_legacy(key: Key) -> bool:
    return key.kind == enterprises_v1.KIND.key
