"""Makes a server write its whole head to blocks, which its API can do only without the late samples.

It compacts a head that spans more than three hours, and then the samples of the WBL. Source: Prometheus, tsdb/db.go.
"""

from pathlib import Path

from prom_operator.backup.jobs.archive import write_file
from prom_operator.backup.jobs.tsdb import WAL, wal_segments
from prom_operator.backup.jobs.wal.head import BLOCK_MS
from prom_operator.backup.jobs.wal.records import Sample, encode_floats, encode_series
from prom_operator.backup.jobs.wal.segments import new_record, write_records

_UNUSED_REF = 1 << 39
"""A server panics at a series ID of more than five bytes."""


def flush_head(data: Path, end: int) -> None:
    """Append two samples long after the time `end`, so that even an empty head is compacted.

    Their blocks start after that time, and have no other samples.
    """
    samples = [Sample(_UNUSED_REF, end + blocks * BLOCK_MS, bytes(8)) for blocks in (2, 4)]
    records = (encode_series(_UNUSED_REF, "triad_end_of_snapshot"), encode_floats(samples))
    last = max((int(path.name) for path in wal_segments(data) if path.parent.name == WAL), default=-1)
    write_file(data / WAL / f"{last + 1:08d}", write_records(map(new_record, records)))
