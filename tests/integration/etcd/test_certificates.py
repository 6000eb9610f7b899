"""A real member with the operator's certificates, and Go, OpenSSL and gRPC clients that read their files once."""

from __future__ import annotations

import http.client
import ssl
import subprocess
import time

import pytest
from cryptography.hazmat.primitives.asymmetric import rsa

from common.features.certificates.generate import cross_sign, generate_ca, issue_certificate
from common.features.certificates.handshake import load_key_pair
from common.features.certificates.signers import key_pairs
from common.features.certificates.spec import KeyPair, Subject
from etcd_operator.client.cluster import session
from tests.support.certificates import CLIENT, ca, certificate, write_secret
from tests.support.etcd.tls import DAY, tls_harness
from tests.support.ports import free_port
from tests.support.servers import Process, program
from tests.support.versions import ETCD


class Member:
    def __init__(self, folder):
        self.folder = folder
        self.port = free_port()
        self.url = f"https://127.0.0.1:{self.port}"
        flags = {
            "data-dir": folder / "data",
            "listen-client-urls": self.url,
            "advertise-client-urls": self.url,
            "listen-peer-urls": f"http://127.0.0.1:{free_port()}",
            "cert-file": folder / "tls.crt",
            "key-file": folder / "tls.key",
            "trusted-ca-file": folder / "ca.crt",
            "client-cert-auth": "true",
            "election-timeout": 500,
        }
        words = [str(program(ETCD, "server")), *(f"--{name}={value}" for name, value in flags.items())]
        self.process = Process(words, self.port, folder / "log")

    async def follow(self, db):
        """Restart with the settled certificates, and return the files of a client that starts now."""
        await db.settle()
        self.process.stop()
        write_secret(self.folder, (await db.secret("db-server-tls")).data)
        self.process.start()
        client = (await db.secret("db-client-tls")).data
        self.assert_serves(client)
        async with session("127.0.0.1", self.port, (await db.see()).credentials) as member:
            assert await member.members()
        return client

    def etcdctl(self, client, timeout="30s"):
        folder = self.folder / "client"
        folder.mkdir(exist_ok=True)
        write_secret(folder, client)
        flags = [f"--endpoints={self.url}", "--cacert=ca.crt", "--cert=tls.crt", "--key=tls.key"]
        command = [program(ETCD, "etcdctl"), *flags, f"--command-timeout={timeout}", "put", "a", "b"]
        return subprocess.run(command, cwd=folder, capture_output=True, text=True, timeout=60, check=False)

    def put_through_gateway(self, client):
        context = ssl.create_default_context(cadata=client["ca.crt"].decode())
        context.verify_flags |= ssl.VERIFY_X509_STRICT
        load_key_pair(context, KeyPair(client["tls.crt"], client["tls.key"]))
        connection = http.client.HTTPSConnection("127.0.0.1", self.port, timeout=30, context=context)
        try:
            connection.request("POST", "/v3/kv/put", '{"key": "YQ=="}')
            return connection.getresponse().status
        finally:
            connection.close()

    def assert_serves(self, client):
        done = self.etcdctl(client)
        assert done.returncode == 0, done.stderr
        assert self.put_through_gateway(client) == 200

    def assert_rejects(self, client):
        with pytest.raises((ssl.SSLError, ConnectionResetError, BrokenPipeError)):
            self.put_through_gateway(client)


@pytest.fixture
def member(tmp_path):
    member = Member(tmp_path)
    yield member
    member.process.stop()


async def test_clients_outlast_rotations_and_renewals_until_the_previous_cas_are_dropped(member):
    async with tls_harness(mode="Own") as db:
        db.now = time.time() - 70 * DAY
        clients = [await member.follow(db)]
        for value in "abc":
            db.now += 21 * DAY
            db.annotate(rotate_authority=value)
            clients.append(await member.follow(db))
            for client in clients:
                member.assert_serves(client)
        db.annotate(rotate_authority="c", drop_former_authority="c")
        current = await member.follow(db)
    member.assert_serves(clients.pop())
    for client in clients:
        member.assert_rejects({**client, "ca.crt": current["ca.crt"]})


async def test_go_rejects_a_new_ca_that_the_previous_one_cross_signed(member):
    """This is why the previous CA keeps signing the server certificate."""
    async with tls_harness(mode="Own") as db:
        db.now = time.time()
        client = await member.follow(db)
        (old,) = key_pairs(await db.secret("db-ca")).values()
    new = generate_ca("etcd db", db.now)
    server = issue_certificate(new, Subject(common_name="etcd", names=("127.0.0.1",), server=True), db.now, DAY)
    chain = server.certificate + cross_sign(new.certificate, old, db.now, db.now + DAY)
    write_secret(member.folder, {"tls.crt": chain, "tls.key": server.key})
    assert "path length constraint" in member.etcdctl(client, "3s").stderr


async def test_company_ca_vouches_for_the_server_and_for_no_client(member):
    root = ca("company")
    issuing = certificate("issuing", root, is_ca=True, key=rsa.generate_private_key(65537, 2048))
    async with tls_harness(mode="Own", issuerSecret="company") as db:
        db.now = time.time()
        await db.put("company", {"ca.crt": issuing.certificate + root.certificate, "ca.key": issuing.key})
        client = await member.follow(db)
    assert member.etcdctl({**client, "ca.crt": root.certificate}).returncode == 0
    other = certificate("root", issuing, usages=[CLIENT])
    member.assert_rejects({**client, "tls.crt": other.certificate + issuing.certificate, "tls.key": other.key})
