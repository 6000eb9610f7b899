"""The planned changes of a key restore. They are stored before the first write, to resume the restore and to undo it.

A journal is a Zstandard frame with a checksum. It holds one JSON object per line: the changes by key, then the summary.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from compression import zstd
from contextlib import contextmanager
from functools import partial
from pathlib import Path

import msgspec
from msgspec import Struct

from common.sdk import Failure
from common.sdk.storage import PERMANENT_REASONS, Storage, encrypt, part_bytes_for
from etcd_operator.keys.changes import Change
from etcd_operator.keys.result import NOT_A_JOURNAL, KeysResult
from etcd_operator.keys.selection import KeySelection
from etcd_operator.restore.jobs.volume import write_file
from etcd_operator.restore.observation import SKIP_SAFETY_SNAPSHOT

_CHUNK_BYTES = 1 << 20
_MAX_LINE_BYTES = 256 << 20
_OPTIONS: dict[int, int] = {zstd.CompressionParameter.compression_level: 1, zstd.CompressionParameter.checksum_flag: 1}


class Summary(Struct, frozen=True, tag=True, rename="camel", kw_only=True):
    """The last line of a journal."""

    cluster_id: str
    """The etcd cluster whose revisions the changes name, in hexadecimal."""
    keys: KeySelection
    """The keys of the cluster that were compared."""
    result: KeysResult
    """The source, and the keys that need no change."""


_DECODER = msgspec.json.Decoder[Change | Summary](Change | Summary)


class Journal:
    """The local copy of a journal. Its methods raise Failure, or OSError for the scratch volume."""

    def __init__(self, file: Path) -> None:
        self._file = file

    @contextmanager
    def writer(self) -> Iterator[Callable[[Change | Summary], object]]:
        """Replace its contents with the records that are passed to the function."""
        with zstd.open(self._file, "wb", options=_OPTIONS) as out:
            yield lambda record: out.write(msgspec.json.encode(record) + b"\n")

    def changes(self) -> Iterator[Change]:
        """Yield the changes in the order of their keys."""
        return (record for record in self._records() if isinstance(record, Change))

    def summary(self) -> Summary:
        """Read the whole journal, which verifies it, and return its summary."""
        summaries = [record for record in self._records() if isinstance(record, Summary)]
        if len(summaries) != 1:
            raise _unreadable("it has no summary")
        return summaries[0]

    def download(self, bucket: Storage, key: str) -> None:
        """Replace its contents with a stored journal."""
        write_file(self._file, bucket.contents(key), sync=False)

    def upload(self, bucket: Storage, key: str) -> None:
        """Store it, encrypted if the destination has keys."""
        try:
            with self._file.open("rb") as opened:
                chunks = encrypt(iter(partial(opened.read, _CHUNK_BYTES), b""), bucket.keyring.recipients())
                bucket.upload(key, chunks, part_bytes_for(self._file.stat().st_size))
        except Failure as failure:
            if failure.reason not in PERMANENT_REASONS:
                raise
            problem = f"No key was written, because the journal to undo that cannot be stored: {failure.message}"
            remedy = f"To restore without it, create an EtcdRestore with the annotation {SKIP_SAFETY_SNAPSHOT}=true"
            raise Failure(failure.reason, f"{problem.removesuffix('.')}. {remedy}") from None

    def _records(self) -> Iterator[Change | Summary]:
        try:
            with zstd.open(self._file) as lines:
                yield from map(_DECODER.decode, iter(partial(lines.readline, _MAX_LINE_BYTES), b""))
        except (zstd.ZstdError, EOFError, msgspec.MsgspecError) as error:
            raise _unreadable(str(error)) from None


def _unreadable(problem: str) -> Failure:
    return Failure(NOT_A_JOURNAL, f"The object is not an intact journal, such as a status.undoKey names: {problem}")
