"""The observed state that all kinds of servers share: StatefulSets, pods, PVCs and adoption state."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import cached_property
from typing import Any, ClassVar

from msgspec import Struct

from common.control.key import Key
from common.control.plan import Condition
from common.kube.objects import ObjectMeta
from common.kube.quantity import QuantityError, to_bytes
from common.workload.names import KIND
from common.workload.pvc import ObservedPVC
from common.workload.registry import Registry
from common.workload.version import Version
from common.workload.volume_refresh import VolumeRefresh
from prom_operator.api.v1 import Storage
from prom_operator.config.errors import ConfigError, ResourceRef
from prom_operator.config.references import Reference, Value
from prom_operator.config.version import parse
from prom_operator.server.names import SERVER, ServerNames

INPUT_HASH = "prometheus-operator-input-hash"
"""Its annotation: a digest of all that it made the StatefulSet from. It writes the template when that changes."""
ADOPTION_ANNOTATION = "triad.dev/inherited"
"""Our annotation beside it: the same digest, and for what the template was found to be right."""


class Shard(Struct, frozen=True, kw_only=True):
    """The StatefulSet of one shard; what knows no shards has one."""

    number: int
    name: str
    uid: str
    resource_version: str = ""
    deleting: bool = False
    desired: int = 0
    """Pods that it was asked for."""
    replicas: int = 0
    """Pods that are there."""
    updated: int = 0
    available: int = 0
    generation_observed: bool = True
    """Its controller has seen the present spec."""
    claim_templates: tuple[Mapping[str, Any], ...] = ()
    service_name: str = ""
    pod_management: str = ""
    version: str = ""
    """Version in its template, as the operator noted it."""
    template_digest: str = ""
    """Digest of its pod template, likewise."""
    pvc_digest: str = ""
    """Digest of its replicas' claim, likewise."""
    adoption: AdoptedTemplate | None = None
    """Where its pod template is prometheus-operator's."""
    update_strategy: Mapping[str, Any] = {}
    partition_before_pause: int | None = None
    """Set while the operator has paused its rollouts."""
    deletes_pvcs: bool = False
    """Its PVCs are deleted with it."""

    @property
    def partition(self) -> int:
        """Pods with a lower ordinal are not updated."""
        return int((self.update_strategy.get("rollingUpdate") or {}).get("partition") or 0)

    @property
    def replaced(self) -> bool:
        """Every pod that is wanted is of the present template."""
        return self.generation_observed and self.updated >= self.desired

    @property
    def stable(self) -> bool:
        """They are available, too."""
        return self.replaced and not self.deleting and self.available >= self.desired


class RunningPod(Struct, frozen=True, kw_only=True):
    """A pod that runs, whose mounted files the kubelet refreshes."""

    name: str
    uid: str
    ready: bool = False
    told: VolumeRefresh = VolumeRefresh()
    """What it was last told to fetch."""


class RunningVersion(Struct, frozen=True):
    """The application version of a pod or of a StatefulSet's template."""

    version: str
    adopted: bool
    """It was created by prometheus-operator."""


class OwnedFile(Struct, frozen=True):
    """An owned object that may have become surplus."""

    api_version: str
    kind: str
    name: str
    uid: str
    keys: frozenset[str] = frozenset()
    """What is in one that prometheus-operator made."""


class GoverningService(Struct, frozen=True):
    """The Service that gives pods their names, which all resources of a kind and namespace share. Names and UIDs."""

    sharers: tuple[tuple[str, str], ...] = ()
    owners: tuple[tuple[str, str], ...] = ()
    """As the live Service lists them."""


class Workload(Struct, frozen=True, kw_only=True, dict=True):
    """One resource and its servers at one moment."""

    DEFAULT_VERSION: ClassVar[str]

    names: ServerNames = SERVER
    key: Key
    meta: ObjectMeta
    spec: Any
    now: float = 0.0
    """Seconds since the epoch."""
    created: float = 0.0
    """When the resource was created; seconds since the epoch."""
    registry: Registry = Registry()
    """Applied before a pod template is hashed, so that a new mirror reaches one shard at a time."""
    namespace_ends: bool = False
    """Its namespace is being deleted: nothing can be created in it."""
    values: Mapping[Reference, Value] = {}
    """What the resource, and what it selects, refer to, where it is known; None where it is missing."""
    unread: tuple[Reference, ...] = ()
    """What has to be read first."""
    unreadable: tuple[tuple[ResourceRef, ConfigError], ...] = ()
    """Selected resources whose spec does not match their schema."""
    shards: tuple[Shard, ...] = ()
    pods: tuple[RunningPod, ...] = ()
    pod_versions: frozenset[RunningVersion] = frozenset()
    """Of all its pods, in any phase."""
    claims: tuple[ObservedPVC, ...] = ()
    terminating_claims: tuple[str, ...] = ()
    """The names of its PVCs that are being deleted."""
    expandable: bool | None = None
    """Whether claims that are too small can grow; None where none is, or where nobody knows."""
    owned: tuple[OwnedFile, ...] = ()
    """ConfigMaps and Secrets of this resource."""
    service: GoverningService = GoverningService()
    edit_rejected: bool = False
    """`spec` is the last accepted one, not the submitted one."""
    carried_out: bool = False
    """Whoever reported last has made everything as the resource says now."""
    reported: tuple[Condition, ...] = ()
    """Conditions that the resource has now, for looks that cannot say anything new."""

    @property
    def name(self) -> str:
        """The resource's name."""
        return self.meta.name

    @cached_property
    def version(self) -> Version | None:
        """The desired version; None if spec.version is not a version."""
        return parse(self.spec.version or self.DEFAULT_VERSION)

    @property
    def shard_count(self) -> int:
        """StatefulSets that are wanted."""
        return 1

    @property
    def retains_shards(self) -> bool:
        """Whether StatefulSets above that number are kept."""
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

    @property
    def governing_service(self) -> str:
        """The Service that gives the pods their names."""
        return self.spec.service_name or self.names.governing_service

    @property
    def pod_management(self) -> str:
        """Whether pods of a StatefulSet start together."""
        return "Parallel"

    @property
    def pvc_template(self) -> Mapping[str, Any] | None:
        """The claim of each replica; None where nothing is kept in one."""
        return pvc_template(self.spec.storage, self.names.database_volume(self.name))

    @property
    def replaced(self) -> bool:
        """No pod is left of an earlier template. One whose StatefulSet is just made anew may be."""
        return len(self.shards) >= self.shard_count and all(shard.replaced for shard in self.shards)

    def shard(self, number: int) -> Shard | None:
        """The StatefulSet of a shard."""
        return next((s for s in self.shards if s.number == number), None)


class AdoptedTemplate(Struct, frozen=True):
    """A pod template that prometheus-operator wrote last."""

    input_hash: str
    """Its digest of what it was made from."""
    valid_for: str = ""
    """What we noted of this very template; empty where nobody has looked at it yet."""
    mounts: frozenset[tuple[str, str]] = frozenset()
    """ConfigMaps and Secrets that its pods see: kind and name."""

    def annotation(self, valid_for: str) -> str:
        """The annotation's text."""
        return f"{self.input_hash} {valid_for}"


def adopted_template(annotations: Mapping[str, str], template: Mapping[str, Any]) -> AdoptedTemplate | None:
    """None where the template is ours. Its labels tell: annotations of the StatefulSet outlive whoever wrote them."""
    input_hash = annotations.get(INPUT_HASH)
    if input_hash is None or KIND in (template.get("metadata", {}).get("labels") or {}):
        return None
    noted, _, valid_for = annotations.get(ADOPTION_ANNOTATION, "").partition(" ")
    volumes = template.get("spec", {}).get("volumes") or ()
    return AdoptedTemplate(input_hash, valid_for if noted == input_hash else "", frozenset(_mounted_objects(volumes)))


def _mounted_objects(volumes: Iterable[Any]) -> Iterator[tuple[str, str]]:
    for volume in volumes:
        for source in (volume, *((volume.get("projected") or {}).get("sources") or ())):
            for field, kind in (("configMap", "ConfigMap"), ("secret", "Secret")):
                if named := source.get(field):
                    yield kind, named.get("secretName") or named.get("name", "")


def pod_version(labels: Mapping[str, str]) -> str:
    """The version that a pod with these labels runs."""
    return str(labels.get("app.kubernetes.io/version", ""))


def version_label(template: Mapping[str, Any]) -> str:
    """The version that its pods run."""
    return pod_version(template.get("metadata", {}).get("labels") or {})


def data_volume_name(storage: Storage | None, default: str) -> str:
    """Name of the volume with the data: the user's, or the one that is always made."""
    named = ((storage and storage.volume_claim_template) or {}).get("metadata")
    configured = named.get("name") if isinstance(named, Mapping) else None
    return str(configured) if configured else default


def pvc_template(storage: Storage | None, default: str) -> dict[str, Any] | None:
    """The claim of each replica; None where its data is not kept in one."""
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


def requested_bytes(template: Mapping[str, Any] | None) -> int | None:
    """Bytes that a claim asks for; None where it does not say, or not in a way that anybody understands."""
    node: Any = template
    for name in ("spec", "resources", "requests", "storage"):
        node = node.get(name) if isinstance(node, Mapping) else None
    try:
        return None if node is None else to_bytes(node)
    except QuantityError:
        return None
