"""Reads the labels of the Kubernetes nodes from the cache."""

from __future__ import annotations

from collections.abc import Sequence

from common.sdk import World
from common.sdk.kube import NODE
from es_operator.api.v1 import ElasticsearchClusterSpec
from es_operator.cluster.state import ClusterRecord
from es_operator.node_attributes.objects import labels_by_attribute
from es_operator.node_attributes.observation import NodeLabels, exposed_labels
from es_operator.workload.observation import Workload


def observe_node_labels(
    hub: ElasticsearchClusterSpec, record: ClusterRecord | None, workloads: Sequence[Workload], world: World
) -> NodeLabels:
    """Return the labels if the spec needs any, or the pods of an earlier spec do."""
    requested = any(node_set.node_attributes for node_set in hub.node_sets)
    recorded = record is not None and record.node_labels is not None
    deployed = any(labels_by_attribute(workload.settings) for workload in workloads)
    if world.offline or not (requested or recorded or deployed):
        return NodeLabels()
    nodes = world.store(NODE)
    by_node = None if nodes.unknown else {node.metadata.name: exposed_labels(node) for node in nodes}
    return NodeLabels(by_node=by_node, by_operator=world.enqueue is not None)
