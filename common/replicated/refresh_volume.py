"""What the Jobs of a refresh do to the first member's volume. Each step can be interrupted and repeated."""

import fcntl
import os
import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from common.kube.quantity import format_bytes
from common.storage.failure import OBJECT_MISSING, VOLUME_TOO_SMALL, Failure
from common.storage.runtime.volume_errors import remove_path, translate_volume_errors

RESERVED_FRACTION = 0.05
"""The part of the volume that the new data must leave to the running member."""
_PREFIX = "triad-refresh-"
_SWAPPED = "swap-started"


@contextmanager
def locked(data: Path) -> Iterator[None]:
    """Wait for the pod of a deleted Job, which may still be writing. Raises Failure for an error of the volume."""
    with translate_volume_errors(data), data.with_name("restore.lock").open("a") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        yield


def prepare_staging(data: Path, id_: str) -> Path:
    """Delete what other attempts have left, and return the path that this one's data gets."""
    folder = data.with_name(_PREFIX + id_)
    for other in set(data.parent.glob(f"{_PREFIX}*")) - {folder}:
        remove_path(other)
    folder.mkdir(exist_ok=True)
    return folder / data.name


def require_room(data: Path, snapshot_bytes: int) -> None:
    """Raise Failure if the snapshot alone would fill the volume under the running member."""
    usage = shutil.disk_usage(data.parent)
    needed = snapshot_bytes + int(usage.total * RESERVED_FRACTION)
    if usage.free < needed:
        problem = f"The volume has {format_bytes(usage.free)} free, but needs {format_bytes(needed)} for the new data"
        raise Failure(VOLUME_TOO_SMALL, f"{problem} beside the old; raise spec.storage.size")


def swap(data: Path, id_: str) -> None:
    """Replace the data with the staged data. If there is none, raise Failure and change nothing."""
    folder = data.with_name(_PREFIX + id_)
    staged = folder / data.name
    if staged.exists():
        (folder / _SWAPPED).touch()
        os.sync()
        if data.exists():
            data.rename(folder / "old")
        staged.rename(data)
        os.sync()
    elif not (folder / _SWAPPED).exists():
        raise Failure(OBJECT_MISSING, "The volume does not have the restored data")
    remove_path(folder / "old")


def discard(data: Path, id_: str) -> None:
    """Delete the staged data."""
    remove_path(data.with_name(_PREFIX + id_))
