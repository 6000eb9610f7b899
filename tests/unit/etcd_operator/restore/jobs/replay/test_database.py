"""Which entries and leases a replay keeps."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

import pytest
from aetcd import rpc

from common.storage.failure import Failure
from etcd_operator.backup.jobs.snapshot_file import BoltReader
from etcd_operator.restore.jobs.fetch import empty_snapshot
from etcd_operator.restore.jobs.replay.database import DEFAULT_LEASE_TTL_SECONDS, Growth, apply_revisions
from etcd_operator.stream.jobs.format.segment import Event, Revision


def put(key: bytes, lease: int = 0, ttl: int = 0) -> Event:
    return Event(rpc.KeyValue(key=key, lease=lease).SerializeToString(), lease=lease, lease_ttl=ttl)


def delete(key: bytes) -> Event:
    return Event(rpc.KeyValue(key=key).SerializeToString(), deleted=True)


@pytest.fixture
def file(tmp_path: Path) -> Path:
    (tmp_path / "snapshot.db").write_bytes(empty_snapshot())
    return tmp_path / "snapshot.db"


def items(file: Path, bucket: bytes) -> list[tuple[bytes, bytes]]:
    content = file.read_bytes()
    return list(BoltReader(lambda first, length: content[first : first + length]).items(bucket))


def replay(file: Path, first: int, *transactions: list[Event]) -> None:
    revisions = [Revision(number, events, 0, 0) for number, events in enumerate(transactions, first)]
    apply_revisions(file, lambda: revisions, revisions[-1].number)


def entries(file: Path) -> list[tuple[bytes, int, int, bytes]]:
    """Return each entry's key, revision, sub-revision and tombstone mark."""
    return [(rpc.KeyValue.FromString(value).key, at[7], at[16], at[17:]) for at, value in items(file, b"key")]


def ttls(file: Path) -> dict[int, int]:
    leases = [rpc.LeaseCheckpoint.FromString(value) for _, value in items(file, b"lease")]
    return {lease.ID: lease.remaining_TTL for lease in leases}


def test_only_the_last_change_of_a_key_and_the_targets_tombstones_are_kept(file: Path) -> None:
    replay(file, 2, [put(b"a"), put(b"b"), put(b"c"), put(b"d")], [delete(b"a"), put(b"b")])
    assert entries(file) == [(b"c", 2, 2, b""), (b"d", 2, 3, b""), (b"a", 3, 0, b"t"), (b"b", 3, 1, b"")]
    replay(file, 4, [delete(b"b"), delete(b"c")], [delete(b"d"), put(b"c"), put(b"d")])
    assert entries(file) == [(b"c", 5, 1, b""), (b"d", 5, 2, b"")]


def test_exactly_the_leases_with_keys_are_kept(file: Path) -> None:
    replay(file, 2, [put(b"deleted", 1, 10), put(b"detached", 2, 20), put(b"kept", 3, 30), put(b"negative", -4, 40)])
    replay(file, 3, [put(b"detached"), put(b"new", 5, 50)], [delete(b"deleted")])
    assert list(ttls(file).items()) == [(3, 30), (5, 50), (-4, 40)]  # bbolt orders them as unsigned


def test_ttl_comes_from_the_stream_then_the_base_then_the_default(file: Path) -> None:
    replay(file, 2, [put(b"granted again", 1, 10), put(b"ended", 2, 20)])
    replay(file, 3, [put(b"granted again", 1, 11), put(b"ended", 2), put(b"unknown", 3)])
    assert ttls(file) == {1: 11, 2: 20, 3: DEFAULT_LEASE_TTL_SECONDS}


def test_failure_while_writing_leaves_the_base(file: Path) -> None:
    passes = iter([False, True])

    def revisions() -> Iterator[Revision]:
        yield Revision(2, [put(b"a")], 0, 0)
        if next(passes):
            raise Failure("EndpointUnreachable", "S3 is gone")

    with pytest.raises(Failure, match="S3 is gone"):
        apply_revisions(file, revisions, 2)
    assert file.read_bytes() == empty_snapshot()


def test_overwritten_and_deleted_values_need_no_space() -> None:
    once = Growth()
    often = Growth()
    once.add(Revision(2, [put(b"a")], 0, 0))
    often.add(Revision(2, [put(b"a"), put(b"b"), put(b"a"), delete(b"b")], 0, 0))
    assert often.bytes == once.bytes > 0
