"""The parts of the snapshot Job that need neither etcd nor S3."""

from __future__ import annotations

import hashlib
import os
import signal
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from functools import partial
from types import SimpleNamespace
from typing import Any

import grpc
import msgspec
import pytest
from aetcd import rpc
from aetcd.rpc import rpc_pb2_grpc
from hypothesis import given
from hypothesis import strategies as st

from common.features.backups.formats.manifest import Manifest, Owner
from common.features.backups.formats.result import MAX_MESSAGE_BYTES, decode_result
from common.storage.failure import CHECKSUM_MISMATCH, Failure
from common.storage.runtime.termination import Terminated, raise_on_sigterm
from common.storage.streams.encryption import Keyring
from common.storage.transfer.storage import BucketConfig, StoredObject
from etcd_operator.backup.jobs import backup as program
from etcd_operator.backup.jobs.backup import (
    SnapshotRequest,
    abort_stale_uploads,
    apply_retention,
    delete_incomplete_snapshots,
)
from etcd_operator.backup.jobs.keys import belongs_to_series, listing_prefix, snapshot_key
from etcd_operator.backup.jobs.snapshot_file import NOT_AN_ETCD_SNAPSHOT, STREAM_CUT, VerifiedStream, read_revision
from etcd_operator.backup.jobs.source import (
    ETCD_REFUSED,
    NO_QUORUM,
    UNREACHABLE,
    Candidate,
    SnapshotClient,
    select_member,
)
from etcd_operator.backup.result import KeyStyle, SnapshotResult, encode_snapshot_result
from etcd_operator.restore.jobs.fetch import empty_snapshot
from tests.support.storages import volume

AT = 1_795_575_251.0  # 2026-11-25T02:54:11Z


def member(
    name: int, *, leader: int = 1, index: int = 10_000, learner: bool = False, corrupt: bool = False
) -> Candidate:
    return Candidate(
        url=f"http://m{name}:2379", id=name, cluster_id=7, leader=leader, raft_index=index, revision=5,
        version="3.6.16", learner=learner, corrupt=corrupt,
    )  # fmt: skip


def test_follower_is_preferred_to_the_leader() -> None:
    assert select_member([member(1), member(2, index=9_990), member(3, index=9_980)]).id == 2


def test_leader_is_selected_if_all_followers_lag() -> None:
    assert select_member([member(1), member(2, index=5_000)]).id == 1


def test_a_single_member_is_its_own_leader() -> None:
    assert select_member([member(1)]).id == 1


def test_learners_and_corrupt_members_are_never_selected() -> None:
    assert select_member([member(1), member(2, learner=True), member(3, corrupt=True)]).id == 1


def test_a_member_without_a_leader_may_lack_writes() -> None:
    with pytest.raises(Failure) as failed:
        select_member([member(2, leader=0), member(3, leader=0)])
    assert failed.value.reason == NO_QUORUM


def test_selection_fails_if_no_member_responds() -> None:
    with pytest.raises(Failure) as failed:
        select_member([])
    assert failed.value.reason == UNREACHABLE


class Closed(rpc_pb2_grpc.MaintenanceServicer):
    """A member that requires authentication for Status, as 3.5.35, 3.6.16 and 3.7.3 do."""

    def Status(self, request: Any, context: Any) -> Any:
        context.abort(grpc.StatusCode.INVALID_ARGUMENT, "etcdserver: user name is empty")


def test_denied_request_is_not_reported_as_unreachable() -> None:
    server = grpc.server(ThreadPoolExecutor(1))
    rpc_pb2_grpc.add_MaintenanceServicer_to_server(Closed(), server)
    port = server.add_insecure_port("127.0.0.1:0")
    server.start()
    try:
        with pytest.raises(Failure) as failed:
            SnapshotClient([f"http://127.0.0.1:{port}"]).candidates()
    finally:
        server.stop(None).wait()
    assert failed.value.reason == ETCD_REFUSED
    assert "user name is empty" in failed.value.message


@pytest.mark.parametrize(
    ("style", "prefix", "key"),
    [
        ("plain", "default/db", "default/db/20261125T025411Z-42.db"),
        ("backup", "etcd.backup", "etcd.backup_v42_2026-11-25-02:54:11"),
        ("once", "etcd.backup", "etcd.backup"),
        ("2017", "v1/default/db", "v1/default/db/3.1.8_000000000000002a_etcd.backup"),
    ],
)
def test_keys_follow_the_style_of_each_resource_type(style: KeyStyle, prefix: str, key: str) -> None:
    assert snapshot_key(style, prefix, AT, 42, "3.1.8") == key
    assert key.startswith(listing_prefix(style, prefix))


def test_two_schedules_that_are_due_at_once_write_two_objects() -> None:
    """@hourly and @daily both run at midnight. With one shared object, the retention of one would delete both."""
    hourly, daily = (
        snapshot_key("plain", "default/db", AT, 42, "3.6.16", schedule) for schedule in ("hourly", "daily")
    )
    assert hourly == "default/db/20261125T025411Z-42-hourly.db" != daily


@pytest.mark.parametrize(
    ("style", "prefix", "key", "own"),
    [
        ("once", "a/etcd", "a/etcd", True),
        ("once", "a/etcd", "a/etcd2", False),
        ("once", "a/etcd", "a/etcd_v42_2026-11-25-02:54:11", False),
        ("backup", "a/etcd", "a/etcd_v42_2026-11-25-02:54:11", True),
        ("backup", "a/etcd", "a/etcd_vault_v42_2026-11-25-02:54:11", False),
        ("plain", "a/etcd", "a/etcd/20261125T025411Z-42-hourly.db", True),
        ("2017", "a/etcd", "a/etcd/3.1.8_000000000000002a_etcd.backup", True),
    ],
)
def test_key_with_a_similar_prefix_is_not_in_the_series(style: KeyStyle, prefix: str, key: str, own: bool) -> None:
    assert belongs_to_series(style, prefix, key) is own


class Shelf:
    """A fake Bucket that records deletions."""

    name = "b"
    keyring = Keyring("")

    def __init__(self, *manifests: Manifest) -> None:
        self.files = {m.key: b"x" for m in manifests} | {m.key + ".json": msgspec.json.encode(m) for m in manifests}
        self.uploads = [m.key for m in manifests]

    def list_(self, prefix: str) -> list[StoredObject]:
        return [StoredObject(key, len(file), AT) for key, file in self.files.items() if key.startswith(prefix)]

    def read(self, key: str, first: int = 0, length: int | None = None) -> bytes:
        return self.files[key][first : None if length is None else first + length]

    def delete(self, key: str) -> None:
        del self.files[key]

    def delete_unless_locked(self, key: str, _: float) -> None:
        self.delete(key)

    def lacks_encryption(self, _: str) -> bool:
        return False

    def unfinished(self, prefix: str, _: float) -> list[tuple[str, str]]:
        return [(key, "u") for key in self.uploads if key.startswith(prefix)]

    def abort(self, key: str, _: str) -> None:
        self.uploads.remove(key)

    def size(self, key: str) -> int | None:
        return len(self.files[key]) if key in self.files else None

    def write(self, key: str, body: bytes, **_: Any) -> None:
        self.files[key] = body

    def upload(self, key: str, chunks: Any, _: int) -> int:
        self.write(key, b"".join(chunks))
        return self.size(key)

    def ranges(self, key: str) -> Any:
        return partial(self.read, key)


def test_cleanup_ignores_a_series_with_a_similar_prefix() -> None:
    owner = Owner(uid="u", cluster_id="7")
    series = {"a/etcd": "2026-11-25", "a/etcd_vault": "2026-11-24"}
    shelf: Any = Shelf(
        *(
            Manifest(key=f"{path}_v{i}_{day}-02:54:1{i}", time=f"{day}T02:54:1{i}Z", size=1, sha256="", owner=owner)
            for path, day in series.items()
            for i in (1, 2)
        )
    )
    request = SnapshotRequest(
        endpoints=(), place=BucketConfig(bucket="b"), prefix="a/etcd", style="backup", owner=owner, count=1
    )
    abort_stale_uploads(shelf, request, AT)
    assert ["vault" in key for key in shelf.uploads] == [True, True]
    deleted, newest, warning = apply_retention(shelf, request, owner, AT)
    assert (deleted, [m.key for m in newest], warning) == (1, ["a/etcd_v2_2026-11-25-02:54:12"], "")
    assert sum("vault" in key for key in shelf.files) == 4


def test_snapshot_without_a_manifest_is_deleted_after_the_run_timeout() -> None:
    """The Job was killed before it wrote the manifest, so retention ignores the object."""
    owner = Owner(uid="u", cluster_id="7")
    keys = [
        snapshot_key("plain", "ns/db", AT, revision, "3.6.16", name)
        for revision, name in ((1, "a"), (2, "a"), (3, "b"))
    ]
    shelf: Any = Shelf(*(Manifest(key=k, time="2026-11-25T02:54:11Z", size=1, sha256="", owner=owner) for k in keys))
    for key in keys[1:]:
        shelf.delete(key + ".json")
    request = SnapshotRequest(endpoints=(), place=BucketConfig(bucket="b"), prefix="ns/db", owner=owner, schedule="a")
    there = shelf.list_("ns/db/")
    keeping_five = msgspec.structs.replace(request, count=5)
    delete_incomplete_snapshots(shelf, request, there, AT + 1)
    delete_incomplete_snapshots(shelf, keeping_five, there, AT)
    assert set(keys) <= shelf.files.keys(), "all are kept, or it may yet be written"
    delete_incomplete_snapshots(shelf, keeping_five, there, AT + 1)
    assert set(keys) - shelf.files.keys() == {keys[1]}


class Killed(BaseException):
    """Simulates a killed pod."""


class Idle:
    """An empty etcd whose Job is killed during the hash request."""

    def candidates(self) -> list[Candidate]:
        return [member(1)]

    @contextmanager
    def maintenance(self, _: str) -> Iterator[Any]:
        yield self

    def Snapshot(self, *_: Any, **__: Any) -> Iterator[Any]:
        yield rpc.SnapshotResponse(blob=empty_snapshot())

    def HashKV(self, *_: Any, **__: Any) -> Any:
        raise Killed


def test_nothing_is_deleted_under_the_prefix_of_another_cluster(monkeypatch: pytest.MonkeyPatch) -> None:
    """The Job fails before it deletes even incomplete snapshots."""
    shelf = Shelf()
    shelf.write("p/.owner.json", msgspec.json.encode(Owner(uid="another")))
    shelf.write(snapshot_key("plain", "p", AT, 1, "3.6.16", "a"), b"x")
    before = dict(shelf.files)
    monkeypatch.setattr(program, "open_storage", lambda _: shelf)
    monkeypatch.setattr(program, "SnapshotClient", lambda *_: Idle())
    request = SnapshotRequest(
        endpoints=(), place=BucketConfig(bucket="b"), prefix="p", owner=Owner(uid="u"), schedule="a", count=1
    )
    with pytest.raises(Failure, match="another"):
        program.take_snapshot(request, clock=lambda: AT + 1e6)
    assert shelf.files == before


def test_the_partial_files_of_a_killed_streamer_are_deleted_after_a_day(tmp_path, monkeypatch) -> None:
    place = volume(tmp_path / "backups")
    old, recent, foreign = (
        tmp_path / "backups" / folder / ".segment.0123456789abcdef.part"
        for folder in ("p/.stream/segments/1-a", "p/.stream/segments/2-b", "p/other/.stream/segments/1-a")
    )
    for path, age in ((old, 86_401), (recent, 86_000), (foreign, 86_401)):
        path.parent.mkdir(parents=True)
        path.touch()
        os.utime(path, (AT - age, AT - age))
    monkeypatch.setattr(program, "SnapshotClient", lambda *_: Idle())
    with pytest.raises(Killed):
        program.take_snapshot(SnapshotRequest(endpoints=(), place=place, prefix="p", owner=Owner(uid="u")), lambda: AT)
    assert [old.parent.exists(), recent.exists(), foreign.exists()] == [False, True, True]


def test_overwritten_backup_matches_its_manifest_even_if_the_run_is_killed(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """Legacy keys contain no timestamp, so each backup of an idle cluster overwrites the previous one."""
    key = "p/3.6.16_0000000000000005_etcd.backup"
    before = Manifest(key=key, time="2026-11-25T02:54:11Z", size=1, sha256="old", owner=Owner(uid="u"), revision=1)
    shelf = Shelf(before)
    monkeypatch.setattr(program, "open_storage", lambda _: shelf)
    monkeypatch.setattr(program, "SnapshotClient", lambda *_: Idle())
    request = SnapshotRequest(
        endpoints=(), place=BucketConfig(bucket="b"), prefix="p", style="2017", owner=Owner(uid="u")
    )
    shelf.write("p/.owner.json", msgspec.json.encode(request.owner))
    with pytest.raises(Killed):
        program.take_snapshot(request)
    stored = msgspec.json.decode(shelf.files[key + ".json"], type=Manifest)
    assert (stored.size, stored.sha256) == (len(shelf.files[key]), hashlib.sha256(shelf.files[key]).hexdigest())


def test_our_keys_sort_by_time() -> None:
    keys = [snapshot_key("plain", "p", AT + s, 1000 - int(s), "3.6.16") for s in (0.0, 1.0, 86_400.0, 400 * 86_400.0)]
    assert keys == sorted(keys)


@given(st.binary(min_size=1, max_size=300), st.lists(st.integers(1, 80), min_size=1))
def test_complete_stream_passes_at_any_chunk_size(database: bytes, cuts: list[int]) -> None:
    sent = database + hashlib.sha256(database).digest()
    checked = VerifiedStream(_pieces(sent, cuts))
    assert b"".join(checked) == sent
    assert (checked.size, checked.sha256) == (len(sent), hashlib.sha256(sent).hexdigest())


@given(st.binary(min_size=1, max_size=300), st.data())
def test_a_changed_byte_is_found(database: bytes, data: st.DataObject) -> None:
    sent = bytearray(database + hashlib.sha256(database).digest())
    sent[data.draw(st.integers(0, len(sent) - 1))] ^= 0x40
    with pytest.raises(Failure) as failed:
        list(VerifiedStream(_pieces(bytes(sent), [7])))
    assert failed.value.reason == CHECKSUM_MISMATCH


def test_a_stream_that_ends_early_is_found() -> None:
    with pytest.raises(Failure) as failed:
        list(VerifiedStream([b"x" * 20]))
    assert failed.value.reason == STREAM_CUT


def _pieces(sent: bytes, cuts: list[int]) -> Iterator[bytes]:
    at = 0
    while at < len(sent):
        for cut in cuts:
            if sent[at : at + cut]:
                yield sent[at : at + cut]
            at += cut


@given(st.binary(max_size=20_000))
def test_file_that_is_not_a_database_is_rejected(content: bytes) -> None:
    with pytest.raises(Failure) as failed:
        read_revision(lambda first, length: content[first : first + length])
    assert failed.value.reason == NOT_AN_ETCD_SNAPSHOT


def manifest(number: int, key: str = "default/db") -> Manifest:
    return Manifest(
        key=f"{key}/20261125T0254{number:02}Z-{number}.db", time="2026-11-25T02:54:11Z", size=2 << 30, sha256="f" * 64,
        owner=Owner(uid="u"), revision=number, version="3.6.16",
    )  # fmt: skip


def test_a_result_fits_into_a_termination_message() -> None:
    newest = [manifest(i) for i in range(40)]
    message = encode_snapshot_result(SnapshotResult(bucket="b"), newest)
    assert len(message) <= MAX_MESSAGE_BYTES
    found = decode_result(message.decode(), SnapshotResult)
    assert found is not None
    assert [m.revision for m in found.newest] == list(range(len(found.newest)))
    assert len(found.newest) >= 15


def test_long_keys_leave_room_for_fewer() -> None:
    message = encode_snapshot_result(SnapshotResult(bucket="b"), [manifest(i, "p" * 900) for i in range(10)])
    found = decode_result(message.decode(), SnapshotResult)
    assert len(message) <= MAX_MESSAGE_BYTES
    assert found is not None
    assert 0 < len(found.newest) < 10


def test_unknown_termination_message_is_ignored() -> None:
    assert decode_result("OOMKilled", SnapshotResult) is None
    assert decode_result("", SnapshotResult) is None


def test_sigterm_does_not_interrupt_the_start_of_the_stream() -> None:
    opened = []

    def open_stream(*_: Any, **__: Any) -> list[Any]:
        signal.raise_signal(signal.SIGTERM)
        opened.append(True)
        return []

    member: Any = None
    with pytest.raises(Terminated), raise_on_sigterm():
        next(program._blobs(SimpleNamespace(Snapshot=open_stream), member, 1))
    assert opened


def throttled_transfer_seconds(monkeypatch, *, cpu_seconds_per_mib, bucket_seconds_per_mib=0.0):
    """Return how long 120 MiB take on a simulated clock, which rejects a negative sleep as the real one does."""
    clock = SimpleNamespace(wall=500.0, cpu=7.0)

    def sleep(seconds):
        assert seconds >= 0
        clock.wall += seconds

    simulated = SimpleNamespace(monotonic=lambda: clock.wall, process_time=lambda: clock.cpu, sleep=sleep)
    monkeypatch.setattr(program, "time", simulated)
    chunks = [bytes([number]) * (1 << 20) for number in range(120)]
    for received, sent in zip(program.throttled(chunks), chunks, strict=True):
        assert received == sent
        clock.cpu += cpu_seconds_per_mib
        clock.wall += cpu_seconds_per_mib + bucket_seconds_per_mib
    return clock.wall - 500.0


def test_a_throttled_snapshot_averages_less_than_half_a_core(monkeypatch):
    seconds = throttled_transfer_seconds(monkeypatch, cpu_seconds_per_mib=0.01)
    assert 120 * 0.01 / seconds == pytest.approx(0.4)


def test_the_throttle_adds_no_pause_to_a_slow_bucket(monkeypatch):
    seconds = throttled_transfer_seconds(monkeypatch, cpu_seconds_per_mib=0.01, bucket_seconds_per_mib=0.5)
    assert seconds == pytest.approx(120 * 0.51)


def test_the_throttle_limits_its_pauses_on_a_slow_cpu(monkeypatch):
    seconds = throttled_transfer_seconds(monkeypatch, cpu_seconds_per_mib=1.0)
    assert seconds - 120 * 1.0 == pytest.approx(10)
