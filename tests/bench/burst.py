"""Times the creation of many clusters, in the same way for an operator and for the bare client."""

from __future__ import annotations

import asyncio
import time
from collections import Counter
from collections.abc import Awaitable, Callable, Sequence

from common.control.plan import Manifest
from common.kube.client import Client
from common.kube.codec import WatchEvent
from common.kube.objects import Object
from common.kube.resource import Resource, resource_of
from common.workload.names import MANAGED_BY_LABEL

TIMEOUT_SECONDS = 3600


async def seconds_until_created(
    client: Client,
    objects: Sequence[Manifest],
    clusters: int,
    create: Callable[[], Awaitable[object]],
    *,
    all_namespaces: bool = False,
) -> float:
    """Call `create`, and return the time until watches have reported the objects of that many new clusters.

    `objects` are those of one cluster.
    """
    metadata = objects[0]["metadata"]
    namespace = metadata["namespace"]
    selector = f"{MANAGED_BY_LABEL}={metadata['labels'][MANAGED_BY_LABEL]}"
    namespace = None if all_namespaces else namespace
    missing = Counter(resource for resource in map(resource_of, objects) for _ in range(clusters))
    versions = {r: (await client.list_(r, namespace, Object, selector, only_metadata=True))[1] for r in missing}

    async def count(resource: Resource, version: str) -> None:
        while True:
            async for event in client.watch(resource, namespace, Object, version, selector, only_metadata=True):
                if not isinstance(event, WatchEvent):
                    version = event.resource_version
                    continue
                version = event.object.metadata.resource_version
                missing[resource] -= event.type == "ADDED"
                if not missing[resource]:
                    return

    began = time.perf_counter()
    try:
        async with asyncio.timeout(TIMEOUT_SECONDS), asyncio.TaskGroup() as watches:
            for resource, version in versions.items():
                watches.create_task(count(resource, version))
            await create()
    except TimeoutError:
        kinds = ", ".join(f"{number} of kind {resource.kind}" for resource, number in (+missing).items())
        raise RuntimeError(f"objects are missing after {TIMEOUT_SECONDS} s: {kinds}") from None
    return time.perf_counter() - began
