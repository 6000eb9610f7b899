"""Reads the selected keys as they were in a snapshot, or at a point of the continuous backup."""

from __future__ import annotations

import os
from collections.abc import Iterator
from pathlib import Path

from aetcd import rpc
from msgspec.structs import replace

from common.sdk.storage import Storage, remove_path, translate_volume_errors
from etcd_operator.backup.jobs.snapshot_file import BoltReader, Element, translate_format_errors
from etcd_operator.keys.jobs.table import KeyTable
from etcd_operator.keys.selection import KeySelection
from etcd_operator.restore.jobs.choose import SourceQuery, select_source
from etcd_operator.restore.jobs.replay.database import history_of, is_tombstone, replayed_revisions
from etcd_operator.restore.result import SelectedSnapshot


def load_keys(
    bucket: Storage, source: SourceQuery, keys: KeySelection, table: KeyTable, folder: Path, into: bytes = b""
) -> SelectedSnapshot:
    """Put the mvccpb.KeyValue of each key into the table, under `into` followed by the key. Raises Failure."""
    file = folder / "snapshot.db"
    with translate_volume_errors(folder):
        query = replace(source.query, keep=file, measure=False)
        selected = select_source(bucket, replace(source, query=query))
        for revision, encoded in _history(bucket, selected, keys, file):
            key = rpc.KeyValue.FromString(encoded).key
            if key not in keys:
                continue
            if is_tombstone(revision):
                table.delete(into + key)
            else:
                table.put(into + key, encoded)
        remove_path(file)
    return selected


def _history(bucket: Storage, selected: SelectedSnapshot, keys: KeySelection, file: Path) -> Iterator[Element]:
    with file.open("rb") as opened, translate_format_errors():
        database = BoltReader(lambda first, length: os.pread(opened.fileno(), length, first))
        yield from database.items(b"key", containing=(*keys.prefixes, *keys.names))
    if selected.replay is not None:
        yield from history_of(replayed_revisions(bucket, selected.key, selected.replay), {})
