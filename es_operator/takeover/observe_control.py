"""Reads what else may control the source of a takeover: ECK, autoscalers and the owners of its PVCs."""

from __future__ import annotations

import msgspec
from msgspec.structs import replace

from common.sdk import PVC, STATEFUL_SET, JsonMapping, Object, RawObject, Resource
from common.sdk.kube import Forbidden, Lookup
from es_operator.cluster.observation import Observation
from es_operator.takeover.observation import ECK_MANAGED_ANNOTATION, ECK_RESOURCE, Autoscaler, Source

AUTOSCALER = Resource("autoscaling", "v1", "HorizontalPodAutoscaler", "horizontalpodautoscalers")


async def with_controllers(observed: Observation, source: Source, eck_name: str, lookup: Lookup) -> Source:
    """Add them from live reads. ECK is read first, so that the PVCs show what it wrote before it was stopped."""
    namespace = observed.key.namespace
    eck = await lookup.live(ECK_RESOURCE, namespace, eck_name, Object) if eck_name else None
    names = {f"{observed.layout.claim_of(group)}-{node}" for group in observed.layout.groups for node in group.nodes}
    names |= {pvc.name for pvc in observed.claims}
    pvcs = await lookup.live_list(PVC, namespace, Object)
    return replace(
        source,
        eck_manages=eck is not None and eck.metadata.annotations.get(ECK_MANAGED_ANNOTATION) != "false",
        pvcs=tuple(pvc.metadata for pvc in pvcs if pvc.metadata.name in names),
        autoscalers=await _autoscalers(namespace, lookup),
    )


async def _autoscalers(namespace: str, lookup: Lookup) -> tuple[Autoscaler, ...] | None:
    try:
        found = await lookup.live_list(AUTOSCALER, namespace, RawObject)
    except Forbidden:
        return None
    return tuple(parse_autoscaler(msgspec.json.decode(msgspec.json.encode(one))) for one in found)


def parse_autoscaler(manifest: JsonMapping) -> Autoscaler:
    """Convert a HorizontalPodAutoscaler of any API version."""
    target = manifest["spec"]["scaleTargetRef"]
    owners = manifest["metadata"].get("ownerReferences") or ()
    return Autoscaler(
        name=manifest["metadata"]["name"],
        stateful_set=target["name"] if target["kind"] == STATEFUL_SET.kind else "",
        controller=next((f"scaledobject/{owner['name']}" for owner in owners if owner["kind"] == "ScaledObject"), ""),
    )
