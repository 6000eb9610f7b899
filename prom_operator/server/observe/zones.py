"""Observe where Prometheus can read the zone of a target."""

from __future__ import annotations

import re
from contextlib import suppress

from msgspec import Struct

from common.kube.lookup import LookupForbidden
from common.sdk import Resource, World
from prom_operator.api.v1 import PrometheusSpec

POD_ZONES_SINCE = (1, 35)
"""First Kubernetes version that enables the admission plugin PodTopologyLabels by default."""


class _RootEndpoint(Resource, frozen=True):
    """An endpoint outside the API groups, such as /version."""

    def path(self, namespace: str | None = None, name: str | None = None, subresource: str | None = None) -> str:
        return f"/{name}"


class _ServerVersion(Struct, rename="camel"):
    git_version: str


async def pods_have_zones(spec: PrometheusSpec, world: World) -> bool:
    """Whether Kubernetes labels pods with their zone. The API server is asked only if `spec` shards by zone."""
    if spec.sharding_strategy is None or not spec.sharding_strategy.zones or world.lookup is None:
        return False
    found = None
    with suppress(LookupForbidden):
        found = await world.lookup.get(_RootEndpoint("", "", "", ""), None, "version", _ServerVersion)
    return found is not None and tuple(map(int, re.findall(r"\d+", found.git_version)[:2])) >= POD_ZONES_SINCE
