"""Fills the caches: informers for owned objects, and kopf with a periodic resync for custom resources.

The resync finds the deletions that kopf misses after a 410. It first runs before kopf starts, so that no reconcile
mistakes a resource that has not been read yet for a missing one.
"""

from __future__ import annotations

import asyncio
import importlib
import logging
import os
import sys
from collections.abc import Awaitable, Callable, Coroutine, Iterator, Sequence
from contextlib import contextmanager
from contextvars import ContextVar
from signal import SIGINT, SIGTERM
from types import ModuleType

from common.control import metrics
from common.control.key import Key
from common.control.operator import Operator, World
from common.json_types import JsonMapping
from common.kube.client import Client
from common.kube.config import ClientConfig
from common.kube.errors import ApiError, Forbidden, NotFound
from common.kube.informer import Informer
from common.kube.kubeconfig import ConfigError
from common.kube.lookup import Lookup
from common.kube.objects import Object, ObjectMeta
from common.kube.secrets import SecretCache
from common.kube.store import HasMeta, parse_resource_version
from common.kube.transport import open_session
from common.resources.decode import Malformed, decode
from common.resources.kind import Kind
from common.workload.monitor_labels import configured_monitor_labels
from common.workload.registry import Registry

log = logging.getLogger(__name__)

RESYNC_SECONDS = 600.0
CANCEL_INTERVAL_SECONDS = 0.5
KOPF_IDLE_SECONDS = 0.1  # kopf keeps a task and the last event of each changed resource this long; its default is 5
_EXCLUDED_PACKAGES = ("kubernetes", "kubernetes_asyncio", "pykube")
_IN_KOPF = ContextVar("in_kopf", default=False)
"""Marks kopf's tasks, which it does not track itself. A task inherits it from the code that creates the task."""


class ResourceSource:
    """Caches custom resources, and enqueues their keys when they change."""

    def __init__(self, world: World, kinds: Sequence[Kind], enqueue: Callable[[Key], None]) -> None:
        self._world = world
        self._kinds = kinds
        self._enqueue = enqueue
        self.instrument_request = metrics.Instrumentation().request
        self.on_denied: Callable[[str, Forbidden], None] | None = None
        """Receives each namespace that RBAC hides, in place of an exception. The cache keeps its resources."""
        self.denied: set[str] = set()
        """The reported namespaces that have not been listed since."""

    def event(self, kind: Kind, type_: str | None, body: JsonMapping) -> None:
        """Cache a watch event. One that the cache already reflects, such as the operator's own write, is ignored."""
        try:
            resource = decode(kind, body)
        except Malformed as error:
            log.warning("Ignoring a resource with invalid metadata", extra={"kind": kind.key, "error": str(error)})
            return
        meta = resource.metadata
        store = self._world.custom[kind.key]
        deleted = type_ == "DELETED"
        if store.discard(meta.namespace, meta.name, meta.resource_version) if deleted else store.put(resource):
            self._enqueue_affected(kind, meta.namespace, meta.name)

    async def resync(self, client: Client, namespaces: Sequence[str | None]) -> None:
        """Update the cache from a list of each kind, and enqueue the resources that differed."""
        unserved: NotFound | None = None
        for namespace in namespaces:
            try:
                for kind in self._kinds:
                    try:
                        await self.resync_kind(client, kind, namespace)
                    except NotFound as missing:  # its CRD was deleted; resync the other kinds anyway
                        unserved = missing
                self.denied.discard(namespace or "")
            except Forbidden as error:
                if namespace is None or self.on_denied is None:
                    raise
                self.denied.add(namespace)
                self.on_denied(namespace, error)
        if unserved is not None:
            raise unserved

    async def resync_kind(self, client: Client, kind: Kind, namespace: str | None) -> None:
        """Resync one kind. An optional one that cannot be read does not count as a failed list."""
        with self.instrument_request("list", kind.resource):
            await (self._resync_optional if kind.optional else self._update_cache)(client, kind, namespace)

    async def _resync_optional(self, client: Client, kind: Kind, namespace: str | None) -> None:
        """Resync a kind that the operator can run without, and record whether it can be read."""
        forbidden = self._world.custom[kind.key].forbidden
        namespace = namespace if kind.resource.namespaced else None
        try:
            await self._update_cache(client, kind, namespace)
        except (Forbidden, NotFound) as error:
            # An operator for some namespaces is installed without rights to cluster-scoped kinds.
            if namespace not in forbidden and (kind.resource.namespaced or self._world.namespaces is None):
                message = "Skipping a kind that cannot be read. Apply the RBAC and the CRDs of this release."
                log.warning(message, extra={"kind": kind.key, "error": str(error)})
            forbidden.add(namespace)
        else:
            forbidden.discard(namespace)

    async def _update_cache(self, client: Client, kind: Kind, namespace: str | None) -> None:
        store = self._world.custom[kind.key]
        present: set[tuple[str, str, str]] = set()
        known = store.all() if namespace is None else store.of(namespace)
        before = {(r.metadata.namespace, r.metadata.name, r.metadata.uid) for r in known}
        items, _ = await client.list_(kind.resource, namespace, Object)
        for meta in (item.metadata for item in items):
            present.add((meta.namespace, meta.name, meta.uid))
            cached = store.get(meta.namespace, meta.name)
            if cached is None or cached.metadata.uid != meta.uid or _is_older(cached.metadata, meta):
                await self._read(client, kind, meta.namespace, meta.name)
        for namespace_, name, uid in before - present:
            cached = store.get(namespace_, name)
            if cached is not None and cached.metadata.uid == uid:
                store.discard(namespace_, name)
                self._enqueue_affected(kind, namespace_, name)

    async def resync_forever(self, client: Client, namespaces: Sequence[str | None]) -> None:
        """Resync periodically."""
        while True:
            await asyncio.sleep(RESYNC_SECONDS)
            await self.resync_or_log(client, namespaces)

    async def resync_or_log(self, client: Client, namespaces: Sequence[str | None]) -> None:
        """Resync, and only log an API error, because the next resync catches up."""
        try:
            await self.resync(client, namespaces)
        except (ApiError, OSError, TimeoutError) as error:
            log.warning("Resync failed", extra={"error": str(error)})

    async def _read(self, client: Client, kind: Kind, namespace: str, name: str) -> None:
        raw = await client.get(kind.resource, namespace, name)
        if raw is not None and self._world.custom[kind.key].put(decode(kind, raw)):
            self._enqueue_affected(kind, namespace, name)

    def _enqueue_affected(self, kind: Kind, namespace: str, name: str) -> None:
        for key in self._world.keys_to_enqueue(kind.key, namespace, name):
            self._enqueue(key)
        metrics.RESOURCES.labels(kind.key).set(len(self._world.custom[kind.key]))


def _is_older(cached: ObjectMeta, listed: ObjectMeta) -> bool:
    return parse_resource_version(cached.resource_version) < parse_resource_version(listed.resource_version)


async def run_kopf(
    source: ResourceSource,
    kinds: Sequence[Kind],
    namespaces: Sequence[str | None],
    access: ClientConfig,
    stop: asyncio.Event,
    shut_down: Callable[[], Awaitable[None]],
    restart: Callable[[], Coroutine[object, None, None]] | None = None,
) -> None:
    """Run kopf until `stop` is set (signals set it too), kopf fails, or `restart` returns.

    `shut_down` runs during kopf's cleanup, so that kopf's own exit does not delay the release of the Lease.
    """
    with _hide_packages(*_EXCLUDED_PACKAGES):
        kopf = importlib.import_module("kopf")
    registry = kopf.OperatorRegistry()
    settings = kopf.OperatorSettings()
    settings.posting.enabled = False
    settings.scanning.disabled = True
    settings.watching.connect_timeout = 10.0
    settings.queueing.idle_timeout = KOPF_IDLE_SECONDS
    session = open_session(access)
    del session.headers["User-Agent"]  # kopf sets its own

    @kopf.on.login(registry=registry)  # type: ignore[untyped-decorator,unused-ignore]
    async def _log_in(**_: object) -> object:
        # The session renews credentials itself. If a 401 persists, kopf refuses to take the same session again and
        # exits, and is restarted with backoff.
        return kopf.AiohttpSession(server=access.server, default_namespace=access.namespace, aiohttp_session=session)

    @kopf.on.cleanup(registry=registry)  # type: ignore[untyped-decorator,unused-ignore]
    async def _shut_down(**_: object) -> None:
        if stop.is_set():
            with _IN_KOPF.set(False):
                await shut_down()

    for kind in kinds:
        _subscribe(kopf, registry, kind, source)
    everywhere = None in namespaces
    try:
        with _IN_KOPF.set(True):
            tasks = await kopf.spawn_tasks(
                registry=registry,
                settings=settings,
                standalone=True,
                clusterwide=everywhere,
                namespaces=() if everywhere else [n for n in namespaces if n is not None],
                stop_flag=stop,
            )
        for signal in (SIGINT, SIGTERM):  # replace kopf's handlers, which stop only kopf
            asyncio.get_running_loop().add_signal_handler(signal, stop.set)
        if restart is not None:
            tasks = [*tasks, asyncio.create_task(restart())]
        reaper = asyncio.create_task(_cancel_orphans(tasks))
        try:
            await kopf.run_tasks(tasks, ignored=_TasksOfOthers())
        finally:
            reaper.cancel()
    finally:
        await session.close()


def _is_kopf_task(task: asyncio.Task[object]) -> bool:
    return task.get_context().get(_IN_KOPF, False)


class _TasksOfOthers:
    """The tasks that kopf must leave alone. On exit, it cancels every other task of the process."""

    def __contains__(self, task: asyncio.Task[object]) -> bool:
        return not _is_kopf_task(task)


async def _cancel_orphans(roots: Sequence[asyncio.Task[object]]) -> None:
    """Cancel what kopf leaves running after its root tasks have ended.

    When one watch fails, kopf orphans the others. They swallow the one cancellation that it sends, wait for a login
    that never comes, and keep kopf from returning: the operator would stay up and receive no more events.
    """
    await asyncio.wait(roots)
    while True:
        for task in filter(_is_kopf_task, asyncio.all_tasks()):
            task.cancel()
        await asyncio.sleep(CANCEL_INTERVAL_SECONDS)


def _subscribe(kopf: ModuleType, registry: object, kind: Kind, source: ResourceSource) -> None:
    resource = kind.resource

    @kopf.on.event(resource.group, resource.version, resource.plural, registry=registry, id=kind.key)  # type: ignore[untyped-decorator,unused-ignore]
    async def _event(type: str | None, body: JsonMapping, **_: object) -> None:
        with _IN_KOPF.set(False):
            source.event(kind, type, dict(body))


@contextmanager
def _hide_packages(*packages: str) -> Iterator[None]:
    """Hide packages from imports. kopf would load 50 MiB of Kubernetes clients for a login that is done here."""
    kept = {name: sys.modules.pop(name) for name in list(sys.modules) if name.split(".")[0] in packages}
    sys.modules.update(dict.fromkeys(packages))  # type: ignore[arg-type]
    try:
        yield
    finally:
        for name in packages:
            sys.modules.pop(name, None)
        sys.modules.update(kept)


def live_world(operator: Operator, client: Client) -> World:
    """Return a World with empty caches and live readers for what is not cached. Raises ConfigError."""
    world = World(operator.kinds, operator.watches, clock=client.now, hold=operator.hold)
    world.secrets = SecretCache(client)
    world.lookup = Lookup(client)
    try:
        world.registry = Registry.from_environment(os.environ)
        world.monitor_labels = configured_monitor_labels(os.environ)
    except ValueError as error:
        raise ConfigError(str(error)) from None
    return world


def create_informers(
    operator: Operator, client: Client, world: World, namespaces: Sequence[str | None]
) -> list[Informer[HasMeta]]:
    """Return an informer for each watch. They fill the caches once they are started."""
    world.namespaces = None if None in namespaces else frozenset(filter(None, namespaces))
    return [Informer(client, watch, namespaces, store=world.store(watch.resource)) for watch in operator.watches]
