"""The definition of an operator and its reconcilers, and the caches that they observe."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from typing import Any, Generic, TypeVar

from common.control import accepted_spec
from common.control.key import Key
from common.control.plan import Call, Plan
from common.kube.client import Client
from common.kube.informer import Watch
from common.kube.lookup import Lookup
from common.kube.objects import Object, Secret
from common.kube.resource import SECRET, Resource
from common.kube.secrets import SecretCache
from common.kube.store import Store
from common.resources.kind import CustomResource, Kind
from common.workload.registry import Registry

T = TypeVar("T")


class World:
    """What observe may read: caches only. Informers fill them, or files do under `plan`."""

    def __init__(
        self, kinds: Sequence[Kind], watches: Sequence[Watch[Any]], *, clock: Callable[[], float], offline: bool = False
    ) -> None:
        self.custom: dict[str, Store[CustomResource]] = {k.key: Store(_namespace) for k in kinds}
        """By kind; each store also knows the resources of a namespace."""
        self.stores: dict[Resource, Store[Any]] = {w.resource: Store(w.key_of) for w in watches}
        self.offline = offline
        """True under `plan`: no application can be asked."""
        self.secrets: SecretCache | None = None
        """Reads those Secrets without which the application cannot be asked; None where there is no cluster."""
        self.lookup: Lookup | None = None
        """Reads single objects that are not worth a watch; None where there is no cluster."""
        self.registry = Registry()
        """The registry mirror and pull secrets that the operator is configured with."""
        self.rejections: dict[Key, accepted_spec.Rejection] = {}
        """Edits that were found invalid; the status says so only after the reconcile."""
        self._clock = clock

    @property
    def now(self) -> float:
        """Seconds since the epoch."""
        return self._clock()

    def resource(self, key: Key) -> CustomResource | None:
        """The custom resource of a key, with the spec in effect: the last accepted one while an edit is rejected."""
        found = self.custom[key.kind].get(key.namespace, key.name)
        if found is None or not accepted_spec.is_rejected(found, self.rejections.get(key)):
            return found
        return accepted_spec.fallback(found) or found

    def store(self, resource: Resource) -> Store[Any]:
        """The cache of a watched resource. Raises KeyError for one that is not watched."""
        return self.stores[resource]

    def owned(self, key: Key, resource: Resource) -> list[Any]:
        """The objects of one cluster, sorted by name."""
        return self.stores[resource].of(key)

    def remember(self, resource: Resource, response: bytes) -> None:
        """Cache the response to a write, so that the next reconcile sees it before the watch reports it."""
        store = self.store(resource)
        if store.decode is not None:
            store.put(store.decode(response))

    async def secret(self, namespace: str, name: str) -> Secret | None:
        """Return a watched Secret with its values; None if it does not exist or there is no cluster."""
        found = self.store(SECRET).get(namespace, name)
        return None if found is None or self.secrets is None else await self.secrets.read(found.metadata)

    def keys_to_enqueue(self, kind: str, namespace: str, name: str) -> list[Key]:
        """Who looks again at news of a resource: itself, and those of its name, which may wait for it to go."""
        return [
            Key(other, namespace, name)
            for other, store in self.custom.items()
            if other == kind or store.get(namespace, name) is not None
        ]

    def rival(self, key: Key) -> Key | None:
        """An older resource of another kind with the same name, which owns the object names that this one needs.

        Only kinds of one family name their objects alike: a snapshot may have the name of its cluster.
        """
        own = self.resource(key)
        if own is None:
            return None
        claims = [(own.metadata.creation_timestamp, key)]
        for kind, store in self.custom.items():
            other = store.get(key.namespace, key.name)
            if kind != key.kind and other is not None and other.kind.family == own.kind.family:
                claims.append((other.metadata.creation_timestamp, Key(kind, key.namespace, key.name)))
        oldest = min(claims)[1]
        return None if oldest == key else oldest


def _namespace(resource: CustomResource) -> str:
    return resource.metadata.namespace


def nothing_affected(resource: Resource, old: Any, new: Any, world: World) -> Iterable[Key]:
    """For operators whose every watched object belongs to one cluster."""
    return ()


StateObjects = Callable[[Key, World], Iterable[tuple[Resource, Object]]]


def owned_state(*resources: Resource) -> StateObjects:
    """An `Operator.state` made of the cluster's own objects of these kinds."""
    return lambda key, world: [(resource, found) for resource in resources for found in world.owned(key, resource)]


def standard_status(resource: CustomResource, status: dict[str, Any]) -> dict[str, Any]:
    """For versions whose conditions have the standard shape."""
    return status


@dataclass(frozen=True)
class Operator:
    """One operator, wired: the core runs it without knowing which it is."""

    name: str
    """Such as `etcd-operator`: field manager, lease, source of events."""
    kinds: tuple[Kind, ...]
    """The resources whose clusters it runs, newest version first."""
    watches: tuple[Watch[Any], ...]
    observe: Callable[[Key, CustomResource, World], Awaitable[Any]]
    analyze: Callable[[Any], Plan]
    act: Callable[[Call, Key, World, Client], Awaitable[None]]
    affected: Callable[[Resource, Any, Any, World], Iterable[Key]] = field(default=nothing_affected)
    """Which clusters look again when a watched object changes that has no owner_key."""
    shape_status: Callable[[CustomResource, dict[str, Any]], dict[str, Any]] = field(default=standard_status)
    """Turns the standard status (with `conditions` and `observedGeneration`) into the shape of the resource's version;
    the last word before it is compared and written."""
    dependents: tuple[Kind, ...] = ()
    """Further types that it registers and reads by a watch (ServiceMonitor, …)."""
    state: StateObjects = field(default=owned_state())
    """The objects of a cluster that cannot be regenerated: PVCs, credentials, membership. They are protected from
    pruning, and an imported resource waits for them."""
    on_shutdown: Callable[[World], Awaitable[None]] | None = None
    """Undoes temporary changes to the applications, since no operator may follow. The leader calls it after a signal,
    between its last reconcile and the release of the Lease. An uninstall may already have revoked its API access."""


async def no_calls(call: Call, key: Key, world: World, client: Client) -> None:
    """For resources whose plans consist of objects alone."""
    raise TypeError(f"{key.kind} has no call {type(call).__name__}")


@dataclass(frozen=True)
class Reconciler:
    """How the resources of some kinds are looked after."""

    kinds: tuple[Kind, ...]
    observe: Callable[[Key, CustomResource, World], Awaitable[Any]]
    """Returns an observation that names its resource by an attribute `key`."""
    analyze: Callable[[Any], Plan]
    act: Callable[[Call, Key, World, Client], Awaitable[None]] = no_calls


class Reconcilers:
    """The roles of one operator as one observe, analyze and act: a table by kind."""

    def __init__(self, *reconcilers: Reconciler) -> None:
        self._by_kind = {kind.key: reconciler for reconciler in reconcilers for kind in reconciler.kinds}
        self.kinds = tuple(kind for reconciler in reconcilers for kind in reconciler.kinds)

    async def observe(self, key: Key, resource: CustomResource, world: World) -> Any:
        """See the resource as its role does."""
        return await self._by_kind[key.kind].observe(key, resource, world)

    def analyze(self, observed: Any) -> Plan:
        """The next steps, by the role of what was seen."""
        return self._by_kind[observed.key.kind].analyze(observed)

    async def act(self, call: Call, key: Key, world: World, client: Client) -> None:
        """Carry one call out."""
        await self._by_kind[key.kind].act(call, key, world, client)


def resource_keys(world: World, kinds: Iterable[Kind]) -> Iterator[Key]:
    """All resources of these kinds."""
    for kind in kinds:
        for resource in world.custom[kind.key].all():
            yield Key(kind.key, resource.metadata.namespace, resource.metadata.name)


def oldest_resource(
    world: World, kinds: Iterable[Kind], namespace: str, name: str
) -> tuple[Key, CustomResource] | None:
    """The one that has the objects of a name: the oldest, where resources of several kinds claim it."""
    found = [
        (resource.metadata.creation_timestamp, Key(kind.key, namespace, name), resource)
        for kind in kinds
        if (resource := world.resource(Key(kind.key, namespace, name))) is not None
    ]
    if not found:
        return None
    _, key, resource = min(found, key=lambda f: f[:2])
    return key, resource


class PerResourceCache(Generic[T]):
    """Computes a value once for each state of a resource, for watch handlers that need it on every event."""

    def __init__(self, compute: Callable[[Key, CustomResource], T]) -> None:
        self._compute = compute
        self._known: dict[Key, tuple[CustomResource, T]] = {}

    def get(self, key: Key, resource: CustomResource, world: World) -> T:
        """Return the value for this state of the resource."""
        known = self._known.get(key)
        if known is None or known[0] is not resource:
            if len(self._known) > 2 * sum(map(len, world.custom.values())):  # forget deleted resources
                self._known.clear()
            known = self._known[key] = (resource, self._compute(key, resource))
        return known[1]
