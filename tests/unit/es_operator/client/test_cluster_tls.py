"""The operator verifies the cluster's certificate before it authenticates."""

from __future__ import annotations

import base64
import ssl
import time
from collections.abc import AsyncIterator
from pathlib import Path

import pytest
from aiohttp import web
from aiohttp.test_utils import TestServer

from common.features.certificates.generate import generate_ca, issue_certificate
from common.features.certificates.spec import KeyPair, Subject
from es_operator.client import cluster as module
from es_operator.client.cluster import Unauthorized, Unreachable, connect
from es_operator.client.credentials import Credentials

NAME = "c-es.ns.svc"
HEALTH = {"status": "green", "number_of_nodes": 3}


@pytest.fixture
def authority() -> KeyPair:
    return generate_ca("c", time.time())


@pytest.fixture
async def node(authority: KeyPair, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> AsyncIterator[None]:
    """A server that accepts one user, at an address that its certificate does not contain."""
    pair = issue_certificate(authority, Subject(common_name="c", names=(NAME,), server=True), time.time(), 3600)
    (tmp_path / "pair").write_bytes(pair.certificate + pair.key)
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(tmp_path / "pair")

    async def answer(request: web.Request) -> web.Response:
        known = base64.b64encode('me:pä"ss\n'.encode()).decode()
        if request.headers.get("authorization") != f"Basic {known}":
            return web.json_response({"error": {"reason": "unable to authenticate"}}, status=401)
        return web.json_response(HEALTH)

    app = web.Application()
    app.router.add_route("*", "/{path:.*}", answer)
    server = TestServer(app, host="127.0.0.1")
    await server.start_server(ssl=context)
    monkeypatch.setattr(module, "PORT", server.port)
    yield
    await server.close()


def me(authority: KeyPair, name: str = NAME, password: str = 'pä"ss\n') -> Credentials:
    return Credentials(ca_bundle=authority.certificate, server_name=name, user="me", password=password)


async def test_node_is_verified_by_service_name_instead_of_address(node: None, authority: KeyPair) -> None:
    async with connect(["127.0.0.1"], me(authority)) as client:
        health = await client.health()
    assert health is not None
    assert health.status == "green"


async def test_password_is_not_sent_to_an_untrusted_server(node: None, authority: KeyPair) -> None:
    for wrong in (me(generate_ca("c", time.time())), me(authority, "another.ns.svc")):
        async with connect(["127.0.0.1"], wrong) as client:
            with pytest.raises(Unreachable, match="TlsError"):
                await client.health()


async def test_rejected_password_is_not_an_outage(node: None, authority: KeyPair) -> None:
    async with connect(["127.0.0.1"], me(authority, password="old")) as client:
        with pytest.raises(Unauthorized):
            await client.health()
