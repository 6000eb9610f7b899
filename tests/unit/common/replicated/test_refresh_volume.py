from contextlib import suppress
from pathlib import Path
from types import SimpleNamespace

import pytest

from common.replicated import refresh_volume
from common.storage.failure import Failure


@pytest.fixture
def data(tmp_path):
    fill(tmp_path / "data", "old")
    return tmp_path / "data"


@pytest.fixture(autouse=True)
def without_sync(monkeypatch):
    monkeypatch.setattr("os.sync", lambda: None)


def fill(directory, text):
    directory.mkdir()
    (directory / "file").write_text(text)


def contents(data):
    return {str(path.relative_to(data.parent)): path.read_text() for path in data.parent.rglob("file")}


@pytest.mark.parametrize("renames", [0, 1, 2])
def test_an_interrupted_swap_can_be_repeated(data, monkeypatch, renames):
    fill(refresh_volume.prepare_staging(data, "a"), "new")
    allowed = iter(range(renames))
    rename = Path.rename

    def interrupted(path, target):
        if next(allowed, None) is None:
            raise KeyboardInterrupt
        return rename(path, target)

    with monkeypatch.context() as patch, suppress(KeyboardInterrupt):
        patch.setattr(Path, "rename", interrupted)
        refresh_volume.swap(data, "a")
    refresh_volume.swap(data, "a")
    assert contents(data) == {"data/file": "new"}


def test_a_swap_without_complete_data_changes_nothing(data):
    fill(refresh_volume.prepare_staging(data, "a").with_name("restoring"), "half")
    with pytest.raises(Failure, match="does not have the restored data"):
        refresh_volume.swap(data, "a")
    assert contents(data)["data/file"] == "old"


def test_abandoned_attempts_take_no_space(data):
    fill(refresh_volume.prepare_staging(data, "a"), "first")
    fill(refresh_volume.prepare_staging(data, "b"), "second")
    assert sorted(contents(data).values()) == ["old", "second"]
    refresh_volume.discard(data, "b")
    assert contents(data) == {"data/file": "old"}


def test_the_snapshot_must_leave_room_for_the_running_member(data, monkeypatch):
    monkeypatch.setattr("shutil.disk_usage", lambda _: SimpleNamespace(total=1000, free=400))
    refresh_volume.require_room(data, 350)
    with pytest.raises(Failure, match=r"raise spec\.storage\.size"):
        refresh_volume.require_room(data, 351)
