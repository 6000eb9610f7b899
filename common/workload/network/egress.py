"""Turns what an isolated pod needs into egress rules, and says what those leave open. Pure."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from ipaddress import ip_address, ip_network
from typing import NamedTuple
from urllib.parse import urlsplit

from msgspec import Struct

from common.json_types import JsonDict, JsonMapping
from common.workload.network.policies import EGRESS, ISOLATED, Labels, Policy, pods_in
from common.workload.pod_template import as_mapping, as_mappings

HTTPS_PORT = 443
_DNS_PORT = 53
_OPENSHIFT_DNS_PORT = 5353
_ANY_ADDRESS: tuple[JsonDict, ...] = (
    {"ipBlock": {"cidr": "0.0.0.0/0", "except": ["169.254.0.0/16"]}},
    {"ipBlock": {"cidr": "::/0", "except": ["fd00:ec2::/32", "fd20:ce::/32", "fe80::/10"]}},
)
"""Without the ranges of the clouds' metadata services, which hand out the credentials of the node."""
_METADATA_SERVICES = {
    80: ("169.254.169.254", "169.254.170.23", "fd00:ec2::254", "fd00:ec2::23"),
    988: ("169.254.169.252",),
}
"""By port: the instance metadata and the EKS Pod Identity agent, and the GKE metadata server without Dataplane V2."""


class Endpoint(NamedTuple):
    """A server. Without a host, it is one of a cloud provider or a download site."""

    host: str = ""
    port: int = HTTPS_PORT

    @classmethod
    def of(cls, url: str) -> Endpoint | None:
        """Return the server of a URL, whose scheme may be missing as in a proxy variable. None if it has none."""
        with suppress(ValueError):
            parts = urlsplit(url if "://" in url else f"http://{url}")
            if parts.hostname:
                return cls(parts.hostname, parts.port or (HTTPS_PORT if parts.scheme == "https" else 80))
        return None


class Reach(Struct, frozen=True, kw_only=True):
    """What an isolated pod connects to, apart from DNS and the pods of its own copy."""

    endpoints: frozenset[Endpoint] = frozenset()
    metadata_service: bool = False


class Opening(Struct, frozen=True):
    """Egress on one port."""

    description: str
    peers: Sequence[JsonMapping] | None
    """None is every address."""
    port: int | str | None
    """None is every port."""
    protocols: tuple[str, ...] = ("TCP",)

    @property
    def rule(self) -> JsonDict:
        """The rule of a NetworkPolicy."""
        ports = [{"protocol": protocol, "port": self.port} for protocol in self.protocols]
        return {
            **({} if self.peers is None else {"to": list(self.peers)}),
            **({} if self.port is None else {"ports": ports}),
        }


class Allowance(Struct, frozen=True):
    """The egress that the namespace's own policies give a pod. An isolated pod must not get more addresses."""

    rules: Sequence[JsonMapping] | None = None
    """None if they do not restrict it."""

    @classmethod
    def of(cls, policies: Iterable[Policy], pods: Sequence[Labels], originals: Sequence[Labels] = ()) -> Allowance:
        """Return what these pods would have if they were not isolated, with what the pods of their original have."""
        plain = [{key: value for key, value in labels.items() if key != ISOLATED} for labels in pods]
        restricting = [policy for policy in policies if EGRESS in policy.rules]
        if not any(policy.selects_any(plain) for policy in restricting):
            return cls()
        selecting = (policy for policy in restricting if policy.selects_any((*plain, *originals)))
        return cls([rule for policy in selecting for rule in policy.rules[EGRESS]])

    def limit(self, opening: Opening) -> Opening | None:
        """Return the part of an opening to addresses that is allowed, if any."""
        if self.rules is None:
            return opening
        rules = [rule for rule in self.rules if _has_port(rule, opening)]
        if any(not rule.get("to") for rule in rules):
            return opening
        peers = [peer for rule in rules for peer in as_mappings(rule["to"])]
        if opening.peers is not None:
            peers = [common for peer in peers for own in opening.peers if (common := _common_addresses(own, peer))]
        if not peers:
            return None
        description = f"{opening.description}, as far as the namespace's policies allow"
        return Opening(description, peers, opening.port, opening.protocols)


def dns_openings(allowance: Allowance) -> list[Opening]:
    """No selector finds the resolver of every cluster: a node-local cache is not even in the pod network."""
    protocols = ("UDP", "TCP")
    resolver = allowance.limit(Opening(f"DNS (port {_DNS_PORT} of any address)", None, _DNS_PORT, protocols))
    return [*filter(None, [resolver]), Opening("", [pods_in("openshift-dns")], _OPENSHIFT_DNS_PORT, protocols)]


def reach_openings(reach: Reach, services: Mapping[Endpoint, Opening], allowance: Allowance) -> list[Opening]:
    """Return the openings for a reach. `services` has those of the endpoints inside the Kubernetes cluster."""
    inside = [services[endpoint] for endpoint in sorted(reach.endpoints) if endpoint in services]
    outside = _outside_openings(sorted(reach.endpoints - services.keys()))
    metadata = _metadata_openings() if reach.metadata_service else ()
    return [*inside, *filter(None, map(allowance.limit, (*outside, *metadata)))]


def describe(openings: Iterable[Opening]) -> str:
    """Return what is open, as a list for a message."""
    return "; ".join(dict.fromkeys(opening.description for opening in openings if opening.description))


def _outside_openings(endpoints: Iterable[Endpoint]) -> Iterator[Opening]:
    """A NetworkPolicy cannot name a host, so only the port of a named one is restricted."""
    ports = set()
    for host, port in endpoints:
        try:
            yield Opening(f"port {port} of {ip_address(host)}", [_single_address(host)], port)
        except ValueError:
            ports.add(port)
    for port in sorted(ports):
        yield Opening(f"port {port} of any address that is not link-local", _ANY_ADDRESS, port)


def _metadata_openings() -> Iterator[Opening]:
    for port, addresses in _METADATA_SERVICES.items():
        yield Opening("the cloud's metadata service", [_single_address(address) for address in addresses], port)


def _single_address(address: str) -> JsonDict:
    return {"ipBlock": {"cidr": str(ip_network(address))}}


def _has_port(rule: JsonMapping, opening: Opening) -> bool:
    entries = as_mappings(rule.get("ports"))
    of_protocol = (entry for entry in entries if entry.get("protocol", "TCP") in opening.protocols)
    return not entries or any(_covers(entry, opening.port) for entry in of_protocol)


def _covers(entry: JsonMapping, port: int | str | None) -> bool:
    """A named port counts for DNS, which is the only opening to addresses that a pod can serve."""
    first = entry.get("port")
    if isinstance(first, int) and isinstance(port, int):
        last: int = entry.get("endPort", first)
        return first <= port <= last
    return first is None or port == _DNS_PORT


def _common_addresses(first: JsonMapping, second: JsonMapping) -> JsonDict | None:
    """Return the peer with the addresses that are in both. Two CIDRs overlap only if one contains the other."""
    blocks = [as_mapping(peer.get("ipBlock")) for peer in (first, second)]
    try:
        networks = [ip_network(block["cidr"], strict=False) for block in blocks]
        excluded = [ip_network(cidr, strict=False) for block in blocks for cidr in block.get("except") or ()]
    except KeyError, ValueError:
        return None
    if not networks[0].overlaps(networks[1]):
        return None
    common = max(networks, key=lambda network: network.prefixlen)
    holes = [network for network in excluded if network.overlaps(common)]
    if any(hole.prefixlen <= common.prefixlen for hole in holes):
        return None
    return {"ipBlock": {"cidr": str(common), **({"except": sorted(set(map(str, holes)))} if holes else {})}}
