"""The client against a gRPC server on loopback that answers as etcd does."""

from __future__ import annotations

import time
from collections.abc import AsyncIterator
from typing import Any

import grpc
import pytest
from aetcd import rpc
from aetcd.rpc import rpc_pb2_grpc

from common.features.certificates.generate import generate_ca, issue_certificate
from common.features.certificates.spec import Subject
from common.kube.address import pod_address
from etcd_operator.client.cluster import UnhealthyClusterError, fetch_statuses, session
from etcd_operator.client.members import query_cluster
from etcd_operator.membership.observation import Alarm, ClusterProtocol
from etcd_operator.tls.observation import Credentials


class Maintenance(rpc_pb2_grpc.MaintenanceServicer):
    """The Maintenance API of a leader."""

    def __init__(self) -> None:
        self.moved_to = 0
        self.version = "3.6.16"
        self.line = (3, 6)
        self.downgrade_to = ""
        self.asked: list[tuple[int, str]] = []
        self.refusal = ""

    async def Status(self, request: Any, context: Any) -> Any:
        if self.refusal:
            await context.abort(grpc.StatusCode.INVALID_ARGUMENT, self.refusal)
        header = rpc.ResponseHeader(cluster_id=7, member_id=1)
        reply = rpc.StatusResponse(
            header=header, version=self.version, leader=1, raftIndex=42, errors=["alarm:NOSPACE"]
        )
        # storageVersion and downgradeInfo came with 3.6; on the wire as a real member of 3.6.16 sends them.
        job = b"\x08\x01\x12" + _text(self.downgrade_to) if self.downgrade_to else b""
        reply.MergeFromString(b"\x5a" + _text("3.5.0") + b"\x6a" + bytes([len(job)]) + job)
        return reply

    async def Downgrade(self, request: Any, context: Any) -> Any:
        self.asked.append((request.action, request.version))
        if request.action == rpc.DowngradeRequest.VALIDATE:
            if request.version != f"{self.line[0]}.{self.line[1] - 1}.0":
                await context.abort(grpc.StatusCode.INVALID_ARGUMENT, "etcdserver: invalid downgrade target version")
            if self.downgrade_to:
                await context.abort(
                    grpc.StatusCode.FAILED_PRECONDITION, "etcdserver: cluster has a downgrade job in progress"
                )
        return rpc.DowngradeResponse(version="3.6")

    async def Alarm(self, request: Any, context: Any) -> Any:
        return rpc.AlarmResponse(alarms=[rpc.AlarmMember(memberID=1, alarm=rpc.AlarmType.Value("NOSPACE"))])

    async def MoveLeader(self, request: Any, context: Any) -> Any:
        self.moved_to = request.targetID
        return rpc.MoveLeaderResponse()


def _text(text: str) -> bytes:
    return bytes([len(text)]) + text.encode()


class Authentication(rpc_pb2_grpc.AuthServicer):
    """Responds to an anonymous request as a 3.4 member does."""

    def __init__(self) -> None:
        self.enabled = False

    async def Authenticate(self, request: Any, context: Any) -> Any:
        if not self.enabled:
            await context.abort(grpc.StatusCode.FAILED_PRECONDITION, "etcdserver: authentication is not enabled")
        await context.abort(
            grpc.StatusCode.INVALID_ARGUMENT, "etcdserver: authentication failed, invalid user ID or password"
        )


class Membership(rpc_pb2_grpc.ClusterServicer):
    """The Cluster API."""

    def __init__(self) -> None:
        self.added: list[Any] = []
        self.linearizable = False

    async def MemberList(self, request: Any, context: Any) -> Any:
        self.linearizable = request.linearizable
        members = [
            rpc.Member(ID=1, name="db-0", peerURLs=["http://db-0:2380"], clientURLs=["http://db-0:2379"]),
            rpc.Member(ID=2, name="db-1", peerURLs=["http://db-1:2380"]),
            rpc.Member(ID=3, peerURLs=["http://db-2:2380"], isLearner=True),
        ]
        return rpc.MemberListResponse(members=members)

    async def MemberAdd(self, request: Any, context: Any) -> Any:
        self.added.append(request)
        return rpc.MemberAddResponse(member=rpc.Member(ID=3))

    async def MemberRemove(self, request: Any, context: Any) -> Any:
        await context.abort(grpc.StatusCode.UNAVAILABLE, "etcdserver: unhealthy cluster")


class Server:
    """Serves the fake APIs on a free port."""

    def __init__(self, credentials: Any = None) -> None:
        self.maintenance = Maintenance()
        self.membership = Membership()
        self.auth = Authentication()
        self._server = grpc.aio.server()
        rpc_pb2_grpc.add_MaintenanceServicer_to_server(self.maintenance, self._server)
        rpc_pb2_grpc.add_ClusterServicer_to_server(self.membership, self._server)
        rpc_pb2_grpc.add_AuthServicer_to_server(self.auth, self._server)
        at = "127.0.0.1:0"
        self.port = (
            self._server.add_insecure_port(at) if credentials is None else self._server.add_secure_port(at, credentials)
        )

    async def start(self) -> None:
        await self._server.start()

    async def stop(self) -> None:
        await self._server.stop(None)


@pytest.fixture
async def etcd() -> AsyncIterator[Server]:
    server = Server()
    await server.start()
    yield server
    await server.stop()


async def test_members_are_queried_concurrently_and_unresponsive_ones_omitted(etcd: Server) -> None:
    answers = await fetch_statuses(["127.0.0.1", "127.0.0.9"], etcd.port)
    assert answers.keys() == {"127.0.0.1"}
    reply = answers["127.0.0.1"]
    assert (reply.member_id, reply.cluster_id, reply.leader_id, reply.raft_index) == (1, 7, 1, 42)


async def test_member_list_is_linearizable_and_includes_alarms(etcd: Server) -> None:
    reply = await query_cluster({"db-0": "127.0.0.1"}, port=etcd.port)
    assert [(m.id, m.started, m.learner) for m in reply.listed] == [
        (1, True, False),
        (2, False, False),
        (3, False, True),
    ]
    assert (reply.cluster_id, reply.alarms) == (7, (Alarm(1, "NOSPACE"),))
    assert etcd.membership.linearizable


async def test_member_of_another_cluster_is_identified(etcd: Server) -> None:
    reply = await query_cluster({"db-0": "127.0.0.1"}, known_cluster=8, port=etcd.port)
    assert (reply.answers, reply.foreign, reply.listed) == ({}, ("db-0",), ())


@pytest.mark.parametrize("refusal", ["etcdserver: user name is empty", "etcdserver: permission denied"])
async def test_member_that_denies_status_counts_as_present(etcd: Server, refusal: str) -> None:
    etcd.maintenance.refusal = refusal
    reply = await query_cluster({"db-0": "127.0.0.1", "db-1": "127.0.0.9"}, port=etcd.port)
    assert (reply.answers, reply.denying) == ({}, ("db-0",))


async def test_members_are_added_as_learners(etcd: Server) -> None:
    async with session("127.0.0.1", etcd.port) as leader:
        assert await leader.add_learner("http://db-3:2380") == 3
        await leader.move_leader(2)
    (request,) = etcd.membership.added
    assert (request.isLearner, list(request.peerURLs)) == (True, ["http://db-3:2380"])
    assert etcd.maintenance.moved_to == 2


async def test_error_includes_the_message_from_etcd(etcd: Server) -> None:
    async with session("127.0.0.1", etcd.port) as leader:
        with pytest.raises(UnhealthyClusterError, match="unhealthy cluster"):
            await leader.remove(1)


NAME = "db-client.default.svc"


async def test_over_tls_each_side_checks_the_other() -> None:
    now = time.time()
    authority = generate_ca("db", now)
    stranger = generate_ca("db", now)
    server = issue_certificate(authority, Subject(common_name="db", names=(NAME,), server=True), now, 3600)
    etcd = Server(
        grpc.ssl_server_credentials([(server.key, server.certificate)], authority.certificate, require_client_auth=True)
    )
    await etcd.start()

    async def asked(by: Any, trusting: Any, name: str = NAME) -> int:
        own = issue_certificate(by, Subject(common_name="root", client=True), now, 3600)
        credentials = Credentials(
            ca_bundle=trusting.certificate, server_name=name, certificate=own.certificate, key=own.key
        )
        assert "PRIVATE" not in repr(credentials)
        reply = await query_cluster({"db-0": "127.0.0.1"}, port=etcd.port, credentials=credentials)
        return len(reply.listed)

    try:
        assert await asked(authority, authority) == 3
        assert await asked(stranger, authority) == 0
        assert await asked(authority, stranger) == 0
        assert await asked(authority, authority, "other.default.svc") == 0
    finally:
        await etcd.stop()


async def test_what_3_6_added_to_status_is_read_although_the_stubs_do_not_know_it(etcd: Server) -> None:
    reply = (await fetch_statuses(["127.0.0.1"], etcd.port))["127.0.0.1"]
    assert (reply.storage_version, reply.downgrade_to) == ("3.5.0", "")
    etcd.maintenance.downgrade_to = "3.5.0"
    assert (await fetch_statuses(["127.0.0.1"], etcd.port))["127.0.0.1"].downgrade_to == "3.5.0"


@pytest.mark.parametrize(
    ("version", "line", "downgrade_to", "protocol"),
    [
        ("3.6.16", (3, 6), "", ClusterProtocol((3, 6))),
        ("3.6.16", (3, 5), "", ClusterProtocol((3, 5))),
        ("3.6.16", (3, 6), "3.5.0", ClusterProtocol((3, 6), (3, 5))),
        ("3.6.16", (3, 5), "3.5.0", ClusterProtocol((3, 5), (3, 5))),
        ("3.5.35", (3, 5), "3.5.0", ClusterProtocol((3, 5), (3, 5))),
        ("3.5.35", (3, 4), "", ClusterProtocol((3, 4))),
        ("3.6.16", (3, 2), "", ClusterProtocol()),
        ("3.4.23", (3, 4), "", ClusterProtocol()),
    ],
)
async def test_cluster_version_is_probed(
    etcd: Server, version: str, line: tuple[int, int], downgrade_to: str, protocol: ClusterProtocol
) -> None:
    etcd.maintenance.version = version
    etcd.maintenance.line = line
    etcd.maintenance.downgrade_to = downgrade_to
    reply = await query_cluster({"db-0": "127.0.0.1"}, port=etcd.port)
    assert reply.protocol == protocol
    assert {action for action, _ in etcd.maintenance.asked} <= {rpc.DowngradeRequest.VALIDATE}


@pytest.mark.parametrize("enabled", [True, False])
async def test_a_member_of_3_4_says_whether_it_authenticates(etcd: Server, enabled: bool) -> None:
    etcd.maintenance.version = "3.4.23"
    etcd.auth.enabled = enabled
    reply = await query_cluster({"db-0": "127.0.0.1"}, port=etcd.port, may_authenticate=True)
    assert reply.protocol.authenticates is enabled
    assert not (await query_cluster({"db-0": "127.0.0.1"}, port=etcd.port)).protocol.authenticates


async def test_downgrade_is_enabled_and_cancelled(etcd: Server) -> None:
    async with session("127.0.0.1", etcd.port) as leader:
        await leader.enable_downgrade("3.5.0")
        await leader.cancel_downgrade()
    assert etcd.maintenance.asked == [
        (rpc.DowngradeRequest.VALIDATE, "3.3.0"),  # shows that the cluster version is not 3.4
        (rpc.DowngradeRequest.ENABLE, "3.5.0"), (rpc.DowngradeRequest.CANCEL, "")
    ]  # fmt: skip


async def test_every_query_uses_the_forwarded_port(etcd) -> None:
    address = pod_address(lambda *_: ("127.0.0.1", etcd.port), "prod", "db-0", "127.0.0.9")
    reply = await query_cluster({"db-0": address})
    assert reply.answers["db-0"].address == "127.0.0.9"
    assert reply.listed
