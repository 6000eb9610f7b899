"""The operator process: registers the CRDs, syncs the caches, elects a leader and runs the controller."""

from __future__ import annotations

import argparse
import asyncio
import gc
import logging
import os
import socket
import time
from collections.abc import Coroutine, Sequence
from contextlib import AsyncExitStack, suppress
from dataclasses import replace
from functools import partial
from signal import SIGINT, SIGTERM

from common.control import metrics
from common.control.key import Key
from common.control.operator import Operator, World
from common.control.process.health import HealthServer
from common.control.process.installation import Installation
from common.control.process.monitoring import CONFIG_MAP_VARIABLE, maintain_monitoring
from common.control.process.namespaces import WatchedNamespaces
from common.control.process.platform import platform_assigns_uids
from common.control.process.source import ResourceSource, create_informers, live_world, run_kopf
from common.control.reconcile.controller import Controller
from common.control.reporting.events import EventRecorder
from common.control.reporting.failure_log import FailureLog
from common.kube.apply import Applier
from common.kube.client import Client
from common.kube.config import ClientConfig, load_client_config, operator_namespace
from common.kube.errors import ApiError
from common.kube.informer import INITIAL_BACKOFF_SECONDS, MAX_BACKOFF_SECONDS, Backoff, Watch
from common.kube.kubeconfig import ConfigError
from common.kube.lease import LeaderElection
from common.kube.store import HasMeta
from common.kube.tls import shrink_read_buffers
from common.resources.crd import build_crds
from common.resources.kind import Kind
from common.resources.register import RegistrationError, register
from common.resources.reregister import CrdRestorer
from common.workload.installation import lease_annotations, lease_name
from common.workload.job_defaults import publish

log = logging.getLogger(__name__)

BACKOFF_RESET_SECONDS = 60.0  # kopf's restart backoff is reset once it has run this long
DISCOVERY_SECONDS = 2.0  # between checks for a CRD that was deleted
OPTIONAL_KIND_SECONDS = 10.0  # between lists of an optional kind that cannot be watched
DEBOUNCE_SECONDS = 0.1  # one reconcile handles the events of owned objects that arrive within this time
SHUTDOWN_TIMEOUT_SECONDS = 10.0  # for Operator.on_shutdown; the pod's grace period is 30


async def run(operator: Operator, options: argparse.Namespace) -> int:
    """Run an operator until it is signalled (exit code 0), or cannot start or continue (exit code 1)."""
    shrink_read_buffers()
    try:
        return await _run(operator, options)
    except (ConfigError, RegistrationError, ApiError) as error:
        log.error("Cannot start", extra={"operator": operator.name, "error": str(error)})
        return 1


async def _run(operator: Operator, options: argparse.Namespace) -> int:
    access = load_client_config(options.kubeconfig, getattr(options, "context", None))
    own_namespace = operator_namespace(access.namespace)
    settings = getattr(options, "settings", None)
    named: Sequence[str | None] = options.namespace or operator.flags.namespaces(settings) or [own_namespace]
    namespaces = [None] if options.all_namespaces else list(named)
    async with AsyncExitStack() as stack:
        client = await stack.enter_async_context(Client(access, on_request=_count_request))
        world = live_world(operator, client)
        world.settings = settings
        world.assigns_uids = await platform_assigns_uids(client)
        kinds = (*operator.kinds, *operator.dependents)
        crds = publish(build_crds(kinds), os.environ, assigned_uids=world.assigns_uids)
        optional = [kind.resource.qualified_name for kind in operator.kinds if kind.optional]
        await register(client, crds, operator.name, optional)
        recorder = EventRecorder(client, operator.name)
        stack.push_async_callback(recorder.close)
        failures = FailureLog(world, recorder)
        installation = Installation(own_namespace, operator, world, client, recorder, failures=failures)
        operator = replace(operator, why_unmanaged=installation.why_unmanaged)
        applier = Applier(client, operator.name, world.stores)
        controller = Controller(operator, world, client, applier, recorder, failures)
        stack.callback(controller.queue.close)
        manager = _Manager(operator, world, client, controller, namespaces, installation)
        health = HealthServer(options.metrics_bind_address, lambda: manager.ready and bool(manager.watched.accessible))
        await health.start()
        stack.push_async_callback(health.close)
        election = None
        if options.leader_elect:
            lease = lease_name(operator.name)
            annotations = lease_annotations(namespaces)
            election = LeaderElection(client, own_namespace, lease, lease_identity(), annotations=annotations)
        # These two are idempotent, so every replica runs them.
        manager.start(CrdRestorer(client, crds, operator.name).run(), "CRD restorer")
        if config_map := os.environ.get(CONFIG_MAP_VARIABLE):
            manager.start(maintain_monitoring(client, own_namespace, config_map, operator.name), "monitoring")
        return await manager.run(access, election)


class _Manager:
    """Supervises the tasks of an operator process."""

    def __init__(
        self,
        operator: Operator,
        world: World,
        client: Client,
        controller: Controller,
        namespaces: Sequence[str | None],
        installation: Installation,
    ) -> None:
        self.ready = False
        self._operator = operator
        self._world = world
        self._client = client
        self._controller = controller
        self._namespaces = namespaces
        self._installation = installation
        self._stop = asyncio.Event()
        self._is_leader = asyncio.Event()
        self._failed = False
        self._unserved: list[Kind] = []
        self._tasks: list[asyncio.Task[None]] = []
        self._reconciles: asyncio.Task[None] | None = None
        self._source = ResourceSource(world, operator.kinds, controller.queue.add)
        self._informers = create_informers(operator, client, world, namespaces)
        self.watched = WatchedNamespaces(
            namespaces,
            world,
            client,
            self._source,
            self._informers,
            controller.queue.add,
            operator.instrumentation.synced,
        )

    async def run(self, access: ClientConfig, election: LeaderElection | None) -> int:
        """Sync the caches, then reconcile until a signal arrives or a task fails."""
        instrumentation = self._operator.instrumentation
        self._source.instrument_request = instrumentation.request
        for informer in self._informers:
            informer.instrument_request = instrumentation.request
            self.start(informer.run(), f"informer of {informer.watch.resource.plural}")
        try:
            await self.watched.sync()
            for informer in self._informers:
                informer.on_change.append(partial(self._on_change, informer.watch))
            gc.freeze()  # startup objects are long-lived, so the garbage collector can skip them
            self.ready = True
            log.info("Caches are filled", extra={"operator": self._operator.name, "namespaces": self._namespaces})
            self.start(self._source.resync_forever(self._client, self._namespaces), "resync")
            self.start(self.watched.run(), "namespaces")
            self._reconciles = self.start(self._work(), "controller")
            if election is None:
                self._is_leader.set()
            else:
                self.start(self._lead(election, self._reconciles), "election")
            await self._watch_resources(access)
        finally:
            await self._shut_down()
        return 1 if self._failed else 0

    def start(self, work: Coroutine[object, None, None], name: str) -> asyncio.Task[None]:
        """Run a task until shutdown. If it ends earlier, the process exits."""
        task = asyncio.create_task(work, name=name)
        task.add_done_callback(self._on_task_done)
        self._tasks.append(task)
        return task

    async def _shut_down(self) -> None:
        """Cancel all tasks but kopf's. This interrupts running reconciles and releases the Lease."""
        self.ready = False
        try:
            await self._call_on_shutdown()
        finally:
            for task in self._tasks:
                task.cancel()
            await asyncio.gather(*self._tasks, return_exceptions=True)

    async def _call_on_shutdown(self) -> None:
        """Run the hook once, and only in a signalled leader: after a failure, another replica may be active."""
        on_shutdown = self._operator.on_shutdown
        reconciles = self._reconciles
        if on_shutdown is None or reconciles is None or reconciles.done():
            return
        if self._failed or not self._stop.is_set() or not self._is_leader.is_set():
            return
        reconciles.cancel()
        await asyncio.wait([reconciles])
        self._installation.forget_resources_of_others()
        try:
            await asyncio.wait_for(on_shutdown(self._world), SHUTDOWN_TIMEOUT_SECONDS)
        except Exception as error:
            log.warning("Cleanup at shutdown did not finish", extra={"error": f"{type(error).__name__}: {error}"})

    async def _watch_resources(self, access: ClientConfig) -> None:
        """Run kopf until a signal. It exits on a watch ERROR, and when the API server stays unreachable.

        It is then restarted after a resync; the caches and informers remain valid. A kind whose CRD was deleted is
        skipped until the CRD is back, so that the others are still served, and so is a namespace that RBAC hides.
        """
        backoff = Backoff(INITIAL_BACKOFF_SECONDS, MAX_BACKOFF_SECONDS)
        while not self._stop.is_set():
            started_at = time.monotonic()
            unreadable = self._unreadable_kinds()
            served = [kind for kind in self._operator.kinds if kind not in (*self._unserved, *unreadable)]
            self.watched.changed.clear()
            if not (namespaces := self.watched.accessible):  # kopf would take that to mean all
                for signal in (SIGINT, SIGTERM):
                    asyncio.get_running_loop().add_signal_handler(signal, self._stop.set)
                await _first_of(self.watched.changed.wait(), self._stop.wait())
                continue
            restart = self._until_scope_changes if self._unserved or unreadable or None not in namespaces else None
            try:
                with self._operator.instrumentation.request("watch", *(kind.resource for kind in served)):
                    await run_kopf(self._source, served, namespaces, access, self._stop, self._shut_down, restart)
                if self._stop.is_set() or restart is None:
                    return
            except Exception as error:
                log.warning("kopf exited; restarting it", extra={"error": f"{type(error).__name__}: {error}"})
            if time.monotonic() - started_at > BACKOFF_RESET_SECONDS:
                backoff.reset()
            # A signal interrupts this, since the Lease must be released within the pod's grace period.
            await _first_of(self._catch_up(backoff), self._stop.wait())

    async def _catch_up(self, backoff: Backoff) -> None:
        await backoff.next()
        await self._source.resync_or_log(self._client, self._namespaces)
        self._unserved = await self._without_crd([kind for kind in self._operator.kinds if not kind.optional])
        for kind in self._unserved:
            log.error("The CRD was deleted. Its kind is skipped until it is back.", extra={"kind": kind.key})

    async def _until_scope_changes(self) -> None:
        changes: list[Coroutine[object, None, object]] = [self.watched.changed.wait()]
        if self._unserved:
            changes.append(self._until_crd_returns())
        if unreadable := self._unreadable_kinds():
            changes.append(self._until_readable(unreadable))
        await _first_of(*changes)

    def _unreadable_kinds(self) -> list[Kind]:
        """Return the optional kinds that kopf cannot watch in every namespace."""
        namespaces = {None, *self.watched.accessible}
        return [kind for kind in self._operator.kinds if self._world.custom[kind.key].forbidden & namespaces]

    async def _until_readable(self, kinds: Sequence[Kind]) -> None:
        """Poll optional kinds. This also serves them in the namespaces where they can be read."""
        while self._unreadable_kinds() == kinds:
            await asyncio.sleep(OPTIONAL_KIND_SECONDS)
            for kind in kinds:
                for namespace in self.watched.accessible if kind.resource.namespaced else [None]:
                    with suppress(ApiError, OSError, TimeoutError):
                        await self._source.resync_kind(self._client, kind, namespace)

    async def _until_crd_returns(self) -> None:
        while await self._without_crd(self._unserved) == self._unserved:  # noqa: ASYNC110 - no watch on CRDs
            await asyncio.sleep(DISCOVERY_SECONDS)

    async def _without_crd(self, kinds: Sequence[Kind]) -> list[Kind]:
        try:
            return [kind for kind in kinds if not await self._client.serves(kind.resource)]
        except ApiError, OSError, TimeoutError:
            return self._unserved

    async def _work(self) -> None:
        await self._is_leader.wait()
        async with asyncio.TaskGroup() as work:
            work.create_task(self._installation.run())
            if self._operator.background is not None:
                work.create_task(self._operator.background(self._world, self._client))
            await self._controller.run()

    async def _lead(self, election: LeaderElection, reconciles: asyncio.Task[None]) -> None:
        """Allow reconciles while this process holds the Lease, and exit if it is lost."""

        def started() -> None:
            metrics.IS_LEADER.labels(self._operator.name).set(1)
            log.info("Became the leader")
            self._is_leader.set()

        def lost() -> None:
            metrics.IS_LEADER.labels(self._operator.name).set(0)
            log.error("Lost the leader Lease; exiting so that only one replica reconciles")
            reconciles.cancel()
            self._failed = True
            self._stop.set()

        metrics.IS_LEADER.labels(self._operator.name).set(0)
        await election.run(started, lost)

    def _on_task_done(self, task: asyncio.Task[None]) -> None:
        """Stop the process when any task ends, so that Kubernetes restarts it in a clean state."""
        if task.cancelled():
            return
        error = task.exception()
        if error is not None:
            log.error("An operator task failed; exiting", extra={"part": task.get_name()}, exc_info=error)
        self._failed = True
        self._stop.set()

    def _on_change(self, watch: Watch[HasMeta], old: HasMeta | None, new: HasMeta | None) -> None:
        """Enqueue the resources that own a changed object or are affected by it.

        A StatefulSet, its pods and its PVCs change many times in quick succession, so their owner is debounced.
        """
        owners = {k for k in map(watch.key_of, filter(None, (old, new))) if isinstance(k, Key)}
        affected = set(self._operator.affected(watch.resource, old, new, self._world))
        for key in owners | affected:
            if key.kind not in self._world.custom:
                continue
            if new is None or key in affected:
                self._controller.queue.add(key)
            else:
                self._controller.queue.add_after(key, DEBOUNCE_SECONDS)


async def _first_of(*work: Coroutine[object, None, object]) -> None:
    """Run coroutines until one of them ends, and cancel the others."""
    tasks = [asyncio.create_task(coroutine) for coroutine in work]
    try:
        done, _ = await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
        for task in done:
            task.result()
    finally:
        for task in tasks:
            task.cancel()


def lease_identity() -> str:
    """Return this process's holder identity for the Lease, in client-go's form `<host>_<unique>`."""
    return f"{socket.gethostname()}_{os.getpid()}_{time.time_ns():x}"


def _count_request(method: str, code: str) -> None:
    metrics.REQUESTS.labels(method, code).inc()
