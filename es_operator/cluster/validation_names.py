"""Validates the names that the spec gives to StatefulSets and Services."""

from __future__ import annotations

from common.sdk import Refused
from es_operator.cluster.observation import Observation
from es_operator.settings.objects import render_settings


def check_stateful_set_options(observed: Observation) -> None:
    """Reject options that a node set cannot have, and changes that would separate nodes from their volumes."""
    for group in observed.layout.groups:
        node_set = group.node_set
        existing = observed.workload_for(group)
        field = f"spec.nodeSets[{observed.hub.node_sets.index(node_set)}].statefulSet"
        if node_set.stateful_set is not None and node_set.zones:
            raise Refused("InvalidSpec", f"{field} conflicts with zones. Use one node set for each zone.", field=field)
        if group.options.ephemeral and (node_set.master or node_set.data):
            message = f"{field}.ephemeral: master and data nodes need PVCs. Remove the field, or those roles."
            raise Refused("InvalidSpec", message, field=field)
        if existing is None or existing.claims is None or observed.layout.role_label:
            continue
        claims = () if group.ephemeral else (observed.layout.claim_of(group),)
        if existing.claims != claims:
            had = f"claimName {existing.claims[0]}" if existing.claims else "ephemeral: true"
            message = f"{field} cannot change. Keep {had}, or add another node set."
            raise Refused("InvalidSpec", message, field=field)


def check_cluster_name(observed: Observation) -> None:
    """Reject another cluster.name for existing nodes, because each restarted one would be unable to join."""
    files = observed.record.files.values() if observed.record is not None and observed.workloads else ()
    names = {line for text in files for line in text.splitlines(keepends=True) if line.startswith("cluster.name: ")}
    if names and render_settings({"cluster.name": observed.cluster_name}).lower() not in map(str.lower, names):
        message = (
            "spec.clusterName cannot change, because nodes with different names cannot form one cluster. Revert it."
        )
        raise Refused("InvalidSpec", message, field="spec.clusterName")


def check_extra_services(observed: Observation) -> None:
    """Reject a Service that has the name of one of the operator's, or selects no single StatefulSet."""
    layout = observed.layout
    own = (layout.http_service, layout.discovery_service, *(companion.name for companion in layout.companions))
    for index, service in enumerate(observed.hub.extra_services):
        field = f"spec.extraServices[{index}]"
        if service.name in own:
            raise Refused(
                "NamesCollide", f"{field}: the operator creates Service {service.name}. Rename it.", field=field
            )
        if service.node_set and [g.zone for g in layout.groups if g.node_set.name == service.node_set] != [None]:
            message = f"{field}.nodeSet: there is no node set {service.node_set} without zones. Correct the name."
            raise Refused("InvalidSpec", message, field=field)


NAME_CHECKS = (check_stateful_set_options, check_cluster_name, check_extra_services)
