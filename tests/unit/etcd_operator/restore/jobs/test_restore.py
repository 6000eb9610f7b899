"""The restore Job: selecting a snapshot, and changing a volume with an interruption at every step."""

from __future__ import annotations

import hashlib
import itertools
import shutil
from contextlib import suppress
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import msgspec
import pytest

from common.features.backups.formats.manifest import Manifest, Owner
from common.features.backups.formats.result import decode_result
from common.features.backups.programs.catalog import Catalog
from common.storage.failure import Failure
from common.storage.transfer.storage import StoredObject
from etcd_operator.restore.jobs import volume as restore_volume
from etcd_operator.restore.jobs.fetch import WAL_BYTES, empty_snapshot, ensure_free_space, needs_restore
from etcd_operator.restore.jobs.restore import parser
from etcd_operator.restore.jobs.select import SnapshotQuery, newest_matching, version_conflict
from etcd_operator.restore.jobs.volume import SPARE_BYTES, MemberDataDir, back_up_data, mark_rebuilt, remove_old_data
from etcd_operator.restore.observation import resolve_source
from etcd_operator.restore.result import (
    RESTORE_NOT_PENDING,
    SNAPSHOT_TOO_NEW,
    SNAPSHOT_TOO_OLD,
    VOLUME_TOO_SMALL,
    RestoreResult,
    SelectedSnapshot,
)


def taken(hour: int, revision: int) -> Manifest:
    time = f"2026-11-25T{hour:02}:00:00Z"
    return Manifest(key=f"p/{hour}.db", time=time, size=1, sha256="", owner=Owner(uid="u"), revision=revision)


DAY = (taken(3, 30), taken(1, 10), taken(2, 20))


@pytest.mark.parametrize(
    ("wanted", "key"),
    [
        (SnapshotQuery(), "p/3.db"),
        (SnapshotQuery(before=taken(3, 0).taken), "p/2.db"),
        (SnapshotQuery(before_revision=20), "p/2.db"),
        (SnapshotQuery(before_revision=19), "p/1.db"),
        (SnapshotQuery(before_revision=9), None),
    ],
)
def test_newest_matching_snapshot_is_selected(wanted: SnapshotQuery, key: str | None) -> None:
    found = newest_matching(DAY, wanted)
    assert (found.key if found is not None else None) == key


class Shared:
    """A fake Bucket that lists two clusters, one under the other's prefix."""

    def __init__(self, *manifests: Manifest) -> None:
        self.files = {f"{m.key}{end}": m for m in manifests for end in ("", ".json")}

    def list_(self, prefix: str) -> list[StoredObject]:
        return [StoredObject(key, 1, m.taken) for key, m in self.files.items() if key.startswith(prefix)]

    def read(self, key: str) -> bytes:
        return msgspec.json.encode(self.files[key])


def test_deeper_keys_belong_to_another_cluster() -> None:
    """`production` and `production/staging` are two prefixes: one cluster's data must not go into the other."""
    ours, theirs = (msgspec.structs.replace(taken(h, 1), key=key) for h, key in ((1, "p/1.db"), (2, "p/other/2.db")))
    bucket: Any = Shared(ours, theirs)
    assert list(Catalog.directly_under(bucket, "p").good()) == [ours]
    assert list(Catalog.directly_under(bucket, "p/other").good()) == [theirs]


@pytest.mark.parametrize(
    ("taken_from", "wanted", "why"),
    [
        ("3.6.8", "3.6.16", None), ("3.5.35", "3.6.16", None), ("", "3.6.16", None),
        ("3.7.3", "3.6.16", SNAPSHOT_TOO_NEW), ("3.6.16", "3.5.35", SNAPSHOT_TOO_NEW),
        ("3.5.35", "3.7.3", SNAPSHOT_TOO_OLD),
    ],
)  # fmt: skip
def test_a_snapshot_goes_into_its_own_minor_or_the_next(taken_from: str, wanted: str, why: str | None) -> None:
    found = version_conflict(taken_from, wanted)
    assert (found[0] if found else None) == why


def member(folder: Path, old: str | None = "old") -> MemberDataDir:
    """Return a member's volume with a snapshot restored into the scratch directory."""
    if old is not None and not (folder / "data").exists() and not (folder / "before-r").exists():
        (folder / "data").mkdir(parents=True)
        (folder / "data" / "content").write_text(old)
    return attempt(folder)


def attempt(folder: Path) -> MemberDataDir:
    """Do what fetch and etcdutl do at each pod start."""
    volume = MemberDataDir(folder, "r")
    volume.begin()
    if not volume.done:
        volume.real.touch()
    volume.snapshot.write_text("snapshot")
    volume.restored.mkdir()
    (volume.restored / "content").write_text("restored")
    return volume


def content(folder: Path) -> str:
    return (folder / "content").read_text()


class Killed(BaseException):
    """Simulates a killed pod."""


def kill_at(monkeypatch: pytest.MonkeyPatch, number: int) -> None:
    """Raise Killed before the n-th change to the file system."""
    counter = itertools.count()

    def cut(change: Any) -> Any:
        def changed(*arguments: Any, **named: Any) -> Any:
            if next(counter) == number:
                raise Killed
            return change(*arguments, **named)

        return changed

    for name in ("rename", "mkdir", "touch"):
        monkeypatch.setattr(Path, name, cut(getattr(Path, name)))
    monkeypatch.setattr(restore_volume, "remove_path", cut(restore_volume.remove_path))
    monkeypatch.setattr(restore_volume, "fsync_path", cut(restore_volume.fsync_path))


@pytest.mark.parametrize("old", ["old", None])
@pytest.mark.parametrize("number", range(12))
def test_restore_completes_after_an_interruption_at_any_step(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, number: int, old: str | None
) -> None:
    volume = member(tmp_path, old)
    with monkeypatch.context() as patched:
        kill_at(patched, number)
        try:
            volume.swap()
            volume.end()
        except Killed:
            pass
    kept = tmp_path / ("before-r" if (tmp_path / "before-r").exists() else "data")
    assert old is None or content(kept) == "old"  # never without the old data
    again = attempt(tmp_path)
    again.swap()
    again.end()
    assert content(tmp_path / "data") == "restored"
    assert old is None or content(tmp_path / "before-r") == "old"
    assert not (tmp_path / "restore-r").exists()


def test_twelve_interruptions_cover_every_step(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    volume = member(tmp_path)
    with monkeypatch.context() as patched:
        kill_at(patched, 12)
        volume.swap()
        volume.end()


def test_a_volume_is_never_restored_twice(tmp_path: Path) -> None:
    member(tmp_path).swap()
    (tmp_path / "data" / "content").write_text("written since")
    again = attempt(tmp_path)
    again.swap()
    again.end()
    assert content(tmp_path / "data") == "written since"


def test_volume_is_not_restored_twice_after_a_second_download(tmp_path: Path) -> None:
    member(tmp_path).swap()
    (tmp_path / "data" / "content").write_text("written since")
    again = attempt(tmp_path)
    again.real.touch()
    again.swap()
    assert content(tmp_path / "data") == "written since"


def test_a_placeholder_replaces_nothing(tmp_path: Path) -> None:
    volume = member(tmp_path)
    volume.real.unlink()
    volume.swap()
    assert content(tmp_path / "data") == "old"


@pytest.mark.parametrize(("pending", "wanted"), [("r db-0 db-1", True), ("r db-1", False), ("r", False)])
def test_only_pods_on_the_list_are_restored(tmp_path: Path, pending: str, wanted: bool) -> None:
    assert needs_restore(MemberDataDir(tmp_path, "r"), "r", "db-0", pending) == wanted


@pytest.mark.parametrize("pending", ["", "other db-0"])
def test_record_without_the_restore_blocks_the_pod(tmp_path: Path, pending: str) -> None:
    with pytest.raises(Failure) as failed:
        needs_restore(MemberDataDir(tmp_path, "r"), "r", "db-0", pending)
    assert failed.value.reason == RESTORE_NOT_PENDING


def test_cleanup_keeps_the_data_and_the_marker(tmp_path: Path) -> None:
    volume = member(tmp_path)
    volume.swap()
    assert remove_old_data(tmp_path) == ["before-r", "restore-r"]
    assert sorted(p.name for p in tmp_path.iterdir()) == ["data", "restored-r"]


def survivor(folder: Path) -> MemberDataDir:
    """Return the only remaining volume of a cluster."""
    (folder / "data" / "member").mkdir(parents=True)
    (folder / "data" / "member" / "db").write_text("all that is left")
    return MemberDataDir(folder, "r")


def forced(folder: Path) -> None:
    """Simulate the damage that --force-new-cluster can do."""
    (folder / "data" / "member" / "db").write_text("it never starts again")


@pytest.mark.parametrize("number", range(10))
def test_each_rebuild_attempt_starts_from_the_same_data(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, number: int
) -> None:
    assert back_up_data(survivor(tmp_path))
    forced(tmp_path)
    with monkeypatch.context() as patched:
        kill_at(patched, number)
        with suppress(Killed):
            back_up_data(MemberDataDir(tmp_path, "r"))
    assert back_up_data(MemberDataDir(tmp_path, "r"))
    assert (tmp_path / "data" / "member" / "db").read_text() == "all that is left"
    assert remove_old_data(tmp_path) == ["before-r"]


@pytest.mark.parametrize("number", range(10))
def test_partial_copy_is_discarded(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, number: int) -> None:
    volume = survivor(tmp_path)
    with monkeypatch.context() as patched:
        kill_at(patched, number)
        with suppress(Killed):
            back_up_data(volume)
    for folder in (tmp_path / "data", tmp_path / "before-r"):
        assert not folder.exists() or (folder / "member" / "db").read_text() == "all that is left"
    assert back_up_data(MemberDataDir(tmp_path, "r"))


def test_late_job_does_not_overwrite_newer_writes(tmp_path: Path) -> None:
    volume = survivor(tmp_path)
    assert back_up_data(volume)
    mark_rebuilt(volume)
    (tmp_path / "data" / "member" / "db").write_text("written since")
    assert back_up_data(MemberDataDir(tmp_path, "r"))
    assert (tmp_path / "data" / "member" / "db").read_text() == "written since"


def test_rebuild_continues_if_the_data_cannot_be_copied(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    def unreadable(source: str, target: str) -> None:
        raise OSError(5, "Input/output error", source)

    monkeypatch.setattr(shutil, "copy2", unreadable)
    assert not back_up_data(survivor(tmp_path))
    assert [path.name for path in tmp_path.iterdir()] == ["data"]


def test_rebuild_continues_without_space_for_a_copy(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(shutil, "disk_usage", lambda folder: SimpleNamespace(free=SPARE_BYTES + 15))
    volume = survivor(tmp_path)
    volume.restored.mkdir(parents=True)  # an earlier attempt found out too late
    assert not back_up_data(volume)
    assert [path.name for path in tmp_path.iterdir()] == ["data"]


def test_second_restore_frees_the_old_data_of_the_first(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """All members have stopped by then, and could never start on a volume that cannot be expanded."""
    member(tmp_path).swap()
    again = MemberDataDir(tmp_path, "again")
    again.before.mkdir()

    def usage(folder: Path) -> SimpleNamespace:
        return SimpleNamespace(free=0 if (folder / "before-r").exists() else WAL_BYTES + 20)

    monkeypatch.setattr(shutil, "disk_usage", usage)
    ensure_free_space(again, WAL_BYTES + 20)
    assert again.before.exists()
    with pytest.raises(Failure) as failed:
        ensure_free_space(again, WAL_BYTES + 21)
    assert failed.value.reason == VOLUME_TOO_SMALL


def test_placeholder_is_a_valid_snapshot() -> None:
    file = empty_snapshot()
    assert hashlib.sha256(file[:-32]).digest() == file[-32:]


def test_result_round_trips_through_a_termination_message() -> None:
    result = RestoreResult(chosen=SelectedSnapshot(bucket="b", key="k", size=1, sha256="s", revision=2), revision=3)
    assert decode_result(msgspec.json.encode(result).decode(), RestoreResult) == result
    assert decode_result("Killed", RestoreResult) is None


def test_every_command_has_a_parser() -> None:
    options = parser().parse_args(["swap", "--folder=/v", "--id=r"])
    assert options.id == "r"


def test_source_requires_a_destination() -> None:
    from etcd_operator.api.v1 import RestoreFrom

    assert "snapshot location is unknown" in str(resolve_source(RestoreFrom(), "ns/db", [], {}))
    assert "EtcdSnapshot gone does not exist" in str(resolve_source(RestoreFrom(snapshot_name="gone"), "ns/db", [], {}))


def test_legacy_cluster_starts_from_the_backups_of_another() -> None:
    from common.resources.decode import decode
    from etcd_operator.api import coreos_v1beta1
    from etcd_operator.api.hub import hub_of

    backup = {"storageType": "S3", "s3": {"s3Bucket": "backups", "awsSecret": "aws", "prefix": "p"}}
    restore = {"backupClusterName": "old", "storageType": "S3"}
    manifest = {
        "metadata": {"name": "db", "namespace": "ns"},
        "spec": {"size": 3, "backup": backup, "restore": restore},
    }
    asked = hub_of(decode(coreos_v1beta1.KIND, manifest)).spec.restore_from
    assert asked is not None and asked.destination is not None
    assert (asked.destination.bucket, asked.destination.prefix) == ("backups", "p/v1/ns/old")
    manifest["spec"] = {"size": 3, "restore": {"backupClusterName": "old"}}
    hub = hub_of(decode(coreos_v1beta1.KIND, manifest))
    assert hub.spec.restore_from is None
    assert "PersistentVolume" in hub.not_acted_on[0]
