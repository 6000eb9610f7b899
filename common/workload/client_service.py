"""The settings of the Service that clients connect to. Pure."""

from __future__ import annotations

from ipaddress import ip_network
from typing import Annotated, Literal

from msgspec import Meta, Struct

from common.json_types import JsonDict, JsonMapping
from common.resources.fields import doc
from common.workload.common_metadata import Entries, with_defaults
from common.workload.metadata_keys import check_labels


class ServiceSettings(Struct, rename="camel", frozen=True, kw_only=True):
    """The Service that clients connect to."""

    type: Annotated[Literal["ClusterIP", "NodePort", "LoadBalancer"], doc("Defaults to ClusterIP.")] = "ClusterIP"
    node_port: Annotated[int, doc("Node port. With 0, the default, Kubernetes assigns one."), Meta(ge=0, le=65535)] = 0
    annotations: Annotated[dict[str, str], doc("Annotations of the Service.")] = {}
    labels: Annotated[dict[str, str], doc("Labels of the Service."), Meta(max_length=64)] = {}
    load_balancer_class: Annotated[
        Annotated[str, Meta(min_length=1, max_length=317)] | None,
        doc("Implementation of the load balancer. To change it, also delete the Service."),
    ] = None
    load_balancer_source_ranges: Annotated[
        list[str], doc("CIDRs of the clients that the load balancer admits. Defaults to all."), Meta(max_length=256)
    ] = []
    external_traffic_policy: Annotated[
        Literal["Cluster", "Local"] | None, doc("Local preserves the addresses of clients. Defaults to Cluster.")
    ] = None
    ip_family_policy: Annotated[
        Literal["SingleStack", "PreferDualStack", "RequireDualStack"] | None,
        doc("Whether the Service has addresses of both IP families. Defaults to SingleStack."),
    ] = None
    ip_families: Annotated[
        list[Literal["IPv4", "IPv6"]],
        doc("IP families of the Service. To change the first one, also delete the Service."),
        Meta(max_length=2),
    ] = []

    def __post_init__(self) -> None:
        check_labels(self.labels)
        self._check_exposure()
        self._check_families()

    @property
    def is_dual_stack(self) -> bool:
        """Whether the Service asks for both IP families."""
        return self.ip_family_policy in ("PreferDualStack", "RequireDualStack")

    @property
    def requests_ipv6(self) -> bool:
        """Whether clients may connect over IPv6, whatever the primary family of the pods is."""
        return self.is_dual_stack or "IPv6" in self.ip_families

    def _check_exposure(self) -> None:
        if self.load_balancer_class and self.type != "LoadBalancer":
            raise _requires_type("loadBalancerClass", "LoadBalancer")
        if self.load_balancer_source_ranges and self.type != "LoadBalancer":
            raise _requires_type("loadBalancerSourceRanges", "LoadBalancer")
        if self.external_traffic_policy and self.type == "ClusterIP":
            raise _requires_type("externalTrafficPolicy", "NodePort or LoadBalancer")
        for index, cidr in enumerate(self.load_balancer_source_ranges):
            if not _is_cidr(cidr):
                raise ValueError(f"loadBalancerSourceRanges[{index}] must be a network such as 192.0.2.0/24")

    def _check_families(self) -> None:
        if len(set(self.ip_families)) < len(self.ip_families):
            raise ValueError("ipFamilies lists a family twice; remove one")
        if len(self.ip_families) > 1 and not self.is_dual_stack:
            raise ValueError("ipFamilies has two families; set ipFamilyPolicy to RequireDualStack, or remove one")
        # Kubernetes would add the second family, and reject each later apply as an attempt to release it.
        if len(self.ip_families) == 1 and self.is_dual_stack:
            raise ValueError("with a dual-stack ipFamilyPolicy, list both ipFamilies, such as [IPv6, IPv4], or none")


class ClientService(ServiceSettings, frozen=True, kw_only=True):
    """The Service that clients connect to."""

    def __post_init__(self) -> None:
        super().__post_init__()
        # Elasticsearch uses the base class, because its stored specs may have this mistake and must still decode.
        if self.node_port and self.type == "ClusterIP":
            raise _requires_type("nodePort", "NodePort or LoadBalancer")


def _requires_type(field: str, types: str) -> ValueError:
    return ValueError(f"{field} requires type {types}; set the type, or remove {field}")


def _is_cidr(text: str) -> bool:
    try:
        ip_network(text)
    except ValueError:
        return False
    return text.partition("/")[2].isdecimal()


def with_service_settings(service: JsonMapping, settings: ServiceSettings) -> JsonDict:
    """Apply the settings to a Service whose first port is for clients. The defaults change nothing."""
    client_port, *other_ports = service["spec"]["ports"]
    if settings.node_port:
        client_port = {**client_port, "nodePort": settings.node_port}
    fields = {
        "type": None if settings.type == "ClusterIP" else settings.type,
        "ports": [client_port, *other_ports],
        "loadBalancerClass": settings.load_balancer_class,
        "loadBalancerSourceRanges": settings.load_balancer_source_ranges,
        "externalTrafficPolicy": settings.external_traffic_policy,
        "ipFamilyPolicy": settings.ip_family_policy,
        "ipFamilies": settings.ip_families,
    }
    return {
        **service,
        "metadata": with_defaults(service["metadata"], Entries(settings.labels, settings.annotations)),
        "spec": {**service["spec"], **{name: value for name, value in fields.items() if value}},
    }
