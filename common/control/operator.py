"""The definition of an operator and its reconcilers, and the caches that they observe."""

from __future__ import annotations

import argparse
from collections.abc import Awaitable, Callable, Coroutine, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from common.control.admission import Admission, Operation
from common.control.key import Key, owner_key
from common.control.metrics import Instrumentation
from common.control.plan import Call, Plan, Step
from common.control.spec import accepted_spec, legacy
from common.control.spec.class_hook import ClassHook
from common.control.spec.retained import Retained
from common.control.spec.spec_hold import SpecHold
from common.control.upkeep import Upkeep
from common.json_types import JsonDict
from common.kube.client import Client
from common.kube.errors import Conflict
from common.kube.informer import Watch
from common.kube.lookup import Lookup
from common.kube.objects import Object, Secret
from common.kube.resource import SECRET, STATEFUL_SET, Resource, declare
from common.kube.secrets import SecretCache
from common.kube.store import Store
from common.kube.unstructured import Unstructured, decode_unstructured
from common.resources.kind import CustomResource, Kind
from common.workload.names import MANAGED_BY_LABEL
from common.workload.registry import Registry
from common.workload.rehearsal_copy import is_rehearsal_copy
lazy from common.storage.backends.records import OpenRecords


class World:
    """The caches that observe reads. Informers fill them, or files do under `plan`."""

    open_records: OpenRecords | None = None
    """Replaces the storage of the classes' backups in a simulation."""

    def __init__(
        self,
        kinds: Sequence[Kind],
        watches: Sequence[Watch[Any]],
        *,
        clock: Callable[[], float],
        offline: bool = False,
        hold: Callable[[World], SpecHold] | None = None,
    ) -> None:
        self.kinds = kinds
        self.custom: dict[str, Store[CustomResource]] = {kind.key: _store_for(kind) for kind in kinds}
        """Custom resources by kind, indexed by namespace."""
        self.stores: dict[Resource, Store[Any]] = {w.resource: Store(w.key_of, compact=w.compact) for w in watches}
        self.offline = offline
        """True under `plan`, where the application cannot be queried."""
        self.is_preview = False
        """True in the live caches of `triad plan`, where no Job has run for a resource that is only a manifest."""
        self.reads_file_secrets = False
        """Whether an offline plan uses the values of the Secrets in the files, or placeholders."""
        self.file_secret_keys: dict[tuple[str, str], frozenset[str]] = {}
        """The keys of the Secrets in the files of an offline plan, by namespace and name."""
        self.file_config_map_keys: dict[tuple[str, str], frozenset[str]] = {}
        """The same for ConfigMaps."""
        self.file_namespace_labels: dict[str, dict[str, str]] = {}
        """The labels of the Namespaces in the files of an offline plan."""
        self.unknown_keys: frozenset[tuple[str, str, str]] = frozenset()
        """Under `plan`, the Secrets and ConfigMaps that a controller will write, and that may then have any key."""
        self.secrets: SecretCache | None = None
        """Reads the Secrets that are needed to connect to the application; None when offline."""
        self.lookup: Lookup | None = None
        """Reads single objects that are not worth a watch; None when offline."""
        self.registry = Registry()
        """The registry mirror and pull secrets that the operator is configured with."""
        self.monitor_labels: dict[str, str] = {}
        """The labels that the operator is configured to put on generated monitors."""
        self.assigns_uids = False
        """Whether the platform assigns user IDs, so that new workloads must not request any."""
        self.settings: Any = None
        """What `Operator.flags` read from the command line; None for the defaults."""
        self.enqueue: Callable[[Key], None] | None = None
        """Requests a reconcile, for work that finishes in the background; None under `plan` and `why`."""
        self.route: Callable[[str, str, int], tuple[str, int]] | None = None
        """Maps a namespace, pod and port to a forwarded host and port; None where pod addresses are reachable."""
        self.rejections: dict[Key, accepted_spec.Rejection] = {}
        """Rejected edits, which the status reports only after the reconcile."""
        self.resize_refusals: dict[tuple[str, str], str] = {}
        """Why the record of a resize could not be written to a pod, by its UID and the desired revision."""
        self.silent_pods: dict[str, tuple[float, float]] = {}
        """When a ready pod first and last failed to respond before a restart of another, by its UID."""
        self.inaccessible: set[str] = set()
        """The watched namespaces that RBAC hides. Their caches are stale or incomplete."""
        self.namespaces: frozenset[str] | None = None
        """The namespaces that the caches cover; None for all."""
        self.ignores_windows = False
        """True while `triad plan` predicts what happens once a maintenance window opens."""
        self._clock = clock
        self.hold = SpecHold() if hold is None else hold(self)
        """Keeps an upgrade from the rules until its rehearsal has passed."""

    @property
    def now(self) -> float:
        """Seconds since the epoch."""
        return self._clock()

    def resource(self, key: Key) -> CustomResource | None:
        """Return a resource with the spec in effect, which lacks an edit that is rejected or waits for a rehearsal."""
        found = self.custom[key.kind].get(key.namespace, key.name)
        if found is None:
            return None
        is_rejected = accepted_spec.is_rejected(found, self.rejections.get(key))
        accepted = accepted_spec.accepted_fallback(found) if is_rejected else None
        return self.reading(key, accepted or self.hold.in_effect(key, found))

    def reading(self, key: Key, resource: CustomResource) -> CustomResource:
        """Return the resource as it is in effect: for a legacy cluster, without the corrections that are deferred."""
        return legacy.in_effect(resource, lambda: self.owned(key, STATEFUL_SET))

    def knows(self, kind: Kind, namespace: str) -> bool:
        """Whether the cache has all resources of a kind in a namespace, so that a missing one does not exist."""
        is_watched = self.namespaces is None or namespace in self.namespaces
        is_readable = kind.key in self.custom and not self.custom[kind.key].forbids(namespace)
        return is_watched and is_readable and namespace not in self.inaccessible

    def store(self, resource: Resource) -> Store[Any]:
        """Return the cache of a watched resource. Raises KeyError if it is not watched."""
        return self.stores[resource]

    def owned(self, key: Key, resource: Resource) -> list[Any]:
        """Return a cluster's objects of one kind, sorted by name. There are none of a kind that is not watched."""
        return self.stores[resource].of(key) if resource in self.stores else []

    def objects[ViewT: Object](self, key: Key, watch: Watch[ViewT]) -> list[ViewT]:
        """Like `owned`, with the type that the watch decodes."""
        return self.owned(key, watch.resource)

    def find[ViewT: Object](self, watch: Watch[ViewT], namespace: str, name: str) -> ViewT | None:
        """Return a watched object by name. The namespace of a cluster-scoped one is empty."""
        return self.stores[watch.resource].get(namespace, name)

    def runs(self, kind: Kind, namespace: str, cluster: str) -> list[CustomResource]:
        """Return the valid snapshot or restore resources of one cluster, sorted by name."""
        return self.custom[kind.key].of((namespace, cluster)) if kind.key in self.custom else []

    def pending_runs(self, kind: Kind, namespace: str) -> list[CustomResource]:
        """Return the snapshot or restore resources of a namespace that have the phase Pending."""
        return self.custom[kind.key].of((namespace,))

    def remember(self, resource: Resource, response: bytes) -> None:
        """Cache the response to a write, so that the next reconcile sees it before the watch reports it."""
        store = self.store(resource)
        if store.decode is not None:
            store.put(store.decode(response))

    async def secret(self, namespace: str, name: str) -> Secret | None:
        """Return a watched Secret with its values; None if it does not exist or there is no cluster."""
        found = self.store(SECRET).get(namespace, name)
        return None if found is None or self.secrets is None else await self.secrets.read(found.metadata)

    def find_secret(self, namespace: str, name: str) -> Object | None:
        """Return a watched Secret. An operator can cache the user's apart from its own, under another kind."""
        stores = (store for resource, store in self.stores.items() if resource.plural == SECRET.plural)
        return next(filter(None, (store.get(namespace, name) for store in stores)), None)

    async def secret_keys(self, namespace: str, name: str) -> frozenset[str] | None:
        """Return the keys that have a value in a watched Secret; None if it does not exist or cannot be read."""
        if self.secrets is None or (SECRET.kind, namespace, name) in self.unknown_keys:
            return self.file_secret_keys.get((namespace, name))
        found = self.find_secret(namespace, name)
        return None if found is None else await self.secrets.keys(found.metadata)

    def file_secret_lacks(self, namespace: str, name: str, key: str) -> bool:
        """Whether the files of an offline plan have this Secret with other keys only."""
        keys = self.file_secret_keys.get((namespace, name))
        return keys is not None and key not in keys

    def keys_to_enqueue(self, kind: str, namespace: str, name: str) -> list[Key]:
        """Return the key of a changed resource, and those of other kinds with its name, which may be waiting for it."""
        return [
            Key(other, namespace, name)
            for other, store in self.custom.items()
            if other == kind or store.get(namespace, name) is not None
        ]

    def evict(self, resource: CustomResource) -> None:
        """Remove a deleted resource from the cache, unless another one of the same name has replaced it.

        Its deletion event will then be ignored, so the resources that wait for its name are enqueued here.
        """
        meta = resource.metadata
        store = self.custom[resource.kind.key]
        cached = store.get(meta.namespace, meta.name)
        if cached is not None and cached.metadata.uid == meta.uid:
            store.discard(meta.namespace, meta.name)
            for key in self.keys_to_enqueue(resource.kind.key, meta.namespace, meta.name):
                self.requeue(key)

    def requeue(self, key: Key) -> None:
        """Request a reconcile, if a controller is running."""
        if self.enqueue is not None:
            self.enqueue(key)

    def requeue_named(self, kinds: Iterable[Kind], namespace: str, name: str) -> None:
        """Request a reconcile of the resources of these kinds that have this name."""
        for kind in kinds:
            if self.custom[kind.key].get(namespace, name) is not None:
                self.requeue(Key(kind.key, namespace, name))

    def is_disposable(self, key: Key) -> bool:
        """Whether a resource is the copy of a rehearsal, or belongs to one. It has no metrics, so it pages nobody."""
        if (found := self.custom[key.kind].get(key.namespace, key.name)) is None:
            return False
        names = (owner.name for owner in found.metadata.owner_references)
        owners = (store.get(key.namespace, name) for name in names for store in self.custom.values())
        return any(is_rehearsal_copy(cluster.metadata) for cluster in (found, *owners) if cluster is not None)

    def rival(self, key: Key) -> Key | None:
        """Return the key of an older resource of another kind that owns the object names that this one needs.

        Only kinds of the same family conflict: a snapshot may have the name of its cluster.
        """
        own = self.resource(key)
        if own is None:
            return None
        candidates = [(own.metadata.creation_timestamp, key)]
        for kind, store in self.custom.items():
            other = store.get(key.namespace, key.name)
            if kind != key.kind and other is not None and other.kind.family == own.kind.family:
                candidates.append((other.metadata.creation_timestamp, Key(kind, key.namespace, key.name)))
        oldest = min(candidates)[1]
        return None if oldest == key else oldest


def _store_for(kind: Kind) -> Store[CustomResource]:
    if kind.one_shot:
        return Store(_namespace, cluster_of_run, _if_pending)
    return Store(_namespace)


def _namespace(resource: CustomResource) -> str:
    return resource.metadata.namespace


def cluster_of_run(run: CustomResource) -> tuple[str, str] | None:
    """Return the namespace and name of the cluster that a snapshot or restore is for."""
    if run.spec is None or run.kind.one_shot is None:
        return None
    target = run.kind.one_shot.overwrites
    return run.metadata.namespace, getattr(run.spec, "cluster_name", "") if target is None else target(run)


def _if_pending(run: CustomResource) -> tuple[str] | None:
    return (run.metadata.namespace,) if run.status.get("phase") == "Pending" else None


def nothing_affected(resource: Resource, old: object, new: object, world: World) -> Iterable[Key]:
    """The default `Operator.affected`, for operators whose watched objects each belong to one cluster."""
    return ()


def watch_owned[ViewT: Object](operator: str, resource: Resource, view: type[ViewT]) -> Watch[ViewT]:
    """Watch the objects of one kind that `owned_object` builds for this operator, and decode them as `view`.

    `Unstructured` fits every kind. Manual changes to an object are reverted only if its view extends RawObject.
    """
    decode = decode_unstructured if view is Unstructured else None
    return Watch(resource, view, f"{MANAGED_BY_LABEL}={operator}", owner_key, decode=decode)  # type: ignore[arg-type]


StateObjects = Callable[[Key, World], Iterable[tuple[Resource, Object]]]


def owned_state(*resources: Resource) -> StateObjects:
    """Return an `Operator.state` that lists the cluster's own objects of these kinds."""
    return lambda key, world: [(resource, found) for resource in resources for found in world.owned(key, resource)]


def standard_status(resource: CustomResource, status: JsonDict) -> JsonDict:
    """The default `Operator.shape_status`, which leaves the status unchanged."""
    return status


def always_managed(resource: CustomResource, world: World) -> str:
    """The default `Operator.why_unmanaged`, for operators that reconcile every resource that they watch."""
    return ""


async def no_calls(call: Call, key: Key, world: World, client: Client) -> None:
    """The `act` of a reconciler whose plans contain no calls."""
    raise TypeError(f"{key.kind} does not support the call {type(call).__name__}")


@dataclass(frozen=True)
class Flags:
    """An operator's own flags for `run`, `plan` and `why`."""

    add: Callable[[argparse.ArgumentParser], None] = lambda parser: None
    read: Callable[[argparse.Namespace], Any] = lambda options: None
    """Returns the value of `World.settings`. Raises ValueError for flags that contradict each other."""
    namespaces: Callable[[Any], Sequence[str | None]] = lambda settings: ()
    """The namespaces that the settings need, which are watched unless the command line names others. None is all."""


@dataclass(frozen=True)
class Operator[SpecT = Any, ObservationT = Any, StatusT = Any]:
    """Everything that the core needs to run an operator, generic in its spec, observation and status types."""

    name: str
    """Such as `etcd-operator`. Used as the field manager, in the Lease name and as the source of events."""
    kinds: tuple[Kind[SpecT], ...]
    """The kinds that it reconciles, newest version first."""
    watches: tuple[Watch[Any], ...]
    """The other kinds that it caches. A change to an owned object requeues its owner."""
    observe: Callable[[Key, CustomResource[SpecT], World], Awaitable[ObservationT]]
    """Reads the caches and the application. It must not write."""
    analyze: Callable[[ObservationT], Plan[StatusT]]
    """Decides what to do. It must be pure, and raises Refused for a spec that cannot be carried out."""
    act: Callable[[Call, Key, World, Client], Awaitable[None]] = field(default=no_calls)
    """Executes the calls of a plan. Each must be safe to interrupt and to repeat."""
    affected: Callable[[Resource, Any, Any, World], Iterable[Key]] = field(default=nothing_affected)
    """Returns the keys to enqueue, besides the owner's, when a watched object changes."""
    shape_status: Callable[[CustomResource, JsonDict], JsonDict] = field(default=standard_status)
    """Converts the standard status to the format of the resource's API version, just before it is written."""
    dependents: tuple[Kind, ...] = ()
    """Other kinds that it registers and watches but does not reconcile, such as ServiceMonitor."""
    state: StateObjects = field(default=owned_state())
    """The objects of a cluster that cannot be regenerated: PVCs, credentials, membership. They are protected from
    pruning, and an imported resource waits for them."""
    on_shutdown: Callable[[World], Awaitable[None]] | None = None
    """Undoes temporary changes to the applications, since no operator may follow. The leader calls it after a signal,
    between its last reconcile and the release of the Lease. An uninstall may already have revoked its API access."""
    flags: Flags = Flags()
    why_unmanaged: Callable[[CustomResource, World], str] = field(default=always_managed)
    """Says why a resource is left to another operator instance, or returns an empty string. Nothing is written to such
    a resource or its objects."""
    background: Callable[[World, Client], Coroutine[Any, Any, None]] | None = None
    """Work that belongs to no resource. The leader runs it alongside the reconciles, and exits if it raises."""
    instrumentation: Instrumentation = field(default_factory=Instrumentation)
    unwatched: tuple[Resource, ...] = ()
    """Kinds that it applies or deletes without a watch, such as those of an optional CRD."""
    retained: Callable[[Key, CustomResource, World], Retained] | None = None
    """Returns what a spec retains, which the core enforces in every state. The spec may be paused or invalid."""
    blocker: Callable[[Admission, World], Operation | None] | None = None
    """Returns what an operation waits for, from the caches alone. Required if a step has an `admission`."""
    hold: Callable[[World], SpecHold] | None = None
    """Creates `World.hold`."""
    classes: ClassHook[World] = field(default_factory=ClassHook)
    """Gives the clusters the defaults and limits of their classes."""
    upkeep: Callable[[World, Client], Upkeep] = lambda world, client: Upkeep()
    """Creates the work that the controller does for each resource, whatever its plan is."""
    check_edit: Callable[[ObservationT, Plan, World], Awaitable[None]] | None = None
    """Raises Refused for an edit of a cluster that only its plan and further reads show to be harmful."""
    review: Callable[[Key, Plan, World], Plan | None] | None = None
    """Returns what to add to the finished plan of a cluster, in every state. It must not add steps."""
    renewals: Callable[[Key, CustomResource, World], Sequence[Step]] | None = None
    """Returns the certificate renewals of a cluster from the caches alone. They run when its observation fails."""
    layout: Callable[[CustomResource[SpecT]], Mapping[str, object]] = lambda cluster: {}
    """Returns the numbers of members and the StorageClasses of a valid spec, by stable names. A timed start or
    rehearsal counts for `maxRestoreTime` only while they are the same. Without any, none counts."""
    package: str = ""
    """The module that its Jobs run, unless that is its name with underscores."""
    restore_containers: tuple[str, ...] = ()
    """The init containers in which the members of a new cluster restore its data."""

    def __post_init__(self) -> None:
        declare((*(watch.resource for watch in self.watches), *self.unwatched, *(k.resource for k in self.kinds)))


@dataclass(frozen=True)
class Reconciler[SpecT = Any, ObservationT = Any, StatusT = Any]:
    """The observe, analyze and act functions for some kinds."""

    kinds: tuple[Kind[SpecT], ...]
    observe: Callable[[Key, CustomResource[SpecT], World], Awaitable[ObservationT]]
    """Returns an observation whose `key` attribute identifies the resource."""
    analyze: Callable[[ObservationT], Plan[StatusT]]
    act: Callable[[Call, Key, World, Client], Awaitable[None]] = no_calls


class Reconcilers:
    """Dispatches observe, analyze and act to the reconciler of each kind."""

    def __init__(self, *reconcilers: Reconciler) -> None:
        self._by_kind = {kind.key: reconciler for reconciler in reconcilers for kind in reconciler.kinds}
        self.kinds = tuple(kind for reconciler in reconcilers for kind in reconciler.kinds)

    async def observe(self, key: Key, resource: CustomResource, world: World) -> Any:
        """Observe a resource with the reconciler of its kind."""
        return await self._by_kind[key.kind].observe(key, resource, world)

    def analyze(self, observed: Any) -> Plan:
        """Analyze an observation with the reconciler of its kind."""
        return self._by_kind[observed.key.kind].analyze(observed)

    async def act(self, call: Call, key: Key, world: World, client: Client) -> None:
        """Execute a call with the reconciler of the key's kind."""
        await self._by_kind[key.kind].act(call, key, world, client)


def require_resource(key: Key, world: World) -> CustomResource:
    """Return the resource that a call was planned for. Raises Conflict if it was deleted or has become invalid."""
    resource = world.resource(key)
    if resource is None or resource.problem is not None:
        raise Conflict(409, "Gone", f"{key} was deleted or has become invalid")
    return resource


def resource_keys(world: World, kinds: Iterable[Kind]) -> Iterator[Key]:
    """Yield the keys of all resources of these kinds."""
    for kind in kinds:
        for resource in world.custom[kind.key].all():
            yield Key(kind.key, resource.metadata.namespace, resource.metadata.name)


def oldest_resource(
    world: World, kinds: Iterable[Kind], namespace: str, name: str
) -> tuple[Key, CustomResource] | None:
    """Return the oldest resource of this name among the kinds, which is the one that owns the objects."""
    found = [
        (resource.metadata.creation_timestamp, Key(kind.key, namespace, name), resource)
        for kind in kinds
        if (resource := world.resource(Key(kind.key, namespace, name))) is not None
    ]
    if not found:
        return None
    _, key, resource = min(found, key=lambda f: f[:2])
    return key, resource
