"""What is observed of a replicated cluster, and the steps that its application's rules can take. Pure."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Generic

from msgspec import Struct
from typing_extensions import TypeVar

from common.certificates.observation import ObservedCertificates
from common.control.key import Key
from common.control.outcome import proceed, wait
from common.control.plan import Call, Delete, Plan
from common.kube.objects import ObjectMeta
from common.kube.resource import POD
from common.operations.settings import Operations
from common.replicated.api import ClusterSpec, SnapshotInfo
from common.resources.kind import CustomResource
from common.snapshot.observation import ObservedJob, ObservedSnapshots
from common.snapshot.result import BaseResult
from common.workload.pvc import ObservedPVC

SpecT = TypeVar("SpecT", bound=ClusterSpec, covariant=True, default=ClusterSpec)
AppSpecT = TypeVar("AppSpecT", bound=ClusterSpec, default=Any)
FactsT = TypeVar("FactsT", default=Any)

BOOTSTRAP, RESTORED, REMOVED_PVC = "BOOTSTRAP", "RESTORED", "REMOVED_PVC"
"""The core's keys in the state: the pod that may create empty data, the snapshot that filled the first volume, and
the UID of the last removed member's PVC."""


class Member(Struct, Generic[FactsT], frozen=True, kw_only=True):
    """One ordinal of the StatefulSet."""

    name: str
    """The name of its pod."""
    pod: ObjectMeta | None = None
    ready: bool = False
    """Whether its pod is Ready and not terminating."""
    pvc: ObservedPVC | None = None
    facts: FactsT | None = None
    """What the application's probe returned; None if the member did not answer."""
    problem: str = ""
    """Why it is not healthy, as the end of a sentence that starts with its name; empty if it is healthy."""

    @property
    def losing_volume(self) -> bool:
        """Whether its PVC is being deleted, so that a restart would delete its data."""
        return self.pvc is not None and self.pvc.terminating


class Workload(Struct, frozen=True, kw_only=True):
    """The StatefulSet."""

    metadata: ObjectMeta
    replicas: int
    is_observed: bool = True
    """Whether the StatefulSet controller has seen its latest template."""


class JobResult(BaseResult, frozen=True, kw_only=True):
    """The termination message of a snapshot or restore Job."""

    bucket: str = ""
    taken: SnapshotInfo | None = None
    warning: str = ""
    newest: tuple[SnapshotInfo, ...] = ()


class ClusterObservation(Struct, Generic[SpecT, FactsT], frozen=True, kw_only=True):
    """One cluster, generic in its spec and in what its probe returns."""

    resource: CustomResource[SpecT]
    now: float
    """Seconds since the epoch."""
    members: tuple[Member[FactsT], ...] = ()
    """By ordinal. While the cluster is being scaled, their number differs from `spec.size`."""
    state: Mapping[str, str] = {}
    """What `record` has stored."""
    state_version: str = ""
    removed: tuple[Member[FactsT], ...] = ()
    """The ordinals beyond the StatefulSet's that still have a pod or a PVC."""
    workload: Workload | None = None
    certificates: ObservedCertificates = ObservedCertificates()
    operations: Operations = Operations()
    snapshots: ObservedSnapshots[SnapshotInfo] = ObservedSnapshots()
    restore: ObservedJob[JobResult] | None = None
    fixed_classes: frozenset[str] = frozenset()
    """The StorageClasses of its PVCs that are known not to allow expansion."""

    @property
    def spec(self) -> SpecT:
        """The spec in effect."""
        return self.resource.spec

    @property
    def key(self) -> Key:
        """The kind, namespace and name of the resource."""
        return Key(self.resource.kind.key, self.resource.metadata.namespace, self.resource.metadata.name)

    @property
    def blocker(self) -> str:
        """Why no member may be stopped now; empty if all are healthy."""
        problems = ((m.name, m.problem or "has a PVC that is being deleted" * m.losing_volume) for m in self.members)
        return next((f"{name} {problem}" for name, problem in problems if problem), "")

    def member(self, name: str) -> Member[FactsT]:
        """Return the member with this pod name, or one without facts if there is none."""
        return next((m for m in self.members if m.name == name), Member(name=name, problem="does not exist"))


class RecordState(Call, frozen=True):
    """Change keys of the state ConfigMap, unless it has changed since it was observed."""

    values: Mapping[str, str]
    resource_version: str


def record(observed: ClusterObservation[SpecT, FactsT], reason: str, message: str, **values: str) -> Plan:
    """Store values in `observed.state`. Containers that start afterwards also get them as environment variables."""
    return proceed(reason, message, RecordState(values, observed.state_version))


def restart(member: Member[FactsT], reason: str, message: str) -> Plan:
    """Delete a member's pod, which the StatefulSet recreates. Wait if it is stopping, or would lose its data."""
    if member.losing_volume:
        return wait("RestartWouldLoseData", f"Not restarting {member.name}: its PVC is being deleted")
    if member.pod is None or member.pod.deletion_timestamp:
        return wait(reason, message)
    return proceed(reason, message, delete_pod(member.pod))


def delete_pod(pod: ObjectMeta) -> Delete:
    """Delete this pod, and not a replacement of the same name."""
    return Delete(POD.api_version, POD.kind, pod.namespace, pod.name, pod.uid)
