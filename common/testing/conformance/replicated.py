"""The conformance adapter of any ReplicatedApplication."""

from __future__ import annotations

from abc import abstractmethod
from collections.abc import Collection, Iterable, Mapping
from dataclasses import replace
from typing import Any

import msgspec

from common.cli.registered.application import adapt
from common.control.admission import OperationType
from common.control.plan import Call
from common.features.backups.formats import listing, report
from common.features.backups.lineage.graph import Lineage
from common.features.backups.lineage.model import encode_ancestry
from common.json_types import JsonDict
from common.replicated.api import SnapshotInfo
from common.replicated.application import Connection, ReplicatedApplication
from common.replicated.jobs import STARTUP_TIMEOUT_SECONDS
from common.replicated.observation import BOOTSTRAP, JobResult
from common.replicated.volumes import restored_bytes
from common.testing.conformance.adapter import ConformanceAdapter
from common.testing.conformance.bucket import FakeCatalog, job_option
from common.testing.conformance.copy_actions import copy_actions
from common.testing.conformance.rehearsal_actions import rehearsal_actions
from common.testing.conformance.user import User, UserAction
from common.testing.kubernetes.api import NAMESPACE
from common.testing.kubernetes.cluster import FakeKubernetes
from common.testing.kubernetes.documents import merged, name_of
from common.testing.kubernetes.pods import FakePod, ProcessExit, Program
from common.testing.kubernetes.volumes import Volume
from common.testing.kubernetes.workloads import POD_NAME
from common.text import timestamp
from common.workload.names import INSTANCE_LABEL

TRANSFER_SECONDS = 20.0
RETRY_SECONDS = 10.0
SEARCH_SECONDS = 2.0
_BUCKET = "backups"
_ARCHIVE = "archive/snapshot"
_ARCHIVED = frozenset({-1, -2})


class ReplicatedAdapter(ConformanceAdapter):
    """Models members that copy the data of the one that the Service selects. Each volume holds a set of values.

    Set `app` and `versions`, and implement `facts`, and `call` if the application has calls.
    """

    app: ReplicatedApplication
    spec: Mapping[str, Any] = {}
    """Further fields of the manifest's spec."""

    def __init__(self, kubernetes: FakeKubernetes) -> None:
        super().__init__(kubernetes)
        modeled = replace(self.app, probe=self._probe, act=self._act)
        if modeled.rehearsals is not None and modeled.rehearsals.fingerprint is not None:
            modeled = replace(modeled, rehearsals=replace(modeled.rehearsals, fingerprint=self._fingerprint))
        self.application = adapt(modeled.name, modeled.package, modeled)
        if "cpu" in self.app.resizable:
            self.fields = {"cpu": ("spec", "resources", "requests", "cpu"), **self.fields}
        self.bucket = {_ARCHIVE: _ARCHIVED}
        """The values in each snapshot, by key."""
        self._copies: list[str] = []
        self._catalog = FakeCatalog()
        self._restored: dict[Volume, str] = {}

    @abstractmethod
    def facts(self, pod: FakePod) -> object:
        """Return what the application's probe would, for a running member that has data."""

    def call(self, call: Call, members: Mapping[str, FakePod]) -> None:
        """Do what the application's `act` would, given the running members by name."""
        raise TypeError(f"The adapter does not model the call {type(call).__name__}")

    def accepts_writes(self, pod: FakePod) -> bool:
        """Whether a ready member that the Service selects is writable."""
        return True

    def serving(self, cluster: str) -> FakePod | None:
        """Return the member that the clients of a cluster reach."""
        return next(iter(self.kubernetes.endpoints(cluster)), None)

    def source_of(self, pod: FakePod) -> FakePod | None:
        """Return the member from which a running one replicates."""
        if self.app.leader is not None:
            return self.serving(pod.labels[INSTANCE_LABEL])
        return max(
            self.kubernetes.endpoints(pod.labels[INSTANCE_LABEL]), key=lambda peer: len(peer.volume.data), default=None
        )

    def manifest(self) -> JsonDict:
        """Return a cluster of three members."""
        resource = self.app.kind.resource
        spec = self._spec()
        if self.app.backups is not None:
            spec["snapshots"] = [{"name": "regular", "schedule": self.schedule, "destination": {"bucket": _BUCKET}}]
        return {"apiVersion": resource.api_version, "kind": resource.kind, "metadata": {"name": "db"}, "spec": spec}

    def _spec(self) -> JsonDict:
        return dict(merged({"size": 3, "version": self.versions[0], "storage": {"size": "1Gi"}}, dict(self.spec)))

    def actions(self) -> dict[str, UserAction | str]:
        """Return the standard actions. A restore creates a second cluster."""
        if self.app.backups is None:
            return super().actions() | dict.fromkeys(("snapshot", "restore"), "The application has no backups")
        actions = super().actions() | {"restore": UserAction(self._request_restore, unmet=self._unrestored)}
        actions |= copy_actions(self)
        return actions if self.app.rehearsals is None else {**actions, **rehearsal_actions(self)}

    def copy_source(self, snapshot: str) -> JsonDict:
        """Return the cluster's prefix, because a restore of the SDK names no snapshot resource."""
        return {"destination": {"bucket": _BUCKET, "prefix": f"{NAMESPACE}/{self.user.name}"}}

    def _request_restore(self, user: User) -> None:
        name = user.unique("copy")
        self._copies.append(name)
        source = {"destination": {"bucket": _BUCKET, "prefix": "archive"}, "key": _ARCHIVE}
        template = {**self._spec(), "size": 1}
        user.run(self.application.restore, {"clusterName": name, "source": source, "template": template})

    def _unrestored(self, user: User) -> str:
        for name in self._copies:
            pod = self.serving(name)
            if pod is None or pod.volume.data != _ARCHIVED:
                return f"{name} does not serve the data of the snapshot"
        return ""

    def retains(self, pvc: JsonDict) -> bool:
        """Only a move replaces the volume of a member that stays."""
        if self.user.requested(OperationType.VOLUME_MOVE):
            return False
        smallest = self.sizes.index(self._spec()["size"]) - len(self.user.requested(OperationType.SCALE_DOWN))
        return super().retains(pvc) or int(name_of(pvc).rpartition("-")[2]) < self.sizes[max(smallest, 0)]

    def start(self, pod: FakePod) -> None:
        """Only the member that BOOTSTRAP names creates empty data. The others wait for a copy."""
        if pod.volume.data is None and pod.env.get(BOOTSTRAP) == pod.name:
            pod.volume.data = frozenset()
        self._replicate(pod)

    def is_ready(self, pod: FakePod) -> bool:
        """A member is ready once it has data."""
        return pod.volume.data is not None

    def tick(self) -> None:
        """Replicate."""
        for _, pod in sorted(self.kubernetes.pods.items()):
            if pod.running and POD_NAME in pod.labels:
                self._replicate(pod)

    def _replicate(self, pod: FakePod) -> None:
        if (source := self.source_of(pod)) is not None:
            pod.volume.data = source.volume.data | (pod.volume.data or frozenset())

    def write(self, value: int) -> bool:
        """Write through the Service. The running members have the value before it is acknowledged."""
        pod = self.serving(self.user.name)
        if pod is None or not self.accepts_writes(pod):
            return False
        pod.volume.data |= {value}
        self.tick()
        return True

    def read(self) -> Collection[int] | None:
        """Read through the Service."""
        return self.read_copy(self.user.name)

    def read_copy(self, cluster: str) -> Collection[int] | None:
        """Read through the Service of any cluster."""
        pod = self.serving(cluster)
        return None if pod is None else frozenset(pod.volume.data)

    def stored_snapshots(self) -> Iterable[Collection[int]]:
        """Return what the snapshot Jobs have stored."""
        return (values for key, values in self.bucket.items() if key != _ARCHIVE)

    def run_job(self, pod: FakePod) -> Program:
        """Take or load a snapshot, or search for earlier ones."""
        if pod.container["name"] == listing.PROGRAM:
            return self._search(pod)
        if pod.container["name"] == report.PROGRAM:
            return self._keep_backups()
        return self._restore(pod) if pod.container["name"] == "restore" else self._snapshot(pod)

    def _search(self, pod: FakePod) -> Program:
        yield SEARCH_SECONDS
        return self._catalog.search(pod, list(self.bucket))

    def _keep_backups(self) -> Program:
        yield SEARCH_SECONDS
        return "{}"

    def _snapshot_source(self, job: FakePod) -> FakePod | None:
        name = job.option("host").partition(".")[0]
        if name == job.labels[INSTANCE_LABEL]:
            return self.serving(name)
        member = self.kubernetes.pods.get(name)
        return member if member is not None and member.running and member.volume.data is not None else None

    def _snapshot(self, pod: FakePod) -> Program:
        deadline = self.kubernetes.now + STARTUP_TIMEOUT_SECONDS
        while (member := self._snapshot_source(pod)) is None:
            if self.kubernetes.now >= deadline:
                raise ProcessExit(_encoded(JobResult(reason="BackupFailed", message="No member answers")))
            yield RETRY_SECONDS
        values = frozenset(member.volume.data)
        yield TRANSFER_SECONDS
        if not member.running:
            raise ProcessExit(_encoded(JobResult(reason="BackupFailed", message=f"{member.name} has stopped")))
        key = f"{pod.option('prefix')}/{pod.name}"
        self.bucket[key] = values
        self._catalog.add(key, pod, self.kubernetes.now)
        return self._result(key, pod.option("schedule"))

    def _restore(self, pod: FakePod) -> Program:
        yield TRANSFER_SECONDS
        if pod.volume in self._restored:
            return self._restored[pod.volume]
        keys = [key for key in self.bucket if key.startswith(pod.option("key") or f"{pod.option('prefix')}/")]
        if not keys or pod.volume.data is not None:
            reason = "VolumeNotEmpty" if keys else "SnapshotMissing"
            raise ProcessExit(_encoded(JobResult(reason=reason, message="Nothing was restored")), code=2)
        snapshot = self._catalog.describe(keys[-1])
        size = int(job_option(pod, "volume-bytes") or 0)
        needed = restored_bytes(size, int(job_option(pod, "max-volume-bytes") or 0), snapshot)
        if needed > size:
            return _encoded(JobResult(volume_bytes=needed))
        lineage = Lineage(self._catalog.inventory(snapshot.prefix, keys))
        derived = lineage.ancestry_from(snapshot, timestamp(self.kubernetes.now))
        ancestry = job_option(pod, "ancestry") or encode_ancestry(derived) or ""
        taken = SnapshotInfo(key=snapshot.key, time=snapshot.time, size=1)
        pod.volume.data = self.bucket[snapshot.key]
        self._restored[pod.volume] = _encoded(JobResult(bucket=_BUCKET, taken=taken, ancestry=ancestry))
        return self._restored[pod.volume]

    def _result(self, key: str, schedule: str) -> str:
        taken = SnapshotInfo(key=key, schedule=schedule, time=timestamp(self.kubernetes.now), size=1)
        return _encoded(JobResult(bucket=_BUCKET, taken=taken, newest=(taken,)))

    def _reach(self, connection: Connection) -> FakePod:
        pod = self.kubernetes.pod_at(connection.address)
        if pod is None or pod.volume.data is None:
            raise ConnectionRefusedError("connection refused")
        return pod

    async def _probe(self, connection: Connection) -> object:
        return self.facts(self._reach(connection))

    async def _fingerprint(self, connection: Connection) -> str:
        return f"{len(self._reach(connection).volume.data)} values"

    async def _act(self, call: Call, connections: Mapping[str, Connection]) -> None:
        pods = (self.kubernetes.pod_at(connection.address) for connection in connections.values())
        self.call(call, {pod.name: pod for pod in pods if pod is not None})


def _encoded(result: JobResult) -> str:
    return msgspec.json.encode(result).decode()
