"""The projection of Nodes, and the addresses at which their kubelets are scraped."""

from __future__ import annotations

from collections.abc import Iterable
from ipaddress import IPv4Network, IPv6Address, IPv6Network, ip_address
from typing import NamedTuple

import msgspec
from msgspec import Raw, Struct

from common.sdk import ObjectMeta

_LINK_LOCAL_MULTICAST = (IPv4Network("224.0.0.0/24"), IPv6Network("ff02::/16"))


class Node(Struct, frozen=True):
    """What the endpoints depend on. Labels, images and heartbeat times are not kept."""

    metadata: ObjectMeta
    internal: tuple[str, ...] = ()
    external: tuple[str, ...] = ()
    reporting: bool = True
    """Whether the kubelet reports its Ready condition, even as False."""

    @property
    def inputs(self) -> tuple[object, ...]:
        """The values that a heartbeat does not change."""
        return self.metadata.uid, self.internal, self.external, self.reporting


class _Entry(Struct):
    """An address or a condition."""

    type: str = ""
    address: str = ""
    status: str = ""


class _Status(Struct, frozen=True):
    addresses: tuple[_Entry, ...] = ()
    conditions: tuple[_Entry, ...] = ()


class _Identity(Struct, rename="camel"):
    name: str
    uid: str = ""
    resource_version: str = ""


class _Node(Struct):
    metadata: _Identity
    status: _Status = _Status()


_DECODER = msgspec.json.Decoder(_Node)


def decode_node(raw: Raw | bytes) -> Node:
    """Decode the projection from the JSON of a Node."""
    node = _DECODER.decode(raw)
    meta = node.metadata
    status = node.status
    return Node(
        ObjectMeta(name=meta.name, uid=meta.uid, resource_version=meta.resource_version),
        internal=tuple(item.address for item in status.addresses if item.type == "InternalIP"),
        external=tuple(item.address for item in status.addresses if item.type == "ExternalIP"),
        reporting=any(item.type == "Ready" and item.status != "Unknown" for item in status.conditions),
    )


class Address(NamedTuple):
    """An address of a kubelet. `family` is IPv4 or IPv6."""

    node: Node
    ip: str
    family: str


def kubelet_addresses(nodes: Iterable[Node], prefer_external: bool) -> tuple[list[Address], list[str]]:
    """Return each node's first address of each IP family, sorted by node, and a message for each lookup that failed.

    A node that is not ready stays, so that its target is reported as down. It is omitted only if it has stopped
    reporting and another node has taken over its address.
    """
    found: list[Address] = []
    problems: list[str] = []
    for node in sorted(nodes, key=lambda item: item.metadata.name):
        candidates = (node.external or node.internal) if prefer_external else (node.internal or node.external)
        if not candidates:
            problems.append(f"Node {node.metadata.name} has no InternalIP or ExternalIP in status.addresses")
        by_family: dict[str, Address] = {}
        for text in candidates:
            if (address := _parse(node, text)) is None:
                problems.append(f"Node {node.metadata.name} has the address {text!r}, which an endpoint cannot have")
            else:
                by_family.setdefault(address.family, address)
        found += by_family.values()
    taken = {address.ip for address in found if address.node.reporting}
    return [address for address in found if address.node.reporting or address.ip not in taken], problems


def _parse(node: Node, text: str) -> Address | None:
    """Return None for an address with which the API server would reject the endpoints of all nodes."""
    try:
        ip = ip_address(text)
    except ValueError:
        return None
    if isinstance(ip, IPv6Address):
        if ip.scope_id:
            return None
        ip = ip.ipv4_mapped or ip
    if ip.is_unspecified or ip.is_loopback or ip.is_link_local or any(ip in net for net in _LINK_LOCAL_MULTICAST):
        return None
    return Address(node, str(ip), f"IPv{ip.version}")
