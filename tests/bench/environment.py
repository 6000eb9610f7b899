"""The cluster and namespace of one measurement."""

from __future__ import annotations

import asyncio
import os
import subprocess
import sys
import time
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager
from dataclasses import dataclass

from common.kube.client import Client
from common.kube.config import load_client_config
from common.kube.resource import NAMESPACE, Resource

LOCAL_CLUSTER = "triad-bench"
DELETION_TIMEOUT_SECONDS = 600  # for a namespace and its contents
SERVICE_CIDR = Resource("networking.k8s.io", "v1", "ServiceCIDR", "servicecidrs", namespaced=False)
MORE_SERVICES = "10.112.0.0/16"  # a local cluster has 4,094 Service addresses; these are never routed


@dataclass(frozen=True)
class Environment:
    """An empty namespace, and a client for its cluster."""

    kubeconfig: str
    client: Client
    namespace: str


@asynccontextmanager
async def environment(name: str, *, images: str = "", more_services: bool = False) -> AsyncIterator[Environment]:
    """Provide a namespace in the cluster of KUBECONFIG, or else on a new local one, which has a node if it has images.

    Either is removed afterwards, so that the next measurement does not compete with what this one left behind.
    """
    async with AsyncExitStack() as stack:
        given = os.environ.get("KUBECONFIG")
        kubeconfig = given or await stack.enter_async_context(_new_cluster(images))
        client = await stack.enter_async_context(Client(load_client_config(kubeconfig)))
        namespace = f"bench-{name}-{int(time.time())}"
        await client.create({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": namespace}}, NAMESPACE)
        if given:
            stack.push_async_callback(_delete_namespace, client, namespace)
        elif more_services:
            await client.create({"metadata": {"name": "bench"}, "spec": {"cidrs": [MORE_SERVICES]}}, SERVICE_CIDR)
        yield Environment(kubeconfig, client, namespace)


@asynccontextmanager
async def _new_cluster(images: str) -> AsyncIterator[str]:
    await asyncio.to_thread(_local_cluster, "down")  # left by an interrupted run
    try:
        yield await asyncio.to_thread(_local_cluster, "up", images)
    finally:
        await asyncio.to_thread(_local_cluster, "down")


def _local_cluster(command: str, images: str = "") -> str:
    parts = {"IMAGES": images} if images else {"PARTS": "control-plane"}
    variables = {**os.environ, "CLUSTER": LOCAL_CLUSTER, **parts}
    arguments = [sys.executable, "-m", "deploy.local", command]
    return subprocess.run(arguments, env=variables, check=True, stdout=subprocess.PIPE, text=True).stdout.strip()


async def _delete_namespace(client: Client, name: str) -> None:
    await client.delete(NAMESPACE, None, name)
    for _ in range(DELETION_TIMEOUT_SECONDS):
        if await client.get(NAMESPACE, None, name) is None:
            return
        await asyncio.sleep(1)
    raise RuntimeError(f"namespace {name} still exists {DELETION_TIMEOUT_SECONDS} s after its deletion")
