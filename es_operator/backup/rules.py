"""Takes the snapshot that precedes an upgrade."""

from __future__ import annotations

from common.sdk.backups import PendingSnapshot, default_destination, job_name, require_snapshot
from common.sdk.classes import edit_id
from es_operator.api.versions import Version
from es_operator.backup.objects import snapshot_job
from es_operator.cluster.observation import Observation
from es_operator.restore.initial_observation import is_closed


def pre_upgrade_snapshot(observed: Observation, desired: Version) -> PendingSnapshot | None:
    """Return the snapshot that an upgrade has to wait for; None if it was taken or there is no destination.

    A node that has started on a newer version cannot be downgraded. The Job is named after the version and
    the edit, so each upgrade request gets a new snapshot. The caller applies the result's `job`. Source:
    Elasticsearch, "Upgrade Elasticsearch".
    """
    if default_destination(observed.hub.snapshots) is None or is_closed(observed):
        return None
    return require_snapshot(
        observed.snapshots,
        observed.now,
        lambda attempt: pre_upgrade_job_name(observed, desired, attempt),
        lambda name: snapshot_job(observed, name),
    )


def pre_upgrade_job_name(observed: Observation, desired: Version, attempt: int) -> str:
    """Return the name of the Job for an attempt, counted from 1."""
    before = f"{observed.key.name}-before-{desired.major}-{desired.minor}-{desired.patch}"
    return job_name(before, f"{edit_id(observed.meta)}-{attempt}")
