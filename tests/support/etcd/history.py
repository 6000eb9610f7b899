"""Seeded random writes to a real etcd, and the comparison of a restored etcd with what the source had."""

from __future__ import annotations

import hashlib
import random
import subprocess
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path
from typing import Any, NamedTuple

import grpc
from aetcd import rpc

from etcd_operator.restore.jobs.replay.database import DEFAULT_LEASE_TTL_SECONDS
from tests.support.servers import Etcd
from tests.support.waiting import eventually

FAST_ELECTION = ("--heartbeat-interval=10", "--election-timeout=100")
"""Starts a single member sooner, and lowers the minimum TTL of a lease to a second."""
SHORT_TTL_SECONDS = 1
TIMEOUT_SECONDS = 60


class Key(NamedTuple):
    """Everything that etcd knows about a key."""

    value_sha256: str
    create_revision: int
    mod_revision: int
    version: int
    lease: int


class Client:
    """A blocking client."""

    def __init__(self, etcd: Etcd) -> None:
        options = [("grpc.max_receive_message_length", -1), ("grpc.enable_http_proxy", 0)]
        self.channel = grpc.insecure_channel(f"127.0.0.1:{etcd.port}", options=options)
        self.kv, self.leases = rpc.KVStub(self.channel), rpc.LeaseStub(self.channel)

    def close(self) -> None:
        self.channel.close()

    def revision(self) -> int:
        return self.kv.Range(rpc.RangeRequest(key=b"-"), timeout=TIMEOUT_SECONDS, wait_for_ready=True).header.revision

    def put(self, key: bytes, value: bytes = b"", lease: int = 0) -> int:
        return self.kv.Put(rpc.PutRequest(key=key, value=value, lease=lease), timeout=TIMEOUT_SECONDS).header.revision

    def compact(self, revision: int) -> None:
        self.kv.Compact(rpc.CompactionRequest(revision=revision, physical=True), timeout=TIMEOUT_SECONDS)

    def keys(self, revision: int = 0) -> dict[bytes, Key]:
        request = rpc.RangeRequest(key=b"\0", range_end=b"\0", revision=revision)
        return {
            kv.key: Key(hashlib.sha256(kv.value).hexdigest(), kv.create_revision, kv.mod_revision, kv.version, kv.lease)
            for kv in self.kv.Range(request, timeout=TIMEOUT_SECONDS, wait_for_ready=True).kvs
        }

    def lease_ids(self) -> set[int]:
        return {lease.ID for lease in self.leases.LeaseLeases(rpc.LeaseLeasesRequest(), timeout=TIMEOUT_SECONDS).leases}

    def lease(self, id_: int) -> Any:
        return self.leases.LeaseTimeToLive(rpc.LeaseTimeToLiveRequest(ID=id_, keys=True), timeout=TIMEOUT_SECONDS)


class RandomHistory:
    """Writes of every kind to a few hundred keys, so that they often overwrite and delete each other."""

    def __init__(self, client: Client, seed: int) -> None:
        self.client = client
        self.random = random.Random(seed)
        self.ttls: dict[int, int] = {}
        """The granted TTL of every lease."""
        self.revoked: set[int] = set()

    def write(self, operations: int) -> int:
        """Perform random operations, and return the revision after them."""
        weights = {self._put: 10, self._transaction: 5, self._delete: 2, self._grant: 1.5, self._revoke: 0.5}
        for operation in self.random.choices(list(weights), list(weights.values()), k=operations):
            try:
                operation()
            except grpc.RpcError as error:
                if "lease not found" not in error.details():  # a short one has expired
                    raise
        return self.client.revision()

    def expire_lease(self) -> int:
        """Let a lease with keys expire, and return the revision after that."""
        while True:
            lease = self._grant(SHORT_TTL_SECONDS)
            puts = [rpc.RequestOp(request_put=rpc.PutRequest(key=key, lease=lease)) for key in self._keys(3)]
            try:
                self.client.kv.Txn(rpc.TxnRequest(success=puts), timeout=TIMEOUT_SECONDS)
            except grpc.RpcError as error:
                if "lease not found" not in error.details():
                    raise
            else:
                eventually(lambda gone=lease: gone not in self.client.lease_ids())
                return self.client.revision()

    def assert_restored(self, restored: Client, expected: dict[bytes, Key], revision: int) -> None:
        """Assert that an etcd started at the revision with exactly these keys, and with their leases."""
        assert restored.keys(revision) == expected
        leases = {key.lease for key in expected.values()} - {0}
        lasting = {lease for lease in leases if self.ttls[lease] > SHORT_TTL_SECONDS}
        assert lasting <= restored.lease_ids() <= leases
        if lasting == leases:
            assert restored.revision() == revision
        for lease in lasting:
            found = restored.lease(lease)
            assert set(found.keys) == {name for name, key in expected.items() if key.lease == lease}
            unknown = lease in self.revoked and found.grantedTTL == DEFAULT_LEASE_TTL_SECONDS
            assert unknown or found.grantedTTL == self.ttls[lease]

    def _keys(self, count: int) -> list[bytes]:
        return [b"/%d/\xff\0%02d" % divmod(number, 40) for number in self.random.sample(range(320), count)]

    def _put_request(self, key: bytes, sizes: tuple[int, ...] = (0, 8, 200, 2100, 5000)) -> Any:
        value = self.random.randbytes(self.random.choice(sizes))
        leases = [lease for lease in self.ttls if lease not in self.revoked][-6:]
        lease = self.random.choice(leases) if leases and self.random.random() < 0.3 else 0
        return rpc.PutRequest(key=key, value=value, lease=lease)

    def _put(self) -> None:
        key = self._keys(1)[0]
        large = self.random.random() < 0.02
        request = self._put_request(key, (70_000, 1_400_000)) if large else self._put_request(key)
        self.client.kv.Put(request, timeout=TIMEOUT_SECONDS)

    def _transaction(self) -> None:
        self.client.kv.Txn(self._txn_request(self._keys(self.random.randint(2, 24))), timeout=TIMEOUT_SECONDS)

    def _txn_request(self, keys: list[bytes]) -> Any:
        """Each key is changed once, because etcd rejects a transaction that changes one twice."""
        half = len(keys) // 2 if self.random.random() < 0.4 else 0
        operations = [
            rpc.RequestOp(request_delete_range=rpc.DeleteRangeRequest(key=key))
            if self.random.random() < 0.25
            else rpc.RequestOp(request_put=self._put_request(key))
            for key in keys[half:]
        ]
        if half:
            operations.insert(1, rpc.RequestOp(request_txn=self._txn_request(keys[:half])))
        exists = rpc.Compare(key=keys[0], target=rpc.Compare.VERSION, result=rpc.Compare.GREATER, version=0)
        return rpc.TxnRequest(compare=[exists], success=operations, failure=operations[::-2])

    def _delete(self) -> None:
        key = self._keys(1)[0]
        start, end = self.random.choices([(key, b""), (key, key[:4] + b"\xff\xff"), (b"\0", b"\0")], [10, 10, 1])[0]
        self.client.kv.DeleteRange(rpc.DeleteRangeRequest(key=start, range_end=end), timeout=TIMEOUT_SECONDS)

    def _grant(self, ttl: int = 0) -> int:
        ttl = ttl or self.random.choice([SHORT_TTL_SECONDS, *self.random.sample(range(600, 90_000), 3)])
        id_ = self.random.randrange(1, 2**63)
        self.ttls[id_] = self.client.leases.LeaseGrant(
            rpc.LeaseGrantRequest(ID=id_, TTL=ttl), timeout=TIMEOUT_SECONDS
        ).TTL
        return id_

    def _revoke(self) -> None:
        if leases := [lease for lease in self.ttls if lease not in self.revoked]:
            lease = self.random.choice(leases)
            self.revoked.add(lease)
            self.client.leases.LeaseRevoke(rpc.LeaseRevokeRequest(ID=lease), timeout=TIMEOUT_SECONDS)


@contextmanager
def running(etcd: Etcd) -> Iterator[Client]:
    """Start an etcd, and yield a client for it."""
    etcd.folder.mkdir(exist_ok=True)
    try:
        etcd.start(*FAST_ELECTION)
        with closing(Client(etcd)) as client:
            yield client
    finally:
        etcd.stop()


def etcdutl(etcd: Etcd, *words: str | Path) -> str:
    """Run the etcdutl of a server's version, and return its output."""
    done = subprocess.run([etcd.etcdutl, *words], capture_output=True, text=True, timeout=TIMEOUT_SECONDS, check=False)
    assert done.returncode == 0, done.stderr
    return done.stdout


def restore_snapshot(file: Path, etcd: Etcd, bump: int = 0) -> None:
    """Restore a snapshot into the data directory of a server that has not started."""
    bumped = (f"--bump-revision={bump}", "--mark-compacted") if bump else ()
    etcdutl(etcd, "snapshot", "restore", file, f"--data-dir={etcd.folder / 'data'}", *bumped)
