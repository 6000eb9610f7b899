"""What the snapshot commands work on, and what each application's `cli.backup` module provides."""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

import msgspec

from common.cli.api import Api, Object
from common.cli.features.application import Application, ClusterKind
from common.cli.features.cluster import Cluster
from common.features.backups.api import CopySchedule, Destination
from common.features.backups.formats.listing import RecoveryPoint, StoredSnapshot
from common.features.backups.job_settings import JobSettings
from common.features.backups.one_time.restore import without_nulls
from common.features.backups.workloads.arguments import key_prefix
from common.features.copies.spec import nested_mapping
from common.features.copies.template import detach_volumes
from common.manifests.document import Document
from common.resources.kind import CustomResource, Kind

Row = tuple[str, str]
"""A label and its text in the summary of a restore."""


@dataclass(frozen=True)
class Subject:
    """The cluster whose snapshots a command is about. It need not exist."""

    application: Application
    kind: ClusterKind
    namespace: str
    name: str
    live: Cluster | None = None
    resource: CustomResource | None = None
    """The live resource with the spec in effect, or else its manifest."""
    documents: Sequence[Document] = ()
    """The manifests of -f."""

    @property
    def feature(self) -> Backup:
        """The application's specifics."""
        feature: Backup = self.application.feature("backup").BACKUP
        return feature

    @property
    def uid(self) -> str:
        """The UID of the live resource, if there is one."""
        return str(self.live.object["metadata"]["uid"]) if self.live else ""

    @property
    def argument(self) -> str:
        """How a suggested command names it."""
        return f"-n {self.namespace} {self}"

    def __str__(self) -> str:
        return f"{self.kind.names[0]}/{self.name}"


@dataclass(frozen=True)
class Place:
    """A destination of a cluster's snapshots, and where it is configured."""

    destination: Destination
    origin: str
    """Such as `schedule hourly`."""
    schedule: str = ""
    resource_name: str = ""
    """The snapshot resource that has it, if any."""
    jobs: JobSettings = field(default_factory=JobSettings)
    """For Prometheus, whose snapshot resource has the Job settings."""
    writable: bool = True
    """False if the prefix is the key of a legacy EtcdBackup."""
    created: str = ""
    """When its resource was created, unless that is only a manifest."""
    continuous: bool = False
    """Whether its schedule also streams every revision."""
    copy: CopySchedule | None = None
    former: bool = False
    """Whether only the status names it, because its schedule has moved, was renamed or is gone."""
    end_time: str = ""
    """When such a location stopped getting backups; empty if it still does."""
    needs_flag: bool = False
    """Whether it is read only if --schedule names it, because only the storage has said which server it is on."""


@dataclass(frozen=True)
class JobPod:
    """What the pod of a cluster's snapshot Job has, apart from its command."""

    labels: Mapping[str, str]
    inherited: Mapping[str, Any]
    settings: JobSettings


@dataclass(frozen=True)
class RestoreRequest:
    """A restore whose snapshot is resolved."""

    subject: Subject
    place: Place
    snapshots: Sequence[StoredSnapshot]
    """Only a Prometheus has several: one for each shard, and then the older ones that fill their gaps."""
    target: str
    template: Object | None
    """The spec of the cluster to create; None to restore in place."""
    options: Object
    """The application's own fields of the restore resource."""
    now: float
    point: RecoveryPoint | None = None
    """For a point-in-time restore, the revision that is reached from the snapshot."""


def destination_fields(destination: Destination, **changes: str) -> Object:
    """Return a destination as it is written in a manifest."""
    fields: Object = without_nulls(msgspec.to_builtins(destination))
    return fields | changes


class Backup(ABC):
    """`<operator>.cli.backup.BACKUP`. The defaults suit a cluster whose spec has its schedules in `snapshots`."""

    CLUSTER_KINDS: Sequence[Kind]
    """The kinds that have snapshots. A restore creates the first."""
    SNAPSHOT_KIND: Kind
    APPLICATION: str
    """The application label of the cluster's pods and PVCs."""
    IN_PLACE = False
    """Whether a restore can write to an existing cluster."""
    SKIP_SAFETY_ANNOTATION = ""
    """The annotation that makes a restore skip its safety snapshot, if its spec has no field for that."""
    COPY_ISOLATION = "it takes no scheduled backups, and has no address outside the Kubernetes cluster"
    """What a copy does not do, for the summary of a restore."""

    def hub_spec(self, resource: CustomResource) -> Any:
        """Return the spec as that of the first kind. Raises Refused."""
        return resource.spec

    def detach(self, spec: Object) -> list[str]:
        """Remove from the original's spec, in place, what no other cluster can share. Return the paths."""
        return detach_volumes(nested_mapping(spec, "podTemplate", "spec"), "spec.podTemplate.spec")

    def own_places(self, api: Api, subject: Subject) -> list[Place]:
        """Return the destinations that are not in a resource of SNAPSHOT_KIND."""
        return [
            Place(
                one.destination,
                f"schedule {one.name}",
                one.name,
                continuous=getattr(one, "continuous", False),
                copy=one.copy,
            )
            for one in (self.hub_spec(subject.resource).snapshots if subject.resource else ())
        ]

    def prefix(self, subject: Subject, destination: Destination) -> str:
        """Return the key prefix under which the cluster's snapshots are."""
        return key_prefix(destination, subject.namespace, subject.name)

    @abstractmethod
    def job_pod(self, subject: Subject, place: Place, assigned_uids: bool) -> JobPod:
        """Return what the operator would give the pod of a snapshot Job."""

    def snapshot_fields(self, subject: Subject, place: Place) -> Object:
        """Return the application's own fields of a snapshot resource. Raises CommandError if it could not run."""
        return {}

    def restore_fields(self, request: RestoreRequest) -> Object:
        """Return the fields of the restore resource that select the snapshot. Raises CommandError."""
        (snapshot,) = request.snapshots
        destination = destination_fields(request.place.destination, prefix=snapshot.prefix)
        return {"source": {"destination": destination, "key": snapshot.key}}

    def restore_effects(self, api: Api, request: RestoreRequest) -> list[Row]:
        """Describe what the restore does."""
        return []

    def overwrites(self, api: Api, request: RestoreRequest) -> bool:
        """Whether a restore in place may replace any data."""
        return True
