"""The observed snapshots of a cluster, and the inputs and result of a snapshot Job."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from msgspec import Struct

from common.sdk import BaseSnapshotResult, Destination, JobSettings, Key, ObservedSnapshots, Retention
from es_operator.api.snapshots import SnapshotSummary

BackupObservation = ObservedSnapshots[SnapshotSummary]
# The directories in which a Job mounts the Secrets.
USER_MOUNT = "user"
TRUST_MOUNT = "trust"
ADMIN_MOUNT = "admin"


class Repository(Struct, frozen=True, kw_only=True):
    """A bucket and path, and the name under which Elasticsearch registers them."""

    name: str
    base_path: str
    destination: Destination


class JobCredentials(Struct, frozen=True):
    """The names of the Secrets that a Job needs to connect to a cluster with TLS."""

    user: str
    http_certificate: str
    """Empty for plain HTTP."""
    admin_certificate: str = ""
    """Only OpenSearch has one, and only the restore of a new cluster gets it."""


class JobTarget(Struct, frozen=True, kw_only=True):
    """The cluster that a Job connects to, and what its pods need to run."""

    key: Key
    owner: Mapping[str, object]
    """The Job's owner reference."""
    uid: str
    """The resource UID, which identifies the cluster in the bucket."""
    host: str
    image: str
    access: JobCredentials | None = None
    """None for a cluster without TLS."""
    pod_template: Mapping[str, object] = {}
    """The nodes' pod template, from which the Job inherits its user, identity and placement."""
    settings: JobSettings = JobSettings()
    discovery_host: str = ""
    """That Service is headless, so it leads to the HTTP port of the masters while the cluster is closed to clients."""
    lineage: Mapping[str, object] = {}
    """The options that tell a snapshot Job which data to expect, where it came from, and how large its volumes are."""


class SnapshotJobSpec(Struct, frozen=True, kw_only=True):
    """The parameters of one snapshot run, or of every run of a schedule."""

    repository: Repository
    client: str = ""
    """The S3 client in the nodes' keystore."""
    indices: Sequence[str] = ()
    schedule: str = ""
    """Empty for an on-demand snapshot."""
    on_demand: str = ""
    """The name of the on-demand snapshot."""
    retention: Retention = Retention()
    verification: str = ""
    """If set, the Job only verifies the repository; the value is a digest of its settings."""


class SnapshotEntry(Struct, frozen=True, array_like=True):
    """A snapshot summary, compact enough for a termination message."""

    name: str
    time: str
    indices: int
    size: int
    version: str
    partial: bool = False


class SnapshotResult(BaseSnapshotResult[SnapshotEntry], frozen=True, kw_only=True):
    """The result of one snapshot run, or of a Job that only verified the repository."""

    repository: str = ""
