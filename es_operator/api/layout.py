"""The fields of an ElasticsearchCluster that a timed start applies to."""

from common.sdk import CustomResource
from es_operator.api.v1 import ElasticsearchClusterSpec


def layout(cluster: CustomResource) -> dict[str, object]:
    """Return the count and StorageClass of each node set. The legacy kind has no recovery objectives."""
    fields: dict[str, object] = {}
    for node_set in cluster.spec.node_sets if isinstance(cluster.spec, ElasticsearchClusterSpec) else ():
        if node_set.count:
            fields[f"{node_set.name}.count"] = node_set.count
            fields[f"{node_set.name}.storageClassName"] = node_set.storage.storage_class_name
    return fields
