"""What is where on a member's volume while a snapshot is put back. Every step may be cut off and taken again.

    data               what etcd runs on
    restore-<id>/      snapshot.db, and data as it was restored; `real` where that is no placeholder; gone in the end
    before-<id>        what data was before; taken away when the restored or rebuilt cluster is well
    restored-<id>      this volume was restored, or rebuilt from: it never is again, whatever its pod does

All renames stay on one file system, and each is one step for whoever comes after a crash.
"""

from __future__ import annotations

import os
import shutil
from collections.abc import Iterable
from contextlib import suppress
from pathlib import Path

SPARE_BYTES = 192 << 20
"""What etcd needs beside a copy and its own growth: 64 MB for each file of its log, and room to write."""


class MemberDataDir:
    """The volume of one member, for one restore."""

    def __init__(self, folder: Path, id_: str) -> None:
        self.folder = folder
        self.data = folder / "data"
        self.scratch = folder / f"restore-{id_}"
        self.snapshot = self.scratch / "snapshot.db"
        self.restored = self.scratch / "data"
        self.real = self.scratch / "real"
        self.before = folder / f"before-{id_}"
        self.marker = folder / f"restored-{id_}"

    @property
    def done(self) -> bool:
        """This restore was made here."""
        return self.marker.exists()

    def begin(self) -> None:
        """Room for a new attempt; what earlier ones left half-made goes."""
        for left in self.folder.glob("restore-*"):
            if left != self.scratch:
                remove(left)
        remove(self.real)
        remove(self.restored)
        self.scratch.mkdir(exist_ok=True)

    def remove_earlier_copies(self) -> None:
        """What was before earlier restores goes; that a Job should have taken away, and maybe never could."""
        for left in self.folder.glob("before-*"):
            if left != self.before:
                remove(left)

    def swap(self) -> None:
        """Put the restored data in place of the old; not what was restored of a placeholder.

        `before` is there as soon as the old data is safe, even if there was none: so after a cut it is known whose
        data `data` is. etcd has not been started on it before the marker is written.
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
            remove(self.data)
            self.restored.rename(self.data)
            fsync_path(self.folder)
        if not self.data.exists():
            raise FileNotFoundError(f"{self.restored}: nothing was restored")
        self.marker.touch()
        fsync_path(self.folder)

    def end(self) -> None:
        """The snapshot and what was restored from it beside are no longer needed."""
        remove(self.scratch)


def back_up_data(volume: MemberDataDir) -> bool:
    """Copy the data before something is done to it that cannot be taken back; False where there is no room for that.

    `--force-new-cluster` can leave a member that never starts again (etcd before 3.5.36, 3.6.17 and 3.7.4, where a
    crash came between two of its files), and there is no other one. Each later attempt begins from the copy, until one
    has served: a Job that comes late or twice must not put the copy in the place of what clients have written since.
    """
    if volume.done:
        return True
    remove(volume.scratch)  # what an earlier attempt has copied in part takes the room
    if volume.before.exists():
        remove(volume.data)
        _copy_atomically(volume, volume.before, volume.data)
        return True
    if not volume.data.exists() or not _has_space_for_copy(volume):
        return False
    try:
        _copy_atomically(volume, volume.data, volume.before)
    except OSError:  # a file that cannot be read, a quota: etcd may start all the same
        remove(volume.scratch)
        return False
    return True


def mark_rebuilt(volume: MemberDataDir) -> None:
    """The cluster of one answered. On a volume that takes no more files it is one all the same."""
    with suppress(OSError):
        volume.marker.touch()
        fsync_path(volume.folder)


def _has_space_for_copy(volume: MemberDataDir) -> bool:
    """For the copy, and for the data to double: the copy stays until all members are well, and nodes may be away."""
    return shutil.disk_usage(volume.folder).free >= 2 * _tree_size(volume.data) + SPARE_BYTES


def _copy_atomically(volume: MemberDataDir, source: Path, target: Path) -> None:
    volume.scratch.mkdir()
    shutil.copytree(source, volume.restored, copy_function=_copy_and_fsync)
    fsync_path(volume.restored)
    volume.restored.rename(target)
    fsync_path(volume.folder)
    volume.end()


def _tree_size(folder: Path) -> int:
    return sum(path.stat().st_size for path in folder.rglob("*") if path.is_file())


def _copy_and_fsync(source: str, target: str) -> None:
    """With the certainty that it is on the disk: by its name alone the copy counts as whole."""
    shutil.copy2(source, target)
    fsync_path(Path(target))


def remove_old_data(folder: Path) -> list[str]:
    """Take away what restores have left; returns the names. The marker of the last one stays."""
    left = [p for p in folder.iterdir() if p.name.startswith(("before-", "restore-"))]
    for path in left:
        remove(path)
    return sorted(p.name for p in left)


def remove(path: Path) -> None:
    """Remove a file or a folder that may not be there."""
    if path.is_dir() and not path.is_symlink():
        shutil.rmtree(path)
    else:
        path.unlink(missing_ok=True)


def fsync_path(path: Path) -> None:
    """Renames count only when the folder itself is on the disk, and copies when the file is."""
    opened = os.open(path, os.O_RDONLY)
    try:
        os.fsync(opened)
    finally:
        os.close(opened)


def write_file(file: Path, chunks: Iterable[bytes]) -> None:
    """Write a file and sync it to the volume."""
    with file.open("wb") as out:
        out.writelines(chunks)
        out.flush()
        os.fsync(out.fileno())
