"""Reading the served certificate from a server that requires client certificates, as cluster members do."""

from __future__ import annotations

import asyncio
import os
import platform
import ssl
import tempfile
import time
from pathlib import Path

import pytest

from common.features.certificates import handshake
from common.features.certificates.generate import generate_ca, issue_certificate
from common.features.certificates.handshake import load_key_pair
from common.features.certificates.handshake_error import Cause
from common.features.certificates.observation import ObservedCertificate
from common.features.certificates.parse import parse_certificate
from common.features.certificates.spec import KeyPair, Subject
from common.kube.address import pod_address
from common.kube.tls import unverified_context
from tests.support.tls_server import tls_server


async def test_pods_with_outdated_certificates_are_reported(tmp_path: Path) -> None:
    now = time.time()
    ca = generate_ca("db", now)
    pair = issue_certificate(ca, Subject(common_name="db", names=("db",), server=True), now, 3600)
    (tmp_path / "crt").write_bytes(pair.certificate)
    (tmp_path / "key").write_bytes(pair.key)
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(tmp_path / "crt", tmp_path / "key")
    context.load_verify_locations(cadata=ca.certificate.decode())
    context.verify_mode = ssl.CERT_REQUIRED
    server = await asyncio.start_server(lambda _, writer: writer.close(), "127.0.0.1", 0, ssl=context)
    port = server.sockets[0].getsockname()[1]
    ports = {"server": port}
    async with server:
        served = ObservedCertificate(fingerprint=parse_certificate(pair.certificate).fingerprint)
        assert await handshake.pods_with_stale_certificates({"db-0": "127.0.0.1"}, {"server": served}, ports) == ()
        assert await handshake.pods_with_stale_certificates(
            {"db-0": "127.0.0.1"}, {"server": ObservedCertificate(fingerprint="x")}, ports
        ) == ("db-0",)
        assert await handshake.pods_with_stale_certificates(
            {"db-0": "127.0.0.1", "db-1": "127.0.0.9"}, {"server": served}, ports
        ) == ("db-1",)


@pytest.mark.skipif(platform.system() != "Linux", reason="other systems use a temporary file")
def test_a_key_is_loaded_on_a_read_only_file_system(monkeypatch, tmp_path):
    monkeypatch.delattr(os, "memfd_create", raising=False)
    monkeypatch.setattr(tempfile, "tempdir", str(tmp_path / "missing"))
    pair, other = (generate_ca(name, time.time()) for name in "ab")
    load_key_pair(unverified_context(), pair)
    with pytest.raises(ssl.SSLError, match="KEY_VALUES_MISMATCH"):
        load_key_pair(unverified_context(), KeyPair(pair.certificate, other.key))


@pytest.mark.parametrize("system", sorted({platform.system(), "Darwin"}))
async def test_handshakes_use_the_forwarded_port(system: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(platform, "system", lambda: system)
    now = time.time()
    ca = generate_ca("db", now)
    pair = issue_certificate(ca, Subject(common_name="db", names=("db",), server=True, client=True), now, 3600)
    with tls_server(pair, client_ca=ca) as port:
        forwarded = {("prod", "db-0", 2379): ("127.0.0.1", port)}
        address = pod_address(lambda *target: forwarded[target], "prod", "db-0", "127.0.0.9")
        served = await handshake.served_fingerprint(address, 2379, pair)
        rejection = handshake.probe_client_certificate(address, 2379, None)
    assert served == parse_certificate(pair.certificate).fingerprint
    assert rejection.cause is Cause.REJECTED
