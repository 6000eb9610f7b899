"""A timeout for a request to a pod. The address of a deleted pod drops packets, so nothing else would end it sooner."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

from common.kube.objects import Pod
from common.kube.store import Store


@asynccontextmanager
async def pod_timeout(pods: Store[Pod], uid: str, seconds: float) -> AsyncIterator[None]:
    """Raise TimeoutError after this time, or as soon as the pod has left the cache."""
    async with asyncio.timeout(seconds) as timeout:

        def on_change(old: Pod | None, new: Pod | None) -> None:
            is_gone = old is not None and old.metadata.uid == uid and (new is None or new.metadata.uid != uid)
            if is_gone and not timeout.expired():
                timeout.reschedule(0)

        pods.on_change.append(on_change)
        try:
            yield
        finally:
            pods.on_change.remove(on_change)
