"""Provided certificates must be accepted wherever they are presented, and cert-manager must be able to replace them."""

from __future__ import annotations

from typing import Any

import pytest
from msgspec.structs import replace

from common.control.plan import Refused
from common.features.certificates.spec import KeyPair
from etcd_operator.analyze import analyze
from etcd_operator.tls.rules import validate_certificates, validate_tls_spec
from tests.support.certificates import CLIENT, SERVER, ca, certificate, secret_data
from tests.support.etcd.observations import accepting, applied, new, reasons
from tests.support.etcd.tls import TlsHarness, tls_harness

NAMES = ("*.db.default.svc", "db-client.default.svc")
PEER = "db-peer-tls"
SERVED = "db-server-tls"
OWN = "db-client-tls"
SECRETS = {"mode": "Secrets", "peerSecret": PEER, "serverSecret": SERVED, "clientSecret": OWN}
SELF_SIGNED = {"mode": "CertManager", "issuerRef": {"name": "selfsigned", "kind": "ClusterIssuer"}}
ROOT = ca("root")
OTHER = ca("other")


def signed(issuer: KeyPair = ROOT, trusted: KeyPair = ROOT, **more: Any) -> dict[str, bytes]:
    return secret_data(certificate("db", issuer, **{"names": NAMES, **more}), trusted)


def self_signed() -> dict[str, bytes]:
    pair = certificate("db", names=NAMES)
    return secret_data(pair, pair)


async def put(play: TlsHarness, instead: dict[str, dict[str, bytes]], issuer: str = "") -> None:
    annotations = {"cert-manager.io/issuer-name": issuer, "cert-manager.io/issuer-group": ""} if issuer else {}
    for name in (PEER, SERVED, OWN):
        await play.put(name, instead.get(name) or signed(), annotations)


async def test_self_signed_issuer_is_rejected():
    async with tls_harness(**SELF_SIGNED) as play:
        await put(play, {name: self_signed() for name in (PEER, SERVED, OWN)}, "selfsigned")
        with pytest.raises(Refused) as raised:
            analyze(await play.see())
    assert raised.value.reason.code == "CertificateUnusable"
    assert str(raised.value).startswith(
        "spec.tls: Secret db-server-tls: the server certificate does not lead to a CA in ca.crt of Secret "
        "db-client-tls (it is self-signed). Set spec.tls.issuerRef to an issuer that signs all certificates with one CA"
    )


@pytest.mark.parametrize(
    ("instead", "expected"),
    [
        ({SERVED: signed(OTHER)}, f"{SERVED}: the server certificate does not lead to a CA in ca.crt of Secret {OWN}"),
        ({OWN: signed(OTHER)}, f"{OWN}: the client certificate does not lead to a CA in ca.crt of Secret {SERVED}"),
        ({PEER: signed(ca("issuing", ROOT))}, f"{PEER}: the peer certificate .* ends at the issuer 'CN=issuing'"),
        ({PEER: signed(usages=[SERVER])}, "the peer certificate lacks the extended key usage 'client auth'"),
        ({SERVED: signed(usages=[CLIENT])}, "the server certificate lacks the extended key usage 'server auth'"),
    ],
)
async def test_certificate_that_its_verifier_would_reject_is_named(instead, expected):
    async with tls_harness(**SECRETS) as play:
        await put(play, instead)
        observed = await play.see()
    with pytest.raises(Refused, match=expected):
        validate_certificates(observed)
    assert observed.credentials is not None, "running members may still use their previous files"


@pytest.mark.parametrize(
    ("tls", "instead"),
    [
        pytest.param({}, {PEER: signed(OTHER, OTHER)}, id="own CA for peers"),
        pytest.param({}, {PEER: self_signed()}, id="one self-signed certificate for all peers"),
        pytest.param({}, {SERVED: signed(ROOT, OTHER), OWN: signed(OTHER, ROOT)}, id="own CA for clients"),
        pytest.param({"clientAuthentication": False}, {OWN: signed(OTHER)}, id="unverified client"),
    ],
)
async def test_working_arrangements_of_several_cas_are_accepted(tls, instead):
    async with tls_harness(**SECRETS, **tls) as play:
        await put(play, instead)
        assert (await play.see()).tls.problems == ()


@pytest.mark.parametrize(
    ("issuer", "peer"),
    [
        pytest.param("selfsigned", signed(OTHER), id="untrusted"),
        pytest.param("acme", {"tls.crt": signed()["tls.crt"]}, id="incomplete"),
        pytest.param("corp", signed(names=["*.db.default.svc.old.domain"]), id="other names"),
    ],
)
async def test_outdated_secret_does_not_block_the_update_of_its_certificate(issuer, peer):
    async with tls_harness(mode="CertManager", issuerRef={"name": "corp"}) as play:
        await put(play, {PEER: peer}, issuer)
        observed = await play.see()
    observed = replace(
        new(tls={"mode": "CertManager", "issuerRef": {"name": "corp"}}),
        tls=replace(observed.tls, cert_manager_installed=True),
    )
    assert reasons(observed) == ["WaitingForCertificates"]
    assert applied(observed, "Certificate", [PEER])["spec"]["issuerRef"]["name"] == "corp"


@pytest.mark.parametrize("name", [PEER, SERVED, OWN])
async def test_secret_that_is_deleted_to_renew_it_restarts_no_member(name):
    async with tls_harness(mode="CertManager", issuerRef={"name": "corp"}) as play:
        await put(play, {}, "corp")
        await play.turn()
        play.start()
        await play.lose(name)
        observed = await play.see()
    assert observed.tls.trust == play.template
    assert "WaitingForCertificates" in reasons(observed)


@pytest.mark.parametrize(
    ("tls", "expected"),
    [
        ({"issuerRef": {"name": "pca", "kind": "AWSPCAIssuer"}}, "set spec.tls.issuerRef.group"),
        ({"issuerRef": {"name": "corp"}, "names": ["fe80::1%eth0"]}, "use fe80::1$"),
    ],
)
def test_request_that_the_webhook_would_deny_is_rejected(tls, expected):
    with pytest.raises(Refused, match=expected):
        validate_tls_spec(new(tls={"mode": "CertManager", **tls}))


async def test_external_issuer_can_be_used():
    issuer = {"name": "pca", "kind": "AWSPCAClusterIssuer", "group": "awspca.cert-manager.io"}
    async with tls_harness(mode="CertManager", issuerRef=issuer) as play:
        tls = replace((await play.see()).tls, cert_manager_installed=True)
    observed = replace(new(tls={"mode": "CertManager", "issuerRef": issuer}), tls=tls)
    assert applied(accepting(observed, "SharedIssuer"), "Certificate", [PEER])["spec"]["issuerRef"] == issuer
