"""Rejects a new cluster that would admit strangers, unless the user has accepted that."""

from __future__ import annotations

from common.sdk.control import has_predecessor, refuse_open_services
from es_operator.api import v1
from es_operator.cluster.observation import Observation


def check_open_services(observed: Observation) -> None:
    """Reject an external Service without TLS, and thus without users. A cluster with earlier data keeps it."""
    if observed.tls.config.secured or not _starts_empty(observed):
        return
    hub = observed.hub
    types: dict[str, object] = {"spec.service.type": hub.service.type}
    if hub.kibana is not None:
        types["spec.kibana.service.type"] = hub.kibana.service.type
    for index, service in enumerate(hub.extra_services):
        types[f"spec.extraServices[{index}].spec.type"] = service.spec.get("type")
    refuse_open_services(observed.meta, types, "Set spec.tls.mode to Own")


def _starts_empty(observed: Observation) -> bool:
    has_objects = observed.record or observed.workloads or observed.claims
    has_source = observed.hub.restore_from or observed.hub.takeover
    return observed.key.kind == v1.KIND.key and not (has_objects or has_source or has_predecessor(observed.meta))
