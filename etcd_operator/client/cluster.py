"""Short-lived connections to the etcd gRPC API.

The aetcd stubs are called directly, because its Client supports neither learners nor all Status fields. The import is
deferred until there is a member to query, because loading gRPC takes longer than creating a cluster.
"""

from __future__ import annotations

import asyncio
import os
from collections.abc import AsyncIterator, Awaitable, Iterable
from contextlib import asynccontextmanager, suppress
from types import ModuleType
from typing import TYPE_CHECKING, Any

from msgspec.structs import replace

from common.sdk.certificates import HandshakeError, parse_handshake_error
from common.sdk.kube import host_and_port, timeout_for
from etcd_operator.api.ports import CLIENT_PORT
from etcd_operator.auth.login import PasswordCredentials
from etcd_operator.client.channel import (
    AUTH_DISABLED_ERROR,
    BASE_CHANNEL_OPTIONS,
    HEALTH_KEY,
    WRONG_PASSWORD_ERROR,
    is_denial,
)
from etcd_operator.client.handshake import diagnose, needs_probe
from etcd_operator.client.http import fails_health_check
from etcd_operator.client.limits import LIMIT_OPTION, check_error, checked
from etcd_operator.client.login import LoginChannel, token_of
from etcd_operator.client.raft_log import parse_probe_error, probe_target, probe_that_excludes_3_4
from etcd_operator.client.responses import MemberListEntry, MemberStatus
from etcd_operator.membership.observation import Alarm
from etcd_operator.tls.observation import Credentials

if TYPE_CHECKING:
    from google.protobuf.message import Message

os.environ.setdefault("GRPC_VERBOSITY", "NONE")
"""gRPC's core bypasses logging and writes to stderr. The same information arrives in its errors."""
READ_TIMEOUT_SECONDS = 2.0
WRITE_TIMEOUT_SECONDS = 5.0
_LOG_BATCH_SIZE = 50
_MAX_LOGIN_ATTEMPTS = 3
_MAX_READ_ATTEMPTS = 2
# Field numbers that 3.6 added to StatusResponse (rpc.proto).
_STORAGE_VERSION = 11
_DOWNGRADE_INFO = 13
MAINTENANCE_TIMEOUT_SECONDS = 240.0
"""For compaction, defragmentation and hashing, which process the whole database. Below the reconcile timeout."""


class EtcdError(ConnectionError):
    """A member did not respond or rejected the request. A later reconcile retries it."""


class PermissionDeniedError(EtcdError):
    """Authentication is enabled, and the operator is not authenticated as root."""


class UnhealthyClusterError(EtcdError):
    """etcd rejects membership changes until all members have been connected for five seconds."""


class ClusterVersionError(EtcdError):
    """The request was not sent, because a member may be too old to apply it."""


class Session:
    """A connection to one member."""

    def __init__(self, rpc: ModuleType, channel: Any, address: str) -> None:
        self._rpc = rpc
        self._address = address
        self._channel = channel
        self._read_timeout = timeout_for(address, READ_TIMEOUT_SECONDS)
        self._write_timeout = timeout_for(address, WRITE_TIMEOUT_SECONDS)
        self._cluster = rpc.ClusterStub(channel)
        self._maintenance = rpc.MaintenanceStub(channel)
        self._auth = rpc.AuthStub(channel)
        self._kv = rpc.KVStub(channel)
        self._excludes_3_4 = False

    async def status(self) -> MemberStatus:
        """Return the member's status."""
        response = await self._call(self._maintenance.Status(self._rpc.StatusRequest(), timeout=self._read_timeout))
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

    def _unknown_status_fields(self, response: Message) -> tuple[str, str]:
        """Return the storage version and the downgrade target, which the generated stubs predate."""
        from google.protobuf.unknown_fields import UnknownFieldSet

        fields: Any = UnknownFieldSet(response)
        added = {field.field_number: field.data for field in fields}
        # DowngradeInfo has the wire format of DowngradeRequest: a number (here `enabled`) and a version.
        job = self._rpc.DowngradeRequest.FromString(added.get(_DOWNGRADE_INFO, b""))
        return added.get(_STORAGE_VERSION, b"").decode(), job.version if job.action else ""

    async def reaches_leader(self) -> bool:
        """Whether a voter completes a linearizable read, which takes a round trip to the leader. Alarms allow it."""
        # A token from before a restore would make the read hang.
        kv = self._rpc.KVStub(self._channel.without_token) if isinstance(self._channel, LoginChannel) else self._kv
        request = self._rpc.RangeRequest(key=HEALTH_KEY, count_only=True)
        for _ in range(_MAX_READ_ATTEMPTS):
            try:
                await self._call(kv.Range(request, timeout=self._read_timeout))
            except EtcdError as error:
                if "leader changed" not in str(error):
                    return isinstance(error, PermissionDeniedError)  # etcd checks permissions after the round trip
            else:
                return True
        return False

    async def members(self) -> tuple[MemberListEntry, ...]:
        """Return the member list by a linearizable read. Before 3.5, the read is local."""
        return await self._list_members(linearizable=True)

    async def local_members(self) -> tuple[MemberListEntry, ...]:
        """Return the member's local copy of the member list, which needs no quorum."""
        return await self._list_members(linearizable=False)

    async def _list_members(self, *, linearizable: bool) -> tuple[MemberListEntry, ...]:
        request = self._rpc.MemberListRequest(linearizable=linearizable)
        response = await self._call(self._cluster.MemberList(request, timeout=self._read_timeout))
        return tuple(
            MemberListEntry(m.ID, tuple(m.peerURLs), m.isLearner, bool(m.clientURLs), m.name, tuple(m.clientURLs))
            for m in response.members
        )

    async def alarms(self) -> tuple[Alarm, ...]:
        """Return the active alarms."""
        response = await self._call(self._maintenance.Alarm(self._rpc.AlarmRequest(), timeout=self._read_timeout))
        return tuple(sorted(Alarm(a.memberID, self._rpc.AlarmType.Name(a.alarm)) for a in response.alarms))

    async def disarm(self, alarm: Alarm) -> None:
        """Clear an alarm."""
        request = self._rpc.AlarmRequest(
            action="DEACTIVATE", memberID=alarm.member, alarm=self._rpc.AlarmType.Value(alarm.name)
        )
        await self._call(self._maintenance.Alarm(request, timeout=self._write_timeout))

    async def hash_kv(self, revision: int) -> tuple[int, int]:
        """Return the KV hash up to a revision, and the compact revision."""
        request = self._rpc.HashKVRequest(revision=revision)
        response = await self._call(self._maintenance.HashKV(request, timeout=MAINTENANCE_TIMEOUT_SECONDS))
        return int(response.hash), int(response.compact_revision)

    async def count_keys(self, revision: int) -> int:
        """Return the number of keys at a revision."""
        request = self._rpc.RangeRequest(key=b"\0", range_end=b"\0", revision=revision, count_only=True)
        return int((await self._call(self._kv.Range(request, timeout=MAINTENANCE_TIMEOUT_SECONDS))).count)

    async def compact(self, revision: int) -> None:
        """Compact the history before a revision on all members. Succeeds if it is already compacted."""
        request = self._rpc.CompactionRequest(revision=revision, physical=True)
        try:
            await self._call(self._kv.Compact(request, timeout=MAINTENANCE_TIMEOUT_SECONDS))
        except EtcdError as error:
            if "has been compacted" not in str(error):
                raise

    async def defragment(self) -> None:
        """Defragment the member's database. The member serves no requests meanwhile."""
        request = self._rpc.DefragmentRequest()
        await self._call(self._maintenance.Defragment(request, timeout=MAINTENANCE_TIMEOUT_SECONDS))

    async def add_learner(self, url: str) -> int:
        """Add a learner (before 3.4, a voter) and return its ID."""
        return await self._add_member(url, learner=True)

    async def add_voter(self, url: str) -> int:
        """Add a voter and return its ID."""
        return await self._add_member(url, learner=False)

    async def _add_member(self, url: str, *, learner: bool) -> int:
        request = self._rpc.MemberAddRequest(peerURLs=[url], isLearner=learner)
        response = await self._call(self._cluster.MemberAdd(request, timeout=self._write_timeout))
        return int(response.member.ID)

    async def promote(self, member_id: int) -> None:
        """Promote a learner to a voter."""
        request = self._rpc.MemberPromoteRequest(ID=member_id)
        await self._call(self._cluster.MemberPromote(request, timeout=self._write_timeout))

    async def remove(self, member_id: int) -> None:
        """Remove a member from the cluster."""
        request = self._rpc.MemberRemoveRequest(ID=member_id)
        await self._call(self._cluster.MemberRemove(request, timeout=self._write_timeout))

    async def update_peer_urls(self, member_id: int, urls: Iterable[str]) -> None:
        """Replace the peer URLs of a voter."""
        request = self._rpc.MemberUpdateRequest(ID=member_id, peerURLs=list(urls))
        await self._call(self._cluster.MemberUpdate(request, timeout=self._write_timeout))

    async def move_leader(self, member_id: int) -> None:
        """Transfer leadership. The session must be connected to the leader."""
        request = self._rpc.MoveLeaderRequest(targetID=member_id)
        await self._call(self._maintenance.MoveLeader(request, timeout=self._write_timeout))

    async def probe_cluster_version(self, line: tuple[int, int]) -> tuple[bool, bool]:
        """Return whether this minor is the cluster version, and whether a downgrade is in progress. Requires 3.5.

        No RPC reports the cluster version, but a downgrade validates only for the minor directly below it.
        """
        request = self._rpc.DowngradeRequest(action="VALIDATE", version=probe_target(line))
        try:
            await self._call(self._maintenance.Downgrade(request, timeout=self._read_timeout))
        except EtcdError as refused:
            if (result := parse_probe_error(str(refused))) is None:
                raise
            return result
        return True, False

    async def _require_3_5(self) -> None:
        """Raise ClusterVersionError unless no member can run 3.4."""
        if not self._excludes_3_4:
            probe = probe_that_excludes_3_4((await self.status()).version)
            if probe is None or (await self.probe_cluster_version(probe.line))[0] != probe.expected:
                raise ClusterVersionError(f"{self._address}: the cluster version is not yet 3.5")
            self._excludes_3_4 = True

    async def enable_downgrade(self, version: str) -> None:
        """Enable a downgrade to the previous minor. etcd ends it once all members run that version."""
        await self._require_3_5()
        request = self._rpc.DowngradeRequest(action="ENABLE", version=version)
        await self._call(self._maintenance.Downgrade(request, timeout=self._write_timeout))

    async def cancel_downgrade(self) -> None:
        """Cancel the downgrade in progress."""
        await self._require_3_5()
        request = self._rpc.DowngradeRequest(action="CANCEL")
        await self._call(self._maintenance.Downgrade(request, timeout=self._write_timeout))

    async def advance_log(self, entries: int) -> None:
        """Append no-op entries to the Raft log. Each alarm query adds one."""
        for done in range(0, entries, _LOG_BATCH_SIZE):
            await asyncio.gather(*(self.alarms() for _ in range(min(_LOG_BATCH_SIZE, entries - done))))

    async def auth_enabled(self) -> bool:
        """Whether authentication is enabled. Unlike AuthStatus, this works on 3.4."""
        try:
            await self._call(self._auth.Authenticate(self._rpc.AuthenticateRequest(), timeout=self._read_timeout))
        except EtcdError as refused:
            if AUTH_DISABLED_ERROR in str(refused):
                return False
            if WRONG_PASSWORD_ERROR in str(refused):
                return True
            raise
        return True

    async def accepts(self, user: str, password: str) -> bool:
        """Whether this is the user's password. Authentication must be enabled."""
        try:
            await self.auth("Authenticate", name=user, password=password)
        except EtcdError as refused:
            if WRONG_PASSWORD_ERROR not in str(refused):
                raise
            return False
        return True

    async def log_in(self) -> bool:
        """Get a new token with the session's PasswordCredentials, and return False if every password is wrong."""
        return bool(await self._call(self._channel.log_in()))

    async def auth(self, method: str, **fields: object) -> Any:
        """Call a method of the Auth API. The request may contain a password and never appears in an error."""
        if method not in ("Authenticate", "RoleGet"):  # 3.4 applies these too, and only root may check the version
            await self._require_3_5()
        name = method if method.startswith("Auth") else f"Auth{method}"
        request = getattr(self._rpc, f"{name}Request")(**fields)
        return await self._call(getattr(self._auth, method)(request, timeout=self._write_timeout))

    async def _call(self, call: Awaitable[Any]) -> Any:
        try:
            return checked(await call, self._address)
        except self._rpc.AioRpcError as error:
            check_error(error, self._address)
            response = error.details() or ""
            kind = UnhealthyClusterError if "unhealthy cluster" in response else EtcdError
            if is_denial(response):
                kind = PermissionDeniedError
            raise kind(f"{self._address}: {error.code().name}: {response}") from None


@asynccontextmanager
async def session(
    address: str, port: int = CLIENT_PORT, credentials: Credentials | None = None
) -> AsyncIterator[Session]:
    """Connect to the member at an address, with the TLS settings and the passwords that the credentials have."""
    from aetcd import rpc

    host, port = host_and_port(address, port)
    channel = _channel(rpc, f"[{host}]:{port}" if ":" in host else f"{host}:{port}", credentials)
    if isinstance(credentials, PasswordCredentials):
        channel = LoginChannel(rpc, channel, credentials, timeout_for(address, WRITE_TIMEOUT_SECONDS))
    try:
        yield Session(rpc, channel, address)
    finally:
        await channel.close()


def _channel(rpc: ModuleType, target: str, credentials: Credentials | None) -> Any:
    if credentials is None or not credentials.ca_bundle:
        return rpc.insecure_channel(target, options=_CHANNEL_OPTIONS)
    from grpc import ssl_channel_credentials  # type: ignore[import-untyped]

    own = (credentials.key, credentials.certificate) if credentials.certificate else (None, None)
    # Pods are dialed by IP address, but their certificates contain DNS names.
    options = (*_CHANNEL_OPTIONS, ("grpc.ssl_target_name_override", credentials.server_name))
    return rpc.secure_channel(target, ssl_channel_credentials(credentials.ca_bundle, *own), options=options)


# Never reuse a connection: the address may belong to another pod now.
_CHANNEL_OPTIONS = (*BASE_CHANNEL_OPTIONS, LIMIT_OPTION, ("grpc.use_local_subchannel_pool", 1))


async def fetch_statuses(
    addresses: Iterable[str], port: int = CLIENT_PORT, credentials: Credentials | None = None
) -> dict[str, MemberStatus]:
    """Query the status of all members concurrently, omitting those that do not respond in time.

    A member that needs a token also counts as not responding while there is no quorum to issue one.
    """
    targets = list(addresses)
    if not isinstance(credentials, PasswordCredentials):
        return await _fetch_statuses(targets, port, credentials)
    # Log in once for all members, and not on a learner, which accepts tokens but issues none.
    token_only = replace(credentials, passwords=())
    found = await _fetch_statuses(targets, port, token_only)
    denied = [address for address, status in found.items() if status.denied]
    if not found and token_of(credentials).value:
        token_of(credentials).timed_out = True
    elif not denied:
        return found
    led = [address for address, status in found.items() if status.leader_id and not status.learner]
    accepted = await _log_in([*led[:1], *denied] or targets, port, credentials)
    answers = {address: status for address, status in found.items() if not status.denied}
    if accepted is None:
        return answers
    return answers | await _fetch_statuses([a for a in targets if a not in answers], port, token_only)


async def _log_in(addresses: list[str], port: int, credentials: PasswordCredentials) -> bool | None:
    """Return whether a password was accepted, or None if no member could check it."""
    for address in addresses[:_MAX_LOGIN_ATTEMPTS]:
        with suppress(EtcdError):
            async with session(address, port, credentials) as member:
                return await member.log_in()
    return None


async def _fetch_statuses(targets: list[str], port: int, credentials: Credentials | None) -> dict[str, MemberStatus]:
    statuses = await asyncio.gather(*(_fetch_status(a, port, credentials) for a in targets))
    return {a: answer for a, answer in zip(targets, statuses, strict=True) if answer is not None}


async def _fetch_status(address: str, port: int, credentials: Credentials | None) -> MemberStatus | None:
    try:
        async with session(address, port, credentials) as member:
            status = await member.status()
            if status.leader_id and not status.learner:
                return replace(status, cut_off=not await member.reaches_leader())
            if status.leader_id and not status.errors:
                failed_read = await fails_health_check(address, port, READ_TIMEOUT_SECONDS, credentials)
                return replace(status, cut_off=failed_read)
            return status
    except PermissionDeniedError:
        return _empty_status(address, denied=True)
    except EtcdError as error:
        if credentials is None or not credentials.ca_bundle:
            return None
        failed = await _handshake_error(str(error), address, port, credentials)
        return None if failed is None else _empty_status(address, handshake_error=failed)


async def _handshake_error(details: str, address: str, port: int, credentials: Credentials) -> HandshakeError | None:
    if not needs_probe(details):
        return parse_handshake_error(details)
    return await asyncio.to_thread(diagnose, details, address, port, credentials.certificate, credentials.key)


def _empty_status(address: str, **why: Any) -> MemberStatus:
    return MemberStatus(
        address=address, member_id=0, cluster_id=0, leader_id=0, version="", raft_index=0, learner=False, **why
    )
