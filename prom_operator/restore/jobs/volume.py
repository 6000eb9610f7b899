"""The volume that a restore fills. Its files appear only after all of them are verified and on disk."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import msgspec

from common.sdk import Failure
from common.sdk.storage import fsync_path, remove_path
from prom_operator.backup.job_results import RestoreResult
from prom_operator.backup.jobs.archive import write_file
from prom_operator.backup.jobs.tsdb import BLOCK_NAME, WAL, WBL, wal_segments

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
    last_segment: int = -1
    """The end of the restored WAL, if there is one. A server starts a new segment."""


def read_record(data: Path) -> RestoreRecord | None:
    """Return the record of the restore that has filled a volume, if it finished."""
    if (data / IN_PROGRESS_FILE).exists():
        return None
    return _read_done_file(data)


def _read_done_file(data: Path) -> RestoreRecord | None:
    try:
        return msgspec.json.decode((data / DONE_FILE).read_bytes(), type=RestoreRecord)
    except FileNotFoundError, msgspec.MsgspecError:
        return None


def _last_segment(data: Path) -> int:
    return max((int(path.name) for path in wal_segments(data) if path.parent.name == WAL), default=-1)


class TargetVolume:
    """The TSDB directory of a new server."""

    def __init__(self, data: Path) -> None:
        self._data = data

    def unused_restore(self) -> RestoreRecord | None:
        """Return the record of a finished restore, unless a server has run on the volume."""
        return read_record(self._data) if self._has_only_restored_files() else None

    def _has_only_restored_files(self) -> bool:
        ours = {IN_PROGRESS_FILE, DONE_FILE, STAGING_DIR, *FILESYSTEM_ENTRIES}
        record = _read_done_file(self._data)
        if record is not None and record.last_segment >= 0 and _last_segment(self._data) <= record.last_segment:
            ours |= {WAL, WBL}
        return all(path.name in ours or BLOCK_NAME.fullmatch(path.name) for path in self._data.iterdir())

    def require_empty(self, *, replace: bool) -> None:
        """Refuse to overwrite existing data, which may be the only copy. `replace` allows a finished restore."""
        found = sorted(path.name for path in self._data.iterdir() if path.name not in FILESYSTEM_ENTRIES)
        is_marked = IN_PROGRESS_FILE in found or (replace and DONE_FILE in found)
        if found and not (is_marked and self._has_only_restored_files()):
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
        """Move the downloaded files into place, and return once the restore would survive a power failure."""
        staging = self._data / STAGING_DIR
        # The record comes first, because it shows after an interruption that the logs are not those of a server.
        record = msgspec.structs.replace(record, last_segment=_last_segment(staging))
        write_file(self._data / DONE_FILE, [msgspec.json.encode(record)])
        fsync_path(self._data)
        for entry in sorted(staging.iterdir()):
            for directory in (*filter(Path.is_dir, entry.iterdir()), entry):
                fsync_path(directory)
            entry.rename(self._data / entry.name)
        staging.rmdir()
        fsync_path(self._data)
        (self._data / IN_PROGRESS_FILE).unlink()
        fsync_path(self._data)

    def _clear(self) -> None:
        (self._data / IN_PROGRESS_FILE).touch()
        fsync_path(self._data)
        for path in self._data.iterdir():
            if path.name not in (*FILESYSTEM_ENTRIES, IN_PROGRESS_FILE, DONE_FILE):
                remove_path(path)
        fsync_path(self._data)
        remove_path(self._data / DONE_FILE)
