"""Leader election with a Lease, compatible with client-go's leaderelection.

Timestamps from other machines are never compared with the local clock. A Lease expires when this process has not seen
it change for the lease duration.
"""

from __future__ import annotations

import asyncio
import logging
import math
import random
from collections.abc import Callable, Mapping
from contextlib import suppress
from datetime import UTC, datetime

import msgspec

from common.kube.client import Client
from common.kube.errors import ApiError, Conflict, NotFound
from common.kube.resource import LEASE

log = logging.getLogger(__name__)

LEASE_SECONDS = 15  # these three are the defaults of controller-runtime
RENEW_SECONDS = 10.0
RETRY_SECONDS = 2.0
RELEASE_SECONDS = 3.0  # limits how long releasing the Lease can delay shutdown


class LeaseSpec(msgspec.Struct, frozen=True, rename="camel"):
    """The holder and timing of a Lease."""

    holder_identity: str | None = None
    lease_duration_seconds: int | None = None
    acquire_time: str | None = None
    renew_time: str | None = None
    lease_transitions: int | None = None


class LeaseMeta(msgspec.Struct, frozen=True, rename="camel"):
    """The resourceVersion that is the precondition of every update."""

    resource_version: str


class Lease(msgspec.Struct, frozen=True):
    """coordination.k8s.io/v1 Lease."""

    metadata: LeaseMeta
    spec: LeaseSpec = LeaseSpec()


class LeaderElection:
    """Acquires and renews one Lease."""

    def __init__(
        self,
        client: Client,
        namespace: str,
        name: str,
        identity: str,
        *,
        annotations: Mapping[str, str] | None = None,
        lease_seconds: int = LEASE_SECONDS,
        renew_seconds: float = RENEW_SECONDS,
        retry_seconds: float = RETRY_SECONDS,
    ) -> None:
        if not lease_seconds > renew_seconds > retry_seconds * 1.2:
            raise ValueError("lease_seconds must exceed renew_seconds, which must exceed 1.2 times retry_seconds")
        self._client = client
        self._namespace = namespace
        self._name = name
        self._identity = identity
        self._metadata = {"annotations": dict(annotations)} if annotations else {}
        self._lease_seconds = lease_seconds
        self._renew_seconds = renew_seconds
        self._retry_seconds = retry_seconds
        self._observed: Lease | None = None
        self._observed_at = 0.0

    @property
    def holder(self) -> str:
        """The last observed holder, or an empty string if there is none."""
        return (self._observed and self._observed.spec.holder_identity) or ""

    async def run(self, on_started: Callable[[], object], on_lost: Callable[[], object]) -> None:
        """Acquire the Lease, call `on_started`, and renew it until cancelled. Cancellation releases it.

        If renewal misses its deadline, call `on_lost` and return. The process must then stop acting immediately,
        because another replica takes over when the Lease expires.
        """
        clock = asyncio.get_running_loop().time
        try:
            sent_at = clock()
            while not await self._try():
                await self._pause()
                sent_at = clock()
            log.info("Acquired the leader Lease", extra={"lease": self._name, "identity": self._identity})
            on_started()
            await self._hold(sent_at)
            log.error("Lost the leader Lease", extra={"lease": self._name, "holder": self.holder})
            on_lost()
        finally:
            await self._release()

    async def _hold(self, renewed: float) -> None:
        """Renew the Lease until the deadline is missed or another replica holds it."""
        clock = asyncio.get_running_loop().time
        while True:
            left = renewed + self._renew_seconds - clock()
            if left <= 0:
                return
            sent_at = clock()
            if await self._try(left):
                renewed = sent_at  # count from the request, since the response may be late
            elif self.holder != self._identity:
                return
            await self._pause(renewed + self._renew_seconds - clock())

    async def _pause(self, longest: float = math.inf) -> None:
        pause = self._retry_seconds * random.uniform(1, 1.2)  # noqa: S311
        await asyncio.sleep(min(pause, longest))

    async def _try(self, limit: float = math.inf) -> bool:
        """Try to acquire or renew the Lease. The timeout leaves time for a second attempt if a request hangs."""
        try:
            async with asyncio.timeout(min(limit, self._renew_seconds / 2)):
                return await self._take_or_renew()
        except (ApiError, TimeoutError) as error:
            log.warning("Cannot acquire or renew the Lease", extra={"lease": self._name, "error": str(error)})
            return False

    async def _take_or_renew(self) -> bool:
        if self._observed is not None and self.holder == self._identity:
            with suppress(Conflict, NotFound):  # it was modified or deleted, so read it again
                await self._write(self._observed, taken=False)
                return True
        live = await self._client.get_as(LEASE, self._namespace, self._name, Lease)
        if live is None:
            await self._create()
            return True
        if live != self._observed:
            self._observe(live)
        if not self._is_free(live):
            return False
        try:
            await self._write(live, taken=self.holder != self._identity)
        except Conflict:
            return False  # another replica acquired it first
        return True

    def _is_free(self, live: Lease) -> bool:
        if not self.holder or self.holder == self._identity:
            return True
        duration = live.spec.lease_duration_seconds or self._lease_seconds
        return asyncio.get_running_loop().time() >= self._observed_at + duration

    def _observe(self, live: Lease) -> None:
        self._observed = live
        self._observed_at = asyncio.get_running_loop().time()

    async def _create(self) -> None:
        now = _micro_time()
        spec = LeaseSpec(self._identity, self._lease_seconds, now, now, 0)
        metadata = {"namespace": self._namespace, "name": self._name, **self._metadata}
        manifest = {"apiVersion": LEASE.api_version, "kind": LEASE.kind, "metadata": metadata}
        response = await self._client.create({**manifest, "spec": msgspec.to_builtins(spec)})
        self._observe(msgspec.json.decode(response, type=Lease))

    async def _write(self, live: Lease, *, taken: bool) -> None:
        now = _micro_time()
        transitions = (live.spec.lease_transitions or 0) + taken
        acquired = now if taken else live.spec.acquire_time
        await self._put(live, LeaseSpec(self._identity, self._lease_seconds, acquired, now, transitions))

    async def _put(self, live: Lease, spec: LeaseSpec) -> None:
        patch = {
            "metadata": {"resourceVersion": live.metadata.resource_version, **self._metadata},
            "spec": msgspec.to_builtins(spec),
        }
        response = await self._client.merge_patch(LEASE, self._namespace, self._name, patch)
        self._observe(msgspec.json.decode(response, type=Lease))

    async def _release(self) -> None:
        """Release the Lease, so that the next replica does not have to wait for it to expire."""
        try:
            async with asyncio.timeout(RELEASE_SECONDS):
                while self._observed is not None and self.holder == self._identity:
                    now = _micro_time()
                    try:
                        await self._put(
                            self._observed, LeaseSpec("", 1, now, now, self._observed.spec.lease_transitions)
                        )
                    except Conflict:
                        # A renewal that was cancelled in flight may still have been written.
                        self._observed = await self._client.get_as(LEASE, self._namespace, self._name, Lease)
        except (ApiError, TimeoutError) as error:
            log.info("Cannot release the Lease; it will expire", extra={"lease": self._name, "error": str(error)})


def _micro_time() -> str:
    return datetime.now(UTC).strftime("%Y-%m-%dT%H:%M:%S.%fZ")
