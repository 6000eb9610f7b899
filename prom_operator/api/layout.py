"""The fields of a Prometheus that a timed start applies to."""

from common.sdk import CustomResource
from common.sdk.classes import value_at_path
from prom_operator.api.v1 import PrometheusSpec


def layout(server: CustomResource) -> dict[str, object]:
    """Return the numbers of shards and replicas, and their StorageClass. The other kinds have no backups."""
    spec = server.spec
    if not isinstance(spec, PrometheusSpec):
        return {}
    storage_class = value_at_path(spec.storage and spec.storage.volume_claim_template, "spec.storageClassName")
    return {"shards": max(spec.shards, 1), "replicas": spec.replicas, "storageClassName": storage_class}
