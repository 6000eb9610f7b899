"""The part of `triad backup`, `backups` and `restore` that a replicated application needs."""

from __future__ import annotations

from common.cli.api import Api, Object
from common.cli.backup.model import JobPod, Place, RestoreRequest, Row, Subject
from common.cli.backup.places import destination_fields, schedule_places
from common.control.key import Key
from common.replicated import objects
from common.replicated.api import ClusterSpec
from common.replicated.application import ReplicatedApplication
from common.resources.kind import CustomResource
from common.snapshot.api import Destination
from common.snapshot.arguments import key_prefix


class ReplicatedBackup:
    """Implements the protocol `Backup`."""

    CLUSTER_FIELD = "clusterName"
    IN_PLACE = False
    NOT_COPIED = ("snapshots",)

    def __init__(self, app: ReplicatedApplication) -> None:
        self._app = app
        self.CLUSTER_KINDS, self.SNAPSHOT_KIND, self.APPLICATION = (app.kind,), app.run_kinds[0], app.kind.singular

    def hub_spec(self, resource: CustomResource[ClusterSpec]) -> ClusterSpec:
        """Return the spec."""
        return resource.spec

    def own_places(self, api: Api, subject: Subject) -> list[Place]:
        """Return the schedules."""
        return schedule_places(subject.resource.spec.snapshots if subject.resource else ())

    def prefix(self, subject: Subject, destination: Destination) -> str:
        """Return the key prefix of the cluster's snapshots."""
        return key_prefix(destination, subject.namespace, subject.name)

    def job_pod(self, subject: Subject, place: Place, assigned_uids: bool) -> JobPod:
        """Return what a snapshot Job inherits from the members."""
        spec = subject.resource.spec if subject.resource else ClusterSpec(version="")
        labels = objects.labels(self._app, Key(subject.kind.key, subject.namespace, subject.name), "snapshot")
        return JobPod(labels, objects.job_inheritance(self._app, spec.pod_template), spec.jobs)

    def snapshot_fields(self, subject: Subject, place: Place) -> Object:
        """Return no fields: its snapshots have only the common ones."""
        return {}

    def restore_fields(self, request: RestoreRequest) -> Object:
        """Select the snapshot that was shown."""
        (snapshot,) = request.snapshots
        destination = destination_fields(request.place.destination, prefix=snapshot.prefix)
        return {"source": {"destination": destination, "key": snapshot.key}}

    def restore_effects(self, api: Api, request: RestoreRequest) -> list[Row]:
        """Return none: a restore only creates a cluster."""
        return []
