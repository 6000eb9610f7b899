"""Creates the chart's alerts and PodMonitors whose CRDs Helm did not find, as on a first installation.

The chart puts them into a ConfigMap, under the keys `<kind>.<name>`. An empty value stands for an object that is
applied with the chart. The ConfigMap owns the created objects, so they are deleted with the release.
"""

from __future__ import annotations

import asyncio
import logging

import msgspec

from common.json_types import JsonDict
from common.kube.client import Client
from common.kube.compare import APPLIED_HASH, with_applied_hash
from common.kube.errors import ApiError, NotFound
from common.kube.objects import Object, ObjectMeta
from common.kube.resource import CONFIG_MAP, POD_MONITOR, Resource

log = logging.getLogger(__name__)

CONFIG_MAP_VARIABLE = "TRIAD_MONITORING_CONFIGMAP"
POLL_SECONDS = 30.0
_KINDS = (Resource("monitoring.coreos.com", "v1", "PrometheusRule", "prometheusrules"), POD_MONITOR)


class _Source(Object, kw_only=True):
    data: dict[str, str] = msgspec.field(default_factory=dict)


async def maintain_monitoring(client: Client, namespace: str, config_map: str, field_manager: str) -> None:
    """Keep the objects in line with the ConfigMap, until cancelled."""
    while True:
        for resource in _KINDS:
            try:
                if source := await client.get_as(CONFIG_MAP, namespace, config_map, _Source):
                    await _sync(client, source, resource, field_manager)
            except NotFound:
                log.debug("The CRD does not exist yet", extra={"kind": resource.kind})
            except (ApiError, OSError, TimeoutError, msgspec.DecodeError) as error:
                message = f"Cannot install the {resource.kind}s of ConfigMap {namespace}/{config_map}"
                log.warning(message, extra={"error": str(error)})
        await asyncio.sleep(POLL_SECONDS)


async def _sync(client: Client, source: _Source, resource: Resource, field_manager: str) -> None:
    """Write the objects of one kind. One that the ConfigMap does not own is left alone."""
    namespace = source.metadata.namespace
    prefix = f"{resource.kind}."
    desired = {key.removeprefix(prefix): text for key, text in source.data.items() if key.startswith(prefix)}
    items, _ = await client.list_(resource, namespace, Object, only_metadata=True)
    live = {item.metadata.name: item.metadata for item in items}
    owned = {name for name, meta in live.items() if any(o.uid == source.metadata.uid for o in meta.owner_references)}
    for name in owned - desired.keys():
        await client.delete(resource, namespace, name, live[name].uid)
    for name, text in desired.items():
        if not text or (name in live and name not in owned):
            continue
        manifest = _manifest(text, source.metadata)
        applied_hash = live[name].annotations.get(APPLIED_HASH) if name in live else None
        if applied_hash != manifest["metadata"]["annotations"][APPLIED_HASH]:
            await client.apply(manifest, field_manager, resource=resource)
            log.info("Applied a monitoring object of the chart", extra={"object": f"{resource.kind}/{name}"})


def _manifest(text: str, owner: ObjectMeta) -> JsonDict:
    manifest = msgspec.json.decode(text, type=JsonDict)
    reference = {"apiVersion": CONFIG_MAP.api_version, "kind": CONFIG_MAP.kind, "name": owner.name, "uid": owner.uid}
    metadata = {**manifest.get("metadata", {}), "namespace": owner.namespace, "ownerReferences": [reference]}
    return with_applied_hash({**manifest, "metadata": metadata})
