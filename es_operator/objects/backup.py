"""Builds the Jobs and CronJobs that take snapshots, and names their repositories."""

from __future__ import annotations

import hashlib
from collections.abc import Mapping
from typing import Any

from common.certificates.secret_keys import CA_BUNDLE, CERTIFICATE
from common.control.key import Key
from common.kube.objects import ObjectMeta
from common.snapshot.api import Destination
from common.snapshot.arguments import bucket_options, default_destination, format_args, s3_mounts, without_empty
from common.snapshot.jobs import JobTemplate, Manifest, SecretMount, build_cron_job, build_job, cron_job_name, job_name
from common.snapshot.observation import ON_DEMAND_LABEL, SCHEDULE_LABEL
from common.workload import names
from common.workload.manifests import owner_reference
from es_operator.api import enterprises_v1
from es_operator.api.snapshots import IndexSchedule
from es_operator.api.v1 import ElasticsearchClusterSpec
from es_operator.objects.names import OPERATOR
from es_operator.observation.backup import (
    TRUST_MOUNT,
    USER_MOUNT,
    JobCredentials,
    JobTarget,
    Repository,
    SnapshotJobSpec,
)
from es_operator.observation.cluster import Observation
from es_operator.observation.layout import Layout

SNAPSHOT_APPLICATION = "elasticsearch-snapshot"
RESTORE_APPLICATION = "elasticsearch-restore"
"""The labels that keep these pods out of the Services and the count of nodes."""
VERIFICATION_LABEL = "triad.dev/trial"
"""Label: a run that takes no snapshot and finds out whether one could be taken."""
JOB_DEADLINE_SECONDS = 86400.0
"""After which a run is ended. The first snapshot of some terabytes takes hours."""


def repository_for(key: Key, uid: str, destination: Destination) -> Repository:
    """Where a cluster's own snapshots go: by its UID, so that a cluster made anew never writes over a former one's.

    Two clusters that write to one path destroy each other's snapshots. Users of 2017 know the repository by the
    bucket's name, with everything at its top.
    Source: Elasticsearch, "Register a snapshot repository": only one cluster should have write access.
    """
    legacy = _is_legacy(key)
    default = "" if legacy else f"{key.namespace}/{key.name}/{uid}"
    path = (destination.prefix or default).strip("/")  # Elasticsearch rejects a slash at either end
    name = (
        destination.bucket
        if legacy
        else f"{destination.bucket}-{_digest(destination.endpoint, destination.region, path)}"
    )
    return Repository(name=name, base_path=path, destination=destination)


def _digest(*parts: str | None) -> str:
    return hashlib.sha256("\0".join(part or "" for part in parts).encode()).hexdigest()[:8]


def job_template(
    target: JobTarget, program: str, options: Mapping[str, object], labels: Mapping[str, str], destination: Destination
) -> JobTemplate:
    """Return the template of a Job that connects to the cluster. It never mounts the nodes' private key."""
    key, secrets = target.key, s3_mounts(destination)
    if target.access is not None:
        secrets[USER_MOUNT] = SecretMount(target.access.user)
        secrets[TRUST_MOUNT] = SecretMount(target.access.http_certificate, (CA_BUNDLE, CERTIFICATE))
    application = SNAPSHOT_APPLICATION if program == "snapshot" else RESTORE_APPLICATION
    return JobTemplate(
        program=program,
        namespace=key.namespace,
        labels=names.labels(OPERATOR, application, key.kind, key.name) | without_empty(labels),
        owner=target.owner,
        image=target.image,
        arguments=["es_operator", program, *format_args({"host": target.host, **options})],
        secrets=secrets,
        longest=JOB_DEADLINE_SECONDS,
        pod_template=target.pod_template,
    )


def snapshot_task(target: JobTarget, job_spec: SnapshotJobSpec) -> JobTemplate:
    """Return the template of one snapshot run; jobs/backup.py reads its options."""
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
    }
    labels = {
        SCHEDULE_LABEL: job_spec.schedule,
        ON_DEMAND_LABEL: job_spec.on_demand,
        VERIFICATION_LABEL: job_spec.verification,
    }
    return job_template(target, "snapshot", options, labels, destination)


def snapshot_cron_job(observed: Observation, schedule: IndexSchedule, client: str) -> Manifest:
    """The CronJob of a schedule."""
    desired = snapshot_task(observed_job_target(observed), _scheduled_job_spec(observed, schedule, client))
    return build_cron_job(
        snapshot_cron_job_name(observed.key, schedule.name), desired, schedule.schedule, suspend=schedule.suspend
    )


def snapshot_cron_job_name(key: Key, schedule: str) -> str:
    """The CronJob's name; users of 2017 know theirs."""
    return f"elastic-{key.name}-snapshot"[:52] if _is_legacy(key) else cron_job_name(cron_job_prefix(key), schedule)


def cron_job_prefix(key: Key) -> str:
    """What the names of its CronJobs begin with: an etcd cluster of the same name may have schedules of the same."""
    return f"{key.name}-es"


def verification_job(observed: Observation, schedule: IndexSchedule, client: str) -> Manifest:
    """A Job that registers a schedule's repository and tries it from every node, long before the first snapshot is due.

    Named for all that decides the outcome: another bucket, or other keys, are another trial.
    """
    job_spec = _scheduled_job_spec(observed, schedule, client)
    place = job_spec.repository
    to = place.destination
    digest = _digest(place.name, place.base_path, client, to.endpoint, to.region, str(to.path_style))
    tried = SnapshotJobSpec(repository=place, client=client, schedule=schedule.name, verification=digest)
    return build_job(
        job_name(observed.key.name, f"repository-{digest}"), snapshot_task(observed_job_target(observed), tried)
    )


def snapshot_job(observed: Observation, name: str) -> Manifest | None:
    """A Job that takes one snapshot of this cluster now, under a name of the caller's.

    To be applied while `seen.snapshots.run(name)` is None, and never again: a Job cannot be changed. It goes to where
    the first schedule puts its own; None where there is none, or where its keys are not in the keystore yet.
    """
    place = default_destination(observed.hub.snapshots)
    client = (
        observed.keystore.client(place.secret_name) if place is not None and observed.keystore is not None else None
    )
    if place is None or client is None:
        return None
    repository = repository_for(observed.key, observed.meta.uid, place)
    return build_job(
        name,
        snapshot_task(
            observed_job_target(observed), SnapshotJobSpec(repository=repository, client=client, on_demand=name)
        ),
    )


def _scheduled_job_spec(observed: Observation, schedule: IndexSchedule, client: str) -> SnapshotJobSpec:
    return SnapshotJobSpec(
        repository=repository_for(observed.key, observed.meta.uid, schedule.destination),
        client=client,
        indices=schedule.indices,
        schedule=schedule.name,
        retention=schedule.retention,
    )


def observed_job_target(observed: Observation) -> JobTarget:
    """How the cluster is reached."""
    owner = owner_reference(observed.resource, observed.meta)
    secured = observed.tls.config.secured
    return job_target(
        observed.key, observed.meta, observed.hub, observed.layout, observed.snapshots.image, owner, secured=secured
    )


def job_target(
    key: Key,
    meta: ObjectMeta,
    hub: ElasticsearchClusterSpec,
    layout: Layout,
    image: str,
    owner: Mapping[str, Any],
    *,
    secured: bool,
) -> JobTarget:
    """The same, for those who have seen no more of it."""
    return JobTarget(
        key=key,
        owner=owner,
        uid=meta.uid,
        host=f"{layout.http_service}.{key.namespace}.svc",
        image=image,
        access=JobCredentials(layout.secrets.operator_user, layout.secrets.http) if secured else None,
        pod_template=next((s.pod_template for s in hub.node_sets if s.pod_template), {}),
    )


def _is_legacy(key: Key) -> bool:
    return key.kind == enterprises_v1.KIND.key
