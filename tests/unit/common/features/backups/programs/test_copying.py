"""Scheduled copies of snapshots that are one object each."""

import hashlib
import json
import os
import threading
from functools import partial

import pytest

from common.features.backups.coverage import Coverage, Part
from common.features.backups.formats.listing import newest_first
from common.features.backups.formats.manifest import Manifest, Owner
from common.features.backups.lineage.model import Ancestry, Fork
from common.features.backups.lineage.store import OWNER_MARKER, claim_prefix, read_branches, read_owner
from common.features.backups.programs.backups_program import BackupFormat, run_backups_program
from common.features.backups.programs.catalog import index_objects, write_manifest
from common.features.backups.programs.copy_marker import CopyMarker
from common.features.backups.programs.holds import hold_snapshot
from common.features.backups.programs.list_program import ListRequest, described_snapshots
from common.features.backups.programs.verification import check_snapshots
from common.storage.failure import Failure
from common.storage.transfer.storage import StoredObject
from tests.support.copies import Copy, flip_byte


def listed(storage, request):
    return newest_first(described_snapshots(storage, index_objects(storage.list_(request.prefix)), request.prefix))


@pytest.fixture
def copy(tmp_path, monkeypatch):
    return Copy(partial(run_backups_program, "test", BackupFormat(listed)), tmp_path, monkeypatch)


def day(number):
    return f"2026-01-{number:02}T00:00:00Z"


def take(copy, *days, uid="1", ancestry=None, schedule="daily", **fields):
    owner = Owner(uid=uid, namespace="default", name="db")
    claim_prefix(copy.source, "p", owner, ancestry=ancestry)
    for number in days:
        copy.source.write(key := f"p/{number}.db", b"data")
        fields |= {"size": 4, "sha256": hashlib.sha256(b"data").hexdigest(), "schedule": schedule}
        write_manifest(copy.source, Manifest(key=key, time=day(number), owner=owner, **fields))


def days(copy):
    snapshots = listed(copy.target, ListRequest(place=None, prefix="q"))
    assert {check.result for check in check_snapshots(copy.target, snapshots)} <= {"OK"}
    return sorted(int(snapshot.name.removesuffix(".db")) for snapshot in snapshots)


def data_read(copy):
    return [key for key in copy.used("stream", "read") if key.endswith(".db")]


def test_the_newest_is_complete_first_and_the_others_follow_in_parallel(copy):
    take(copy, 1, 2, 3)
    together = threading.Barrier(2, timeout=60)
    copy.before = lambda method, key: method == "upload" and key in ("q/1.db", "q/2.db") and together.wait()
    assert copy.run() == {"newest": day(3)}
    assert copy.used("upload", "write", containing=".db")[:2] == ["q/3.db", "q/3.db.json"]


def test_a_rerun_reads_only_what_is_new(copy):
    take(copy, 1, 2)
    copy.run()
    assert (copy.run(), data_read(copy), copy.used("write", "upload")) == ({"newest": day(2)}, [], [])
    take(copy, 3)
    assert (copy.run(), data_read(copy)) == ({"newest": day(3)}, ["p/3.db", "q/3.db"])


def test_what_an_interrupted_run_left_is_verified_and_then_copied_again(copy):
    take(copy, 1)
    assert copy.run_failing(lambda *call: call == ("stream", "q/1.db"))["reason"] == "StorageError"
    flip_byte(copy.target, "q/1.db")
    assert (copy.run()["reason"], days(copy)) == ("CopyIncomplete", [])
    assert (copy.run(), days(copy)) == ({"newest": day(1)}, [1])


def test_the_copy_of_an_earlier_release_is_verified_until_it_passes(copy):
    take(copy, 1)
    copy.run()
    copy.target.write("q/.copy.json", json.dumps({"source": f"{copy.source.name}/p"}).encode())
    flip_byte(copy.target, "q/1.db")
    assert [copy.run()["reason"], copy.run()["reason"]] == ["CopyIncomplete"] * 2
    flip_byte(copy.target, "q/1.db")
    assert (copy.run(), data_read(copy)) == ({"newest": day(1)}, ["q/1.db"])
    assert (copy.run(), data_read(copy)) == ({"newest": day(1)}, [])


@pytest.mark.parametrize("limit", [{"keep": 2}, {"max_age": 86400}])
def test_retention_is_per_schedule_and_what_it_expired_is_not_copied_again(copy, limit):
    take(copy, 1, schedule="")
    take(copy, 2, schedule="weekly")
    take(copy, 3, 4, 5)
    copy.run(**limit)
    assert "p/3.db" not in data_read(copy)
    take(copy, 6)
    copy.run(**limit)
    copy.run(**limit)
    assert (data_read(copy), days(copy)) == ([], [1, 2, 5, 6])


def test_an_emptied_source_is_reported_and_deletes_nothing(copy):
    assert copy.run() == {}
    take(copy, 1, 2)
    copy.run()
    copy.empty_source()
    assert (copy.run(keep=1)["reason"], days(copy)) == ("SnapshotMissing", [1, 2])
    take(copy, 3, uid="started-empty")
    assert (copy.run(keep=1)["reason"], days(copy)) == ("PrefixTaken", [1, 2])


def test_damaged_snapshots_displace_no_good_one(copy):
    take(copy, 1)
    copy.run(keep=2)
    take(copy, 2, 3, 4)
    flip_byte(copy.source, "p/3.db")
    flip_byte(copy.source, "p/4.db")
    assert (copy.run(keep=2)["reason"], days(copy)) == ("CopyIncomplete", [1, 2])


def test_a_cluster_that_was_recovered_from_the_copy_continues_it_and_spares_its_predecessor(copy):
    take(copy, 1, 2)
    copy.run()
    copy.empty_source()
    take(copy, 4, 5, uid="2", ancestry=Ancestry(forks=(Fork(("1",), day(2)),), time=day(3)))
    assert (copy.run(keep=1), days(copy)) == ({"newest": day(5)}, [1, 2, 5])
    assert read_branches(copy.target, "q") == read_branches(copy.source, "p") != []


def test_a_recovery_test_that_took_over_the_copy_does_not_block_that_of_the_original(copy):
    take(copy, 1)
    copy.run()
    original = {stored.key: copy.source.read(stored.key) for stored in copy.source.scan("")}
    copy.empty_source()
    take(copy, 3, uid="2", ancestry=Ancestry(forks=(Fork(("1",), day(1)),), time=day(2), remote_parent=True))
    copy.run()
    assert read_owner(copy.target, f"q/{OWNER_MARKER}").uid == "2"
    copy.empty_source()
    for key, data in original.items():
        copy.source.write(key, data)
    take(copy, 4)
    assert (copy.run(), days(copy)) == ({"newest": day(4)}, [1, 3, 4])


def test_a_snapshot_with_data_that_no_newer_one_has_stays_until_it_is_released(copy):
    take(copy, 1, coverage=Coverage(parts=(Part("a"), Part("b"))))
    take(copy, 2, 3, coverage=Coverage(parts=(Part("a"),)))
    copy.run(keep=1)
    assert days(copy) == [1, 3]
    copy.run(keep=1, released_until=day(1))
    assert days(copy) == [3]


@pytest.mark.parametrize("reason", ["ObjectLocked", "AccessDenied"])
def test_retention_spares_a_held_snapshot_and_reports_one_that_it_cannot_delete(copy, reason):
    take(copy, 1, 2, 3)
    copy.run()
    hold_snapshot(copy.target, "q/1.db")
    assert copy.run_failing(lambda method, _: method == "delete", reason, keep=1)["warning"].startswith(reason)
    assert (copy.run(keep=1), days(copy)) == ({"newest": day(3)}, [1, 3])


def test_a_lower_retention_makes_room_in_a_full_copy(copy):
    take(copy, 1, 2)
    copy.run()
    take(copy, 3)
    result = copy.run_failing(lambda *call: call == ("upload", "q/3.db"), "StorageFull", keep=1)
    assert (result["reason"], days(copy)) == ("StorageFull", [2])


def test_an_archived_snapshot_affects_only_itself(copy):
    take(copy, 1, 2, 3)
    result = copy.run_failing(lambda *call: call == ("stream", "p/2.db"), "ObjectArchived")
    assert (result["warning"].startswith("ChecksSkipped: 2.db"), days(copy)) == (True, [1, 3])


def test_the_command_does_not_write_to_a_scheduled_copy(copy):
    take(copy, 1)
    copy.run()
    assert copy.run(scheduled=False)["reason"] == "PrefixTaken"


def test_a_folder_marker_does_not_take_the_prefix(copy, monkeypatch):
    scan = copy.target.scan
    monkeypatch.setattr(copy.target, "scan", lambda at: [StoredObject(at, 0, 0)] if at == "q/" else scan(at))
    CopyMarker(copy.target, "q", "source").claim()
    assert copy.target.size("q/.copy.json")


def test_checkpoints_advance_where_nothing_can_be_overwritten(copy):
    def immutable(method, key):
        if method == "write" and copy.target.size(key) is not None:
            raise Failure("ObjectLocked", key)

    copy.before = immutable
    for number in range(12):
        CopyMarker(copy.target, "q", "source").set_checkpoint("name", number)
    assert CopyMarker(copy.target, "q", "source").checkpoint("name") == (11,)


def test_retention_deletes_what_killed_runs_have_left(copy):
    take(copy, 1, 2)
    copy.run()
    copy.run_failing(lambda *call: call == ("delete", "q/1.db.json"), keep=1)
    abandoned = "q/20260101T000000Z-daily.db"
    running = "q/20260102T000000Z-daily.db"
    foreign = "q/notes.db"
    for key in (abandoned, running, foreign):
        copy.target.write(key, b"data")
    for key in (abandoned, foreign):
        os.utime(copy.folder / "target" / key, (0, 0))
    copy.run(keep=1)
    assert copy.used("delete") == [abandoned, "q/1.db.json"]


def test_archived_records_do_not_stop_the_copy(copy):
    def overwrites(method, key):
        return method == "write" and copy.target.size(key) is not None

    take(copy, 1)
    copy.run(scheduled=False)
    take(copy, 2)
    owner = json.loads(copy.source.read("p/.owner.json"))
    copy.source.write("p/.owner.json", json.dumps(owner | {"uid": "2", "predecessors": ["1"]}).encode())
    assert copy.run_failing(overwrites, "ObjectArchived") == {"newest": day(2)}


def test_a_snapshot_from_the_future_does_not_expire_the_others(copy):
    take(copy, 1, 2)
    copy.run()
    take(copy, 3, 4)
    manifest = copy.source.read("p/3.db.json")
    copy.source.write("p/3.db.json", manifest.replace(b"2026-", b"2226-"))
    copy.run(max_age=100 * 365 * 86400)
    assert days(copy) == [1, 2, 3, 4]
