"""The observed state that all kinds of servers share: StatefulSets, pods, PVCs and adoption state."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import cached_property
from typing import Any, ClassVar

from msgspec import Struct
from msgspec.structs import replace

from common.sdk import (
    Condition,
    Exemption,
    Gate,
    Key,
    Manifest,
    ObjectMeta,
    ObservedPVC,
    Operation,
    Operations,
    OperationType,
    Version,
)
from common.sdk.control import Diagnosis
from common.sdk.kube import QuantityError, to_bytes
from common.sdk.operations import Imbalance, hibernation_operation, resume_operation
from common.sdk.resources import prom_keys
from common.sdk.volumes import StorageClasses
from common.sdk.workload import Registry, as_mapping
from prom_operator.api.alertmanager import AlertmanagerSpec, AlertmanagerWeb
from prom_operator.api.safe_defaults import SafeDefaults
from prom_operator.api.thanos_ruler import RulerWeb, ThanosRulerSpec
from prom_operator.api.v1 import CommonSpec, Storage, Web
from prom_operator.config.errors import ConfigError, ResourceRef, Selected
from prom_operator.config.references import Reference, Value
from prom_operator.config.syntax import duration_ms
from prom_operator.config.version import parse
from prom_operator.server.budgets.observation import Budgets
from prom_operator.server.comparison.observation import Comparison
from prom_operator.server.full_disks.observation import PodWrites, reports_full_volume
from prom_operator.server.full_disks.silences import SilenceWrites
from prom_operator.server.names import SERVER, ServerNames
from prom_operator.server.operations.observation import (
    creation,
    is_serving,
    started_rollouts,
    started_scale_down,
    volume_move,
)
from prom_operator.server.reloads.observation import PodReload
from prom_operator.server.volumes.job_observation import VolumeJobs
from prom_operator.server.volumes.move_observation import ReplicaMove
from prom_operator.server.workload.observation import ServerPod, Shard, is_on_delete
from prom_operator.server.workload.owned import GoverningService, OwnedFile

INPUT_HASH = "prometheus-operator-input-hash"
"""prometheus-operator's annotation: a digest of its inputs. It rewrites the pod template when the digest changes."""
ADOPTION_ANNOTATION = prom_keys.INHERITED
"""Our annotation: the same digest, followed by `AdoptedTemplate.valid_for`."""
VERSION_LABEL = "app.kubernetes.io/version"
ALERT_RESEND_SECONDS = 60
"""Alertmanagers do not copy alerts from each other. Prometheus sends them again after this time."""
DISCOVERY_SECONDS = 10
"""Prometheus applies discovered targets every five seconds."""
MAX_WARM_UP_SECONDS = 300

ServerSpec = CommonSpec | AlertmanagerSpec | ThanosRulerSpec
WebSpec = Web | AlertmanagerWeb | RulerWeb


class RunningVersion(Struct, frozen=True):
    """The application version of a pod or pod template, and whether prometheus-operator created it."""

    version: str
    adopted: bool


class Workload(Struct, frozen=True, kw_only=True, dict=True):
    """The observed state of one resource and its pods."""

    DEFAULT_VERSION: ClassVar[str]

    names: ServerNames = SERVER
    key: Key
    meta: ObjectMeta
    spec: ServerSpec
    now: float = 0.0
    created: float = 0.0
    """The creation time of the resource. Like `now`, it is in seconds since the epoch."""
    registry: Registry = Registry()
    """Applied before a pod template is hashed, so that a new mirror reaches one shard at a time."""
    assigned_uids: bool = False
    """Whether the pods omit the default user and group, because the platform assigns them."""
    namespace_ends: bool = False
    """The namespace is terminating, so nothing can be created in it."""
    values: Mapping[Reference, Value] = {}
    """The known values of referenced keys; None for a key that does not exist."""
    unread: tuple[Reference, ...] = ()
    """References that must be read first."""
    unreadable: tuple[tuple[ResourceRef, ConfigError], ...] = ()
    """Selected resources whose spec does not match their schema."""
    shards: tuple[Shard, ...] = ()
    pods: tuple[ServerPod, ...] = ()
    """Those in the Running phase that are not terminating, even if no StatefulSet controls them."""
    pod_versions: frozenset[RunningVersion] = frozenset()
    """The versions of all pods, in any phase."""
    claims: tuple[ObservedPVC, ...] = ()
    terminating_claims: tuple[str, ...] = ()
    storage_classes: StorageClasses = StorageClasses()
    owned_claims: tuple[ObservedPVC, ...] = ()
    """Like `claims`, but also those of removed replicas."""
    accepted_pvc_template: Manifest | None = None
    """That of the last accepted spec, if one is recorded."""
    shrinking_refused: bool = False
    """The status rejects this generation for its smaller volumes, as releases without volume moves did."""
    move: ReplicaMove | None = None
    move_jobs: VolumeJobs = VolumeJobs()
    owned: tuple[OwnedFile, ...] = ()
    service: GoverningService = GoverningService()
    budgets: Budgets = Budgets()
    edit_rejected: bool = False
    """`spec` is the last accepted one, not the submitted one."""
    carried_out: bool = False
    """The status, written by either operator, reports the current generation as reconciled."""
    reported: tuple[Condition, ...] = ()
    """The current conditions, which a reconcile repeats if it has no new information."""
    ignored_fields: tuple[str, ...] = ()
    """The paths of the fields of `spec` that are set but have no effect."""
    reloads: tuple[PodReload, ...] | None = None
    """The last reload of each pod that has been ready; None if pods are not checked, as under `plan`."""
    effects: Mapping[ResourceRef, Diagnosis | None] = {}
    """Why a selected object has no effect, or None if it has one. An object that is absent has not been checked."""
    writes: tuple[PodWrites, ...] | None = None
    """The writes of each ready pod; None if pods are not checked."""
    comparisons: Mapping[str, Comparison] | None = None
    """The results of the last rollout, by the UID of the StatefulSet; None if replicas are not compared."""
    out_of_space: tuple[str, ...] = ()
    """The pods whose server last exited on a full volume, and is not ready again."""
    room_jobs: VolumeJobs = VolumeJobs()
    versions_record: str | None = None
    """The desired value of VERSIONS_ANNOTATION; None if the submitted spec names all versions."""
    data_versions: Mapping[str, str] = {}
    """The value of DATA_VERSION_ANNOTATION for each PVC of the server, by name."""
    defaults: SafeDefaults = SafeDefaults()
    size_limit: int = 0
    """The bytes to which the operator limits the data of a Prometheus; 0 for none."""
    status_of_0_1_0: bool = False
    """Release 0.1.0 was the last to apply the spec."""
    operations: Operations = Operations()
    replicas_share_node: bool = False
    """All replicas of some shard run on one node."""
    imbalance: Imbalance | None = None
    """One such shard for which another node is free."""
    previous: Workload | None = None
    """While a restart would have to wait: the same for the last accepted spec, with the submitted replica counts."""
    runs: tuple[Operation, ...] = ()
    """The unfinished snapshots and restores."""
    new: bool = False
    """The status has never reported a pod as ready."""
    refused: bool = False
    """`spec` cannot be applied. Only the rules can tell, so they set this."""

    @cached_property
    def all_pods(self) -> list[ServerPod]:
        """The pods that run, or that a StatefulSet controls."""
        controlled = (pod for shard in self.shards for pod in shard.pods)
        return list({pod.name: pod for pod in (*controlled, *self.pods)}.values())

    @property
    def selected(self) -> tuple[Selected, ...]:
        """The monitors, rules or AlertmanagerConfigs that the configuration is generated from."""
        return ()

    @property
    def file_patterns(self) -> tuple[str, ...]:
        """The files that the user's configuration names, although the generated one may name copies of them."""
        return ()

    @property
    def name(self) -> str:
        """The resource's name."""
        return self.meta.name

    @cached_property
    def version(self) -> Version | None:
        """The desired version; None if spec.version is not a version."""
        return parse(self.spec.version or self.DEFAULT_VERSION)

    @property
    def valid_version(self) -> Version:
        """The desired version, for code that runs after the spec is validated."""
        assert self.version is not None  # noqa: S101 - validated earlier
        return self.version

    @property
    def shard_count(self) -> int:
        """The desired number of StatefulSets."""
        return 1

    @property
    def retains_shards(self) -> bool:
        """Whether StatefulSets beyond `shard_count` are kept."""
        return False

    @property
    def running(self) -> frozenset[RunningVersion]:
        """The versions that run now or that an existing StatefulSet would start."""
        return self.pod_versions | {RunningVersion(s.version, s.adoption is not None) for s in self.shards}

    @property
    def stateful_sets(self) -> Sequence[str]:
        """The names of the desired StatefulSets, one for each shard."""
        return [self.names.stateful_set(self.name, number) for number in range(self.shard_count)]

    @cached_property
    def blocked_stateful_sets(self) -> frozenset[str]:
        """The StatefulSets, existing or not, with a PVC that is being deleted."""
        stems = [pvc.rpartition("-")[0] for pvc in self.terminating_claims]
        names = (*self.stateful_sets, *(shard.name for shard in self.shards))
        return frozenset(name for name in names if any(stem.endswith(f"-{name}") for stem in stems))

    @cached_property
    def pods_needing_room(self) -> tuple[str, ...]:
        """The pods that would lose data if they restarted on a full PVC. Under `plan`, only the status is known."""
        if self.pvc_template is None:
            return ()
        writes = [PodWrites(pod.name) for pod in self.pods if pod.ready] if self.writes is None else self.writes
        reported_full = reports_full_volume(self.reported)
        return tuple(item.pod for item in writes if item.needs_room(reported_full=reported_full))

    def room_obstacle(self, pod: str) -> str:
        """What one of `pods_needing_room` needs before it may stop, as a noun phrase."""
        if any(isinstance(w, SilenceWrites) and w.pod == pod and w.failing is None for w in self.writes or ()):
            return f"two successful saves of the silences of {pod} after a failed one, which take up to 30 minutes"
        return f"room on the volume of {pod}; see DisksHaveRoom and AtRisk"

    @property
    def active_shards(self) -> list[Shard]:
        """The StatefulSets that follow the spec."""
        return [shard for shard in self.shards if shard.number < self.shard_count]

    @cached_property
    def gate(self) -> Gate:
        """The operations that can make another one wait."""
        serving = is_serving(self.shards, self.spec.replicas) or any(pod.ready for pod in self.pods)
        found = (
            creation(self.shards, self.operations.hibernation) if self.new and not serving else None,
            resume_operation(self.operations.hibernation, serving=serving),
            *self.runs,
            self._hibernation(),
            self._started_move(),
            *started_rollouts(self.active_shards),
            started_scale_down(self.shards),
        )
        return Gate.of(found, paused=self.spec.paused, window=self.operations.window)

    def _hibernation(self) -> Operation | None:
        state = self.operations.hibernation
        persistent = self.pvc_template is not None and all(shard.claim_templates for shard in self.shards)
        if state.stopped:
            return hibernation_operation(state, (), persistent=persistent)
        pvcs = (ObservedPVC(name=name, uid="", terminating=True) for name in self.terminating_claims)
        obstacle = next(map(self.room_obstacle, self.pods_needing_room), "")
        if self.refused:
            obstacle = "a spec that can be applied; see the Accepted condition"
        operation = hibernation_operation(state, pvcs, persistent=persistent, obstacle=obstacle)
        return None if operation is None else replace(operation, exemptions=(Exemption.INDEPENDENT_MEMBERS,))

    def _started_move(self) -> Operation | None:
        """A move lasts until its pod has started again, unless that is about to be stopped or removed."""
        if self.move is None:
            return None
        record = self.move.record
        shard = next((shard for shard in self.shards if shard.name == record.stateful_set), None)
        expected = record.stateful_set in self.stateful_sets and not self.operations.hibernation.requested
        starting = record.phase == "Restored" and expected and (shard is None or shard.has_starting_pod)
        return volume_move(record.pod, started=True) if self.move.stops_pod or starting else None

    @cached_property
    def hibernates(self) -> bool:
        """Whether the pods are to be stopped, or stay stopped during a pause."""
        stop = self.gate.find(OperationType.HIBERNATE) if self.operations.hibernation.requested else None
        return stop is not None and not stop.obstacle and (stop.started or self.gate.admits(stop))

    @property
    def governing_service(self) -> str:
        """The name of the Service that gives the pods their DNS names."""
        return self.spec.service_name or self.names.governing_service

    @property
    def pod_management(self) -> str:
        """The desired podManagementPolicy. Replicas are independent, so they start in parallel by default."""
        return self.spec.pod_management_policy or "Parallel"

    @property
    def partition(self) -> int:
        """The spec keeps rollouts from the pods with a lower ordinal."""
        configured = as_mapping(as_mapping(self.spec.update_strategy).get("rollingUpdate")).get("partition")
        return configured if isinstance(configured, int) else 0

    @property
    def min_ready_seconds(self) -> int:
        """For how long a new pod must be ready before a rollout continues."""
        if self.spec.min_ready_seconds is not None:
            return self.spec.min_ready_seconds
        return warm_up_seconds(self.spec) if self.defaults.availability and self.spec.replicas > 1 else 0

    @property
    def pvc_template(self) -> Manifest | None:
        """The desired PVC template; None without persistent storage."""
        return pvc_template(self.spec.storage, self.names.database_volume(self.name))

    @property
    def replaced(self) -> bool:
        """Whether all pods have the current template. False while a StatefulSet is being recreated."""
        return len(self.shards) >= self.shard_count and all(shard.replaced for shard in self.shards)

    def pvc_name(self, pod: str) -> str:
        """The name of a pod's PVC, if the spec asks for PVCs."""
        return f"{data_volume_name(self.spec.storage, self.names.database_volume(self.name))}-{pod}"

    def shard(self, number: int) -> Shard | None:
        """The StatefulSet of a shard."""
        return next((s for s in self.shards if s.number == number), None)

    def shard_named(self, name: str) -> Shard | None:
        """The StatefulSet with this name."""
        return next((s for s in self.shards if s.name == name), None)

    def holds_rollout(self, shard: Shard) -> bool:
        """Whether a StatefulSet has the strategy OnDelete against the spec. server/rollout/last_replica.py says why."""
        return is_on_delete(shard.update_strategy) and not is_on_delete(self.spec.update_strategy)

    def awaits_adoption(self, shard: Shard) -> bool:
        """Whether a recreated StatefulSet has yet to adopt its pods, so that it is unknown which are outdated."""
        return not shard.pods and any(pod.stateful_set == shard.name for pod in self.pods)


def pod_version(labels: Mapping[str, str]) -> str:
    """Return the application version in the labels of a pod."""
    return str(labels.get(VERSION_LABEL, ""))


def warm_up_seconds(spec: ServerSpec) -> int:
    """Return how long a ready replica needs until it has scraped each target, evaluated each rule or got each alert."""
    if isinstance(spec, AlertmanagerSpec):
        return ALERT_RESEND_SECONDS
    interval = spec.evaluation_interval if isinstance(spec, ThanosRulerSpec) else spec.scrape_interval
    return min(DISCOVERY_SECONDS + (duration_ms(interval or "30s") or 0) // 1000, MAX_WARM_UP_SECONDS)


def has_own_data_volume(spec: ServerSpec, names: ServerNames, name: str) -> bool:
    """Whether the pod fields of the spec replace the data volume, or mount another in its place."""
    patched = (item.get("volumeMounts") for item in spec.containers if item.get("name") == names.container)
    mounts = [*spec.volume_mounts, *(mount for own in patched if isinstance(own, list) for mount in own)]
    paths = {str(as_mapping(mount).get("mountPath")).rstrip("/") for mount in mounts}
    volume = names.database_volume(name)
    return names.data_directory in paths or any(item.get("name") == volume for item in spec.volumes)


def data_volume_name(storage: Storage | None, default: str) -> str:
    """Return the name in the user's volumeClaimTemplate, or `default`."""
    named = ((storage and storage.volume_claim_template) or {}).get("metadata")
    configured = named.get("name") if isinstance(named, Mapping) else None
    return str(configured) if configured else default


def pvc_template(storage: Storage | None, default: str) -> Manifest | None:
    """Return the PVC template, or None without persistent storage."""
    if storage is None or storage.empty_dir is not None or storage.ephemeral is not None:
        return None
    configured = storage.volume_claim_template or {}
    metadata = configured.get("metadata")
    metadata = metadata if isinstance(metadata, Mapping) else {}
    kept = {name: metadata[name] for name in ("labels", "annotations") if metadata.get(name)}
    return {
        "apiVersion": "v1",
        "kind": "PersistentVolumeClaim",
        "metadata": {"name": data_volume_name(storage, default), **kept},
        "spec": {"accessModes": ["ReadWriteOnce"], **(configured.get("spec") or {})},
    }


def requested_bytes(template: Manifest | None) -> int | None:
    """Return the storage request of a PVC template in bytes, or None if it is missing or invalid."""
    node: Any = template
    for name in ("spec", "resources", "requests", "storage"):
        node = node.get(name) if isinstance(node, Mapping) else None
    try:
        return None if node is None else to_bytes(node)
    except QuantityError:
        return None
