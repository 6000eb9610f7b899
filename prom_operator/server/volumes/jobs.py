"""`python -m prom_operator copy-volume`: copy the files of one volume to another, and verify them."""

from __future__ import annotations

import argparse
import hashlib
import os
import shutil
import stat
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import NamedTuple

from common.sdk import BaseResult, Failure
from common.sdk.jobs import add_termination_log_option, run_restore_job
from common.sdk.storage import CHECKSUM_MISMATCH, VOLUME_TOO_SMALL, fsync_path, remove_path, translate_volume_errors
from prom_operator.server.full_disks.jobs import segment_sizes

MARKER_FILE = ".triad-move"
"""Identifies the move that writes to a volume. A volume with other files and without it is never cleared."""
NOT_EMPTY = "VolumeNotEmpty"
SOURCE_CHANGED = "SourceChanged"
CHUNK_BYTES = 1 << 20
_SKIPPED = frozenset({"lost+found", MARKER_FILE})


class Entry(NamedTuple):
    """A directory, file or symbolic link."""

    path: Path
    """Relative to the root of its volume."""
    mode: int
    size: int
    modified_ns: int
    inode: int


def list_entries(root: Path, directory: Path = Path()) -> Iterator[Entry]:
    """Yield the entries below a directory, parents first. A running server may delete some meanwhile."""
    for name in sorted(os.listdir(root / directory)):
        if directory == Path() and name in _SKIPPED:
            continue
        try:
            found = (root / directory / name).lstat()
            if stat.S_IFMT(found.st_mode) in (stat.S_IFDIR, stat.S_IFREG, stat.S_IFLNK):
                yield Entry(directory / name, found.st_mode, found.st_size, found.st_mtime_ns, found.st_ino)
            if stat.S_ISDIR(found.st_mode):
                yield from list_entries(root, directory / name)
        except FileNotFoundError:
            continue


def prepare_target(target: Path, move: str) -> None:
    """Mark an empty volume as that of this move, and delete what an earlier attempt wrote to it."""
    marker = target / MARKER_FILE
    paths = [path for path in target.iterdir() if path.name not in _SKIPPED]
    if paths and not (marker.exists() and marker.read_text() == move):
        raise Failure(NOT_EMPTY, f"The new volume already contains {paths[0].name}; provide an empty one")
    for path in paths:
        remove_path(path)
    marker.write_text(move)
    fsync_path(marker)
    fsync_path(target)


def check_fit(entries: Sequence[Entry], target: Path, capacity: int, share: float, spare: int = 0) -> None:
    """Raise Failure unless the files take at most `share` of the target, and leave `spare` bytes for a WAL repair.

    Some volumes do not enforce `capacity`.
    """
    size = sum({entry.inode: entry.size for entry in entries if stat.S_ISREG(entry.mode)}.values())
    room = min(capacity, shutil.disk_usage(target).free)
    if size > room * share:
        problem = (
            f"The data takes {-(-size >> 20)}Mi, which is over {share:.0%} of the {room >> 20}Mi of the new volume"
        )
        raise Failure(VOLUME_TOO_SMALL, problem)
    if size + spare > room:
        problem = f"The data and a repair of its write-ahead log need over the {room >> 20}Mi of the new volume"
        raise Failure(VOLUME_TOO_SMALL, problem)


def copy_entries(entries: Sequence[Entry], source: Path, target: Path) -> None:
    """Copy the entries, and return once they are on disk and verified. Hard links, as in TSDB snapshots, stay links."""
    copied: dict[int, Path] = {}
    for entry in entries:
        old = source / entry.path
        new = target / entry.path
        if stat.S_ISDIR(entry.mode):
            new.mkdir()
        elif stat.S_ISLNK(entry.mode):
            new.symlink_to(old.readlink())
        elif entry.inode in copied:
            new.hardlink_to(copied[entry.inode])
        else:
            _copy_file(entry, old, new)
            copied[entry.inode] = new
    for entry in reversed(entries):
        if stat.S_ISDIR(entry.mode):
            (target / entry.path).chmod(stat.S_IMODE(entry.mode) | stat.S_IRWXU)
            fsync_path(target / entry.path)
    fsync_path(target)
    if list(list_entries(source)) != list(entries):
        raise Failure(SOURCE_CHANGED, "The files changed during the copy; stop whatever else writes to the volume")


def _copy_file(entry: Entry, old: Path, new: Path) -> None:
    digest = hashlib.sha256()
    with old.open("rb") as reader, new.open("xb") as writer:
        while chunk := reader.read(CHUNK_BYTES):
            digest.update(chunk)
            writer.write(chunk)
    # The Job's user becomes the owner, and may have had access only through the group.
    new.chmod(stat.S_IMODE(entry.mode) | stat.S_IRUSR)
    os.utime(new, ns=(entry.modified_ns, entry.modified_ns))
    fsync_path(new)
    with new.open("rb") as reader:
        os.posix_fadvise(reader.fileno(), 0, 0, os.POSIX_FADV_DONTNEED)  # read from the disk, not from the page cache
        if hashlib.file_digest(reader, "sha256").digest() != digest.digest():
            raise Failure(
                CHECKSUM_MISMATCH, f"The copy of {entry.path} differs from the original; check the new volume"
            )


def main(arguments: Sequence[str]) -> int:
    """Run the command and return its exit code."""
    options = parser().parse_args(arguments)

    def work() -> BaseResult:
        with translate_volume_errors(options.target):
            prepare_target(options.target, options.move)
            if options.source is not None:
                entries = list(list_entries(options.source))
                # The second copy may take the whole volume, because the old one is gone by then.
                spare = max(segment_sizes(options.source), default=0) if options.share < 1 else 0
                check_fit(entries, options.target, options.capacity, options.share, spare)
                if not options.check_only:
                    copy_entries(entries, options.source, options.target)
        return BaseResult()

    return run_restore_job(work, {VOLUME_TOO_SMALL, NOT_EMPTY}, options.termination_log)


def parser() -> argparse.ArgumentParser:
    """Return the parser for the options that server/volumes/move_objects.py builds."""
    command = argparse.ArgumentParser(prog="prom-operator copy-volume", description="Copy a volume to an empty one.")
    command.add_argument("--source", type=Path, metavar="FOLDER", help="without it, only the target is checked")
    command.add_argument("--target", required=True, type=Path, metavar="FOLDER", help="empty directory to copy to")
    command.add_argument("--move", required=True, metavar="ID", help="identifies the attempts of one move")
    command.add_argument("--capacity", required=True, type=int, metavar="BYTES", help="requested size of the target")
    command.add_argument("--share", type=float, default=1.0, help="share of the target that the files may take")
    command.add_argument("--check-only", action="store_true", help="only check that the files fit")
    add_termination_log_option(command)
    return command
