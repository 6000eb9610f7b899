"""Reads a consistent state of a TSDB while its server runs, without writing to it.

The server appends to its logs, creates and deletes whole files, and deletes one only after another has its samples.
So the files that exist at one moment are complete, as they would be after a crash. An open file stays readable when it
is deleted.
"""

from __future__ import annotations

import os
import resource
import time
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import ExitStack, contextmanager, suppress
from functools import partial
from pathlib import Path

from common.sdk import Failure
from prom_operator.backup.jobs.archive import CHUNK_BYTES
from prom_operator.backup.jobs.tsdb import CHANGED, DataFile, Tsdb, block_files, decode_meta, wal_segments, wbl_segments

MAX_ATTEMPTS = 50
RETRY_SECONDS = 0.1
COMPACTION_POLL_SECONDS = 5.0
MOUNTS = Path("/proc/self/mounts")
Watch = Callable[[Iterable[bytes]], Iterator[bytes]]
"""Passes through all that is read from the volume, and can stop the run."""


@contextmanager
def capture(data: Path, watch: Watch = iter) -> Iterator[Tsdb]:
    """Yield the contents that a TSDB has now. Raises Failure and OSError."""
    _, limit = resource.getrlimit(resource.RLIMIT_NOFILE)
    with suppress(ValueError):
        resource.setrlimit(resource.RLIMIT_NOFILE, (limit, limit))
    for _ in range(MAX_ATTEMPTS):
        with ExitStack() as stack:
            if (tsdb := _open_all(data, stack, watch)) is not None:
                yield tsdb
                return
        time.sleep(RETRY_SECONDS)
    raise Failure(CHANGED, f"Prometheus kept creating and deleting files in {data}; take another snapshot")


def _open_all(data: Path, stack: ExitStack, watch: Watch) -> Tsdb | None:
    """Return None if the server has created or deleted a file meanwhile."""
    is_nfs = _is_on_nfs(data)

    def opened(path: Path) -> DataFile:
        if is_nfs:
            size = path.stat().st_size
            read = partial(_read_briefly, data, path)
        else:
            descriptor = stack.enter_context(path.open("rb", buffering=0)).fileno()
            size = os.fstat(descriptor).st_size
            read = partial(os.pread, descriptor)
        return DataFile(path.relative_to(data).as_posix(), size, lambda: watch(_chunks(path, size, read)))

    listed = _list(data)
    try:
        wbl, wal, files = ([opened(path) for path in paths] for paths in listed)
    except FileNotFoundError:
        return None
    return _without_compacted(files, wal, wbl) if _list(data) == listed else None


def _list(data: Path) -> tuple[list[Path], list[Path], list[Path]]:
    """The WBL is first, so that the WAL declares the series of all of its samples."""
    return wbl_segments(data), wal_segments(data), block_files(data)


def _without_compacted(files: Sequence[DataFile], wal: Sequence[DataFile], wbl: Sequence[DataFile]) -> Tsdb:
    """Skip the blocks that the server is about to delete, because it has compacted them."""
    metas = [file for file in files if file.name.endswith("/meta.json")]
    blocks = {_block_of(file): decode_meta(_block_of(file), b"".join(file.read())) for file in metas}
    for parent in [parent for block in blocks.values() for parent in block.compaction.parents]:
        blocks.pop(parent.ulid, None)
    kept = [file for file in files if _block_of(file) in blocks]
    return Tsdb(blocks=list(blocks.values()), block_files=kept, wal=wal, wbl=wbl)


def _block_of(file: DataFile) -> str:
    return file.name.partition("/")[0]


def _chunks(path: Path, size: int, read: Callable[[int, int], bytes]) -> Iterator[bytes]:
    for offset in range(0, size, CHUNK_BYTES):
        length = min(CHUNK_BYTES, size - offset)
        chunk = read(length, offset)
        if len(chunk) != length:
            raise Failure(CHANGED, f"{path} was truncated or deleted while it was being read; take another snapshot")
        yield chunk


def _is_on_nfs(data: Path) -> bool:
    with suppress(FileNotFoundError):
        types = {Path(point): kind for _, point, kind, *_ in map(str.split, MOUNTS.read_text().splitlines())}
        return next((types[path] for path in (data, *data.parents) if path in types), "").startswith("nfs")
    return False


def _read_briefly(data: Path, path: Path, length: int, offset: int) -> bytes:
    """Keep no file open when a compaction ends.

    NFS cannot remove a directory with an open file. If that happens to the source of a compaction, the server deletes
    the result too.
    """
    while any(data.glob("*.tmp-for-*")):
        time.sleep(COMPACTION_POLL_SECONDS)
    with suppress(FileNotFoundError), path.open("rb", buffering=0) as file:
        return os.pread(file.fileno(), length, offset)
    return b""
