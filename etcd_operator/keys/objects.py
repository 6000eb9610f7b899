"""Builds the Job that restores keys."""

from __future__ import annotations

from common.sdk import Destination, Key
from common.sdk.backups import JobTemplate, build_job, format_args, key_prefix, s3_mounts, with_container_user
from common.sdk.workload import standard_labels
from etcd_operator.api.v1_keys import KeyRestore
from etcd_operator.backup.objects import DEFAULT_TIMEOUT_SECONDS, SnapshotSource, client_mounts, client_options
from etcd_operator.restore.arguments import json_argument, query_args
from etcd_operator.restore.objects import (
    RESTORE_APPLICATION,
    RESTORE_ID_LABEL,
    RESTORE_NAME_LABEL,
    RESTORE_PART_LABEL,
    restore_job_name,
)
from etcd_operator.restore.observation import RestoreRequest, RestoreSource
from etcd_operator.workload.names import CONTAINER, OPERATOR, Manifest

PROGRAM = "restore-keys"
MAX_RETRIES = 6
"""Each attempt resumes the one before. Without a journal, it would bring back what clients have deleted since."""


def journal_key(cluster: Key, request: RestoreRequest, destination: Destination) -> str:
    """Return where a restore stores its changes. Like a safety snapshot, that is out of the reach of retention."""
    folder = f"{key_prefix(destination, cluster.namespace, cluster.name)}/before-restore-{request.id}"
    return f"{folder}/keys.jsonl.zst{'' if destination.client_encryption is None else '.age'}"


def key_restore_job(
    cluster: SnapshotSource, request: RestoreRequest, source: RestoreSource, keys: KeyRestore, journal: str
) -> Manifest:
    """Return the Job, which reaches the cluster as a snapshot Job does."""
    key = cluster.key
    labels = standard_labels(OPERATOR, RESTORE_APPLICATION, key.kind, key.name)
    labels |= {RESTORE_ID_LABEL: request.id, RESTORE_PART_LABEL: "keys", RESTORE_NAME_LABEL: request.resource_name}
    options = {
        "keys": json_argument(keys),
        "journal": journal or None,
        **client_options(cluster),
        "cluster-id": cluster.lineage.get("cluster-id"),
        "quota-bytes": cluster.lineage.get("quota-bytes"),
    }
    template = JobTemplate(
        program=PROGRAM,
        namespace=key.namespace,
        labels=labels,
        owner=cluster.owner,
        image=cluster.image,
        arguments=["etcd_operator", PROGRAM, *format_args(options), *query_args(source)],
        secrets=s3_mounts(source.destination) | client_mounts(cluster),
        longest=DEFAULT_TIMEOUT_SECONDS,
        pod_template=with_container_user(cluster.pod_template, CONTAINER),
        settings=cluster.settings,
        location=source.destination,
        scratch=True,
    )
    job = build_job(restore_job_name(key.name, "keys", request.id), template)
    return {**job, "spec": {**job["spec"], "backoffLimit": MAX_RETRIES if journal or keys.preview else 0}}
