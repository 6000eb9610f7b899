"""Failed TLS handshakes of the real transport, and how they reach the status."""

from __future__ import annotations

import pytest
from msgspec.structs import replace

from common.features.certificates.handshake_error import Cause, HandshakeError
from common.features.certificates.spec import KeyPair
from common.kube.address import pod_address
from es_operator.analyze import analyze
from es_operator.client import cluster as module
from es_operator.client.cluster import Unreachable, connect
from es_operator.client.credentials import Credentials
from es_operator.cluster.state import TlsConfig
from es_operator.tls.observation import TlsObservation
from es_operator.tls.observe import with_handshake_errors
from tests.support.certificates import ca, certificate
from tests.support.es.observations import replaced, running, spec_of
from tests.support.ports import free_port
from tests.support.tls_server import tls_server

ROOT = ca("root")
HEALTH = {"status": "green", "number_of_nodes": 3}
UNTRUSTED = certificate("search", ca("other"), names=["search"])


def trusting(anchor: KeyPair) -> Credentials:
    return Credentials(ca_bundle=anchor.certificate, server_name="search", user="me", password="secret")


@pytest.mark.parametrize(
    ("served", "cause"),
    [
        (UNTRUSTED, Cause.UNTRUSTED),
        (certificate("search", ROOT, names=["search"], valid=(-100, -10)), Cause.EXPIRED),
        (certificate("search", ROOT, names=["other"]), Cause.WRONG_NAME),
        (None, Cause.NOT_TLS),
    ],
)
async def test_error_names_the_node_and_the_remedy(monkeypatch, served, cause):
    with tls_server(served) as port:
        monkeypatch.setattr(module, "PORT", port)
        async with connect(["127.0.0.1"], trusting(ROOT)) as client:
            with pytest.raises(Unreachable, match=f"TLS handshake with 127.0.0.1 failed: .*{cause.value}"):
                await client.health()
            assert client.handshake_errors["127.0.0.1"].cause is cause


async def test_node_that_is_down_has_no_handshake_error(monkeypatch):
    monkeypatch.setattr(module, "PORT", free_port())
    async with connect(["127.0.0.1"], trusting(ROOT)) as client:
        with pytest.raises(Unreachable):
            await client.health()
        assert client.handshake_errors == {}


async def test_intermediate_ca_is_a_trust_anchor(monkeypatch):
    """cert-manager writes one to ca.crt if its issuer does not know the root."""
    issuing = ca("issuing", ROOT)
    with tls_server(certificate("search", issuing, names=["search"]), HEALTH) as port:
        monkeypatch.setattr(module, "PORT", port)
        async with connect(["127.0.0.1"], trusting(issuing)) as client:
            assert await client.health() is not None


async def test_failover_does_not_hide_a_handshake_error(monkeypatch):
    monkeypatch.setattr("random.shuffle", lambda nodes: None)
    good = certificate("search", ROOT, names=["search"])
    with tls_server(UNTRUSTED) as port, tls_server(good, HEALTH) as good_port:
        monkeypatch.setattr(module, "PORT", port)
        second = pod_address(lambda *_: ("127.0.0.1", good_port), "ns", "a-1", "127.0.0.2")  # macOS cannot bind it
        async with connect(["127.0.0.1", second], trusting(ROOT)) as client:
            assert await client.health() is not None
            assert list(client.handshake_errors) == ["127.0.0.1"]


@pytest.mark.parametrize(
    ("responds", "types"),
    [(True, {"CertificatesAsAsked"}), (False, {"CertificatesAsAsked", "Available", "Progressing", "Degraded"})],
)
def test_status_names_the_pod_and_the_secret(responds, types):
    observed = running(spec_of(), "v1")
    tls = TlsObservation(config=TlsConfig(secured=True, http="mine"))
    pod = replace(observed.pods[0], address="10.0.0.7")
    observed = replaced(
        observed, tls=tls, pods=(pod, *observed.pods[1:]), cluster=observed.cluster if responds else None
    )
    observed = with_handshake_errors(observed, {pod.address: HandshakeError(Cause.EXPIRED, "it has expired")})
    found = [c for c in analyze(observed).conditions if c.reason == "HandshakeFailed"]
    assert {c.type for c in found} == types
    for condition in found:
        assert condition.message.startswith(f"TLS handshake with {pod.name} failed: it has expired. Renew the")
        assert "Secret mine" in condition.message
