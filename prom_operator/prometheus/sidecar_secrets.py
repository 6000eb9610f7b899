"""Restart the pods when a Secret changes that the Thanos sidecar reads only at startup.

The resource records the first contents that the operator has seen. The pod template gets a digest only once they have
changed, so that upgrading the operator or adopting a server restarts no pod.
"""

from __future__ import annotations

from common.sdk import JsonDict
from common.sdk.resources import prom_keys
from common.sdk.workload import NOT_READ, json_digest, merge_pod_template
from prom_operator.prometheus.observation import Observation
from prom_operator.prometheus.sidecar import secret_references


def first_secrets_annotation(observed: Observation) -> dict[str, str]:
    """Return the record of the first contents, once they are known."""
    first = observed.meta.annotations.get(prom_keys.SIDECAR_SECRETS) or _digest(observed)
    return {prom_keys.SIDECAR_SECRETS: first} if first else {}


def with_secrets_digest(template: JsonDict, observed: Observation, shard: int) -> JsonDict:
    """Add the digest to a shard's pod template. A missing Secret changes nothing, because no new pod could start."""
    live = observed.shard(shard)
    deployed = live and live.template.get("metadata", {}).get("annotations", {}).get(prom_keys.READ_AT_START)
    digest = _digest(observed) or deployed
    is_first = digest == observed.meta.annotations.get(prom_keys.SIDECAR_SECRETS, digest)
    if not digest or (is_first and not deployed):
        return template
    return merge_pod_template(template, {"metadata": {"annotations": {prom_keys.READ_AT_START: digest}}})


def _digest(observed: Observation) -> str:
    """Return an empty string if there is no such Secret, or if one is missing."""
    references = secret_references(observed.spec, observed.meta.namespace)
    values = [observed.values.get(reference) for reference in references]
    return json_digest(values) if values and None not in values and NOT_READ not in values else ""
