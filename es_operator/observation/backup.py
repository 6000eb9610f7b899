"""The observed snapshots of a cluster, and the inputs and result of a snapshot Job."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from msgspec import Struct

from common.control.key import Key
from common.snapshot import observation
from common.snapshot.api import Destination, Retention
from common.snapshot.result import BaseResult
from es_operator.api.snapshots import SnapshotSummary

SnapshotRun = observation.ObservedRun[SnapshotSummary]
BackupObservation = observation.ObservedSnapshots[SnapshotSummary]
USER_MOUNT, TRUST_MOUNT = "user", "trust"
"""Folders of the Secrets."""


class Repository(Struct, frozen=True, kw_only=True):
    """One bucket and path, under the name that Elasticsearch knows it by."""

    name: str
    base_path: str
    destination: Destination


class JobCredentials(Struct, frozen=True):
    """Names of the Secrets that it takes."""

    user: str
    http_certificate: str
    """With the certificate that nodes show to clients."""


class JobTarget(Struct, frozen=True, kw_only=True):
    """Whose snapshot it is, how the cluster is reached, and what its pods need to run."""

    key: Key
    owner: Mapping[str, Any]
    """Owner reference: what the Job goes with."""
    uid: str
    """Stands for the cluster in the bucket."""
    host: str
    """The Service for clients."""
    image: str
    access: JobCredentials | None = None
    """None where it speaks plain text."""
    pod_template: Mapping[str, Any] = {}
    """The nodes': the Job's pods tolerate and pull what they do."""


class SnapshotJobSpec(Struct, frozen=True, kw_only=True):
    """What one run, or each run of a schedule, is to do."""

    repository: Repository
    client: str = ""
    """Name of the S3 client in the nodes' keystore."""
    indices: Sequence[str] = ()
    schedule: str = ""
    """Name of the schedule; empty for a single one."""
    on_demand: str = ""
    """Name of the resource by hand."""
    retention: Retention = Retention()
    verification: str = ""
    """What is tried, where no snapshot is to be taken."""


class SnapshotEntry(Struct, frozen=True, array_like=True):
    """A snapshot in as few bytes as can be."""

    name: str
    time: str
    indices: int
    size: int
    version: str


class SnapshotResult(BaseResult, frozen=True, kw_only=True):
    """One run."""

    bucket: str = ""
    repository: str = ""
    taken: SnapshotEntry | None = None
    """None where only the repository was to be looked after."""
    deleted: int = 0
    """Snapshots that retention took away."""
    warning: str = ""
    """What went wrong after the snapshot was safe."""
    newest: tuple[SnapshotEntry, ...] = ()
    """Good ones of the same schedule, newest first, as many as have room."""
