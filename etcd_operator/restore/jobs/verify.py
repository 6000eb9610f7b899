"""Verifies the etcd that runs in the same pod after a rebuild or during a drill."""

from __future__ import annotations

import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import partial
from http.client import HTTPConnection

import grpc  # type: ignore[import-untyped]
from aetcd import rpc
from msgspec import Struct

from common.sdk import Failure
from common.sdk.kube import parse_samples, parse_values
from etcd_operator.api.ports import CLIENT_PORT
from etcd_operator.backup.jobs.login import BlockingLoginChannel, Login
from etcd_operator.client.channel import BASE_CHANNEL_OPTIONS, EMPTY_USER_ERROR
from etcd_operator.restore.result import DRILL_DIFFERS, ETCD_UNREACHABLE, SelectedSnapshot

STARTUP_TIMEOUT_SECONDS = 600.0
"""Allows for loading a large database or replaying a long log."""
READ_TIMEOUT_SECONDS = 30.0
HASH_TIMEOUT_SECONDS = 300.0
KEYS_PER_LISTING = 2048
VALUES_PER_READ = 32  # each can have megabytes
_REVOKED_METRIC = "etcd_debugging_lease_revoked_total"
_MEMBER_ID_METRIC = "etcd_server_id"
_REVISION_METRIC = "etcd_debugging_mvcc_current_revision"


class LocalStatus(Struct, frozen=True, kw_only=True):
    """The status of the local member after it has applied all committed entries."""

    member: int
    revision: int
    members: int


class LocalEtcd:
    """A client for the etcd on this pod's loopback address."""

    def __init__(
        self, port: int = CLIENT_PORT, timeout: float = STARTUP_TIMEOUT_SECONDS, login: Login | None = None
    ) -> None:
        self._address = f"127.0.0.1:{port}"
        self._timeout = timeout
        self._login = login

    def status(self) -> LocalStatus:
        """Wait until the member is the leader, and return its status. Raises Failure."""
        until = time.monotonic() + self._timeout
        while True:
            try:
                return self._query()
            except (grpc.RpcError, OSError) as error:
                if time.monotonic() >= until:
                    why = error.details() if isinstance(error, grpc.RpcError) else error
                    raise Failure(ETCD_UNREACHABLE, f"etcd did not start serving: {why}") from None
                time.sleep(0.5)

    def hash_at(self, revision: int) -> tuple[int, int]:
        """Return the KV hash at a revision and the compact revision."""
        with self._channel() as channel:
            request = rpc.HashKVRequest(revision=revision)
            response = rpc.MaintenanceStub(channel).HashKV(request, timeout=HASH_TIMEOUT_SECONDS)
        return int(response.hash), int(response.compact_revision)

    def read_keys(self, revision: int, visit: Callable[[bytes], None]) -> None:
        """Pass each encoded mvccpb.KeyValue at a revision to `visit`.

        etcd counts a whole range even with a limit, so the values are read in small ranges between listed keys.
        """
        with self._channel() as channel:
            read = partial(rpc.KVStub(channel).Range, timeout=HASH_TIMEOUT_SECONDS)
            request = partial(rpc.RangeRequest, revision=revision)
            start = b"\0"
            while True:
                listed = read(request(key=start, range_end=b"\0", keys_only=True, limit=KEYS_PER_LISTING))
                for first in range(0, len(listed.kvs), VALUES_PER_READ):
                    end = listed.kvs[first : first + VALUES_PER_READ][-1].key + b"\0"
                    for key_value in read(request(key=start, range_end=end)).kvs:
                        visit(key_value.SerializeToString())
                    start = end
                if not listed.more:
                    return

    def has_revoked_leases(self) -> bool:
        """Whether a lease has ended since etcd started."""
        return parse_values(self._read("/metrics"), [_REVOKED_METRIC]).get(_REVOKED_METRIC, 0) > 0

    def _query(self) -> LocalStatus:
        try:
            return self._status_from_api()
        except grpc.RpcError as error:
            if EMPTY_USER_ERROR not in str(error.details()):
                raise
        return self._status_from_metrics()

    def _status_from_metrics(self) -> LocalStatus:
        """Read the status from /health and /metrics, because the restored data has authentication enabled.

        No peer is reachable from this pod, so a healthy member is the only member.
        """
        self._read("/health")
        page = self._read("/metrics")
        samples = {sample.name: sample for sample in parse_samples(page, [_MEMBER_ID_METRIC, _REVISION_METRIC])}
        member = samples.get(_MEMBER_ID_METRIC)
        revision = samples.get(_REVISION_METRIC)
        if member is None or revision is None:
            raise ConnectionError("/metrics does not report the member ID and revision")
        return LocalStatus(member=int(member.labels["server_id"], 16), revision=int(revision.value), members=1)

    def _read(self, path: str) -> bytes:
        connection = HTTPConnection(self._address, timeout=READ_TIMEOUT_SECONDS)
        try:
            connection.request("GET", path)
            answer = connection.getresponse()
            body = answer.read()
        finally:
            connection.close()
        if answer.status != 200:
            raise ConnectionError(f"{path}: {body.decode().strip()[:200]}")
        return body

    def _status_from_api(self) -> LocalStatus:
        with self._channel() as channel:
            # A linearizable read succeeds only with a leader that has applied all committed entries.
            request = rpc.MemberListRequest(linearizable=True)
            listed = rpc.ClusterStub(channel).MemberList(request, timeout=READ_TIMEOUT_SECONDS)
            status = rpc.MaintenanceStub(channel).Status(rpc.StatusRequest(), timeout=READ_TIMEOUT_SECONDS)
        return LocalStatus(member=status.header.member_id, revision=status.header.revision, members=len(listed.members))

    @contextmanager
    def _channel(self) -> Iterator[grpc.Channel]:
        options = (*BASE_CHANNEL_OPTIONS, ("grpc.max_receive_message_length", -1))
        with grpc.insecure_channel(self._address, options=options) as channel:
            yield channel if self._login is None else BlockingLoginChannel(channel, self._login)


def verify_single_member(local_etcd: LocalEtcd, member: int) -> int:
    """Return the revision of the local etcd. Raises Failure unless `member` is its only member."""
    status = local_etcd.status()
    if (status.member, status.members) != (member, 1):
        message = f"Expected only member {member:x}, but found {status.member:x} in a cluster of {status.members}"
        raise Failure(ETCD_UNREACHABLE, message)
    return status.revision


def verify_revision(local_etcd: LocalEtcd, selected: SelectedSnapshot) -> int:
    """Return the restored revision. Raises Failure unless etcd started at it.

    No client keeps the restored leases alive, so etcd may already have deleted their keys in later revisions.
    """
    found = local_etcd.status().revision
    expected = selected.restored_revision
    if found < expected or (found > expected and not local_etcd.has_revoked_leases()):
        raise Failure(DRILL_DIFFERS, f"{selected.key}: restored revision {found}, expected {expected}")
    return expected
