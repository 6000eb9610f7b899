"""The fields of an EtcdCluster that a timed start applies to."""

from common.sdk import CustomResource
from etcd_operator.api.v1 import EtcdClusterSpec


def layout(cluster: CustomResource) -> dict[str, object]:
    """Return the number of members and their storage. The legacy kinds have no recovery objectives."""
    spec = cluster.spec
    if not isinstance(spec, EtcdClusterSpec):
        return {}
    storage = spec.storage
    storage_class = storage.claim_spec.get("storageClassName") if storage.claim_spec else storage.storage_class_name
    return {"size": spec.size, "storageClassName": storage_class, "ephemeral": storage.ephemeral or None}
