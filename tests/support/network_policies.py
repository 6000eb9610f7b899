"""Decides on a connection as a network plugin would, independently of the code that builds the policies."""

from ipaddress import ip_address, ip_network
from typing import NamedTuple


class Peer(NamedTuple):
    """A pod, or with an `address`, something outside the cluster. The policies are those of the namespace `own`."""

    labels: dict | None = None
    namespace: str = "own"
    address: str = ""


def admits(policies, pod, peer, port):
    return _allows(policies, "Ingress", pod, peer, port)


def reaches(policies, pod, peer, port):
    return _allows(policies, "Egress", pod, peer, port)


def _allows(policies, direction, labels, peer, port):
    specs = (policy["spec"] for policy in policies)
    selecting = [
        s for s in specs if direction in s.get("policyTypes", ["Ingress"]) and _matches(s["podSelector"], labels)
    ]
    for rule in (rule for spec in selecting for rule in spec.get(direction.lower(), ())):
        peers = rule.get("from") or rule.get("to")
        has_port = "ports" not in rule or any(entry["port"] == port for entry in rule["ports"])
        if has_port and (not peers or any(_is_peer(entry, peer) for entry in peers)):
            return True
    return not selecting


def _is_peer(entry, peer):
    if "ipBlock" in entry:
        block = entry["ipBlock"]
        inside = [ip_address(peer.address) in ip_network(cidr) for cidr in _cidrs(block)] if peer.address else [False]
        return inside[0] and not any(inside[1:])
    namespaces = entry.get("namespaceSelector", {"matchLabels": {"kubernetes.io/metadata.name": "own"}})
    is_there = _matches(namespaces, {"kubernetes.io/metadata.name": peer.namespace})
    return not peer.address and is_there and _matches(entry.get("podSelector", {}), peer.labels or {})


def _cidrs(block):
    return block["cidr"], *block.get("except", ())


def _matches(selector, labels):
    for term in selector.get("matchExpressions", ()):
        is_listed = labels.get(term["key"]) in term["values"] if "values" in term else term["key"] in labels
        if is_listed != (term["operator"] in ("In", "Exists")):
            return False
    return selector.get("matchLabels", {}).items() <= labels.items()
