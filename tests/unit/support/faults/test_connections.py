"""Teardown waits for a connection that was cancelled right after its TLS handshake."""

from __future__ import annotations

import asyncio
import ssl
import time
from pathlib import Path

import pytest

from common.features.certificates.generate import generate_ca, issue_certificate
from common.features.certificates.spec import Subject
from tests.support import connections


async def test_connection_cancelled_after_its_handshake_is_closed(tmp_path: Path) -> None:
    authority = generate_ca("db", time.time())
    pair = issue_certificate(authority, Subject(common_name="db", names=("127.0.0.1",), server=True), time.time(), 3600)
    (tmp_path / "pair").write_bytes(pair.certificate + pair.key)
    serving = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    serving.load_cert_chain(tmp_path / "pair")
    asking = ssl.create_default_context(cadata=authority.certificate.decode())

    class GivesUp(asyncio.Protocol):
        def connection_made(self, transport: asyncio.BaseTransport) -> None:
            connecting.cancel()

    async def until_left(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        await reader.read()
        writer.close()

    server = await asyncio.start_server(until_left, "127.0.0.1", 0, ssl=serving)
    async with server:
        port = server.sockets[0].getsockname()[1]
        loop = asyncio.get_running_loop()
        connecting = asyncio.create_task(loop.create_connection(GivesUp, "127.0.0.1", port, ssl=asking))
        with pytest.raises(asyncio.CancelledError):
            await connecting
        assert connections.still_open()
        await connections.closed()
        assert not connections.still_open()
