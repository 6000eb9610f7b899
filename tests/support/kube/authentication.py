"""A TLS API server that checks credentials, and an exec plugin that provides them."""

import asyncio
import json
import ssl
import time
from contextlib import asynccontextmanager

from aiohttp import web
from aiohttp.test_utils import TestServer

from common.control.operator import World
from common.control.process.source import ResourceSource, run_kopf
from common.features.certificates.generate import generate_ca, issue_certificate
from common.features.certificates.spec import Subject
from common.kube.config import load_client_config
from tests.support.kube.api_server import failure
from tests.support.kube.discovery import Discoverable
from tests.support.kube.kubeconfig import kubeconfig
from tests.toy.operator import BOX

V1 = "client.authentication.k8s.io/v1"
CA = generate_ca("ca", time.time())
SERVING = issue_certificate(CA, Subject(common_name="api", names=("api.test",), server=True), time.time(), 86400)


class SecureApi(Discoverable):
    """Accepts one identity, as a bearer token or as the common name of a client certificate."""

    def __init__(self, folder):
        super().__init__()
        self.folder = folder
        self.accepted = "first"
        self.identities = []

    @asynccontextmanager
    async def serving(self, pair=SERVING, ca=CA.certificate):
        (self.folder / "ca.crt").write_bytes(ca)
        (self.folder / "server.pem").write_bytes(pair.certificate + pair.key)
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(self.folder / "server.pem")
        context.load_verify_locations(cadata=CA.certificate.decode())
        context.verify_mode = ssl.CERT_OPTIONAL
        app = web.Application()
        app.router.add_route("*", "/{path:.*}", self._serve)
        server = TestServer(app)
        await server.start_server(ssl=context)
        self.url = f"https://127.0.0.1:{server.port}"
        try:
            yield self
        finally:
            self.cut_watches()
            await server.close()

    def access(self, user, **cluster):
        cluster = {"server": self.url, "certificate-authority": "ca.crt", "tls-server-name": "api.test"} | cluster
        return load_client_config(kubeconfig(self.folder / "config", user=user, cluster=cluster))

    async def _serve(self, request):
        peer = request.get_extra_info("peercert")
        identity = (
            peer["subject"][0][0][1] if peer else request.headers.get("Authorization", "").removeprefix("Bearer ")
        )
        self.identities.append(identity)
        return await super()._serve(request) if identity == self.accepted else failure(401, "Unauthorized")


class Plugin:
    """A shell script that prints the credential that was last issued."""

    def __init__(self, folder):
        self.folder = folder
        self.script("cat credential")
        self.issue("first")

    def script(self, body):
        path = self.folder / "plugin"
        path.write_text(f'#!/bin/sh\ncd "$(dirname "$0")"\necho $$ >> runs\n{body}\n')
        path.chmod(0o700)

    def issue(self, identity, form="token", expires=None):
        status = {"token": identity}
        if form == "certificate":
            pair = issue_certificate(CA, Subject(common_name=identity, client=True), time.time(), 86400)
            status = {"clientCertificateData": pair.certificate.decode(), "clientKeyData": pair.key.decode()}
        self.answer(status | {"expirationTimestamp": expires})

    def answer(self, status):
        (self.folder / "credential").write_text(
            json.dumps({"apiVersion": V1, "kind": "ExecCredential", "status": status})
        )

    def user(self, **fields):
        return {"exec": {"apiVersion": V1, "command": "./plugin", "interactiveMode": "Never", "env": None} | fields}

    @property
    def runs(self):
        """The process ID of each run."""
        path = self.folder / "runs"
        return [int(pid) for pid in path.read_text().split()] if path.exists() else []


@asynccontextmanager
async def kopf_watching(api, access):
    """Yields the keys that kopf delivers, and its task."""
    keys = []
    stop = asyncio.Event()

    async def shut_down():
        api.cut_watches()  # kopf waits for all tasks of the process

    source = ResourceSource(World((BOX,), (), clock=time.time), (BOX,), keys.append)
    task = asyncio.create_task(run_kopf(source, (BOX,), ["a"], access, stop, shut_down))
    try:
        yield keys, task
    finally:
        stop.set()
        await asyncio.gather(task, return_exceptions=True)
