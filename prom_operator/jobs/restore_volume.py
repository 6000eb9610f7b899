"""The volume that a restore fills. Its blocks appear only after all of them are verified and on disk."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import msgspec

from common.sdk import Failure
from common.snapshot.runtime.volume_errors import fsync_path, remove
from prom_operator.jobs.archive import BLOCK_NAME, write_file
from prom_operator.server.observation.job_results import RestoreResult

NOT_EMPTY = "VolumeNotEmpty"
IN_PROGRESS_FILE = ".restoring"
"""Marks the directory's contents as an incomplete restore, which is safe to delete."""
DONE_FILE = "restored.json"
"""The record of the restore. Prometheus ignores it."""
STAGING_DIR = "00000000000000000000000000.tmp-for-creation"
"""Prometheus deletes a directory with such a name, so it can start on the volume of a killed restore."""
FILESYSTEM_ENTRIES = frozenset({"lost+found"})


class RestoreRecord(RestoreResult, frozen=True, kw_only=True):
    """What was restored to a volume. The file may instead be a manifest, which gives the key and the version."""

    id: str = ""
    damage: str = ""
    """Why a snapshot that was needed could not be used."""


def read_record(data: Path) -> RestoreRecord | None:
    """Return the record of the restore that has filled a volume, if it finished."""
    if (data / IN_PROGRESS_FILE).exists():
        return None
    try:
        return msgspec.json.decode((data / DONE_FILE).read_bytes(), type=RestoreRecord)
    except (FileNotFoundError, msgspec.MsgspecError):
        return None


class TargetVolume:
    """The TSDB directory of a new server."""

    def __init__(self, data: Path) -> None:
        self._data = data

    def unused_restore(self) -> RestoreRecord | None:
        """Return the record of a finished restore, unless a server has run on the volume."""
        return None if (self._data / "wal").exists() else read_record(self._data)

    def require_empty(self, *, replace: bool) -> None:
        """Refuse to overwrite existing data, which may be the only copy. `replace` allows a finished restore."""
        found = sorted(path.name for path in self._data.iterdir() if path.name not in FILESYSTEM_ENTRIES)
        is_marked = IN_PROGRESS_FILE in found or (replace and DONE_FILE in found)
        is_ours = all(
            name in (IN_PROGRESS_FILE, DONE_FILE, STAGING_DIR) or BLOCK_NAME.fullmatch(name) for name in found
        )
        if found and not (is_marked and is_ours):
            remedy = "restore under another name, or delete its PVC"
            raise Failure(NOT_EMPTY, f"The volume already has data ({', '.join(found[:3])}); {remedy}")

    @contextmanager
    def staging(self) -> Iterator[Path]:
        """Clear the volume, and yield the directory to download to. Any error leaves the volume empty."""
        self._clear()
        try:
            (self._data / STAGING_DIR).mkdir()
            yield self._data / STAGING_DIR
        except BaseException:
            self._clear()
            (self._data / IN_PROGRESS_FILE).unlink()
            raise

    def commit(self, record: RestoreRecord) -> None:
        """Move the downloaded blocks into place, and return once the restore would survive a power failure."""
        staging = self._data / STAGING_DIR
        for block in sorted(staging.iterdir()):
            for directory in (*block.glob("chunks"), block):
                fsync_path(directory)
            block.rename(self._data / block.name)
        staging.rmdir()
        write_file(self._data / DONE_FILE, [msgspec.json.encode(record)])
        fsync_path(self._data)
        (self._data / IN_PROGRESS_FILE).unlink()
        fsync_path(self._data)

    def _clear(self) -> None:
        (self._data / IN_PROGRESS_FILE).touch()
        fsync_path(self._data)
        for path in self._data.iterdir():
            if path.name not in FILESYSTEM_ENTRIES and path.name != IN_PROGRESS_FILE:
                remove(path)
