"""Retrying an interrupted restore."""

import shutil
from pathlib import Path
from typing import Any, NamedTuple

import pytest

from common.features.backups.formats.manifest import Manifest, Owner
from common.storage.transfer.storage import BucketConfig
from prom_operator.restore.jobs import restore as module
from prom_operator.restore.jobs.restore import RestoreRequest, restore_snapshot
from prom_operator.restore.jobs.volume import IN_PROGRESS_FILE

VOLUME = 100  # bytes


class Reached(Exception):
    """The download has started."""


class Usage(NamedTuple):
    free: int


class Reachable:
    """A bucket with one snapshot that needs more than half of the volume."""

    name = "b"

    def __init__(self, _: BucketConfig) -> None:
        """Ignore the configuration."""

    def folders(self, _: str) -> list[str]:
        return ["shard-0"]

    def write(self, *_: object) -> bool:
        return True

    def size(self, _: str) -> int:
        return 60

    def contents(self, _: str) -> Any:
        raise Reached


def test_leftovers_do_not_count_against_free_space(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Otherwise a node drain during the download would fail the restore permanently."""
    chosen = Manifest(key="k", time="2026-01-02T03:04:05Z", size=60, sha256="", owner=Owner(uid="u"))
    block = tmp_path / "01KDXXXXXXXXXXXXXXXXXXXXXX"
    block.mkdir()
    (block / "index").write_bytes(bytes(50))
    (tmp_path / IN_PROGRESS_FILE).touch()
    monkeypatch.setattr(module, "open_storage", Reachable)
    monkeypatch.setattr(module, "choose_snapshot", lambda *_: chosen)
    monkeypatch.setattr(
        shutil, "disk_usage",
        lambda data: Usage(VOLUME - sum(p.stat().st_size for p in data.rglob("*") if p.is_file())),
    )  # fmt: skip
    with pytest.raises(Reached):
        restore_snapshot(RestoreRequest(data=tmp_path, place=BucketConfig(bucket="b"), prefix="p"))
