"""Converts a cluster's spec to the JSON from which another cluster can be created."""

from __future__ import annotations

from common.sdk import JsonDict
from common.sdk.workload import to_unstructured
from es_operator.api.v1 import DefaultRoles, ElasticsearchClusterSpec


def plain_spec(spec: ElasticsearchClusterSpec) -> JsonDict:
    """Leave unset roles unset. Listing them would take away the others that a node has by default."""
    plain: JsonDict = to_unstructured(spec)
    for node_set, fields in zip(spec.node_sets, plain["nodeSets"], strict=True):
        if isinstance(node_set.roles, DefaultRoles):
            del fields["roles"]
    return plain
