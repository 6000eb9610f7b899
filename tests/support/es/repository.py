"""A fake of what Elasticsearch writes to a repository: one index with one shard. es_releases tests the real one."""

import json
import zlib


def with_footer(body):
    return body + zlib.crc32(body).to_bytes(8, "big")


def data_name(segment):
    return f"__{segment:->22}"


def snapshot_name(day):
    return f"202601{day:02}t000000z-daily"


def record_schedule(storage, path, day):
    record = {"snapshot": snapshot_name(day), "schedule": "daily", "scope": ["*"]}
    storage.write(f"{path}/.schedules/daily.json", json.dumps(record).encode())


class FakeRepository:
    def __init__(self, storage, path="p", index="i", contents=str.encode):
        self.shard = f"{path}/indices/{index}/0"
        self._storage = storage
        self._path = path
        self._index = index
        self._contents = contents
        self._segments = {}
        self._generation = -1
        storage.write(f"{path}/.owner.json", b'{"uid": "1"}')

    def take(self, day, segments):
        for segment in set(segments).difference(*self._segments.values()):
            self._storage.write(f"{self.shard}/{data_name(segment)}", with_footer(self._contents(segment)))
        files = b"".join(b"\xfa\x40\x57%s\xfb" % data_name(segment).encode() for segment in segments)
        deflated = zlib.compress(files + b"segments_2", wbits=-zlib.MAX_WBITS)
        self._storage.write(f"{self.shard}/snap-u{day}.dat", with_footer(b"header DFL\0" + deflated))
        self._storage.write(f"{self._path}/snap-u{day}.dat", with_footer(b"snapshot"))
        self._segments[day] = segments
        self._commit()
        record_schedule(self._storage, self._path, day)

    def delete(self, day):
        unused = set(self._segments.pop(day)).difference(*self._segments.values())
        self._commit()
        for name in (f"snap-u{day}.dat", *map(data_name, unused)):
            self._storage.delete(f"{self.shard}/{name}")
        self._storage.delete(f"{self._path}/snap-u{day}.dat")

    def _commit(self):
        snapshots = [
            {"name": snapshot_name(day), "uuid": f"u{day}", "start_time_millis": day * 86_400_000}
            for day in self._segments
        ]
        indices = {"logs": {"id": self._index, "snapshots": [one["uuid"] for one in snapshots]}}
        self._generation += 1
        body = json.dumps({"snapshots": snapshots, "indices": indices}).encode()
        self._storage.write(f"{self._path}/index-{self._generation}", body)
        self._storage.delete(f"{self._path}/index-{self._generation - 1}")
