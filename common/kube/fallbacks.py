"""Substitutes for listing a cluster-scoped kind, for an operator that has only Roles. See `Watch.fallback`."""

from __future__ import annotations

from collections.abc import Sequence

from common.kube.client import Client
from common.kube.objects import Meta, Object
from common.kube.resource import NAMESPACE, Resource


async def unknown(client: Client, namespaces: Sequence[str]) -> None:
    """For kinds that cannot be read in any other way. Readers of the store must check `Store.unknown`."""


async def watched_namespaces(client: Client, namespaces: Sequence[str]) -> list[Object]:
    """Read the watched namespaces by name, which a Role in each of them can allow."""
    found = [await client.get_as(NAMESPACE, None, name, Object) for name in namespaces]
    return [namespace for namespace in found if namespace is not None]


async def discovered_crds(resources: Sequence[Resource], client: Client, namespaces: Sequence[str]) -> list[Object]:
    """The CRDs of those resources that API discovery lists. Only their names are known."""
    return [Object(metadata=Meta(name=f"{r.plural}.{r.group}")) for r in resources if await client.serves(r)]
