"""File operations on a volume, whose errors tell a full volume from one that is broken or not writable."""

from __future__ import annotations

import errno
import os
import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from common.storage.failure import VOLUME_ERROR, VOLUME_TOO_SMALL, Failure


@contextmanager
def translate_volume_errors(directory: Path) -> Iterator[None]:
    """Convert the errors of file operations in a volume to Failure."""
    try:
        yield
    except OSError as error:
        problem = f"{error.filename or directory}: {error.strerror or error}"
        if error.errno in (errno.ENOSPC, errno.EDQUOT):
            raise Failure(VOLUME_TOO_SMALL, f"{problem}; use a larger volume") from None
        raise Failure(
            VOLUME_ERROR, f"{problem}; check that the volume is healthy and the pod may write to it"
        ) from None


def remove_path(path: Path) -> None:
    """Remove a file or directory if it exists."""
    if path.is_dir() and not path.is_symlink():
        shutil.rmtree(path)
    else:
        path.unlink(missing_ok=True)


def fsync_path(path: Path) -> None:
    """Flush a file, or the renames in a directory, to disk."""
    opened = os.open(path, os.O_RDONLY)
    try:
        os.fsync(opened)
    finally:
        os.close(opened)
