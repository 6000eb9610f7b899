"""etcd's own API, for as long as one question takes.

aetcd brings the generated gRPC stubs; they are called directly, since its Client knows neither learners nor the fields
of Status that decisions rest on. It is imported when the first member is there to be asked: loading gRPC takes longer
than creating a cluster.
"""

from __future__ import annotations

import asyncio
import os
from collections.abc import AsyncIterator, Awaitable, Iterable
from contextlib import asynccontextmanager
from typing import Any

from msgspec import Struct

from etcd_operator.api.ports import CLIENT_PORT
from etcd_operator.client.channel import BASE_CHANNEL_OPTIONS, EMPTY_USER_ERROR, PERMISSION_DENIED_ERROR
from etcd_operator.observation.members import Alarm
from etcd_operator.observation.tls import Credentials

os.environ.setdefault("GRPC_VERBOSITY", "NONE")
"""gRPC's core writes to stderr by itself, past all logging; what it has to say comes as an error too."""
READ_TIMEOUT_SECONDS = 2.0
WRITE_TIMEOUT_SECONDS = 5.0
_LOG_BATCH_SIZE = 50
_STORAGE_VERSION, _DOWNGRADE_INFO = 11, 13
"""Fields of StatusResponse since 3.6 (rpc.proto)."""
MAINTENANCE_TIMEOUT_SECONDS = 240.0
"""For what reads or rewrites a whole database: compaction, defragmentation, hashes. Within the longest look."""


class EtcdError(ConnectionError):
    """A member did not answer, or refused; it is asked again at a later look."""


class PermissionDeniedError(EtcdError):
    """Users and roles are in force, and the operator is not known as root."""


class UnhealthyClusterError(EtcdError):
    """etcd changes its member list only when all members have been connected for five seconds."""


class MemberStatus(Struct, frozen=True, kw_only=True):
    """What a member says of itself."""

    address: str
    member_id: int
    cluster_id: int
    leader_id: int
    version: str
    raft_index: int
    learner: bool
    revision: int = 0
    db_size: int = 0
    """Bytes of the database file."""
    db_size_in_use: int = 0
    errors: tuple[str, ...] = ()
    storage_version: str = ""
    """The form that its data has, from 3.6 on."""
    downgrade_to: str = ""
    """What a downgrade under way leads to, from 3.6 on."""
    denied: bool = False
    """It is there, and does not tell the operator how it is: nothing else of this is known."""


class MemberListEntry(Struct, frozen=True):
    """A member in the member list."""

    id: int
    peer_urls: tuple[str, ...]
    learner: bool
    started: bool
    """It has joined and made its clients' URLs known. (Its name says nothing: members of the first start have one from
    the beginning.)"""


class Session:
    """A connection to one member."""

    def __init__(self, rpc: Any, channel: Any, address: str) -> None:
        self._rpc = rpc
        self._address = address
        self._cluster = rpc.ClusterStub(channel)
        self._maintenance = rpc.MaintenanceStub(channel)
        self._auth = rpc.AuthStub(channel)
        self._kv = rpc.KVStub(channel)

    async def status(self) -> MemberStatus:
        """How the member is."""
        response = await self._call(self._maintenance.Status(self._rpc.StatusRequest(), timeout=READ_TIMEOUT_SECONDS))
        storage_version, downgrade_to = self._unknown_status_fields(response)
        return MemberStatus(
            address=self._address,
            member_id=response.header.member_id,
            cluster_id=response.header.cluster_id,
            leader_id=response.leader,
            version=response.version,
            raft_index=response.raftIndex,
            learner=response.isLearner,
            revision=response.header.revision,
            db_size=response.dbSize,
            db_size_in_use=response.dbSizeInUse,
            errors=tuple(response.errors),
            storage_version=storage_version,
            downgrade_to=downgrade_to,
        )

    def _unknown_status_fields(self, response: Any) -> tuple[str, str]:
        """What 3.6 added to Status, and what the generated stubs do not know."""
        from google.protobuf.unknown_fields import UnknownFieldSet

        fields: Any = UnknownFieldSet(response)
        added = {field.field_number: field.data for field in fields}
        # DowngradeInfo has the fields of DowngradeRequest: a number (here: enabled) and a version.
        job = self._rpc.DowngradeRequest.FromString(added.get(_DOWNGRADE_INFO, b""))
        return added.get(_STORAGE_VERSION, b"").decode(), job.version if job.action else ""

    async def members(self) -> tuple[MemberListEntry, ...]:
        """The member list as the quorum has it. (Before 3.5: as this member has it.)"""
        return await self._list_members(linearizable=True)

    async def local_members(self) -> tuple[MemberListEntry, ...]:
        """The member list as this member has it, which needs no quorum."""
        return await self._list_members(linearizable=False)

    async def _list_members(self, *, linearizable: bool) -> tuple[MemberListEntry, ...]:
        request = self._rpc.MemberListRequest(linearizable=linearizable)
        response = await self._call(self._cluster.MemberList(request, timeout=READ_TIMEOUT_SECONDS))
        return tuple(
            MemberListEntry(m.ID, tuple(m.peerURLs), m.isLearner, bool(m.clientURLs)) for m in response.members
        )

    async def alarms(self) -> tuple[Alarm, ...]:
        """Alarms that are raised."""
        response = await self._call(self._maintenance.Alarm(self._rpc.AlarmRequest(), timeout=READ_TIMEOUT_SECONDS))
        return tuple(sorted(Alarm(a.memberID, self._rpc.AlarmType.Name(a.alarm)) for a in response.alarms))

    async def disarm(self, alarm: Alarm) -> None:
        """Clear an alarm."""
        request = self._rpc.AlarmRequest(
            action="DEACTIVATE", memberID=alarm.member, alarm=self._rpc.AlarmType.Value(alarm.name)
        )
        await self._call(self._maintenance.Alarm(request, timeout=WRITE_TIMEOUT_SECONDS))

    async def hash_kv(self, revision: int) -> tuple[int, int]:
        """Hash of all keys and their history up to a revision, and the revision that it was compacted at."""
        response = await self._call(
            self._maintenance.HashKV(self._rpc.HashKVRequest(revision=revision), timeout=MAINTENANCE_TIMEOUT_SECONDS)
        )
        return int(response.hash), int(response.compact_revision)

    async def compact(self, revision: int) -> None:
        """Forget all history before a revision, on all members. Done already is as good."""
        request = self._rpc.CompactionRequest(revision=revision, physical=True)
        try:
            await self._call(self._kv.Compact(request, timeout=MAINTENANCE_TIMEOUT_SECONDS))
        except EtcdError as error:
            if "has been compacted" not in str(error):
                raise

    async def defragment(self) -> None:
        """Rewrite this member's database without its holes. It serves nobody meanwhile."""
        await self._call(
            self._maintenance.Defragment(self._rpc.DefragmentRequest(), timeout=MAINTENANCE_TIMEOUT_SECONDS)
        )

    async def add_learner(self, url: str) -> int:
        """Add a member without a vote (before 3.4: with one). Returns its ID."""
        request = self._rpc.MemberAddRequest(peerURLs=[url], isLearner=True)
        response = await self._call(self._cluster.MemberAdd(request, timeout=WRITE_TIMEOUT_SECONDS))
        return int(response.member.ID)

    async def promote(self, member_id: int) -> None:
        """Give a learner its vote."""
        request = self._rpc.MemberPromoteRequest(ID=member_id)
        await self._call(self._cluster.MemberPromote(request, timeout=WRITE_TIMEOUT_SECONDS))

    async def remove(self, member_id: int) -> None:
        """Take a member out of the list."""
        request = self._rpc.MemberRemoveRequest(ID=member_id)
        await self._call(self._cluster.MemberRemove(request, timeout=WRITE_TIMEOUT_SECONDS))

    async def move_leader(self, member_id: int) -> None:
        """Hand the leadership over; only the leader can."""
        request = self._rpc.MoveLeaderRequest(targetID=member_id)
        await self._call(self._maintenance.MoveLeader(request, timeout=WRITE_TIMEOUT_SECONDS))

    async def probe_cluster_version(self, line: tuple[int, int]) -> tuple[bool, bool]:
        """Whether the members speak this minor with each other, and whether a downgrade is under way. From 3.5 on.

        gRPC has no call that says it. But a downgrade is found valid only for the minor right below the one spoken.
        """
        request = self._rpc.DowngradeRequest(action="VALIDATE", version=f"{line[0]}.{line[1] - 1}.0")
        try:
            await self._call(self._maintenance.Downgrade(request, timeout=READ_TIMEOUT_SECONDS))
        except EtcdError as refused:
            if "invalid downgrade target version" in str(refused):
                return False, False
            if "downgrade job in progress" in str(refused):
                return True, True
            raise
        return True, False

    async def enable_downgrade(self, version: str) -> None:
        """Open a downgrade to the minor right below; etcd closes it when all members run that."""
        request = self._rpc.DowngradeRequest(action="ENABLE", version=version)
        await self._call(self._maintenance.Downgrade(request, timeout=WRITE_TIMEOUT_SECONDS))

    async def cancel_downgrade(self) -> None:
        """Close a downgrade."""
        request = self._rpc.DowngradeRequest(action="CANCEL")
        await self._call(self._maintenance.Downgrade(request, timeout=WRITE_TIMEOUT_SECONDS))

    async def advance_log(self, entries: int) -> None:
        """Have the raft log go on by so many entries that change nothing: to ask for alarms is one."""
        for done in range(0, entries, _LOG_BATCH_SIZE):
            await asyncio.gather(*(self.alarms() for _ in range(min(_LOG_BATCH_SIZE, entries - done))))

    async def auth_enabled(self) -> bool:
        """Whether it asks who is there, in a way that 3.4 answers too: AuthStatus came with 3.5."""
        try:
            await self._call(self._auth.Authenticate(self._rpc.AuthenticateRequest(), timeout=READ_TIMEOUT_SECONDS))
        except EtcdError as refused:
            if "authentication is not enabled" in str(refused):
                return False
            if "authentication failed" in str(refused):
                return True
            raise
        return True

    async def auth(self, method: str, **fields: Any) -> Any:
        """Ask of users and roles, or change them. What is sent may hold a password, and shows in no error."""
        name = method if method.startswith("Auth") else f"Auth{method}"
        request = getattr(self._rpc, f"{name}Request")(**fields)
        return await self._call(getattr(self._auth, method)(request, timeout=WRITE_TIMEOUT_SECONDS))

    async def _call(self, call: Awaitable[Any]) -> Any:
        try:
            return await call
        except self._rpc.AioRpcError as error:
            response = error.details() or ""
            kind = UnhealthyClusterError if "unhealthy cluster" in response else EtcdError
            kind = (
                PermissionDeniedError if EMPTY_USER_ERROR in response or PERMISSION_DENIED_ERROR in response else kind
            )
            raise kind(f"{self._address}: {error.code().name}: {response}") from None


@asynccontextmanager
async def session(
    address: str, port: int = CLIENT_PORT, credentials: Credentials | None = None
) -> AsyncIterator[Session]:
    """Connect to the member at an address, and close the connection afterwards. Without credentials, in plain text."""
    from aetcd import rpc

    host = f"[{address}]" if ":" in address else address
    channel = _channel(rpc, f"{host}:{port}", credentials)
    try:
        yield Session(rpc, channel, address)
    finally:
        await channel.close()


def _channel(rpc: Any, target: str, credentials: Credentials | None) -> Any:
    if credentials is None:
        return rpc.insecure_channel(target, options=_CHANNEL_OPTIONS)
    from grpc import ssl_channel_credentials  # type: ignore[import-untyped]

    own = (credentials.key, credentials.certificate) if credentials.certificate else (None, None)
    # Pods are dialled by address, and certified by name.
    options = (*_CHANNEL_OPTIONS, ("grpc.ssl_target_name_override", credentials.server_name))
    return rpc.secure_channel(target, ssl_channel_credentials(credentials.authorities, *own), options=options)


_CHANNEL_OPTIONS = (
    *BASE_CHANNEL_OPTIONS,
    ("grpc.use_local_subchannel_pool", 1),  # a new connection each time: an address may be another pod's now
)


async def fetch_statuses(
    addresses: Iterable[str], port: int = CLIENT_PORT, credentials: Credentials | None = None
) -> dict[str, MemberStatus]:
    """Ask every member how it is, all at once. Who does not answer in time is left out."""
    targets = list(addresses)
    statuses = await asyncio.gather(*(_fetch_status(a, port, credentials) for a in targets))
    return {a: answer for a, answer in zip(targets, statuses, strict=True) if answer is not None}


async def _fetch_status(address: str, port: int, credentials: Credentials | None) -> MemberStatus | None:
    try:
        async with session(address, port, credentials) as member:
            return await member.status()
    except PermissionDeniedError:
        return MemberStatus(
            address=address, member_id=0, cluster_id=0, leader_id=0, version="", raft_index=0, learner=False,
            denied=True,
        )  # fmt: skip
    except EtcdError:
        return None
