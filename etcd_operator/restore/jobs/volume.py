"""The layout of a member's volume during a restore. Every step can be interrupted and repeated.

    data               etcd's data directory
    restore-<id>/      scratch space: snapshot.db, the restored data, `real` unless it is the placeholder,
                       and `sealed` if the keys are still in the standby's copy
    staged-<id>/       the same, if a Job restores the data while the member still runs
    standby/           that copy, until a standby is promoted
    before-<id>        the old data, deleted once the restored or rebuilt cluster is healthy
    restored-<id>      marks the volume as restored or rebuilt, so that a pod restart never repeats it

All renames stay within one file system, so each is atomic.
"""

from __future__ import annotations

import os
import shutil
from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress
from pathlib import Path

from common.sdk import Failure
from common.sdk.storage import CHECKSUM_MISMATCH, Storage, fsync_path, remove_path
from etcd_operator.backup.jobs.background_hash import BackgroundSha256
from etcd_operator.restore.layout import STAGED_PREFIX, scratch_name

DATA_FOLDER = "data"
STANDBY_FOLDER = "standby"
SPARE_BYTES = 192 << 20
"""Headroom beyond the copy and the data's growth: 64 MB for each WAL file, and room for writes."""


class MemberDataDir:
    """The paths on one member's volume for one restore."""

    def __init__(self, folder: Path, id_: str, *, staged: bool = False) -> None:
        self.folder = folder
        self.data = folder / DATA_FOLDER
        self.scratch = folder / scratch_name(id_, staged=staged)
        self.snapshot = self.scratch / "snapshot.db"
        self.restored = self.scratch / "data"
        self.database = self.restored / "member/snap/db"
        self.real = self.scratch / "real"
        self.sealed = self.scratch / "sealed"
        self.before = folder / f"before-{id_}"
        self.marker = folder / f"restored-{id_}"

    @property
    def done(self) -> bool:
        """Whether this restore has completed on the volume."""
        return self.marker.exists()

    def begin(self) -> None:
        """Prepare a new attempt by deleting the partial results of earlier ones."""
        for left in self.folder.glob("restore-*"):
            if left != self.scratch:
                remove_path(left)
        for staged in self.folder.glob(f"{STAGED_PREFIX}-*"):
            shutil.rmtree(staged, ignore_errors=True)  # it may be another user's, which the cleanup Job has
        remove_path(self.real)
        remove_path(self.sealed)
        remove_path(self.restored)
        self.scratch.mkdir(exist_ok=True)

    def remove_earlier_copies(self) -> None:
        """Delete the data from before earlier restores, which a cleanup Job may have failed to remove."""
        for left in self.folder.glob("before-*"):
            if left != self.before:
                remove_path(left)

    def swap(self) -> None:
        """Replace the old data with the restored data, unless the placeholder was restored.

        `before` is created even if there was no old data, so after a crash it shows whether `data` is old or restored.
        etcd does not start on the restored data until the marker exists.
        """
        if self.done or not self.real.exists():
            return
        if not self.before.exists():
            if self.data.exists():
                self.data.rename(self.before)
            else:
                self.before.mkdir()
            fsync_path(self.folder)
        if self.restored.exists():
            remove_path(self.data)
            self.restored.rename(self.data)
            fsync_path(self.folder)
        if not self.data.exists():
            raise FileNotFoundError(f"{self.restored}: nothing was restored")
        self.marker.touch()
        fsync_path(self.folder)

    def end(self) -> None:
        """Delete the scratch directory, and a standby's copy once the volume is restored."""
        if self.done:
            remove_path(self.folder / STANDBY_FOLDER)
        remove_path(self.scratch)


def back_up_data(volume: MemberDataDir) -> bool:
    """Copy the data directory before a rebuild. Returns False if no copy could be made.

    `--force-new-cluster` can leave the only remaining member unable to start (before 3.5.36, 3.6.17 and 3.7.4, after a
    crash between two file writes). Each retry therefore starts from the copy, but only until one attempt has served: a
    late or duplicate Job must not overwrite what clients have written since.
    """
    if volume.done:
        return True
    remove_path(volume.scratch)  # a partial copy from an earlier attempt uses space
    if volume.before.exists():
        remove_path(volume.data)
        _copy_atomically(volume, volume.before, volume.data)
        return True
    if not volume.data.exists() or not _has_space_for_copy(volume):
        return False
    try:
        _copy_atomically(volume, volume.data, volume.before)
    except OSError:  # an unreadable file or a quota; etcd may still be able to start
        remove_path(volume.scratch)
        return False
    return True


def mark_rebuilt(volume: MemberDataDir) -> None:
    """Mark the volume as rebuilt. The rebuild has succeeded even if the marker cannot be written."""
    with suppress(OSError):
        volume.marker.touch()
        fsync_path(volume.folder)


def _has_space_for_copy(volume: MemberDataDir) -> bool:
    """Whether the copy fits and the data can still double, since the copy stays until all members are healthy."""
    size = sum(path.stat().st_size for path in volume.data.rglob("*") if path.is_file())
    return shutil.disk_usage(volume.folder).free >= 2 * size + SPARE_BYTES


def _copy_atomically(volume: MemberDataDir, source: Path, target: Path) -> None:
    volume.scratch.mkdir()
    shutil.copytree(source, volume.restored, copy_function=_copy_and_fsync)
    fsync_path(volume.restored)
    volume.restored.rename(target)
    fsync_path(volume.folder)
    volume.end()


def _copy_and_fsync(source: str, target: str) -> None:
    """Copy a file durably, because a renamed copy is assumed to be complete."""
    shutil.copy2(source, target)
    fsync_path(Path(target))


def remove_old_data(folder: Path) -> list[str]:
    """Delete the old data and scratch directories, and return their names. Markers are kept."""
    left = [p for p in folder.iterdir() if p.name.startswith(("before-", "restore-", STAGED_PREFIX, STANDBY_FOLDER))]
    for path in left:
        remove_path(path)
    return sorted(p.name for p in left)


def download_verified(
    bucket: Storage, key: str, sha256: str, file: Path, on_chunk: Callable[[], None] = lambda: None
) -> None:
    """Write an object to a file, decrypted, if the result has the expected SHA-256. Raises Failure.

    The file is not synced, because it is only the input of the next step. After a restart, verify or replace it.
    """
    part = file.with_suffix(".part")
    checksum = BackgroundSha256()

    def chunks() -> Iterator[bytes]:
        for chunk in bucket.contents(key):
            checksum.update(chunk)
            on_chunk()
            yield chunk

    write_file(part, chunks(), sync=False)
    if (found := checksum.digest().hex()) != sha256:
        size = part.stat().st_size
        remove_path(part)
        message = f"{bucket.name}/{key} has changed since it was selected"
        raise Failure(CHECKSUM_MISMATCH, f"{message}: {size} bytes, SHA-256 {found}")
    part.rename(file)


def write_file(file: Path, chunks: Iterable[bytes], *, sync: bool = True) -> None:
    """Write a file, and by default sync it to the volume."""
    with file.open("wb") as out:
        out.writelines(chunks)
        if sync:
            out.flush()
            os.fsync(out.fileno())
