"""Builds the Jobs and CronJobs that take snapshots, and names their repositories."""

from __future__ import annotations

import hashlib
from collections.abc import Iterable, Mapping
from typing import Any

from common.certificates.secret_keys import CA_BUNDLE, CERTIFICATE
from common.control.key import Key
from common.kube.objects import ObjectMeta
from common.snapshot.api import Destination
from common.snapshot.jobs import (
    SECRETS_DIRECTORY,
    JobTemplate,
    Manifest,
    SecretMount,
    build_cron_job,
    build_job,
    cron_job_name,
    job_name,
)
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
"""The label that keeps these pods out of the Services and the count of nodes."""
VERIFICATION_LABEL = "triad.dev/trial"
"""Label: a run that takes no snapshot and finds out whether one could be taken."""
JOB_DEADLINE_SECONDS = 86400.0
"""After which a run is ended. The first snapshot of some terabytes takes hours."""
S3_CREDENTIALS_DIRECTORY = f"{SECRETS_DIRECTORY}/s3"


def repository_for(key: Key, uid: str, destination: Destination) -> Repository:
    """Where a cluster's own snapshots go: by its UID, so that a cluster made anew never writes over a former one's.

    Two clusters that write to one path destroy each other's snapshots. Users of 2017 know the repository by the
    bucket's name, with everything at its top.
    Source: Elasticsearch, "Register a snapshot repository": only one cluster should have write access.
    """
    if key.kind == enterprises_v1.KIND.key:
        return Repository(
            name=destination.bucket, base_path=_base_path(destination.prefix or ""), destination=destination
        )
    path = _base_path(destination.prefix or f"{key.namespace}/{key.name}/{uid}")
    return Repository(
        name=f"{destination.bucket}-{_location_digest(destination, path)}", base_path=path, destination=destination
    )


def _base_path(prefix: str) -> str:
    """Elasticsearch takes no slash at either end."""
    return prefix.strip("/")


def _location_digest(destination: Destination, path: str) -> str:
    parts = (destination.endpoint or "", destination.region or "", path)
    return hashlib.sha256("\0".join(parts).encode()).hexdigest()[:8]


def job_credentials(layout: Layout) -> JobCredentials:
    """Of a cluster that encrypts."""
    return JobCredentials(layout.secrets.operator_user, layout.secrets.http)


def credential_mounts(access: JobCredentials | None) -> dict[str, SecretMount]:
    """What the Job's pod needs of them; never the nodes' key."""
    if access is None:
        return {}
    return {
        USER_MOUNT: SecretMount(access.user),
        TRUST_MOUNT: SecretMount(access.http_certificate, (CA_BUNDLE, CERTIFICATE)),
    }


def snapshot_task(target: JobTarget, job_spec: SnapshotJobSpec) -> JobTemplate:
    """One run."""
    secret = job_spec.repository.destination.secret_name
    return JobTemplate(
        program="snapshot",
        namespace=target.key.namespace,
        labels=_job_labels(target.key, job_spec),
        owner=target.owner,
        image=target.image,
        arguments=["es_operator", "snapshot", *snapshot_arguments(target, job_spec)],
        secrets=({"s3": SecretMount(secret)} if secret else {}) | credential_mounts(target.access),
        longest=JOB_DEADLINE_SECONDS,
        pod_template=target.pod_template,
    )


def _job_labels(key: Key, job_spec: SnapshotJobSpec) -> dict[str, str]:
    """By these the result finds its way back to who asked."""
    more = {
        SCHEDULE_LABEL: job_spec.schedule,
        ON_DEMAND_LABEL: job_spec.on_demand,
        VERIFICATION_LABEL: job_spec.verification,
    }
    return names.labels(OPERATOR, SNAPSHOT_APPLICATION, key.kind, key.name) | {
        name: text for name, text in more.items() if text
    }


def snapshot_arguments(target: JobTarget, job_spec: SnapshotJobSpec) -> list[str]:
    """The program's options; jobs/backup.py reads them. Secrets are files: never here, where everybody may see them."""
    to = job_spec.repository.destination
    given: list[tuple[str, str | int | None]] = [
        ("--host", target.host),
        *bucket_arguments(to),
        ("--repository", job_spec.repository.name),
        ("--base-path", job_spec.repository.base_path or None),
        ("--client", job_spec.client or None),
        ("--style", "2017" if target.key.kind == enterprises_v1.KIND.key else None),
        *(("--index", pattern) for pattern in job_spec.indices),
        ("--owner-uid", target.uid),
        ("--owner", f"{target.key.namespace}/{target.key.name}"),
        ("--schedule", job_spec.schedule or None),
        ("--label", job_spec.on_demand or None),
        ("--keep", job_spec.retention.count),
        ("--max-age", job_spec.retention.oldest),
    ]
    flags = [
        f for f, given_ in (("--path-style", to.path_style), ("--only-repository", job_spec.verification)) if given_
    ]
    return [f"{option}={value}" for option, value in given if value is not None] + flags


def bucket_arguments(destination: Destination) -> list[tuple[str, str | None]]:
    """The options of a bucket."""
    return [
        ("--bucket", destination.bucket),
        ("--s3-endpoint", destination.endpoint),
        ("--region", destination.region),
        ("--credentials", S3_CREDENTIALS_DIRECTORY if destination.secret_name else None),
    ]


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
    parts = (place.name, place.base_path, client, to.endpoint or "", to.region or "", str(to.path_style))
    digest = hashlib.sha256("\0".join(parts).encode()).hexdigest()[:8]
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


def default_destination(schedules: Iterable[IndexSchedule]) -> Destination | None:
    """Where a snapshot goes of which nothing else is said."""
    return next((s.destination for s in schedules), None)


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
        access=job_credentials(layout) if secured else None,
        pod_template=next((s.pod_template for s in hub.node_sets if s.pod_template), {}),
    )


def _is_legacy(key: Key) -> bool:
    return key.kind == enterprises_v1.KIND.key
