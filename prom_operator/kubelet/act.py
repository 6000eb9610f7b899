"""Watch the Nodes, and write the kubelet objects when an address changes."""

from __future__ import annotations

import asyncio
import logging
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from typing import Any

import msgspec
from prometheus_client import Counter

from common.sdk import SERVICE, ApiError, Client, Codec, Manifest, Resource, Watch, World
from common.sdk.control import REGISTRY
from common.sdk.kube import (
    ENDPOINT_SLICE,
    ENDPOINTS,
    MAX_BACKOFF_SECONDS,
    NODE,
    Backoff,
    Forbidden,
    Informer,
    NameTaken,
    create_only,
)
from prom_operator.kubelet import objects
from prom_operator.kubelet.analyze import Write, update, update_slices
from prom_operator.kubelet.observation import Address, Node, decode_node, kubelet_addresses
from prom_operator.observe_metrics import OPERATOR_METRICS
from prom_operator.server.names import OPERATOR
from prom_operator.settings import KubeletSettings, settings_of

log = logging.getLogger(__name__)

MIN_INTERVAL_SECONDS = 1.0  # between syncs, so that many new nodes cause few writes
_DENIED = (
    "Cannot maintain the kubelet Service: access was denied. Grant the permissions in "
    "deploy/prometheus/kube-prometheus.yaml, or set prometheus.flags.kubelet-service in the Helm chart."
)

_LOOKUP_ERRORS = Counter(
    "prometheus_operator_node_address_lookup_errors",
    "Number of missing or unusable node addresses, each counted once per sync period.",
    registry=REGISTRY,
)
_SYNCS = Counter(
    "prometheus_operator_node_syncs", "Number of syncs of the kubelet endpoints.", ["resource"], registry=REGISTRY
)
_FAILED_SYNCS = Counter(
    "prometheus_operator_node_syncs_failed",
    "Number of failed syncs of the kubelet endpoints.",
    ["resource"],
    registry=REGISTRY,
)
_AS_DICTS: Codec[Any] = Codec(dict, msgspec.json.decode)


async def maintain_kubelet_service(world: World, client: Client) -> None:
    """Run until cancelled, or return at once without --kubelet-service."""
    if (settings := settings_of(world).kubelet) is not None:
        await _Controller(settings, client).run()


class _Controller:
    """Reads the few objects that it writes in each sync, so that RBAC can restrict it to their names."""

    def __init__(self, settings: KubeletSettings, client: Client) -> None:
        self._settings = settings
        self._client = client
        self._nodes = Informer(client, Watch(NODE, Node, settings.node_selector, decode=decode_node), [None])
        self._nodes.instrument_request = _instrument_node_request
        self._nodes.on_change.append(self._on_change)
        self._changed = asyncio.Event()
        self._reported: set[str] = set()

    async def run(self) -> None:
        async with asyncio.TaskGroup() as tasks:
            tasks.create_task(self._nodes.run())
            await self._nodes.synced.wait()  # until a list succeeds, an empty cache does not mean that nodes are gone
            tasks.create_task(self._sync_on_changes())
            while True:
                self._reported.clear()
                self._changed.set()
                await asyncio.sleep(self._settings.resync_seconds)

    def _on_change(self, old: Node | None, new: Node | None) -> None:
        if old is None or new is None or old.inputs != new.inputs:
            self._changed.set()

    async def _sync_on_changes(self) -> None:
        backoff = Backoff(MIN_INTERVAL_SECONDS, MAX_BACKOFF_SECONDS)
        while True:
            await self._changed.wait()
            self._changed.clear()
            if await self._sync():
                backoff.reset()
                await asyncio.sleep(MIN_INTERVAL_SECONDS)
            else:
                self._changed.set()
                await backoff.next()

    async def _sync(self) -> bool:
        """Return whether everything is up to date. A failure for one kind of endpoints does not block the other."""
        settings = self._settings
        addresses = self._addresses()
        succeeded = True
        for label, enabled, sync in (
            ("endpoints", settings.endpoints, self._sync_endpoints),
            ("endpointslice", settings.endpoint_slices, self._sync_slices),
        ):
            failures = _FAILED_SYNCS.labels(label)
            _SYNCS.labels(label).inc(enabled)
            try:
                if enabled:
                    await sync(addresses, await self._sync_service())
            except Exception as error:  # the operator must keep reconciling its resources
                succeeded = False
                failures.inc()
                message = _DENIED if isinstance(error, Forbidden) else "Cannot update the kubelet Service; retrying"
                log.warning(message, extra={"error": str(error)}, exc_info=not isinstance(error, ApiError))
        return succeeded

    def _addresses(self) -> list[Address]:
        addresses, problems = kubelet_addresses(self._nodes.store, self._settings.prefer_external)
        for problem in sorted(set(problems) - self._reported):
            _LOOKUP_ERRORS.inc()
            log.warning("Skipping a node address for the kubelet Service", extra={"why": problem})
        self._reported.update(problems)
        return addresses

    async def _sync_service(self) -> Manifest:
        """Return the live Service, for its UID and its IP families."""
        live = await self._read(SERVICE)
        for write in update(live, objects.service(self._settings)):
            live = msgspec.json.decode(await self._write(SERVICE, write))
        assert live is not None  # noqa: S101 - a missing Service was just created
        return live

    async def _sync_endpoints(self, addresses: Sequence[Address], service: Manifest) -> None:
        for write in update(await self._read(ENDPOINTS), objects.endpoints(self._settings, addresses, service)):
            await self._write(ENDPOINTS, write)

    async def _sync_slices(self, addresses: Sequence[Address], service: Manifest) -> None:
        selector = ",".join(f"{key}={value}" for key, value in objects.slice_selector(self._settings).items())
        live = await self._client.listing(ENDPOINT_SLICE, self._settings.namespace, _AS_DICTS, selector)
        for write in update_slices(self._settings, addresses, service, live.items):
            await self._write(ENDPOINT_SLICE, write)

    async def _read(self, resource: Resource) -> Manifest | None:
        """Read the Service or its Endpoints. Raises NameTaken if neither operator created the object."""
        namespace = self._settings.namespace
        name = self._settings.name
        live: Manifest | None = await self._client.get_as(resource, namespace, name, dict)
        if live is not None and not objects.is_managed(live):
            raise NameTaken(f"{resource.kind} {namespace}/{name}", "")
        return live

    async def _write(self, resource: Resource, write: Write) -> bytes:
        """Send a write, and return the object that the API server stored, if any."""
        client = self._client
        namespace = self._settings.namespace
        stored = b""
        meta = (write.live or write.body or {})["metadata"]
        if write.body is None:
            await client.delete(resource, namespace, meta["name"], meta["uid"], meta["resourceVersion"])
        elif write.live is not None:
            stored = await client.merge_patch(resource, namespace, meta["name"], write.body)
        elif "name" in meta:  # RBAC can restrict a creation to one name only if it is an apply
            stored = await create_only(client, write.body, OPERATOR, resource)
        else:
            stored = await client.create(write.body, resource)
        log.info("Updated the kubelet Service", extra={"kind": resource.kind, "service": self._settings.name})
        return stored


@contextmanager
def _instrument_node_request(verb: str, resource: Resource) -> Iterator[None]:
    try:
        with OPERATOR_METRICS.request(verb, resource):
            yield
    except Forbidden as error:
        log.warning(_DENIED, extra={"error": str(error)})
        raise
