"""Copies of the snapshots of several shards."""

import hashlib
import os

from common.features.backups.formats.manifest import Manifest, Owner
from common.features.backups.programs.catalog import write_manifest
from common.features.backups.programs.copying import Copier
from common.features.backups.programs.list_program import ListRequest
from common.storage.backends import open_storage
from prom_operator.backup.jobs import backups
from prom_operator.backup.jobs.listing import read_snapshots
from prom_operator.restore.jobs.restore import RestoreRequest, choose_snapshot
from tests.support.storages import volume


def test_a_copy_is_verified_and_its_newest_snapshot_is_restored_whatever_was_written_last(tmp_path):
    source = open_storage(volume(tmp_path / "source"))
    target = open_storage(config := volume(tmp_path / "target"))
    for shard, day in ((0, 1), (0, 2), (1, 2)):
        source.write(key := f"p/shard-{shard}/{day}.tar", b"blocks")
        digest = hashlib.sha256(b"blocks").hexdigest()
        time = f"2026-01-0{day}T00:00:00Z"
        write_manifest(source, Manifest(key=key, time=time, size=6, sha256=digest, owner=Owner(uid="1")))
    snapshots = read_snapshots(source, ListRequest(place=config, prefix="p"))
    assert list(Copier(source, "p", target, "q").snapshots(snapshots)) == []

    request = ListRequest(place=config, prefix="q")
    target.write("q/shard-1/2.tar", b"BLOCKS")
    checks = backups.verify(target, request, read_snapshots(target, request), True)
    assert {c.name: c.result for c in checks} == {
        "shard-0/1.tar": "OK",
        "shard-0/2.tar": "OK",
        "shard-1/2.tar": "Failed",
    }
    os.utime(tmp_path / "target/q/shard-0/2.tar.json", (0, 0))
    assert choose_snapshot(target, RestoreRequest(data=tmp_path, place=config, prefix="q")).key == "q/shard-0/2.tar"
