"""Routes the operator's connections to the fake members."""

from contextlib import asynccontextmanager, contextmanager
from unittest.mock import patch
from zlib import crc32

from common.features.certificates.handshake_error import Cause, HandshakeError
from etcd_operator.api.ports import CLIENT_PORT
from etcd_operator.client.cluster import EtcdError
from etcd_operator.client.responses import MemberStatus
from tests.conformance.etcd.listeners import certificates
from tests.conformance.etcd.members import SOURCES, values_of
from tests.support.simulation.etcd.import_world import SourceNetwork
from tests.support.simulation.etcd_tls import TlsSession


class Unhooked:
    """Takes the place of the simulation's checker and fault injector. The suite has its own checks."""

    def __getattr__(self, name):
        return lambda *arguments: None


class DataSession(TlsSession):
    """Counts and hashes the values that the member has, so that a lost one shows."""

    async def count_keys(self, revision):
        return len(values_of(self._process.data))

    async def hash_kv(self, revision):
        return crc32(repr(values_of(self._process.data)).encode()), 0


def _rejection(address):
    error = HandshakeError(Cause.REJECTED, "it rejected the client certificate (unknown ca)")
    unknown = dict.fromkeys(("member_id", "cluster_id", "leader_id", "raft_index"), 0)
    return MemberStatus(address=address, version="", learner=False, handshake_error=error, **unknown)


class MemberNetwork(SourceNetwork):
    """A member responds only if the TLS handshake succeeds."""

    def __init__(self, members, clusters):
        super().__init__(None, None, members.etcd, None, None)
        self._clusters = clusters

    def _members_at(self, address):
        return next((members for members in self._clusters.values() if members.at(address)), None)

    def process(self, address):
        members = self._members_at(address)
        return members and members.at(address)

    def etcd_at(self, address):
        return self._members_at(address).etcd

    def _responds(self, address, credentials):
        process = self.process(address)
        files = (credentials.ca_bundle, credentials.certificate) if credentials else (b"", b"")
        return (
            process is not None
            and process.serves
            and self._members_at(address).ports[process.pod].client.accepts(*files)
        )

    async def fetch_statuses(self, addresses, port=0, credentials=None):
        addresses = list(addresses)
        found = await super().fetch_statuses(address for address in addresses if self._responds(address, credentials))
        certificate = credentials and credentials.certificate
        rejecting = [address for address in addresses if self._rejects(address, "client", certificate)]
        return found | {address: _rejection(address) for address in rejecting}

    def _rejects(self, address, port, certificate):
        process = self.process(address)
        if process is None or not certificate:
            return False
        listener = getattr(self._members_at(address).ports[process.pod], port)
        return "https" in listener.schemes and not listener.accepts_client(certificates(certificate)[0])

    async def rejects_certificate(self, address, port, client_pair):
        return self._rejects(address, "client" if port == CLIENT_PORT else "peer", client_pair.certificate)

    @asynccontextmanager
    async def session(self, address, port=0, credentials=None):
        if not self._responds(address, credentials):
            raise EtcdError(f"{address}: UNAVAILABLE")
        session = DataSession(self.etcd_at(address), Unhooked(), Unhooked(), self.process(address), address)
        session.world = self._members_at(address)
        yield session

    async def resolve(self, name):
        return [address for member, address in SOURCES.items() if name == f"{member}.src.default.svc"]

    async def served_fingerprint(self, address, port):
        process = self.process(address)
        if process is None:
            return None
        ports = self._members_at(address).ports[process.pod]
        listener = ports.client if port == CLIENT_PORT else ports.peer
        return listener.certificate.fingerprint if "https" in listener.schemes else None

    @contextmanager
    def connected(self):
        with (
            super().connected(),
            patch("common.features.certificates.handshake.served_fingerprint", self.served_fingerprint),
            patch("common.features.certificates.handshake.rejects_certificate", self.rejects_certificate),
        ):
            yield
