"""Which certificate a port presents, asked of a server that wants one from its clients too, as members do."""

from __future__ import annotations

import asyncio
import ssl
import time
from pathlib import Path

from common.certificates import handshake
from common.certificates.generate import generate_ca, issue_certificate
from common.certificates.observation import ObservedCertificate
from common.certificates.parse import parse_certificate
from common.certificates.spec import Subject


async def test_who_presents_another_certificate_than_the_secrets_hold_is_named(tmp_path: Path) -> None:
    now = time.time()
    authority = generate_ca("db", now)
    pair = issue_certificate(authority, Subject(common_name="db", names=("db",), server=True), now, 3600)
    (tmp_path / "crt").write_bytes(pair.certificate)
    (tmp_path / "key").write_bytes(pair.key)
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(tmp_path / "crt", tmp_path / "key")
    context.load_verify_locations(cadata=authority.certificate.decode())
    context.verify_mode = ssl.CERT_REQUIRED
    server = await asyncio.start_server(lambda _, writer: writer.close(), "127.0.0.1", 0, ssl=context)
    port = server.sockets[0].getsockname()[1]
    ports = {"server": port}
    async with server:
        shown = ObservedCertificate(fingerprint=parse_certificate(pair.certificate).fingerprint)
        assert await handshake.pods_with_stale_certificates({"db-0": "127.0.0.1"}, {"server": shown}, ports) == ()
        assert await handshake.pods_with_stale_certificates(
            {"db-0": "127.0.0.1"}, {"server": ObservedCertificate(fingerprint="x")}, ports
        ) == ("db-0",)
        assert await handshake.pods_with_stale_certificates(
            {"db-0": "127.0.0.1", "db-1": "127.0.0.9"}, {"server": shown}, ports
        ) == ("db-1",)
