"""Tells the core which volumes, credentials and backups a spec retains."""

from __future__ import annotations

from collections.abc import Iterator

from msgspec.structs import astuple, replace

from common.sdk import STATEFUL_SET, CustomResource, JsonDict, Key, Retained, StatefulSet, World
from common.sdk.backups import schedule_limits
from common.sdk.cli import value_at
from common.sdk.control import WHEN_DELETED, WHEN_SCALED, WHEN_SCALED_DOWN_ANNOTATION
from common.sdk.workload import as_mapping, as_mappings, decode_spec
from es_operator.api.v1 import ElasticsearchClusterSpec
from es_operator.cluster.calls import SetSecretOwners
from es_operator.workload.layout import NodeGroup
from es_operator.workload.names import layout_of

_ZONE_LABEL = "topology.kubernetes.io/zone"


def retained(key: Key, resource: CustomResource, world: World) -> Retained:
    """Return what a resource of any kind retains.

    A removed node set has no policies in the spec, and follows those that remain. Until it is drained, they need its
    shards, so one node set that outlives the resource is enough to retain it too.
    """
    if not resource.kind.is_cluster:
        return Retained()
    hub: ElasticsearchClusterSpec = resource.hub
    layout = layout_of(key, resource, hub)

    def volumes(name: str) -> list[str]:
        group = layout.group(name) or _group_of_removed_zone(key, resource, world, name)
        groups = [group] if group is not None else [other for other in layout.groups if not other.ephemeral]
        storages = [one.node_set.storage for one in groups]
        policies = []
        if any(storage.when_deleted == "Retain" for storage in storages):
            policies.append(WHEN_DELETED)
        if {storage.when_scaled_down for storage in storages} == {"Retain"}:
            policies += (WHEN_SCALED, WHEN_SCALED_DOWN_ANNOTATION)
        return policies

    secrets = astuple(layout.secrets) if layout.keep_secrets else ()
    return Retained(volumes, secrets, schedule_limits(hub.snapshots), owner_calls=(SetSecretOwners,))


def _group_of_removed_zone(key: Key, resource: CustomResource, world: World, name: str) -> NodeGroup | None:
    """Return the group that a StatefulSet had before the zones of its node set were edited."""
    live = world.store(STATEFUL_SET).get(key.namespace, name)
    if live is None:
        return None
    hub: ElasticsearchClusterSpec = resource.hub
    node_sets = [replace(node_set, zones=zones) for zones in ([], list(_zones(live))) for node_set in hub.node_sets]
    return layout_of(key, resource, replace(hub, node_sets=node_sets)).group(name)


def _zones(stateful_set: StatefulSet) -> Iterator[str]:
    """Yield the zones that the pods require or prefer."""
    affinity = as_mapping(value_at(decode_spec(stateful_set, JsonDict), "template", "spec", "affinity", "nodeAffinity"))
    required = as_mappings(value_at(affinity, "requiredDuringSchedulingIgnoredDuringExecution", "nodeSelectorTerms"))
    preferred = as_mappings(affinity.get("preferredDuringSchedulingIgnoredDuringExecution"))
    for term in (*required, *(as_mapping(item.get("preference")) for item in preferred)):
        for expression in as_mappings(term.get("matchExpressions")):
            if expression.get("key") == _ZONE_LABEL:
                yield from expression.get("values") or ()
