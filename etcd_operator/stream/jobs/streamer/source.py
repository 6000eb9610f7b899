"""The streamer's connection to one etcd member."""

from __future__ import annotations

import threading
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager

import grpc  # type: ignore[import-untyped]
from aetcd import rpc

from common.sdk import Failure
from etcd_operator.backup.jobs.login import ETCD_REFUSED
from etcd_operator.backup.jobs.source import READ_TIMEOUT_SECONDS, UNREACHABLE, Candidate
from etcd_operator.client.channel import is_denial
from etcd_operator.client.raft_log import parse_probe_error, probe_target, probe_that_excludes_3_4
from etcd_operator.stream.jobs.format.segment import Event
from etcd_operator.stream.jobs.streamer.clock import RevisionClock

FIRST_KEY = b"\0"
"""As the end of a range, it means all keys."""
REQUIRE_LEADER = (("hasleader", "true"),)
"""Makes a member end the stream when it loses its leader, instead of falling silent."""
LEASE_CACHE_SECONDS = 10.0
"""Short, because a client may grant a revoked ID again with another TTL."""
WINDOW_BYTES = 1 << 20
"""The HTTP/2 window of the streamer's watch and snapshots, which is smaller than a Job's to save memory."""
_LEASE_READERS = ThreadPoolExecutor(4)
_DELETE = 1  # mvccpb.Event.DELETE


class Compacted(Exception):
    """etcd no longer has, or may have lost a part of, a revision that the streamer needs."""

    def __init__(self, revision: int) -> None:
        super().__init__(f"etcd compacted its history up to revision {revision}")
        self.revision = revision


class MessageTooLarge(Exception):
    """A response of a watch would not fit in the streamer's memory."""


def to_event(event: rpc.Event) -> Event:
    """Convert an event of a watch, without the TTL of its lease."""
    kv = event.kv
    if event.type == _DELETE:
        return Event(type(kv)(key=kv.key).SerializeToString(), True)
    return Event(kv.SerializeToString(), False, kv.lease)


def etcd_failure(url: str, error: grpc.RpcError) -> Failure:
    """Convert an RpcError."""
    details = error.details() or error.code().name
    return Failure(ETCD_REFUSED if is_denial(details) else UNREACHABLE, f"{url}: {details}")


class Connection:
    """An unbroken connection to one member, during which its history cannot change.

    A rollback restarts the member, and gRPC would reconnect unnoticed. So an idle watch stays open as a sentinel.
    """

    def __init__(self, channel: grpc.Channel, member: Candidate) -> None:
        self.member = member
        self.clock = RevisionClock()
        self.revision = 0
        """The cluster's revision at the last probe."""
        self.opened = self.confirmed = time.time()
        """`confirmed` is when the last successful probe was sent."""
        self._kv = rpc.KVStub(channel)
        self._leases = rpc.LeaseStub(channel)
        self._auth = rpc.AuthStub(channel)
        self._maintenance = rpc.MaintenanceStub(channel)
        # etcd keeps a watch open after the client's last request, and this spares gRPC a thread for the requests.
        self._watch = channel.unary_stream(
            "/etcdserverpb.Watch/Watch", rpc.WatchRequest.SerializeToString, rpc.WatchResponse.FromString
        )
        self._ttls: dict[int, int] = {}
        self._ttls_expire = 0.0
        self._closed = threading.Event()
        self._failure: Failure | None = None
        self._sentinel = self._call = self._open_watch(key=FIRST_KEY, filters=["NOPUT", "NODELETE"])

    def close(self, failure: Failure | None = None) -> None:
        """End the watch from any thread. Its reader gets the failure."""
        self._failure = self._failure or failure
        self._closed.set()
        self._sentinel.cancel()
        self._call.cancel()

    def confirm(self) -> None:
        """Wait until the sentinel is established, and read the cluster's revision."""
        deadline = threading.Timer(READ_TIMEOUT_SECONDS, self.close)
        deadline.start()
        try:
            self._check_response(next(self._sentinel))
        finally:
            deadline.cancel()
        self.probe()

    def probe(self) -> None:
        """Read the cluster's revision."""
        sent = time.time()
        header = self._range(key=FIRST_KEY, count_only=True).header
        self._check_unbroken(header)
        self.clock.record(header.revision, sent, time.time())
        self.revision = header.revision
        self.confirmed = sent

    def keep_probing(self, interval: float) -> None:
        """Probe until the connection is closed. A failed probe closes it, so a member that hangs is left quickly."""
        while not self._closed.wait(interval):
            try:
                self.probe()
            except grpc.RpcError as error:
                self.close(etcd_failure(self.member.url, error))
            except Failure as failure:
                self.close(failure)
            except ValueError:  # the channel was closed meanwhile
                return

    @contextmanager
    def watch(self, start: int) -> Iterator[Iterator[rpc.WatchResponse]]:
        """Yield the responses with events, for all keys from a revision on.

        Reading them can raise Compacted or MessageTooLarge.
        """
        self._call = call = self._open_watch(key=FIRST_KEY, range_end=FIRST_KEY, start_revision=start, fragment=True)
        try:
            self._check_unbroken()
            yield self._responses(call)
        except grpc.RpcError as error:
            if self._failure is not None:
                raise self._failure from None
            if "message larger than max" in (error.details() or ""):
                raise MessageTooLarge from None
            raise
        finally:
            call.cancel()

    def has_revision(self, revision: int) -> bool:
        """Whether the keys at a past revision can be read, which means that no later one is compacted."""
        try:
            self._range(key=FIRST_KEY, count_only=True, revision=revision, serializable=True)
        except grpc.RpcError as error:
            if "has been compacted" not in (error.details() or ""):
                raise
            return False
        return True

    def is_compacted_at(self, revision: int) -> bool:
        """Whether this is the revision of the last compaction."""
        return revision > 1 and not self.has_revision(revision - 1) and self.has_revision(revision)

    def shows(self, event: Event, revision: int) -> bool:
        """Whether the event's key has the event's state at a revision."""
        key = rpc.Event().kv.FromString(event.kv).key
        found = [kv.SerializeToString() for kv in self._range(key=key, revision=revision).kvs]
        return found == ([] if event.deleted else [event.kv])

    def add_lease_ttls(self, events: list[Event]) -> None:
        """Fill in the granted TTL of each event's lease, which a watch does not carry."""
        if time.monotonic() > self._ttls_expire:
            self._ttls = {}
            self._ttls_expire = time.monotonic() + LEASE_CACHE_SECONDS
        unknown = list({event.lease for event in events if event.lease not in self._ttls})
        self._ttls.update(zip(unknown, _LEASE_READERS.map(self._granted_ttl, unknown), strict=True))
        for event in events:
            event.lease_ttl = self._ttls[event.lease]

    def auth_state(self) -> str:
        """Return a value that changes with any user, role or password; empty while a member may run 3.4."""
        try:
            if not self._excludes_3_4():
                return ""
            status = self._auth.AuthStatus(rpc.AuthStatusRequest(), timeout=READ_TIMEOUT_SECONDS)
        except grpc.RpcError as error:
            raise etcd_failure(self.member.url, error) from None
        except ValueError:
            raise Failure(UNREACHABLE, f"The connection to {self.member.url} was closed") from None
        return f"{'enabled' if status.enabled else 'disabled'}/{status.authRevision}"

    def _excludes_3_4(self) -> bool:
        if (probe := probe_that_excludes_3_4(self.member.version)) is None:
            return False
        request = rpc.DowngradeRequest(action="VALIDATE", version=probe_target(probe.line))
        try:
            self._maintenance.Downgrade(request, timeout=READ_TIMEOUT_SECONDS)
        except grpc.RpcError as error:
            if (result := parse_probe_error(error.details() or "")) is None:
                raise
            return result[0] == probe.expected
        return probe.expected

    def _granted_ttl(self, lease: int) -> int:
        request = rpc.LeaseTimeToLiveRequest(ID=lease)
        return int(self._leases.LeaseTimeToLive(request, timeout=READ_TIMEOUT_SECONDS).grantedTTL)

    def _range(self, **fields: object) -> rpc.RangeResponse:
        return self._kv.Range(rpc.RangeRequest(**fields), timeout=READ_TIMEOUT_SECONDS)

    def _open_watch(self, **fields: object) -> grpc.Call:
        return self._watch(rpc.WatchRequest(create_request=rpc.WatchCreateRequest(**fields)), metadata=REQUIRE_LEADER)

    def _responses(self, call: grpc.Call) -> Iterator[rpc.WatchResponse]:
        """Yield only responses that are certain to be complete.

        When a watch reads history from exactly the compaction revision, older releases omit that revision's deletions
        (etcd issues 18089 and 19179). If it also has a put, no revision is missing to show it.
        """
        newest = 0
        continued = False
        for response in call:
            events = response.events
            header = response.header
            if not events:
                self._check_response(response)
            else:
                first = events[0].kv.mod_revision
                from_history = first <= newest or first < header.revision
                if from_history and not continued and self.is_compacted_at(first):
                    raise Compacted(first)
                continued = response.fragment
                yield response
            newest = header.revision
        raise Failure(UNREACHABLE, f"{self.member.url} ended the watch")

    def _check_response(self, response: rpc.WatchResponse) -> None:
        self._check_unbroken(response.header)
        if response.compact_revision:
            raise Compacted(response.compact_revision)
        if response.canceled:
            reason = ETCD_REFUSED if is_denial(response.cancel_reason) else UNREACHABLE
            raise Failure(reason, f"{self.member.url} canceled the watch: {response.cancel_reason}")

    def _check_unbroken(self, header: rpc.ResponseHeader | None = None) -> None:
        replaced = header is not None and header.cluster_id != self.member.cluster_id
        if replaced or self._closed.is_set() or not self._sentinel.is_active():
            raise self._failure or Failure(UNREACHABLE, f"The connection to {self.member.url} was interrupted")
