"""What is observed of a replicated cluster, and the steps that its application's rules can take. Pure."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from msgspec import Struct
from msgspec.structs import replace

from common.control.admission import Operation, OperationType
from common.control.key import Key
from common.control.objects.closed_service import ServiceState
from common.control.outcome import proceed, wait
from common.control.plan import Delete, Plan
from common.control.prediction import PredictedCall, SimulatedCluster
from common.features.backups.formats.result import BaseSnapshotResult
from common.features.backups.recovery.search import BackupSearch
from common.features.backups.schedules.observation import ObservedJob, ObservedSnapshots
from common.features.certificates.observation import ObservedCertificates
from common.features.resize.observation import Resizes
from common.keys import core_keys
from common.kube.objects import ObjectMeta
from common.kube.resource import POD, PVC, Resource
from common.operations.gate import Gate, admitted_steps
from common.operations.settings import Operations
from common.replicated.api import ClusterSpec, SnapshotInfo
from common.resources.kind import CustomResource
from common.workload import names
from common.workload.copies import is_copy
from common.workload.pvc import ObservedPVC
from common.workload.rehearsal_copy import is_rehearsal_copy

BOOTSTRAP = "BOOTSTRAP"
"""State key for the pod that may create empty data."""
RESTORED = "RESTORED"
"""State key for the snapshot that filled the first volume."""
REMOVED_PVC = "REMOVED_PVC"
"""State key for the UID of the last removed member's PVC."""
CORE = "core"
"""The identity of the core's operations, which distinguishes them from an application's of the same type."""


class Member[FactsT = Any](Struct, frozen=True, kw_only=True):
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
    version: str = ""
    """The image tag of its pod."""
    has_unmanaged_pvc: bool = False
    """Whether a PVC without the cluster's labels has the name of its PVC. `pvc` is then None."""
    pvc_annotations: Mapping[str, str] = {}
    failure_reason: str = ""
    """Why Kubernetes cannot start its pod, if it reports that."""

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


class JobResult(BaseSnapshotResult[SnapshotInfo], frozen=True, kw_only=True):
    """The termination message of a snapshot or restore Job."""

    ancestry: str = ""
    """Of the restored data, as JSON."""
    volume_bytes: int = 0
    """If set, nothing was restored, because the volume must first grow to this size."""


class ClusterObservation[SpecT: ClusterSpec = ClusterSpec, FactsT = Any](Struct, frozen=True, kw_only=True):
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
    restore_uid: str = ""
    _search: BackupSearch = BackupSearch()
    _refresh_jobs: Mapping[str, ObservedJob[JobResult]] = {}
    _resizes: Resizes = Resizes()
    _client_service: ServiceState = ServiceState.MISSING
    fixed_classes: frozenset[str] = frozenset()
    """The StorageClasses of its PVCs that are known not to allow expansion."""
    missing_classes: frozenset[str] = frozenset()
    """The StorageClasses of its spec and its unbound PVCs that are known not to exist."""
    unmanaged_pvcs: tuple[str, ...] = ()
    """The PVCs without the cluster's labels that its current or next members would mount."""
    state_metadata: ObjectMeta | None = None
    extra_objects: tuple[tuple[Resource, ObjectMeta], ...] = ()
    """What exists of the objects that the application's `objects` has returned."""
    snapshot_requests: tuple[CustomResource, ...] = ()
    gate: Gate = Gate()
    """The operations that are requested or under way. Rules can ask it; it is empty while they are being derived."""

    @property
    def spec(self) -> SpecT:
        """The spec in effect."""
        return self.resource.spec

    @property
    def key(self) -> Key:
        """The kind, namespace and name of the resource."""
        return Key(self.resource.kind.key, self.resource.metadata.namespace, self.resource.metadata.name)

    @property
    def is_disposable(self) -> bool:
        """Whether it is the copy of a rehearsal, whose volumes and Secrets are deleted with it."""
        return is_rehearsal_copy(self.resource.metadata)

    @property
    def is_copy(self) -> bool:
        """Whether it is the copy of a rehearsal or a restore, which must affect nothing outside itself."""
        return is_copy(self.resource.metadata)

    @property
    def blocker(self) -> str:
        """Why no member may be stopped now; empty if all are healthy."""
        for member in self.members:
            if member.problem:
                return f"{member.name} {member.problem}"
            if member.losing_volume:
                return f"{member.name} has a PVC that is being deleted"
            if member.has_unmanaged_pvc:
                return f"{member.name} has an unmanaged PVC"
        return ""

    @property
    def selector(self) -> dict[str, str]:
        """The labels that select the pods of the members."""
        return names.selector_labels(self.resource.kind.singular, self.key.kind, self.key.name)

    def blocker_without(self, member: Member[FactsT]) -> str:
        """Say why the cluster cannot do without a member; empty if all others are healthy."""
        return replace(self, members=tuple(other for other in self.members if other.name != member.name)).blocker

    def member(self, name: str) -> Member[FactsT]:
        """Return the member with this pod name, or one without facts if there is none."""
        return next((m for m in self.members if m.name == name), Member(name=name, problem="does not exist"))


class RecordState(PredictedCall, frozen=True):
    """Change keys of the state ConfigMap, unless it has changed since it was observed. None removes a key."""

    values: Mapping[str, str | None]
    resource_version: str

    def predict(self, cluster: SimulatedCluster[ClusterObservation]) -> None:
        """The state has the values."""
        state = {**cluster.observed.state, **self.values}
        cluster.update(state={key: value for key, value in state.items() if value is not None})


class AdoptState(PredictedCall, frozen=True):
    """Mark the state ConfigMap as this resource's, and let it outlive the resource."""

    resource_uid: str
    resource_version: str
    obsolete_keys: tuple[str, ...] = ()

    def predict(self, cluster: SimulatedCluster[ClusterObservation]) -> None:
        """The state is this resource's."""
        state = {key: value for key, value in cluster.observed.state.items() if key not in self.obsolete_keys}
        metadata = cluster.observed.state_metadata
        if metadata is not None:
            annotations = {**metadata.annotations, core_keys.RESOURCE_UID: self.resource_uid}
            metadata = replace(metadata, annotations=annotations, owner_references=())
        cluster.update(state=state, state_metadata=metadata)


def when_admitted[SpecT: ClusterSpec, FactsT](
    observed: ClusterObservation[SpecT, FactsT], operation: Operation, plan: Plan
) -> Plan | None:
    """Return None while an operation waits for another. Otherwise return its plan, whose steps confirm that live."""
    if observed.gate.blocker(operation) is not None:
        return None
    return replace(plan, steps=admitted_steps(plan.steps, observed.key, operation))


def backup_search(observed: ClusterObservation) -> BackupSearch:
    """Return the search for earlier backups, whose types are not part of the SDK."""
    return observed._search


def refresh_jobs(observed: ClusterObservation) -> Mapping[str, ObservedJob[JobResult]]:
    """Return the Jobs of a clone's refresh by their UIDs."""
    return observed._refresh_jobs


def resizes_of(observed: ClusterObservation) -> Resizes:
    """Return the resizes, whose types are not part of the SDK."""
    return observed._resizes


def client_service_state(observed: ClusterObservation) -> ServiceState:
    """Return the state of the client Service, whose type is not part of the SDK."""
    return observed._client_service


def core_operation(observed: ClusterObservation, *types: OperationType) -> Operation | None:
    """Return the core's operation of one of these types."""
    return next((one for one in observed.gate.operations if one.type in types and one.identity == CORE), None)


def record[SpecT: ClusterSpec, FactsT](
    observed: ClusterObservation[SpecT, FactsT], reason: str, message: str, **values: str
) -> Plan:
    """Store values in `observed.state`. Containers that start afterwards also get them as environment variables."""
    return proceed(reason, message, RecordState(values, observed.state_version))


def restart[FactsT](member: Member[FactsT], reason: str, message: str) -> Plan:
    """Delete a member's pod, which the StatefulSet recreates. Wait if it is stopping, or would lose its data."""
    if member.losing_volume:
        return wait("RestartWouldLoseData", f"Not restarting {member.name}: its PVC is being deleted")
    if member.pod is None or member.pod.deletion_timestamp:
        return wait(reason, message)
    return proceed(reason, message, delete_pod(member.pod))


def delete_pvc(observed: ClusterObservation, pvc: ObservedPVC) -> Delete:
    """Delete this PVC, and not a replacement of the same name."""
    return Delete(PVC.api_version, PVC.kind, observed.key.namespace, pvc.name, pvc.uid)


def delete_pod(pod: ObjectMeta) -> Delete:
    """Delete this pod, and not a replacement of the same name."""
    return Delete(POD.api_version, POD.kind, pod.namespace, pod.name, pod.uid)
