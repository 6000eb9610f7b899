"""What a restore selects, protects and reports, on the volume backend."""

import json
import shutil
import time
from contextlib import suppress
from dataclasses import replace
from itertools import count

import pytest

from common.replicated.job_context import OPTIONS_VARIABLE
from tests.support.sample_application import CACHE, load
from tests.unit.common.replicated.test_jobs import run as run

SCHEDULED = ("snapshot", "--host=db", "--schedule=often", "--keep=1")
GIBIBYTE = 1 << 30


@pytest.fixture(autouse=True)
def advancing_clock(monkeypatch):
    monkeypatch.setattr(time, "time", count(time.time()).__next__)


def test_retention_spares_the_snapshot_that_is_being_restored(run):
    def load_slowly(chunks, directory):
        run(*SCHEDULED)
        load(chunks, directory)

    _, first = run(*SCHEDULED)
    _, restored = run("restore", "--owner-uid=2", backups=replace(CACHE.backups, load=load_slowly))
    assert restored.get("taken") == first["taken"]


@pytest.mark.parametrize("has_data", [True, False])
def test_a_successor_expires_nothing_of_its_predecessor_and_hides_it_only_with_its_data(
    run, tmp_path, monkeypatch, has_data
):
    _, first = run(*SCHEDULED)
    _, restored = run("restore", "--owner-uid=2")
    (tmp_path / "backups" / f"{first['taken']['key']}.held").unlink()
    with monkeypatch.context() as patch:
        if has_data:
            patch.setenv(OPTIONS_VARIABLE, json.dumps([f"--ancestry={restored['ancestry']}", "--unknown=1"]))
        _, second = run(*SCHEDULED, "--owner-uid=2")
    assert (tmp_path / "backups" / first["taken"]["key"]).exists()
    shutil.rmtree(tmp_path / "volume/current")
    _, again = run("restore", "--owner-uid=3")
    assert again["taken"] == second["taken"]
    assert ("branch 1 " in again.get("warning", "")) is not has_data


def test_the_files_of_an_interrupted_restore_are_discarded(run, tmp_path):
    run(*SCHEDULED)
    (tmp_path / "volume/restoring").mkdir()
    (tmp_path / "volume/restoring/half").touch()
    run("restore", "--owner-uid=2")
    assert [path.name for path in (tmp_path / "volume/current").iterdir()] == ["data"]


def test_a_snapshot_of_grown_volumes_asks_for_room_within_the_limit(run, tmp_path):
    run(*SCHEDULED, f"--volume-bytes={4 * GIBIBYTE}")
    limit = f"--max-volume-bytes={3 * GIBIBYTE}"
    assert run("restore", f"--volume-bytes={GIBIBYTE}", limit) == (0, {"volumeBytes": 3 * GIBIBYTE})
    assert not (tmp_path / "volume/current").exists()
    assert "taken" in run("restore", f"--volume-bytes={3 * GIBIBYTE}", limit)[1]


@pytest.mark.parametrize("raises", [False, True])
def test_a_damaged_snapshot_is_reported_although_the_application_catches_the_error(run, tmp_path, raises):
    def load_carelessly(chunks, directory):
        with suppress(Exception):
            (directory / "data").write_bytes(b"".join(chunks))
        if raises:
            raise RuntimeError("The load has failed")

    _, first = run(*SCHEDULED)
    stored = tmp_path / "backups" / first["taken"]["key"]
    stored.write_bytes(bytes(stored.stat().st_size))
    _, result = run("restore", "--owner-uid=2", backups=replace(CACHE.backups, load=load_carelessly))
    assert result.get("reason") == "ChecksumMismatch"
    assert not (tmp_path / "volume/current").exists()
