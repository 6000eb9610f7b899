"""Selecting, fetching and drilling a point in time, on a real S3 server whose timelines the tests lay out."""

from __future__ import annotations

import hashlib
import json
import shutil
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import msgspec
import pytest
from aetcd import rpc

from common.features.backups.formats.listing import from_log
from common.features.backups.formats.manifest import Manifest, Owner
from common.features.backups.programs.catalog import write_manifest
from common.features.backups.programs.holds import HOLD_SUFFIX
from common.features.backups.workloads.arguments import format_args
from common.storage.backends.s3 import Bucket
from common.storage.failure import Failure
from common.storage.transfer.storage import BucketConfig
from common.text import timestamp
from etcd_operator.backup.jobs.snapshot_file import read_revision
from etcd_operator.restore.jobs import restore
from etcd_operator.restore.jobs.drill import compare
from etcd_operator.restore.jobs.fetch import WAL_BYTES, empty_snapshot
from etcd_operator.restore.jobs.replay.database import apply_revisions
from etcd_operator.restore.jobs.replay.target import format_time
from etcd_operator.restore.jobs.verify import KEYS_PER_LISTING, LocalEtcd
from etcd_operator.restore.result import SelectedSnapshot
from etcd_operator.stream.jobs.format.segment import Event, Revision, encode_block, next_digest
from etcd_operator.stream.jobs.format.store import Base, StreamStore, Timeline
from tests.integration.snapshot.conftest import ROOT
from tests.support.etcd.history import restore_snapshot, running
from tests.support.servers import S3, Etcd
from tests.support.waiting import eventually

START = 1_700_000_000
"""Revision N of a timeline is written N seconds after the timeline's start, which is relative to this time."""


def at(seconds: float) -> str:
    return format_time(round((START + seconds) * 1000))


class Backup:
    """A prefix in a bucket, and the programs that read it."""

    def __init__(self, s3: S3, folder: Path) -> None:
        self.s3 = s3
        self.folder = folder
        self.prefix = f"default/{folder.name}"
        self.bucket = Bucket(BucketConfig(bucket=s3.bucket, endpoint=s3.url, credentials=str(s3.keys)))
        self.store = StreamStore(self.bucket, self.prefix)
        self.place = {"bucket": s3.bucket, "s3-endpoint": s3.url, "credentials": s3.keys}
        self.segments: dict[int, str] = {}
        self.snapshots: dict[int, str] = {}
        """The keys of the timeline that was added last, by last revision."""

    def timeline(
        self,
        id_: str = "1-a",
        bases: tuple[int, ...] = (10, 30),
        last: int = 50,
        *,
        first: int = 10,
        start: int = 0,
        cluster: str = "c1",
        keys: int = 1,
        lease_ttl: int = 0,
    ) -> None:
        """Store the revisions after `first`, five to a segment. Each puts `keys` new keys."""
        history = []
        digest = 0
        for number in range(2, max((last, *bases)) + 1):
            meta = {"create_revision": number, "mod_revision": number, "version": 1, "lease": lease_ttl}
            puts = (rpc.KeyValue(key=b"%d/%d" % (number, i), value=id_.encode(), **meta) for i in range(keys))
            events = [Event(put.SerializeToString(), False, lease_ttl, lease_ttl) for put in puts]
            digest = next_digest(digest, events)
            observed = (START + start + number) * 1000
            history.append(Revision(number, events, digest, observed, observed - 500))
        begun = timestamp(START + start + first)
        self.store.write_timeline(Timeline(id=id_, cluster_id=cluster, start_revision=first, time=begun))
        for index in range(first - 1, last - 1, 5):
            part = history[index : index + 5]
            extent = {"first": part[0].number, "last": part[-1].number, "observed": part[-1].observed}
            self.segments[part[-1].number] = self.store.write_segment(id_, encode_block(part), **extent).key
        for revision in bases:
            manifest = self.snapshot(history[: revision - 1], start, cluster)
            end = history[revision - 2]
            self.store.write_base(Base(timeline=id_, manifest=manifest, digest=end.digest, observed=end.observed))

    def snapshot(self, history: list[Revision], start: int, cluster: str) -> Manifest:
        file = self.folder / "base.db"
        revision = history[-1].number
        file.write_bytes(empty_snapshot())
        apply_revisions(file, lambda: history, revision)
        body = file.read_bytes()
        key = f"{self.prefix}/{start}-{revision}.db"
        manifest = Manifest(
            key=key,
            time=timestamp(START + start + revision),
            size=len(body),
            sha256=hashlib.sha256(body).hexdigest(),
            owner=Owner(uid="u", cluster_id=cluster),
            revision=revision,
            version="3.5.35",
            finished=(START + start + revision) * 1000,
        )
        self.bucket.write(key, body)
        write_manifest(self.bucket, manifest)
        self.snapshots[revision] = key
        return manifest

    def corrupt(self, key: str) -> None:
        body = self.s3.read(key)
        self.s3.write(key, body[:-40] + bytes([body[-40] ^ 1]) + body[-39:])

    def run(self, step: str, **options: Any) -> Any:
        given = self.place | {name.replace("_", "-"): value for name, value in options.items()}
        parsed = restore.parser().parse_args([step, *format_args(given)])
        return parsed.do(parsed).chosen

    def choose(self, **options: Any) -> SelectedSnapshot:
        return self.run("choose", prefix=self.prefix, **options)

    def point(self, **options: Any) -> tuple[str, int, int]:
        """Return the timeline, the base's revision and the target."""
        chosen = self.choose(**options)
        return chosen.replay.timeline if chosen.replay else "", chosen.revision, chosen.restored_revision

    def fetch(self, chosen: SelectedSnapshot) -> bytes:
        selected = {"key": chosen.key, "size": chosen.size, "sha256": chosen.sha256}
        replay = msgspec.json.encode(chosen.replay).decode()
        self.run("fetch", **selected, replay=replay, folder=self.folder, id="r", pod="db-0", pending="r db-0")
        return (self.folder / "restore-r" / "snapshot.db").read_bytes()

    def drill(self) -> SelectedSnapshot:
        return self.run("drill", prefix=self.prefix, to_latest=True, folder=self.folder)

    def program(self, *words: str) -> tuple[int, dict[str, Any], bytes]:
        """Run a Job's process, and return its exit code, termination message and output."""
        message = self.folder / "message"
        options = format_args(self.place | {"prefix": self.prefix, "termination-log": message})
        command = [sys.executable, "-m", "etcd_operator", *words, *options]
        done = subprocess.run(command, cwd=ROOT, capture_output=True, check=False)
        return done.returncode, json.loads(message.read_text()), done.stdout


@pytest.fixture(scope="module")
def server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[S3]:
    s3 = S3(tmp_path_factory.mktemp("s3"))
    s3.start()
    yield s3
    s3.stop()


@pytest.fixture
def backup(server: S3, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Backup:
    monkeypatch.setenv("AWS_EC2_METADATA_DISABLED", "true")
    backup = Backup(server, tmp_path)
    monkeypatch.setattr(
        restore, "open_storage", lambda _: backup.bucket
    )  # creating a client takes longer than a choice
    return backup


def test_newest_base_at_or_below_the_target_is_selected_and_held(backup: Backup) -> None:
    backup.timeline()
    assert [backup.point(to_revision=target)[1:] for target in (10, 29, 30, 50)] == [
        (10, 10),
        (10, 29),
        (30, 30),
        (30, 50),
    ]
    chosen = backup.choose(to_latest=True)
    assert (chosen.replay.revision, chosen.replay.time, chosen.warning) == (50, at(50), "")
    assert backup.s3.path(chosen.key + HOLD_SUFFIX).exists()


def test_restore_to_a_time_never_includes_a_later_write(backup: Backup) -> None:
    backup.timeline()
    assert [backup.point(to_time=at(second))[1:] for second in (10, 29.999, 30, 42.7)] == [
        (10, 10),
        (10, 29),
        (30, 30),
        (30, 42),
    ]
    assert backup.point(to_time="2023-11-15t00:13:42.999999999+02:00")[2] == 22
    assert not backup.choose(to_time=at(42.7)).warning
    idle = backup.choose(to_time=at(9000))
    assert (idle.restored_revision, f"ends with revision 50 at {at(50)}" in idle.warning) == (50, True)


def test_time_at_which_no_streamer_ran_names_the_revision_that_may_be_older(backup: Backup) -> None:
    backup.timeline()
    events = [Event(rpc.KeyValue(key=b"late").SerializeToString())]
    end = backup.choose(to_latest=True).replay
    late = Revision(51, events, next_digest(end.digest, events), observed=(START + 900) * 1000)
    backup.store.write_segment("1-a", encode_block([late]), first=51, last=51, observed=late.observed)
    chosen = backup.choose(to_time=at(500))
    assert (chosen.restored_revision, f"Revision 51 was only recorded at {at(900)}" in chosen.warning) == (50, True)


@pytest.mark.parametrize(
    ("options", "message"),
    [
        ({"to_revision": 9}, "Revision 9 is not in a recoverable window: timeline 1-a has revisions 10 to 50"),
        ({"to_revision": 51}, "revisions 10 to 50"),
        ({"to_time": at(9.999)}, "revisions 10 to 50"),
        ({"to_latest": True, "timeline": "7-b"}, "of timeline 7-b is not in"),
        ({"to_time": "2999-01-01T00:00:00Z"}, "in the future"),
        ({"to_time": "2023-11-14T22:13:42"}, "not an RFC 3339 time"),
        ({"timeline": "1-a"}, "needs a target"),
    ],
)
def test_target_outside_the_windows_is_refused(backup: Backup, options: dict[str, Any], message: str) -> None:
    backup.timeline()
    with pytest.raises(Failure, match=f"TargetNotRecoverable: .*{message}"):
        backup.choose(**options)


def test_gap_is_refused_and_both_sides_are_recoverable(backup: Backup) -> None:
    backup.timeline()
    backup.timeline("2-b", (85,), 100, first=80)
    for inside in ({"to_time": at(60)}, {"to_time": at(82)}, {"to_revision": 60}, {"to_revision": 82}):
        with pytest.raises(Failure, match=r"TargetNotRecoverable: .* 85 to 100 .* 10 to 50"):
            backup.choose(**inside)
    assert backup.point(to_time=at(50)) == backup.point(to_revision=50) == ("1-a", 30, 50)
    assert backup.point(to_time=at(90)) == backup.point(to_revision=90) == ("2-b", 85, 90)


def test_timeline_after_a_restore_is_picked_by_time_or_by_name(backup: Backup) -> None:
    backup.timeline()
    backup.timeline("2-b", (20,), 40, first=20, start=100, cluster="c2")
    assert backup.point(to_time=at(110)) == ("1-a", 30, 50)  # idle until the restore
    assert backup.point(to_time=at(125)) == ("2-b", 20, 25)
    assert backup.point(to_revision=45) == ("1-a", 30, 45)
    assert backup.point(to_revision=25, timeline="1-a") == ("1-a", 10, 25)
    with pytest.raises(Failure, match=r"TimelineAmbiguous: .*2-b.*1-a"):
        backup.choose(to_revision=25)
    latest = backup.choose(to_latest=True).replay
    assert (latest.timeline, latest.revision, latest.cluster_id, latest.highest_revision) == ("2-b", 40, "c2", 50)


def test_two_records_of_one_timeline_are_not_ambiguous(backup: Backup) -> None:
    backup.timeline("1-a")
    backup.timeline("1-b", (15,), 20)
    assert backup.point(to_revision=18)[0] == backup.point(to_latest=True)[0] == "1-a"


@pytest.mark.parametrize("damage", ["missing", "corrupt"])
def test_damaged_segment_names_the_last_reachable_revision(backup: Backup, damage: str) -> None:
    backup.timeline()
    (backup.s3.delete if damage == "missing" else backup.corrupt)(backup.segments[45])
    for target in ({"to_revision": 41}, {"to_revision": 48}, {"to_time": at(43)}, {"to_latest": True}):
        with pytest.raises(Failure, match="ChainBroken: The last reachable revision of timeline 1-a is 40"):
            backup.choose(**target)
    with pytest.raises(Failure, match="ChainBroken"):
        backup.drill()
    assert backup.point(to_revision=40) == ("1-a", 30, 40)
    furthest = backup.choose(to_latest=True, best_effort=True)
    assert (furthest.restored_revision, "last reachable" in furthest.warning) == (40, True)


def test_broken_chain_is_not_retried(backup: Backup) -> None:
    backup.timeline()
    backup.s3.delete(backup.segments[45])
    code, result, _ = backup.program("restore", "choose", "--to-latest")
    assert (code, result["reason"]) == (2, "ChainBroken")


def test_lost_segments_before_a_later_base_are_not_taken_for_an_idle_cluster(backup: Backup) -> None:
    backup.timeline(bases=(10, 60))
    with pytest.raises(Failure, match=r"ChainBroken: .* is 50"):
        backup.choose(to_time=at(55))


def test_corrupt_base_gives_way_to_an_older_one_but_fails_a_drill(backup: Backup) -> None:
    backup.timeline()
    backup.corrupt(backup.snapshots[30])
    chosen = backup.choose(to_revision=45)
    assert (chosen.revision, chosen.restored_revision, backup.snapshots[30] in chosen.warning) == (10, 45, True)
    with pytest.raises(Failure, match="ChecksumMismatch"):
        backup.drill()
    backup.corrupt(backup.snapshots[10])
    with pytest.raises(Failure, match="ChecksumMismatch"):
        backup.choose(to_revision=45)


def test_base_of_a_newer_etcd_is_refused(backup: Backup) -> None:
    backup.timeline()
    with pytest.raises(Failure, match="SnapshotTooNew"):
        backup.choose(to_latest=True, etcd_version="3.4.23")


def test_only_best_effort_accepts_an_absent_stream(backup: Backup) -> None:
    backup.snapshot([Revision(2, [], 0, 0)], 0, "c1")
    with pytest.raises(Failure, match="StreamMissing"):
        backup.choose(to_latest=True)
    chosen = backup.choose(to_latest=True, best_effort=True)
    assert (chosen.revision, chosen.replay, "no continuous backup" in chosen.warning) == (2, None, True)


def test_only_best_effort_goes_back_from_a_timeline_without_a_base(backup: Backup) -> None:
    backup.timeline()
    backup.timeline("2-b", (), 100, first=80)
    with pytest.raises(Failure, match="TargetNotRecoverable"):
        backup.choose(to_latest=True)
    chosen = backup.choose(to_latest=True, best_effort=True)
    assert (chosen.restored_revision, "2-b has no full snapshot" in chosen.warning) == (50, True)


@pytest.mark.parametrize(
    ("revision", "start", "cluster", "newer"),
    [(70, 0, "c1", True), (50, 900, "c1", True), (20, 900, "c1", True), (20, 900, "c2", True), (70, -90, "c2", False)],
    ids=["streamer down", "idle but for its users", "rolled back", "restored since", "restored before"],
)
def test_latest_is_a_full_snapshot_if_that_is_newer(
    backup: Backup, revision: int, start: int, cluster: str, newer: bool
) -> None:
    backup.timeline()
    backup.snapshot([Revision(revision, [], 0, 0)], start, cluster)
    assert backup.point(to_latest=True) == (("", revision, revision) if newer else ("1-a", 30, 50))


def test_fetch_repeats_the_same_file_whatever_an_attempt_left(backup: Backup) -> None:
    backup.timeline()
    chosen = backup.choose(to_revision=43)
    scratch = backup.folder / "restore-r"
    first = backup.fetch(chosen)
    assert read_revision(lambda offset, length: first[offset : offset + length]) == 43
    assert backup.fetch(chosen) == first
    (scratch / "snapshot.db").write_bytes(backup.s3.read(chosen.key))
    (scratch / "snapshot.part").write_bytes(first * 2)
    assert backup.fetch(chosen) == first


def test_fetch_refuses_a_history_other_than_the_verified_one(backup: Backup) -> None:
    backup.timeline()
    chosen = backup.choose(to_revision=43)
    backup.timeline(bases=(), keys=2)
    with pytest.raises(Failure, match="ChainBroken"):
        backup.fetch(chosen)
    backup.timeline(bases=())
    with pytest.raises(Failure, match="changed since it was verified"):
        backup.fetch(msgspec.structs.replace(chosen, replay=msgspec.structs.replace(chosen.replay, digest=1)))
    assert not (backup.folder / "restore-r" / "real").exists()


def test_free_space_includes_the_replay(backup: Backup, monkeypatch: pytest.MonkeyPatch) -> None:
    backup.timeline(bases=(10,), keys=100)
    chosen = backup.choose(to_latest=True)
    assert chosen.size < len(backup.fetch(chosen)) <= (chosen.size + chosen.replay.size) * 1.1
    monkeypatch.setattr(shutil, "disk_usage", lambda _: SimpleNamespace(free=2 * chosen.size + WAL_BYTES))
    with pytest.raises(Failure, match="VolumeTooSmall"):
        backup.fetch(chosen)


def test_drill_compares_every_key_with_the_stream(backup: Backup) -> None:
    backup.timeline(keys=KEYS_PER_LISTING // 40)
    etcd = Etcd(backup.folder)
    backup.drill()
    restore_snapshot(backup.folder / "snapshot.db", etcd)
    with running(etcd):
        assert compare(backup.folder, etcd.port).revision == 50
        backup.timeline("2-b", keys=KEYS_PER_LISTING // 40, start=100)
        (other := backup.folder / "other").mkdir()
        backup.run("drill", prefix=backup.prefix, to_latest=True, folder=other)
        etcd.ctl("user", "add", "root:secret")
        etcd.ctl("user", "grant-role", "root", "root")
        etcd.ctl("auth", "enable")
        for folder in (backup.folder, other):
            (folder / "root-password").write_text("secret")
        assert compare(backup.folder, etcd.port).revision == 50
        with pytest.raises(Failure, match=r"DrillDiffers: .*restored keys differ"):
            compare(other, etcd.port)


def test_drill_passes_although_a_restored_lease_has_expired(backup: Backup) -> None:
    backup.timeline(lease_ttl=1)
    etcd = Etcd(backup.folder)
    backup.drill()
    restore_snapshot(backup.folder / "snapshot.db", etcd)
    with running(etcd) as client:
        local = LocalEtcd(etcd.port)
        eventually(local.has_revoked_leases)
        assert not client.keys()
        assert compare(backup.folder, etcd.port).revision == 50


def test_listing_has_the_windows_and_previews_a_target(backup: Backup) -> None:
    backup.timeline()
    backup.s3.delete(backup.segments[25])
    listing = from_log(backup.program("list-snapshots")[2])
    assert [(w.timeline, w.first_revision, w.last_revision) for w in listing.windows] == [
        ("1-a", 30, 50),
        ("1-a", 10, 20),
    ]
    assert [snapshot.revision for snapshot in listing.snapshots] == [30, 10]
    preview = from_log(backup.program("list-snapshots", f"--to-time={at(17.5)}")[2])
    assert ([s.revision for s in preview.snapshots], preview.target.revision) == ([10], 17)
    assert backup.program("list-snapshots", "--to-revision=9")[1]["reason"] == "TargetNotRecoverable"
    assert not any(key.endswith(HOLD_SUFFIX) for key in backup.s3.files() if key.startswith(f"{backup.prefix}/"))
