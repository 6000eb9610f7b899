"""Failed TLS handshakes of the real gRPC client. tests/e2e/certificates checks the same against etcd."""

from __future__ import annotations

import pytest

from common.features.certificates.handshake_error import Cause, HandshakeError
from common.features.certificates.spec import KeyPair
from etcd_operator.client.members import query_cluster
from etcd_operator.tls.observation import Credentials
from tests.support.certificates import CLIENT, ca, certificate
from tests.support.ports import free_port
from tests.support.tls_server import tls_server

ROOT = ca("root")
OTHER = ca("other")
MEMBER = certificate("etcd", ROOT, names=["db"])
OPERATOR = certificate("operator", ROOT)
PAST = (-100.0, -10.0)


async def errors(port: int, own: KeyPair = OPERATOR) -> dict[str, HandshakeError]:
    credentials = Credentials(ca_bundle=ROOT.certificate, server_name="db", certificate=own.certificate, key=own.key)
    report = await query_cluster({"db-0": "127.0.0.1"}, port=port, credentials=credentials)
    assert not report.answers
    return dict(report.handshake_errors)


@pytest.mark.parametrize(
    ("served", "own", "cause", "detail"),
    [
        (certificate("etcd", OTHER, names=["db"]), OPERATOR, Cause.UNTRUSTED, "(unable to get local issuer certif"),
        (certificate("etcd", names=["db"]), OPERATOR, Cause.UNTRUSTED, "signed certificate)"),
        (certificate("etcd", ROOT, names=["db"], valid=PAST), OPERATOR, Cause.EXPIRED, "(certificate has expired)"),
        (certificate("etcd", ROOT, names=["db"], usages=[CLIENT]), OPERATOR, Cause.OTHER, "purpose"),
        (certificate("etcd", ROOT, names=["other"]), OPERATOR, Cause.WRONG_NAME, "other names"),
        (MEMBER, certificate("operator", OTHER), Cause.REJECTED, "(unknown ca)"),
        (MEMBER, certificate("operator", ROOT, valid=PAST), Cause.REJECTED, "(certificate expired)"),
        (MEMBER, KeyPair(b"", b""), Cause.REJECTED, "(certificate required)"),
        (None, OPERATOR, Cause.NOT_TLS, "wrong version number"),
    ],
)
async def test_handshake_error_is_reported_with_its_cause(served, own, cause, detail):
    with tls_server(served, client_ca=ROOT) as port:
        error = (await errors(port, own))["db-0"]
    assert error.cause is cause
    assert detail in error.detail


async def test_member_that_is_down_has_no_handshake_error():
    assert await errors(free_port()) == {}


async def test_failure_after_a_good_handshake_is_no_handshake_error():
    with tls_server(MEMBER, client_ca=ROOT) as port:  # it does not speak HTTP/2
        assert await errors(port) == {}
