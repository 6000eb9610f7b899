import random
from ipaddress import ip_network

import pytest

from common.workload.network.egress import Allowance, Endpoint, Reach, describe, dns_openings, reach_openings
from common.workload.network.policies import ISOLATED, parse_policy
from tests.support.network_policies import Peer, reaches

POD = {"app": "db", ISOLATED: "copy"}
CLOUD = Reach(endpoints=frozenset({Endpoint()}), metadata_service=True)


def egress(*rules, **selector):
    return {"podSelector": selector, "policyTypes": ["Egress"], "egress": list(rules)}


def opened(reach, *others, originals=()):
    allowance = Allowance.of([parse_policy("other", spec) for spec in others], [POD], originals)
    openings = [*dns_openings(allowance), *reach_openings(reach, {}, allowance)]
    policy = {"spec": egress(*(opening.rule for opening in openings))}
    return lambda address, port: reaches([policy], POD, Peer(address=address), port)


@pytest.mark.parametrize(
    ("url", "endpoint"),
    [
        ("https://S3.example.com/path", ("s3.example.com", 443)),
        ("http://minio:9000", ("minio", 9000)),
        ("proxy.example.com:3128", ("proxy.example.com", 3128)),
        ("http://user:password@[2001:db8::1]", ("2001:db8::1", 80)),
        ("http://host:port", None),
        ("", None),
    ],
)
def test_the_endpoint_of_a_url(url, endpoint):
    assert Endpoint.of(url) == endpoint


def test_a_host_name_opens_its_port_except_on_link_local_addresses():
    is_open = opened(Reach(endpoints=frozenset({Endpoint("store.example.com", 80)})))
    assert is_open("203.0.113.7", 80)
    assert is_open("2001:db8::1", 80)
    assert not is_open("203.0.113.7", 443)
    assert not any(is_open(address, 80) for address in ("169.254.169.254", "169.254.170.23", "fd00:ec2::254"))


def test_an_address_opens_only_itself():
    reach = Reach(endpoints=frozenset({Endpoint("192.0.2.1", 9000)}))
    assert opened(reach)("192.0.2.1", 9000)
    assert not opened(reach)("192.0.2.2", 9000)
    assert describe(reach_openings(reach, {}, Allowance())) == "port 9000 of 192.0.2.1"


def test_a_namespace_that_closes_the_metadata_service_keeps_it_closed():
    outside = {"to": [{"ipBlock": {"cidr": "0.0.0.0/0", "except": ["169.254.169.254/32"]}}]}
    assert opened(CLOUD)("169.254.169.254", 80)
    assert not opened(CLOUD, egress(outside))("169.254.169.254", 80)
    assert opened(CLOUD, egress(outside))("203.0.113.7", 443)


def test_a_copy_may_use_what_the_namespace_allows_its_original():
    store = {"to": [{"ipBlock": {"cidr": "192.0.2.0/24"}}], "ports": [{"port": 400, "endPort": 500}]}
    is_open = opened(CLOUD, egress(), egress(store, matchLabels={"is": "original"}), originals=[{"is": "original"}])
    assert is_open("192.0.2.1", 443)
    assert not is_open("203.0.113.7", 443)
    assert not is_open("192.0.2.1", 53)


@pytest.mark.parametrize("seed", range(30))
def test_exactly_the_needed_addresses_are_open_that_the_namespace_allows(seed):
    draw = random.Random(seed)
    addresses = ["10.0.0.1", "10.0.1.1", "10.1.0.1", "169.254.169.254", "169.254.170.23", "203.0.113.7", "2001:db8::1"]

    def block():
        address = draw.choice(addresses)
        outer, inner = (
            str(ip_network((address, length), strict=False)) for length in sorted(draw.sample(range(33), 2))
        )
        return {"ipBlock": {"cidr": outer, "except": draw.choice([[], [inner]])}}

    namespace = egress(*({"to": [block(), block()], "ports": [{"port": draw.choice([53, 80, 443])}]} for _ in range(4)))
    for address in addresses:
        for port in (53, 80, 443):
            is_allowed = reaches([{"spec": namespace}], POD, Peer(address=address), port)
            assert opened(CLOUD, namespace)(address, port) == (is_allowed and opened(CLOUD)(address, port))
