"""Restoring a member's volume as its init containers do, with the real programs and etcdutl, killed at any point."""

from __future__ import annotations

import json
import os
import random
import subprocess
import sys
import time
from pathlib import Path
from typing import Any

import msgspec
import pytest

from common.features.backups.programs.holds import HOLD_SECONDS, HOLD_SUFFIX
from common.storage.failure import Failure
from etcd_operator.restore.jobs.verify import LocalEtcd, verify_revision, verify_single_member
from etcd_operator.restore.result import SelectedSnapshot
from tests.integration.snapshot.conftest import ROOT, Snapshots
from tests.support.etcd.history import RandomHistory, running
from tests.support.ports import free_port
from tests.support.s3_fixtures import versitygw_only
from tests.support.servers import Etcd
from tests.support.versions import PREVIOUS_ETCD_VERSION
from tests.support.waiting import eventually

ID = "abc"
POD = "db-0"


class Volume:
    """A member's volume and the containers of its pod, in order."""

    def __init__(self, folder: Path, snapshots: Snapshots, etcd: Etcd, chosen: dict[str, Any]) -> None:
        self.folder = folder / "volume"
        self.folder.mkdir(exist_ok=True)
        self._message = folder / "restore-termination-log"
        self._s3 = snapshots.s3
        self._etcd = etcd
        self._chosen = chosen

    def containers(self, pending: str = f"{ID} {POD}") -> list[list[str]]:
        volume = [f"--folder={self.folder}", f"--id={ID}", f"--termination-log={self._message}"]
        chosen = [f"--{name}={self._chosen[name]}" for name in ("key", "size", "sha256")]
        program = [sys.executable, "-m", "etcd_operator", "restore"]
        scratch = self.folder / f"restore-{ID}"
        return [
            [*program, "fetch", *bucket(self._s3), *chosen, *volume, f"--pod={POD}", f"--pending={pending}"],
            [
                str(self._etcd.etcdutl),
                "snapshot",
                "restore",
                str(scratch / "snapshot.db"),
                f"--data-dir={scratch}/data",
            ],
            [*program, "swap", *volume],
        ]

    def start(self, pending: str = f"{ID} {POD}") -> bool:
        """Run all containers. Return False if one fails."""
        return all(subprocess.run(c, cwd=ROOT, capture_output=True).returncode == 0 for c in self.containers(pending))

    def start_and_kill(self, after: float) -> None:
        """Simulate a power loss after this many seconds."""
        until = time.monotonic() + after
        for words in self.containers():
            process = subprocess.Popen(words, cwd=ROOT, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
            try:
                process.wait(max(0.01, until - time.monotonic()))
            except subprocess.TimeoutExpired:
                process.kill()
                process.wait()
                return

    def keys(self, name: str) -> int:
        """Return the number of keys that etcd finds in a data directory of the volume."""
        url, peer = (f"http://127.0.0.1:{free_port()}" for _ in range(2))
        words = [
            str(self._etcd.etcdutl.with_name("server")), f"--data-dir={self.folder / name}",
            f"--listen-client-urls={url}", f"--advertise-client-urls={url}", f"--listen-peer-urls={peer}",
        ]  # fmt: skip
        process = subprocess.Popen(words, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        ctl = [
            str(self._etcd.etcdutl.with_name("etcdctl")),
            f"--endpoints={url}",
            "get",
            "--prefix",
            "",
            "--count-only",
        ]
        try:
            ctl += ["--write-out=fields", "--command-timeout=20s"]
            result = subprocess.run(ctl, check=True, capture_output=True, timeout=60).stdout.decode()
        finally:
            process.kill()
            process.wait()
        return int(next(line for line in result.splitlines() if line.startswith('"Count"')).split(":")[1])


def bucket(s3: Any) -> list[str]:
    return [f"--bucket={s3.bucket}", f"--s3-endpoint={s3.url}", "--path-style", f"--credentials={s3.keys}"]


def choose(snapshots: Snapshots, folder: Path, *words: str) -> dict[str, Any]:
    message = folder / "choose-termination-log"
    program = [sys.executable, "-m", "etcd_operator", "restore", "choose", *bucket(snapshots.s3)]
    command = [*program, f"--termination-log={message}", "--etcd-version=3.6.16", *words]
    code = subprocess.run(command, cwd=ROOT, capture_output=True).returncode
    return {**json.loads(message.read_text()), "exit": code}


@pytest.fixture
def volume(snapshots: Snapshots, etcd: Etcd, tmp_path: Path) -> Volume:
    """A volume with five old keys, and a snapshot with forty keys in the bucket."""
    etcd.fill(5, 10)
    folder = tmp_path / "volume"
    folder.mkdir()
    etcd.stop()
    (tmp_path / "data").rename(folder / "data")
    etcd.start()
    etcd.fill(40)
    assert snapshots.take()["exit"] == 0
    chosen = choose(snapshots, tmp_path, "--prefix=default/db")
    assert chosen["exit"] == 0
    return Volume(tmp_path, snapshots, etcd, chosen["chosen"])


def test_a_volume_is_restored_once_and_the_old_data_kept(volume: Volume) -> None:
    assert volume.start()
    assert volume.keys("data") == 40
    assert volume.keys(f"before-{ID}") == 5
    written = volume.folder / "data" / "written-since"
    written.touch()
    assert volume.start()  # the pod starts again
    assert written.exists()
    assert not (volume.folder / f"restore-{ID}").exists()


@versitygw_only
def test_power_cuts_at_random_lose_nothing(volume: Volume) -> None:
    chance = random.Random(5)
    for _ in range(6):
        volume.start_and_kill(chance.uniform(0.0, 2.5))
        assert (volume.folder / "data").exists() or (volume.folder / f"before-{ID}").exists()
    assert volume.start()
    assert volume.keys("data") == 40
    assert volume.keys(f"before-{ID}") == 5


@pytest.mark.parametrize("pending", [ID, f"{ID} db-1"])
@versitygw_only
def test_a_pod_that_is_not_to_be_restored_keeps_its_data(volume: Volume, pending: str) -> None:
    assert volume.start(pending)
    assert volume.keys("data") == 5


@versitygw_only
def test_pod_with_a_stale_restore_record_waits(volume: Volume) -> None:
    assert not volume.start("")
    assert not volume.start("another db-0")
    assert volume.keys("data") == 5


def test_object_that_changed_after_selection_is_rejected(volume: Volume, snapshots: Snapshots, tmp_path: Path) -> None:
    key = volume._chosen["key"]
    body = bytearray(snapshots.s3.read(key))
    body[len(body) // 2] ^= 1
    snapshots.s3.write(key, bytes(body))
    assert not volume.start()
    assert volume.keys("data") == 5
    assert choose(snapshots, tmp_path, "--prefix=default/db")["reason"] == "ChecksumMismatch"


@versitygw_only
def test_retention_keeps_a_snapshot_that_is_being_restored(
    volume: Volume, snapshots: Snapshots, tmp_path: Path
) -> None:
    """All members may have stopped for the restore, and no other snapshot has the same data."""
    chosen = volume._chosen["key"]
    for kept in (True, False):
        time.sleep(1)  # keys have a resolution of one second
        assert snapshots.take(keep=1)["exit"] == 0
        assert snapshots.s3.path(chosen).exists() is kept
        if kept:
            long_ago = time.time() - HOLD_SECONDS
            os.utime(snapshots.s3.path(chosen + HOLD_SUFFIX), (long_ago, long_ago))
    assert not snapshots.s3.path(chosen + HOLD_SUFFIX).exists()


@versitygw_only
def test_restore_works_with_read_only_credentials(snapshots: Snapshots, tmp_path: Path) -> None:
    key = snapshots.take()["taken"][0]
    snapshots.s3.stop()
    snapshots.s3.may_only_read()
    snapshots.s3.start()
    assert choose(snapshots, tmp_path, f"--key={key}")["exit"] == 0
    assert not snapshots.s3.path(key + HOLD_SUFFIX).exists()


def test_unrestorable_snapshot_is_rejected_with_a_reason(volume: Volume, snapshots: Snapshots, tmp_path: Path) -> None:
    reported = [
        choose(snapshots, tmp_path, *words)["reason"]
        for words in (
            ["--prefix=nobody/here"], ["--key=no/such"], ["--prefix=default/db", "--before-revision=2"],
            ["--prefix=default/db", f"--etcd-version={PREVIOUS_ETCD_VERSION}"],
        )
    ]  # fmt: skip
    assert reported == ["SnapshotMissing", "ObjectMissing", "SnapshotMissing", "SnapshotTooNew"]
    snapshots.s3.write("alien", b"no database" * 1000)
    assert choose(snapshots, tmp_path, "--key=alien")["reason"] in ("ChecksumMismatch", "NotAnEtcdSnapshot")


def test_etcd_with_authentication_is_checked_without_credentials(etcd: Etcd) -> None:
    """Users and roles are part of the data, and a rebuild does not know the root password."""
    etcd.fill(3, 10)
    etcd.ctl("user", "add", "root:secret")
    etcd.ctl("user", "grant-role", "root", "root")
    member = json.loads(etcd.ctl("member", "list", "--write-out=json"))["members"][0]["ID"]
    etcd.ctl("auth", "enable")
    beside = LocalEtcd(etcd.port, timeout=3.0)
    assert verify_single_member(beside, member) == 4
    chosen = SelectedSnapshot(bucket="b", key="k", size=1, sha256="", revision=4, hash_kv=1)
    assert verify_revision(beside, chosen) == 4
    with pytest.raises(Failure):
        verify_revision(beside, msgspec.structs.replace(chosen, revision=5))


def test_drill_accepts_a_later_revision_only_after_a_lease_has_expired(tmp_path: Path) -> None:
    """Nothing keeps the restored leases alive until the comparison starts."""
    etcd = Etcd(tmp_path)
    chosen = SelectedSnapshot(bucket="b", key="k", size=1, sha256="", revision=1)
    with running(etcd) as client:
        beside = LocalEtcd(etcd.port)
        client.put(b"unexplained")
        with pytest.raises(Failure, match="restored revision 2, expected 1"):
            verify_revision(beside, chosen)
        restored = RandomHistory(client, seed=0).expire_lease() - 1
        eventually(beside.has_revoked_leases)
        assert verify_revision(beside, msgspec.structs.replace(chosen, revision=restored)) == restored
