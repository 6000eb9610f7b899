"""Chooses samples of the logs that a drill compares with the answers of the server."""

from __future__ import annotations

import math
import random
import struct
from collections.abc import Iterable, Iterator
from typing import NamedTuple

from prom_operator.backup.jobs.tsdb import DataFile, Tsdb, replay_start
from prom_operator.backup.jobs.wal import records
from prom_operator.backup.jobs.wal.segments import read_records

RECORDS_PER_SEGMENT = 10
SAMPLES_PER_RECORD = 3


class Probe(NamedTuple):
    """A sample that the server must return."""

    labels: dict[str, str]
    time: int
    value: float


def choose_probes(tsdb: Tsdb) -> dict[str, list[Probe]]:
    """Return float samples of each segment that has any, by its name."""
    deletions = records.read_deletions(_read(tsdb.wal))
    start = replay_start(tsdb.blocks)
    chosen = {segment.name: _choose(segment, deletions, start) for segment in tsdb.wal}
    chosen |= {segment.name: _choose(segment, deletions, -math.inf) for segment in tsdb.wbl}
    refs = {sample.ref for samples in chosen.values() for sample in samples}
    declared = (series for record in _read(tsdb.wal) for series in records.series(record))
    labels = {ref: records.decode_labels(encoded) for ref, encoded in declared if ref in refs}
    probes = {
        name: [Probe(labels[one.ref], one.time, _value(one)) for one in samples if one.ref in labels]
        for name, samples in chosen.items()
    }
    return {name: found for name, found in probes.items() if found}


def _choose(segment: DataFile, deletions: records.Deletions, start: float) -> list[records.Sample]:
    """Every record has the same chance, and only a few are in memory (reservoir sampling)."""
    chance = random.Random(segment.name)  # noqa: S311 - not a secret
    reservoir: list[bytes] = []
    for count, record in enumerate(record for record in _read([segment]) if record[0] == records.FLOATS):
        if count < RECORDS_PER_SEGMENT:
            reservoir.append(record)
        elif (slot := chance.randint(0, count)) < RECORDS_PER_SEGMENT:
            reservoir[slot] = record
    chosen = []
    for record in reservoir:
        loaded = (one for one in records.floats(record) if one.time >= start and not one.is_deleted(deletions))
        visible = [one for one in loaded if not math.isnan(_value(one))]  # a NaN can mark a stale series
        chosen += chance.sample(visible, min(SAMPLES_PER_RECORD, len(visible)))
    return chosen


def _value(sample: records.Sample) -> float:
    return float(struct.unpack(">d", sample.value)[0])


def _read(segments: Iterable[DataFile]) -> Iterator[bytes]:
    return (record.data for segment in segments for record in read_records(segment.read()))
