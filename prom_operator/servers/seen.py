"""What is seen of a set of servers at one moment, whatever they run."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import cached_property
from typing import Any, ClassVar

from msgspec import Struct

from common.control.operator import Key
from common.control.plan import Condition
from common.kube.objects import Meta
from common.workload.claims import VolumeClaim
from common.workload.registry import Registry
from common.workload.told import Told
from prom_operator.configuration.references import Reference, Value
from prom_operator.servers.inherited import Inherited


class ShardSeen(Struct, frozen=True, kw_only=True):
    """The StatefulSet of one shard; what knows no shards has one."""

    number: int
    name: str
    uid: str
    resource_version: str = ""
    deleting: bool = False
    wanted: int = 0
    """Pods that it was asked for."""
    replicas: int = 0
    """Pods that are there."""
    updated: int = 0
    available: int = 0
    settled: bool = True
    """Its controller has seen the present spec."""
    claim_templates: tuple[Mapping[str, Any], ...] = ()
    service_name: str = ""
    management: str = ""
    version: str = ""
    """Version in its template, as the operator noted it."""
    template: str = ""
    """Digest of its pod template, likewise."""
    claim: str = ""
    """Digest of its replicas' claim, likewise."""
    inherited: Inherited | None = None
    """Where its pod template is prometheus-operator's."""
    update_strategy: Mapping[str, Any] = {}
    partition_before_pause: int | None = None
    """Set while the operator has paused its rollouts."""
    deletes_claims: bool = False
    """Its PVCs are deleted with it."""

    @property
    def partition(self) -> int:
        """Pods with a lower ordinal are not updated."""
        return int((self.update_strategy.get("rollingUpdate") or {}).get("partition") or 0)

    @property
    def replaced(self) -> bool:
        """Every pod that is wanted is of the present template."""
        return self.settled and self.updated >= self.wanted

    @property
    def at_rest(self) -> bool:
        """They are available, too."""
        return self.replaced and not self.deleting and self.available >= self.wanted


class PodSeen(Struct, frozen=True, kw_only=True):
    """A pod that runs, whose mounted files the kubelet refreshes."""

    name: str
    uid: str
    ready: bool = False
    told: Told = Told()
    """What it was last told to fetch."""


class RunningVersion(Struct, frozen=True):
    """The application version of a pod or of a StatefulSet's template."""

    version: str
    adopted: bool
    """It was created by prometheus-operator."""


class OwnedSeen(Struct, frozen=True):
    """An owned object that may have become surplus."""

    api_version: str
    kind: str
    name: str
    uid: str
    keys: frozenset[str] = frozenset()
    """What is in one that prometheus-operator made."""


class ServiceSeen(Struct, frozen=True):
    """The Service that gives pods their names, which all resources of a kind and namespace share. Names and UIDs."""

    sharing: tuple[tuple[str, str], ...] = ()
    owners: tuple[tuple[str, str], ...] = ()
    """As the live Service lists them."""


class ServersSeen(Struct, frozen=True, kw_only=True, dict=True):
    """One resource and its servers at one moment."""

    GOVERNING_SERVICE: ClassVar[str] = ""
    """The Service that they share, where the resource names none."""

    key: Key
    meta: Meta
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
    shards: tuple[ShardSeen, ...] = ()
    pods: tuple[PodSeen, ...] = ()
    pod_versions: frozenset[RunningVersion] = frozenset()
    """Of all its pods, in any phase."""
    claims: tuple[VolumeClaim, ...] = ()
    terminating_claims: tuple[str, ...] = ()
    """The names of its PVCs that are being deleted."""
    expandable: bool | None = None
    """Whether claims that are too small can grow; None where none is, or where nobody knows."""
    owned: tuple[OwnedSeen, ...] = ()
    """ConfigMaps and Secrets of this resource."""
    service: ServiceSeen = ServiceSeen()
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
        return self.pod_versions | {RunningVersion(s.version, s.inherited is not None) for s in self.shards}

    @property
    def stateful_sets(self) -> Sequence[str]:
        """Their names."""
        raise NotImplementedError

    @cached_property
    def blocked_stateful_sets(self) -> frozenset[str]:
        """The StatefulSets, existing or not, with a PVC that is being deleted."""
        stems = [claim.rpartition("-")[0] for claim in self.terminating_claims]
        names = (*self.stateful_sets, *(shard.name for shard in self.shards))
        return frozenset(name for name in names if any(stem.endswith(f"-{name}") for stem in stems))

    @property
    def governing_service(self) -> str:
        """The Service that gives the pods their names."""
        return self.spec.service_name or self.GOVERNING_SERVICE

    @property
    def pod_management(self) -> str:
        """Whether pods of a StatefulSet start together."""
        return "Parallel"

    @property
    def claim(self) -> Mapping[str, Any] | None:
        """The claim of each replica; None where nothing is kept in one."""
        raise NotImplementedError

    @property
    def replaced(self) -> bool:
        """No pod is left of an earlier template. One whose StatefulSet is just made anew may be."""
        return len(self.shards) >= self.shard_count and all(shard.replaced for shard in self.shards)

    def shard(self, number: int) -> ShardSeen | None:
        """The StatefulSet of a shard."""
        return next((s for s in self.shards if s.number == number), None)
