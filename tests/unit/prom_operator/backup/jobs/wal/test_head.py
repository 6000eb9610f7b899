"""What a snapshot stores of the logs, and what it claims."""

import json

import pytest
from msgspec.structs import replace

from common.features.backups.programs.catalog import read_manifest_at, write_manifest
from prom_operator.backup.jobs.blocks.index import digest_of
from prom_operator.backup.jobs.listing import all_snapshots
from prom_operator.backup.jobs.wal.records import MMAP_MARKERS
from tests.support.prom.snapshots import (
    FORMATS,
    PREFIX,
    block_keys,
    files_of,
    floats,
    ms,
    records_of,
    restore,
    write_segment,
)

MARKER = bytes([MMAP_MARKERS]) + bytes(16)


@pytest.mark.parametrize("format", FORMATS)
def test_compacted_samples_markers_and_a_torn_record_are_neither_stored_nor_claimed(
    config, bucket, server, into, format
):
    write_segment(server.data / "wal/00000000", floats(3), floats(5, 4.5, 5.5))
    write_segment(server.data / "wal/00000001", floats(9))
    (server.data / "wal/00000001").write_bytes((server.data / "wal/00000001").read_bytes()[:20])
    write_segment(server.data / "wbl/00000000", MARKER, floats(-30))
    assert server.back_up(config, 9, format).warning == ""
    ranges = ((ms(-30), ms(-30) + 1), (ms(0), ms(4)), (ms(4.5), ms(5.5) + 1))
    assert all_snapshots(bucket, PREFIX)[0].covers.parts[0].ranges == ranges
    restore(config, into)
    assert (records_of(into), records_of(into, "wbl")) == ([floats(5, 4.5, 5.5)], [floats(-30)])


def test_damaged_segment_is_reported(config, server, into):
    write_segment(server.data / "wal/00000000", floats(5))
    write_segment(server.data / "wal/00000001", floats(6))
    with (server.data / "wal/00000000").open("r+b") as segment:
        segment.write(b"\xff" * 10)
    warning = server.back_up(config, 6).warning
    assert warning.startswith("LogDamaged: ")
    assert "wal/00000000." in warning
    restore(config, into)
    assert records_of(into) == [floats(6)]


def test_finished_segment_is_shared_and_a_grown_one_is_replaced(config, server, into):
    write_segment(server.data / "wal/00000000", floats(5))
    write_segment(server.data / "wal/00000001", floats(6))
    server.back_up(config, 6)
    before = set(block_keys(config))
    write_segment(server.data / "wal/00000001", floats(6), floats(7))
    server.back_up(config, 7, count=1)
    assert ["/wal-00000001." in key for key in before ^ set(block_keys(config))] == [True, True]
    restore(config, into)
    assert records_of(into) == [floats(5), floats(6), floats(7)]


def test_index_without_logs_is_restored(config, bucket, server, into):
    key = server.back_up(config, 4).taken.key
    body = json.dumps({"version": 1, "blocks": json.loads(bucket.read(key))["blocks"]}).encode()
    bucket.write(key, body)
    write_manifest(bucket, replace(read_manifest_at(bucket, f"{key}.json"), index=digest_of(body)))
    restore(config, into)
    assert files_of(into) == files_of(server.data)
