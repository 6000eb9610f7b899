"""Keeps an observation from waiting for a deleted pod, whose address drops packets until each request times out."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable, Iterator
from contextlib import contextmanager

from common.control.key import Key
from common.control.operator import World
from common.kube.objects import Object
from common.kube.resource import POD
from common.kube.revisions import REVISION_LABEL
from common.kube.store import Store


async def observe_despite_deletions[T](observe: Callable[[], Awaitable[T]], key: Key, world: World) -> T:
    """Observe a cluster, and start over when the pod of a member leaves the cache.

    Only the pods that exist at first count, so that a pod that keeps being replaced cannot starve the reconcile.
    """
    uids = {pod.metadata.uid for pod in world.owned(key, POD) if REVISION_LABEL in pod.metadata.labels}
    while uids:
        try:
            async with asyncio.timeout(None) as timeout:
                with _expiring_on_deletion(timeout, world.store(POD), uids):
                    return await observe()
        except TimeoutError:
            if not timeout.expired():
                raise
    return await observe()


@contextmanager
def _expiring_on_deletion(timeout: asyncio.Timeout, pods: Store[Object], uids: set[str]) -> Iterator[None]:
    """Each deleted pod is removed from `uids`."""

    def on_change(old: Object | None, new: Object | None) -> None:
        if old is not None and old.metadata.uid in uids and (new is None or new.metadata.uid != old.metadata.uid):
            uids.remove(old.metadata.uid)
            if not timeout.expired():
                timeout.reschedule(0)

    pods.on_change.append(on_change)
    try:
        yield
    finally:
        pods.on_change.remove(on_change)
