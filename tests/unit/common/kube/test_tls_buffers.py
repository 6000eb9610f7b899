"""The buffer size is set through an undocumented attribute, which a later Python may ignore."""

from __future__ import annotations

import asyncio
from asyncio.sslproto import SSLProtocol

import pytest

from common.kube.tls import READ_BUFFER_BYTES, shrink_read_buffers, unverified_context


async def test_new_connections_get_a_small_read_buffer(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(SSLProtocol, "max_size", SSLProtocol.max_size)  # restored after the test
    shrink_read_buffers()
    protocol = SSLProtocol(asyncio.get_running_loop(), asyncio.Protocol(), unverified_context(), None)
    size = len(protocol.get_buffer(-1))
    protocol.connection_lost(None)
    assert size == READ_BUFFER_BYTES
