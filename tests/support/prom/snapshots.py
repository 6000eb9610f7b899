"""Runs the Prometheus Job programs in this process, on a fake server whose blocks are not readable by a real one."""

import json
import random
from itertools import count
from unittest.mock import patch

from common.features.backups.formats.manifest import Owner
from common.storage.backends import open_storage
from prom_operator.backup.job_results import RestoreSource
from prom_operator.backup.jobs import backup
from prom_operator.backup.jobs.archive import write_file
from prom_operator.backup.jobs.tsdb import block_files, wal_segments, wbl_segments
from prom_operator.backup.jobs.volume import recognize_volume
from prom_operator.backup.jobs.wal.records import Sample, encode_floats
from prom_operator.backup.jobs.wal.segments import new_record, read_records, write_records
from prom_operator.restore.jobs.restore import RestoreRequest, restore_snapshot
from tests.support.storages import job_options

START = 1_767_225_600  # 2026-01-01T00:00:00Z
PREFIX = "m/p"
FOLDER = f"{PREFIX}/shard-0"
FORMATS = ("Archive", "Incremental")
_serials = count(1)


def ms(hour):
    return round((START + hour * 3600) * 1000)


def write_block(directory, start, end, size=2000):
    """Write a block for a range of hours, and return its directory."""
    ulid = f"{next(_serials):026d}"
    block = directory / ulid
    (block / "chunks").mkdir(parents=True)
    (block / "chunks/000001").write_bytes(random.Random(ulid).randbytes(size))
    (block / "index").write_text(f"index of {ulid}")
    (block / "tombstones").write_text("none")
    (block / "meta.json").write_text(json.dumps({"ulid": ulid, "minTime": ms(start), "maxTime": ms(end)}))
    return block


def floats(*hours, ref=1):
    """Return a record with samples of one series."""
    return encode_floats([Sample(ref, ms(hour), bytes(8)) for hour in hours])


def write_segment(path, *records):
    write_file(path, write_records(map(new_record, records)))


def records_of(data, log="wal"):
    segments = wal_segments(data) if log == "wal" else wbl_segments(data)
    return [record.data for segment in segments for record in read_records([segment.read_bytes()])]


def files_of(*directories):
    return {str(path.relative_to(one)): path.read_bytes() for one in directories for path in block_files(one)}


class FakeServer:
    """A replica with blocks for ranges of hours. It has the methods of PrometheusClient."""

    url = "fake"

    def __init__(self, data, *ranges, retention="15d", uid="u"):
        data.mkdir(exist_ok=True)
        self.data = data
        self.blocks = [write_block(data, *one) for one in ranges]
        self.retention = retention
        self.owner = Owner(uid=uid, namespace="m", name="p")

    def version(self):
        return "3.5.0"

    def is_healthy(self):
        return True

    def get(self, path):
        assert path == "/api/v1/status/runtimeinfo"
        return {"storageRetention": self.retention}

    def metrics(self, *names):
        return {}

    def back_up(self, config, hour, format="Incremental", shard=0, **fields):
        """Run the snapshot Job at an hour, and return its result."""
        fields = {"schedule": "s", "label": "s", "shards": 1, "prefix": f"{PREFIX}/shard-{shard}"} | fields
        fields["volume"] = recognize_volume(open_storage(config), fields["prefix"], self.data, "m/p", self.data.name)
        request = backup.SnapshotRequest(
            place=config, owner=self.owner, url=self.url, data=self.data, format=format, shard=shard, **fields
        )
        with patch.object(backup, "PrometheusClient", lambda _: self):
            return backup.take_snapshot(request, lambda: ms(hour) / 1000)[0]


def source(config, **fields):
    return RestoreSource(**{"place": job_options(config), "prefix": PREFIX} | fields)


def restore(config, data, **fields):
    data.mkdir(exist_ok=True)
    return restore_snapshot(RestoreRequest(**{"data": data, "place": config, "prefix": PREFIX} | fields))


def recover(config, data, **fields):
    return restore(config, data, **{"sources": (source(config),)} | fields)


def block_keys(config, block=None, folder=FOLDER):
    """Return the keys of the stored files of a block, its chunks first; by default those of all blocks."""
    return [stored.key for stored in open_storage(config).scan(f"{folder}/.blocks/{block.name if block else ''}")]


def flip_byte(config, key):
    bucket = open_storage(config)
    body = bytearray(bucket.read(key))
    body[min(1000, len(body) - 1)] ^= 1
    bucket.write(key, bytes(body))
