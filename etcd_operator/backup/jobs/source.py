"""Selects the member to take a snapshot from. The client is blocking, because a Job has no other work."""

from __future__ import annotations

import argparse
from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from urllib.parse import urlsplit

import grpc  # type: ignore[import-untyped]
from aetcd import rpc
from msgspec import Struct

from common.sdk import Failure
from common.sdk.certificates import HandshakeError, describe_handshake_errors
from etcd_operator.auth.observation import ROOT
from etcd_operator.backup.jobs.guard import DEFAULT_QUOTA_BYTES
from etcd_operator.backup.jobs.login import ETCD_REFUSED, BlockingLoginChannel, Login, add_login_options
from etcd_operator.client.channel import BASE_CHANNEL_OPTIONS, HEALTH_KEY, is_denial
from etcd_operator.client.handshake import diagnose
from etcd_operator.tls.keys import ACCEPTED_SECRET_KEYS, describe_missing_keys, find_secret_keys

READ_TIMEOUT_SECONDS = 5.0
MAX_LAG_ENTRIES = 1000
"""The number of Raft entries that a follower may lag and still be preferred to the leader."""
UNREACHABLE = "EtcdUnreachable"
NO_QUORUM = "NoQuorum"
TLS_SECRET_INVALID = "TLSSecretInvalid"  # noqa: S105 - a reason, not a secret
CA_FILE_NAMES = {keys.ca_bundle for names in ACCEPTED_SECRET_KEYS.values() for keys in names}
WINDOW_BYTES = 4 << 20
"""The HTTP/2 window: how much etcd may send ahead of the upload, per round trip."""
MAX_MESSAGE_BYTES = 64 << 20
_CHANNEL_OPTIONS = (
    *BASE_CHANNEL_OPTIONS,
    # By default gRPC grows the window to the link's capacity, and the buffer fills up when S3 is slower.
    ("grpc.http2.bdp_probe", 0),
    # Without keepalives, the stream from a dead node never ends.
    ("grpc.keepalive_time_ms", 20_000),
    ("grpc.keepalive_timeout_ms", 20_000),
)


class Candidate(Struct, frozen=True, kw_only=True):
    """A member that responded to a status request."""

    url: str
    id: int
    cluster_id: int
    leader: int
    raft_index: int
    revision: int
    version: str
    learner: bool = False
    corrupt: bool = False
    cut_off: bool = False
    """True if it names a leader, but failed a linearizable read."""


def add_client_options(command: argparse.ArgumentParser) -> None:
    """Add the options that say how to reach a cluster, and what is known about it."""
    add = command.add_argument
    add("--endpoint", dest="endpoints", action="append", required=True, metavar="URL", help="client URL (repeatable)")
    add("--tls", dest="tls_folder", default="", metavar="FOLDER", help="directory with the client TLS Secret's files")
    add("--tls-server-name", dest="server_name", default="", metavar="NAME", help="name to verify in certificates")
    add_login_options(command)
    add("--cluster-id", default="", metavar="ID", help="hex ID of the etcd cluster; any other is refused")
    add("--quota-bytes", type=int, default=DEFAULT_QUOTA_BYTES, metavar="BYTES", help="backend quota of the members")


def select_member(members: Iterable[Candidate]) -> Candidate:
    """Return the most up-to-date follower, to spare the leader, or the leader if all followers lag. Raises Failure.

    A member that does not reach a leader may lack acknowledged writes, and a learner does not serve snapshots.
    """
    answered = list(members)
    if not answered:
        raise Failure(UNREACHABLE, "No member of the cluster responds")
    fit = [m for m in answered if m.leader and not (m.cut_off or m.learner or m.corrupt)]
    if not fit:
        raise Failure(NO_QUORUM, "No reachable member has a leader, so a snapshot might lack acknowledged writes")
    most = max(m.raft_index for m in fit)
    return max(fit, key=lambda m: (m.raft_index >= most - MAX_LAG_ENTRIES, m.id != m.leader, m.raft_index))


class SnapshotClient:
    """A client for the members behind a list of endpoints."""

    def __init__(
        self,
        endpoints: Sequence[str],
        tls_folder: str = "",
        server_name: str = "",
        user: str = ROOT,
        password_file: str = "",
        window_bytes: int = WINDOW_BYTES,
    ) -> None:
        self._login = Login(user, Path(password_file)) if password_file else None
        self._endpoints = [e if "://" in e else f"http://{e}" for e in endpoints]
        self._tls = _tls_files(Path(tls_folder)) if tls_folder else (None, None, None)
        named = (("grpc.ssl_target_name_override", server_name),) if server_name else ()
        self._options = (*_CHANNEL_OPTIONS, ("grpc.http2.lookahead_bytes", window_bytes))
        self._tls_options = (*self._options, *named)
        self._handshake_errors: dict[str, HandshakeError] = {}

    def candidates(self) -> list[Candidate]:
        """Return each responding member once, whether it is behind an endpoint or only in the member list."""
        found: dict[int, Candidate] = {}
        listed: list[str] = []
        self._handshake_errors.clear()
        for url in self._endpoints:
            if (answer := self._status(url)) is not None:
                found[answer.id] = answer
                listed += self._client_urls(url)
        for url in dict.fromkeys(listed):
            if (answer := self._status(url)) is not None:
                found[answer.id] = answer
        if not found and self._handshake_errors:
            raise Failure(UNREACHABLE, describe_handshake_errors(self._handshake_errors))
        return list(found.values())

    @contextmanager
    def channel(self, url: str, max_message_bytes: int = MAX_MESSAGE_BYTES) -> Iterator[grpc.Channel]:
        """Connect to one member, for any stub. With a password, a call raises Failure if etcd rejects it."""
        with self._connect(url, max_message_bytes) as channel:
            yield channel if self._login is None else BlockingLoginChannel(channel, self._login)

    @contextmanager
    def maintenance(self, url: str) -> Iterator[rpc.MaintenanceStub]:
        """Connect to the Maintenance API of one member."""
        with self.channel(url) as channel:
            yield rpc.MaintenanceStub(channel)

    def _status(self, url: str) -> Candidate | None:
        try:
            with self.channel(url) as channel:
                stub = rpc.MaintenanceStub(channel)
                response = stub.Status(rpc.StatusRequest(), timeout=READ_TIMEOUT_SECONDS)
                alarms = stub.Alarm(rpc.AlarmRequest(), timeout=READ_TIMEOUT_SECONDS).alarms if response.errors else ()
                cut_off = bool(response.leader) and not response.isLearner and not _reaches_leader(channel)
        except grpc.RpcError as error:
            if is_denial(error.details() or ""):
                raise Failure(ETCD_REFUSED, f"{url}: {error.details()}") from None
            self._record_handshake_error(url, error.details() or "")
            return None
        return Candidate(
            url=url,
            id=response.header.member_id,
            cluster_id=response.header.cluster_id,
            leader=response.leader,
            raft_index=response.raftIndex,
            revision=response.header.revision,
            version=response.version,
            learner=response.isLearner,
            corrupt=any(a.memberID == response.header.member_id and a.alarm == rpc.CORRUPT for a in alarms),
            cut_off=cut_off,
        )

    def _record_handshake_error(self, url: str, details: str) -> None:
        parts = urlsplit(url)
        (_, key, certificate) = self._tls
        if parts.scheme == "https" and (
            failed := diagnose(details, parts.hostname or "", parts.port or 443, certificate or b"", key or b"")
        ):
            self._handshake_errors[url] = failed

    def _client_urls(self, url: str) -> list[str]:
        """Return one client URL per member, or none if there is no quorum."""
        try:
            with self.channel(url) as channel:
                request = rpc.MemberListRequest(linearizable=True)
                response = rpc.ClusterStub(channel).MemberList(request, timeout=READ_TIMEOUT_SECONDS)
        except grpc.RpcError:
            return []
        # Never leave TLS for a member that also serves plain HTTP: the request may carry a password.
        schemes = ("https://",) if url.startswith("https://") else ("http://", "https://")
        usable = ([u for s in schemes for u in m.clientURLs if u.startswith(s)] for m in response.members)
        return [urls[0] for urls in usable if urls]

    def _connect(self, url: str, max_message_bytes: int) -> grpc.Channel:
        scheme, _, address = url.partition("://")
        address = address.rstrip("/")
        limit = ("grpc.max_receive_message_length", max_message_bytes)
        if scheme == "http":
            return grpc.insecure_channel(address, options=(*self._options, limit))
        return grpc.secure_channel(
            address, grpc.ssl_channel_credentials(*self._tls), options=(*self._tls_options, limit)
        )


def _reaches_leader(channel: grpc.Channel) -> bool:
    """Whether a voter completes a linearizable read, after which it has every write that was acknowledged before."""
    try:
        rpc.KVStub(channel).Range(rpc.RangeRequest(key=HEALTH_KEY, count_only=True), timeout=READ_TIMEOUT_SECONDS)
    except grpc.RpcError as error:
        return is_denial(error.details() or "")  # etcd checks permissions after the round trip
    return True


def _tls_files(folder: Path) -> tuple[bytes, bytes | None, bytes | None]:
    """Read the CA, key and certificate under any accepted file names, or only the CA if there is nothing else."""
    present = {f.name for f in folder.iterdir() if not f.name.startswith("..")} if folder.is_dir() else set()
    if len(present) == 1 and present <= CA_FILE_NAMES:
        return (folder / present.pop()).read_bytes(), None, None
    keys = find_secret_keys("client", present)
    if keys is None:
        raise Failure(TLS_SECRET_INVALID, f"The client TLS Secret lacks {describe_missing_keys('client', present)}")
    ca, key, certificate = (folder / name for name in (keys.ca_bundle, keys.key, keys.certificate))
    return ca.read_bytes(), key.read_bytes(), certificate.read_bytes()
