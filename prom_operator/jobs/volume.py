"""Files that the snapshot Job keeps on the data volume: the snapshot directory, run markers and the volume ID.

A snapshot consists of hard links, so a leftover one keeps its blocks on disk regardless of retention. Each run
therefore writes a marker that lets the next run clean up after it. Snapshots taken by other clients are never deleted.
"""

from __future__ import annotations

import logging
import shutil
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from datetime import UTC, datetime
from pathlib import Path

import msgspec
from msgspec import Struct

from common.sdk import Failure

log = logging.getLogger(__name__)

SNAPSHOTS_DIR = "snapshots"
MARKER_GLOB = ".triad-*.json"
MAX_RESPONSE_SECONDS = 10.0
"""The maximum delay from a request to the time in the snapshot's name. The Job shares the server's node and clock."""
WRONG_VOLUME = "NotItsVolume"
VOLUME_ID_FILE = "triad-volume-id"
"""In the data directory. Prometheus ignores it, and it is not part of a snapshot."""


class RunMarker(Struct, frozen=True):
    """The record of a snapshot that a run requested."""

    run: str
    began: float
    """Seconds since the epoch, right before the request."""
    name: str = ""
    """The snapshot's name; empty if the run was interrupted before Prometheus responded."""

    def matches(self, snapshot: str) -> bool:
        """Whether this run requested the snapshot."""
        if self.name:
            return snapshot == self.name
        taken = _snapshot_time(snapshot)
        return taken is not None and int(self.began) <= taken <= self.began + MAX_RESPONSE_SECONDS


def _snapshot_time(snapshot: str) -> float | None:
    """Parse the time in a name such as 20260102T030405Z-1f2e3d4c5b6a7988."""
    try:
        return datetime.strptime(snapshot.partition("-")[0], "%Y%m%dT%H%M%SZ").replace(tzinfo=UTC).timestamp()
    except ValueError:
        return None


@contextmanager
def temporary_snapshot(data: Path, run: str, take: Callable[[], str], now: float) -> Iterator[Path]:
    """Take a snapshot, yield its directory, and delete it afterwards."""
    directory = data / SNAPSHOTS_DIR
    directory.mkdir(exist_ok=True)
    marker_file = directory / MARKER_GLOB.replace("*", run or "run")
    marker_file.write_bytes(msgspec.json.encode(RunMarker(run, now)))
    try:
        name = take()
        marker_file.write_bytes(msgspec.json.encode(RunMarker(run, now, name)))
        taken = directory / Path(name).name
        if not taken.is_dir():
            raise Failure(WRONG_VOLUME, f"Prometheus wrote snapshot {name} to a volume that this Job has not mounted")
        yield taken
    finally:
        _remove_snapshot(directory, marker_file)


def remove_leftovers(data: Path, run: str, before: float) -> None:
    """Delete the snapshots left by earlier pods of this Job, and by runs that started before a time."""
    directory = data / SNAPSHOTS_DIR
    for marker_file in directory.glob(MARKER_GLOB):
        marker = _read_marker(marker_file)
        if marker is None or marker.run == run or marker.began < before:
            _remove_snapshot(directory, marker_file)


def _remove_snapshot(directory: Path, marker_file: Path) -> None:
    """Delete the marker last, so that an interrupted cleanup is retried."""
    marker = _read_marker(marker_file)
    for snapshot in directory.iterdir():
        if marker is not None and snapshot.is_dir() and marker.matches(snapshot.name):
            shutil.rmtree(snapshot)
            log.info("Removed the local snapshot directory", extra={"folder": snapshot.name, "run": marker.run})
    marker_file.unlink(missing_ok=True)


def _read_marker(marker_file: Path) -> RunMarker | None:
    try:
        return msgspec.json.decode(marker_file.read_bytes(), type=RunMarker)
    except (OSError, msgspec.MsgspecError):
        return None


def volume_id(data: Path, pvc_uid: str) -> str:
    """Return the UID that the PVC had at the first snapshot of this volume.

    It is stored on the volume, because restoring a namespace changes the UIDs of both the resource and the PVC.
    """
    file = data / VOLUME_ID_FILE
    with suppress(FileNotFoundError):
        if stored := file.read_text().strip():
            return stored
    if pvc_uid:
        # A full volume must not prevent the snapshot; the next run tries again.
        with suppress(OSError):
            partial = file.with_suffix(".new")
            partial.write_text(pvc_uid)
            partial.replace(file)
    return pvc_uid
