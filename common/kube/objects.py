"""Projections of API objects: only the fields that the operators read, decoded directly from JSON.

Projections of applied objects extend RawObject, whose payload stays raw JSON until it is compared. The objects of a
cluster repeat the same labels, annotations and owners, so these are interned; with 1,000 clusters, the copies took a
third of memory.
"""

from __future__ import annotations

from collections.abc import Mapping
from functools import lru_cache
from sys import intern
from typing import Any

import msgspec
from msgspec import UNSET, Raw, Struct, UnsetType, field
from msgspec.structs import force_setattr

from common.json_types import JsonDict
from common.keys import core_keys
from common.kube.shared_labels import INTERN_CACHE_SIZE, shared_labels

ANNOTATION_CACHE_SIZE = 256  # small, because many sets are unique and the others recur quickly
MAX_SHARED_ANNOTATION_LENGTH = 1024  # of all values; larger sets are rarely equal
TEXT_CACHE_SIZE = 1024
MAX_SHARED_TEXT_LENGTH = 512
_LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration"
"""Client-side `kubectl apply` copies the whole object into this annotation, which no operator reads."""
HIBERNATED_REPLICAS = core_keys.HIBERNATED_REPLICAS


class OwnerReference(Struct, rename="camel", frozen=True):
    """A reference to an object's owner."""

    api_version: str
    kind: str
    name: str
    uid: str
    controller: bool = False


class ObjectMeta(Struct, rename="camel", frozen=True, kw_only=True):
    """The metadata fields that the operators read."""

    name: str
    namespace: str = ""
    uid: str = ""
    resource_version: str = ""
    generation: int = 0
    labels: dict[str, str] = field(default_factory=dict)
    annotations: dict[str, str] = field(default_factory=dict)
    owner_references: tuple[OwnerReference, ...] = ()
    creation_timestamp: str = ""
    deletion_timestamp: str | None = None

    def __post_init__(self) -> None:
        force_setattr(self, "namespace", intern(self.namespace))
        force_setattr(self, "creation_timestamp", _shared_text(self.creation_timestamp))
        if self.labels:
            force_setattr(self, "labels", shared_labels(self.labels))
        if _LAST_APPLIED in self.annotations:
            force_setattr(self, "annotations", {k: v for k, v in self.annotations.items() if k != _LAST_APPLIED})
        if self.annotations and sum(map(len, self.annotations.values())) <= MAX_SHARED_ANNOTATION_LENGTH:
            force_setattr(self, "annotations", _shared_annotations(tuple(self.annotations.items())))
        if self.owner_references:
            force_setattr(self, "owner_references", _shared_owners(self.owner_references))

    @property
    def controller(self) -> OwnerReference | None:
        """The owner reference that is marked as the controller, if any."""
        return next((o for o in self.owner_references if o.controller), None)


@lru_cache(TEXT_CACHE_SIZE)
def _shared_text(text: str) -> str:
    return text


def shared_json(value: object, depth: int = 3) -> Any:
    """Return a copy of a JSON value that shares its short strings with recent ones, as the statuses of a fleet can."""
    if isinstance(value, str):
        return _shared_text(value) if len(value) <= MAX_SHARED_TEXT_LENGTH else value
    if depth and isinstance(value, dict):
        return {shared_json(key): shared_json(item, depth - 1) for key, item in value.items()}
    return [shared_json(item, depth - 1) for item in value] if depth and isinstance(value, list) else value


@lru_cache(ANNOTATION_CACHE_SIZE)
def _shared_annotations(items: tuple[tuple[str, str], ...]) -> dict[str, str]:
    return {intern(key): shared_json(value) for key, value in items}


@lru_cache(INTERN_CACHE_SIZE)
def _shared_owners(owners: tuple[OwnerReference, ...]) -> tuple[OwnerReference, ...]:
    return owners


class Object(Struct, rename="camel", kw_only=True):
    """The base class of all projections."""

    metadata: ObjectMeta


class RawObject(Object, kw_only=True):
    """An applied object, whose payload is kept as raw JSON for comparison with its manifest.

    Each `msgspec.Raw` is copied, because it would otherwise keep the whole list response in memory.
    """

    spec: Raw | UnsetType = UNSET
    data: Raw | UnsetType = UNSET
    string_data: Raw | UnsetType = UNSET
    type: Raw | UnsetType = UNSET
    rules: Raw | UnsetType = UNSET
    role_ref: Raw | UnsetType = UNSET
    subjects: Raw | UnsetType = UNSET
    binary_data: Raw | UnsetType = UNSET
    immutable: Raw | UnsetType = UNSET
    automount_service_account_token: Raw | UnsetType = UNSET
    image_pull_secrets: Raw | UnsetType = UNSET

    def __post_init__(self) -> None:
        for name in PAYLOAD:
            value = getattr(self, name)
            if value is not UNSET:
                setattr(self, name, value.copy())

    def share_payload(self, previous: RawObject) -> None:
        """Reuse the unchanged fields of an earlier version, which a waiting reconcile may still hold."""
        for name in PAYLOAD:
            if getattr(self, name) == getattr(previous, name):
                setattr(self, name, getattr(previous, name))


PAYLOAD = tuple(name for name in RawObject.__struct_fields__ if name != "metadata")
"""Python names of the raw fields of RawObject."""


class StatefulSetStatus(Struct, rename="camel", frozen=True):
    """The replica counts and revisions of a StatefulSet."""

    observed_generation: int = 0
    replicas: int = 0
    ready_replicas: int = 0
    available_replicas: int = 0
    updated_replicas: int = 0
    current_revision: str = ""
    update_revision: str = ""
    current_replicas: int = 0


class StatefulSet(RawObject, kw_only=True):
    """A StatefulSet with its status."""

    status: StatefulSetStatus = StatefulSetStatus()

    @property
    def replicas(self) -> int:
        """The desired number of pods."""
        spec = msgspec.json.decode(self.spec) if isinstance(self.spec, Raw) else None
        return int(spec.get("replicas", 1)) if isinstance(spec, dict) else 1

    @property
    def resumed_replicas(self) -> int:
        """The desired number of pods, or that from before hibernation stopped them."""
        recorded = self.metadata.annotations.get(HIBERNATED_REPLICAS, "")
        return int(recorded) if recorded.isascii() and recorded.isdecimal() and len(recorded) < 10 else self.replicas


class ObjectCondition(Struct, frozen=True):
    """A condition of a Deployment, PVC or CRD."""

    type: str
    status: str
    message: str = ""


class DeploymentStatus(Struct, rename="camel", frozen=True):
    """The rollout progress of a Deployment."""

    observed_generation: int = 0
    ready_replicas: int = 0
    conditions: tuple[ObjectCondition, ...] = ()


class Deployment(RawObject, kw_only=True):
    """A Deployment with its status."""

    status: DeploymentStatus = DeploymentStatus()


class ContainerState(Struct, rename="camel", frozen=True):
    """The reason why a container is waiting or has terminated."""

    reason: str = ""
    message: str = ""
    exit_code: int | None = None
    started_at: str | None = None
    finished_at: str | None = None


class ContainerStates(Struct, frozen=True):
    """The state of a container. At most one field is set."""

    waiting: ContainerState | None = None
    running: ContainerState | None = None
    terminated: ContainerState | None = None


class ContainerStatus(Struct, rename="camel", frozen=True):
    """The status of one container."""

    name: str
    ready: bool = False
    restart_count: int = 0
    image: str = ""
    state: ContainerStates = ContainerStates()
    last_state: ContainerStates = ContainerStates()

    @property
    def last_exit(self) -> ContainerState | None:
        """How the container last exited, also if the kubelet is starting it again right now."""
        return self.state.terminated or self.last_state.terminated


class PodCondition(Struct, rename="camel", frozen=True):
    """A condition of a pod."""

    type: str
    status: str
    reason: str = ""
    message: str = ""
    last_transition_time: str | None = None

    def __post_init__(self) -> None:
        for name in ("type", "status", "reason", "message"):
            force_setattr(self, name, intern(getattr(self, name)))


class PodStatus(Struct, frozen=True):
    """The status of a pod."""

    phase: str = ""
    pod_ip: str = field(default="", name="podIP")
    conditions: tuple[PodCondition, ...] = ()
    container_statuses: tuple[ContainerStatus, ...] = field(default=(), name="containerStatuses")
    init_container_statuses: tuple[ContainerStatus, ...] = field(default=(), name="initContainerStatuses")


class PodContainer(Struct, frozen=True):
    """A container in a pod spec."""

    name: str
    image: str = ""

    def __post_init__(self) -> None:
        force_setattr(self, "name", intern(self.name))
        force_setattr(self, "image", intern(self.image))


class PodSpec(Struct, rename="camel", frozen=True):
    """The node and containers of a pod."""

    node_name: str = ""
    containers: tuple[PodContainer, ...] = ()


class Pod(Object, kw_only=True):
    """A pod."""

    spec: PodSpec = PodSpec()
    status: PodStatus = PodStatus()

    @property
    def ready(self) -> bool:
        """Whether the pod is Ready and not terminating."""
        return self.metadata.deletion_timestamp is None and self.condition("Ready", "True") is not None

    @property
    def revision(self) -> str:
        """The StatefulSet revision that the pod was created from."""
        return self.metadata.labels.get("controller-revision-hash", "")

    def container(self, name: str) -> ContainerStatus:
        """Return the status of a container, which is empty until the kubelet reports one."""
        return next((c for c in self.status.container_statuses if c.name == name), ContainerStatus(name))

    def condition(self, type_: str, status: str) -> PodCondition | None:
        """Return the condition of this type if it has this status."""
        return next((c for c in self.status.conditions if c.type == type_ and c.status == status), None)


class JobCondition(Struct, rename="camel", frozen=True):
    """A condition of a Job."""

    type: str
    status: str
    reason: str = ""
    message: str = ""
    last_transition_time: str | None = None


class JobStatus(Struct, rename="camel", frozen=True):
    """The status of a Job."""

    start_time: str = ""
    completion_time: str = ""
    conditions: tuple[JobCondition, ...] = ()
    active: int = 0
    succeeded: int = 0
    failed: int = 0
    terminating: int = 0


class Job(RawObject, kw_only=True):
    """A Job with its status."""

    status: JobStatus = JobStatus()

    @property
    def end(self) -> JobCondition | None:
        """The Complete or Failed condition, or None while the Job is running."""
        return next((c for c in self.status.conditions if c.type in _FINAL_JOB_CONDITIONS and c.status == "True"), None)


_FINAL_JOB_CONDITIONS = frozenset({"Complete", "Failed"})


class CronJobStatus(Struct, rename="camel", frozen=True):
    """When a CronJob last created a Job, and its running Jobs."""

    last_schedule_time: str | None = None
    active: tuple[JsonDict, ...] = ()
    last_successful_time: str | None = None


class _ManagedSpec(Struct, frozen=True):
    suspend: dict[str, object] | None = field(name="f:suspend", default=None)


class _ManagedFields(Struct, frozen=True):
    spec: _ManagedSpec = field(name="f:spec", default=_ManagedSpec())


class ManagedFieldsEntry(Struct, rename="camel", frozen=True):
    """When and how a field manager last changed an object."""

    time: str = ""
    operation: str = ""
    fields_v1: _ManagedFields = _ManagedFields()


class CronJobMeta(ObjectMeta, frozen=True, kw_only=True):
    """Metadata with the times of changes. Nothing else records when a CronJob was resumed."""

    managed_fields: tuple[ManagedFieldsEntry, ...] = ()


class CronJob(RawObject, kw_only=True):
    """A CronJob with its status."""

    metadata: CronJobMeta
    status: CronJobStatus = CronJobStatus()

    @property
    def suspend_was_edited(self) -> bool:
        """Whether `spec.suspend` has its value from an edit or a patch. The operators only apply it."""
        edits = (entry for entry in self.metadata.managed_fields if entry.operation == "Update")
        return any(entry.fields_v1.spec.suspend is not None for entry in edits)


class Requests(Struct, frozen=True):
    """Requested resources, as quantities."""

    requests: dict[str, str] = field(default_factory=dict)


class PVCSpec(Struct, rename="camel", frozen=True):
    """The spec of a PVC."""

    storage_class_name: str | None = None
    volume_attributes_class_name: str | None = None
    volume_name: str = ""
    resources: Requests = Requests()
    data_source: JsonDict | None = None
    """The VolumeSnapshot or PVC to populate the volume from."""
    data_source_ref: JsonDict | None = None
    """Like `data_source`, but it can refer to any kind."""


class PVCStatus(Struct, rename="camel", frozen=True):
    """The status of a PVC."""

    phase: str = ""
    capacity: dict[str, str] = field(default_factory=dict)
    conditions: tuple[ObjectCondition, ...] = ()
    current_volume_attributes_class_name: str | None = None
    modify_volume_status: JsonDict | None = None
    """How far the change to another VolumeAttributesClass has come."""


class PersistentVolumeClaim(Object, kw_only=True):
    """A PersistentVolumeClaim."""

    spec: PVCSpec = PVCSpec()
    status: PVCStatus = PVCStatus()


Data = Mapping[str, bytes]


class Secret(Struct, frozen=True):
    """A Secret with its decoded data. repr() shows only the keys."""

    metadata: ObjectMeta
    data: Data

    def __repr__(self) -> str:
        return f"Secret({self.metadata.namespace}/{self.metadata.name}, keys={sorted(self.data)})"
