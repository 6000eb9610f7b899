"""The client where pods are reachable only through forwarded ports."""

import pytest

from common.features.certificates.handshake_error import Cause
from common.kube.address import pod_address
from es_operator.client.cluster import Unreachable, connect
from tests.support.tls_server import tls_server
from tests.unit.es_operator.client.test_transport_handshake import HEALTH, ROOT, UNTRUSTED, certificate, trusting

POD_IP = "127.0.0.9"


def forwarded_to(port):
    return pod_address(lambda *asked: {("ns", "a-0", 9200): ("127.0.0.1", port)}[asked], "ns", "a-0", POD_IP)


async def test_request_goes_to_the_forwarded_port():
    with tls_server(certificate("search", ROOT, names=["search"]), HEALTH) as port:
        async with connect([forwarded_to(port)], trusting(ROOT)) as client:
            assert (await client.health()).status == "green"


async def test_handshake_error_names_the_pod_address():
    with tls_server(UNTRUSTED) as port:
        async with connect([forwarded_to(port)], trusting(ROOT)) as client:
            with pytest.raises(Unreachable):
                await client.health()
            assert client.handshake_errors[POD_IP].cause is Cause.UNTRUSTED
