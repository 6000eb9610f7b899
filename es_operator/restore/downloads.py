"""What the node of a rehearsal or drill connects to apart from its destination: plugin sites and an S3 proxy."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from common.sdk import JsonMapping, StorageLocation
from common.sdk.workload import Endpoint
from es_operator.api.versions import parse_version
from es_operator.settings.observation import flatten_settings

_PROXY_HOST = ".proxy.host"


def downloads(spec: JsonMapping, destinations: Sequence[StorageLocation]) -> set[Endpoint]:
    """Return the endpoints for a spec in plain values. Older versions download repository-s3 by themselves."""
    endpoints = {_plugin_site(plugin) for plugin in spec.get("plugins") or ()}
    version = parse_version(spec["version"])
    bundles_s3 = spec["distribution"] == "elasticsearch" and version is not None and version.bundles_s3
    if not bundles_s3 and any(destination.provider == "s3" for destination in destinations):
        endpoints.add(Endpoint())
    for part in (spec, *spec["nodeSets"]):
        endpoints.update(_proxies(flatten_settings(part.get("config") or {})))
    return set(filter(None, endpoints))


def _plugin_site(plugin: str) -> Endpoint | None:
    """An official plugin and Maven coordinates are both downloaded over HTTPS."""
    if plugin.startswith("file:"):
        return None
    return Endpoint.of(plugin) if "://" in plugin else Endpoint()


def _proxies(settings: JsonMapping) -> Iterator[Endpoint | None]:
    for name, host in settings.items():
        if name.endswith(_PROXY_HOST) and ".client." in name:
            yield Endpoint.of(f"{host}:{settings.get(name.removesuffix('host') + 'port', 80)}")
