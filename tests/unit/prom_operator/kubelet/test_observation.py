"""Which address of which node is scraped."""

import json

import pytest

from prom_operator.kubelet.observation import decode_node, kubelet_addresses
from tests.support.prom.kubelets import node


def decoded(manifest):
    return decode_node(json.dumps(manifest).encode())


def lookup(*nodes, prefer_external=False):
    addresses, problems = kubelet_addresses(map(decoded, nodes), prefer_external)
    return [(address.node.metadata.name, address.ip) for address in addresses], problems


@pytest.mark.parametrize(("prefer_external", "ip"), [(False, "10.0.0.1"), (True, "192.0.2.1")])
def test_priority_decides_only_if_a_node_has_both_types(prefer_external, ip):
    nodes = node("c", external=("192.0.2.3",)), node("b", "10.0.0.2"), node("a", "10.0.0.1", external=("192.0.2.1",))
    assert lookup(*nodes, prefer_external=prefer_external) == ([("a", ip), ("b", "10.0.0.2"), ("c", "192.0.2.3")], [])


def test_first_address_of_each_family_is_used_in_canonical_form():
    found = lookup(node("a", "2001:DB8:0::1", "::ffff:10.0.0.1", "10.0.0.2", "2001:db8::2"))
    assert found == ([("a", "2001:db8::1"), ("a", "10.0.0.1")], [])


@pytest.mark.parametrize("ready", ["False", "Unknown"])
def test_node_that_is_not_ready_is_still_scraped(ready):
    assert lookup(node("a", "10.0.0.1", ready=ready)) == ([("a", "10.0.0.1")], [])


@pytest.mark.parametrize("ready", ["True", "False"])
def test_reporting_node_takes_over_the_address_of_a_lost_one(ready):
    lost = [node(name, "10.0.0.1", ready="Unknown") for name in "az"]
    assert lookup(*lost, node("new", "10.0.0.1", ready=ready)) == ([("new", "10.0.0.1")], [])


@pytest.mark.parametrize(
    "bad",
    ["", "host", "10.0.0.01", "127.0.0.1", "::1", "::", "169.254.0.9", "fe80::1", "224.0.0.1", "2001:db8::1%eth0"],
)
def test_address_that_the_api_server_rejects_affects_no_other(bad):
    addresses, (problem,) = lookup(node("a", bad, "10.0.0.1"), node("b", "10.0.0.2"))
    assert addresses == [("a", "10.0.0.1"), ("b", "10.0.0.2")]
    assert f"Node a has the address {bad!r}" in problem


def test_node_without_an_address_is_reported():
    addresses, problems = lookup(node("a"), {"metadata": {"name": "b"}})
    assert addresses == []
    assert problems == [f"Node {name} has no InternalIP or ExternalIP in status.addresses" for name in "ab"]


def test_heartbeats_and_labels_are_not_inputs():
    later = node("a", "10.0.0.1", ready="False")
    later["metadata"] |= {"resourceVersion": "2", "labels": {"pool": "a"}}
    later["status"]["conditions"][1]["lastHeartbeatTime"] = "2026-01-01T00:00:00Z"
    assert decoded(later).inputs == decoded(node("a", "10.0.0.1")).inputs
    assert decoded(later).metadata.labels == {}
    assert decoded(later).inputs != decoded(node("a", "10.0.0.1", ready="Unknown")).inputs
