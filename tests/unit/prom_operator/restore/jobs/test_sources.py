import json
import shutil

import pytest

from common.cli.features.backup import Place, RestoreRequest
from common.features.backups.api import Destination
from common.features.backups.formats.listing import Listing
from common.features.backups.lineage.preview import with_left_out
from common.features.backups.lineage.store import read_inventory
from common.features.backups.programs.list_program import ListRequest
from common.storage.backends.volume import Volume
from common.storage.failure import Failure
from prom_operator.backup.jobs.listing import all_snapshots, read_history, read_snapshots
from prom_operator.cli.backup import BACKUP
from prom_operator.restore.jobs.drill import run_drill
from tests.support.prom.snapshots import (
    FORMATS,
    PREFIX,
    FakeServer,
    block_keys,
    files_of,
    flip_byte,
    ms,
    recover,
    restore,
    source,
    write_block,
)
from tests.support.storages import volume


def keys(result):
    return [part.key for part in result.parts]


@pytest.mark.parametrize("old_format", FORMATS)
@pytest.mark.parametrize("new_format", FORMATS)
def test_each_range_comes_from_the_newest_snapshot_that_has_it(config, server, into, tmp_path, old_format, new_format):
    server.back_up(config, 4, old_format)
    old = server.back_up(config, 5, old_format, schedule="nightly").taken.key
    other = FakeServer(tmp_path / "other", (2, 6))
    elsewhere = volume(tmp_path / "elsewhere")
    new = other.back_up(elsewhere, 6, new_format).taken.key
    result = recover(config, into, sources=(source(config, ids=("u",)), source(elsewhere, ids=("u",))))
    assert [(p.key, p.min_time, p.max_time) for p in result.parts] == [(new, ms(2), ms(6)), (old, ms(0), ms(2))]
    assert result.left_out == ()
    shutil.rmtree(server.blocks[1])
    assert files_of(into) == files_of(server.data, other.data)


def test_server_that_rejects_overlapping_blocks_gets_none(config, server, into, tmp_path):
    server.back_up(config, 4)
    other = FakeServer(tmp_path / "other", (3, 6))
    other.version = lambda: "2.37.0"
    other.back_up(config, 6)
    assert recover(config, into).left_out[0].startswith("Possibly incomplete")
    shutil.rmtree(server.blocks[1])
    assert files_of(into) == files_of(server.data, other.data)


def test_named_snapshot_is_restored_alone(config, server, into, tmp_path):
    server.back_up(config, 4)
    other = FakeServer(tmp_path / "other", (5, 6))
    recover(config, into, key=other.back_up(config, 6).taken.key)
    assert files_of(into) == files_of(other.data)


@pytest.mark.parametrize("recorded", [True, False])
def test_what_the_lost_server_had_expired_stays_deleted(config, bucket, server, into, tmp_path, recorded):
    server.retention = "1GiB"
    taken = [server.back_up(config, 4, "Archive")]
    shutil.rmtree(server.blocks[0])
    taken.append(server.back_up(config, 5, "Archive"))
    other = FakeServer(tmp_path / "other", (6, 7), retention="1GiB")
    taken.append(other.back_up(config, 7, "Archive"))
    for key in () if recorded else (f"{result.taken.key}.json" for result in taken):
        manifest = json.loads(bucket.read(key))
        del manifest["coverage"]
        bucket.write(key, json.dumps(manifest).encode())
    recover(config, into)
    assert files_of(into) == files_of(server.data, other.data)


def test_part_that_the_new_server_would_delete_is_named(config, server, into, tmp_path):
    server.back_up(config, 4)
    newest = FakeServer(tmp_path / "other", (30, 31)).back_up(config, 31).taken.key
    result = recover(config, into, retention=86400)
    assert keys(result) == [newest]
    assert result.left_out[0].startswith("Older than the new server's retention: shard-0 from 2026-01-01T00:00:00Z")


def test_successor_continues_the_prefix_and_a_second_recovery_reaches_its_ancestor(config, bucket, server, tmp_path):
    first = server.back_up(config, 4).taken.key
    assert recover(config, tmp_path / "second").ancestry.forks[0].ids == ("u",)
    successor = FakeServer(tmp_path / "second", (5, 6), uid="v")
    shutil.rmtree(successor.data / server.blocks[0].name)
    second = successor.back_up(config, 6, count=1).taken.key
    assert len(block_keys(config)) == 12
    result = recover(config, tmp_path / "third")
    assert keys(result) == [second, first]
    assert [fork.ids for fork in result.ancestry.forks] == [("v",), ("u",)]
    assert files_of(tmp_path / "third") == files_of(server.data, successor.data)


def test_snapshots_of_an_unrelated_prometheus_are_named_and_not_mixed_in(config, bucket, server, into, tmp_path):
    old = server.back_up(config, 4).taken.key
    bucket.delete(f"{PREFIX}/shard-0/.owner.json")
    new = FakeServer(tmp_path / "other", (5, 6), uid="v").back_up(config, 6).taken.key
    result = recover(config, into)
    assert (keys(result), result.left_out) == ([new], (f"Taken by another Prometheus: {old}",))


@pytest.mark.parametrize("uid", ["u", "v"], ids=["lost disk", "namesake that started empty"])
def test_plain_restore_brings_back_the_history_from_before_the_loss(config, bucket, server, into, tmp_path, uid):
    old = server.back_up(config, 4).taken.key
    bucket.delete(f"{PREFIX}/shard-0/.owner.json")
    after_the_loss = FakeServer(tmp_path / "other", (5, 6), uid=uid)
    new = after_the_loss.back_up(config, 6).taken.key
    result = recover(config, into, restore_id="1")
    assert (keys(result), result.left_out) == ([new, old], ())
    assert files_of(into) == files_of(server.data, after_the_loss.data)

    shown = Listing(snapshots=tuple(read_history(bucket, ListRequest(place=config, prefix=PREFIX, select="latest"))))
    assert [one.key for one in shown.snapshots] == [new, old]
    assert with_left_out(shown, read_inventory(bucket, PREFIX, all_snapshots(bucket, PREFIX))).left_out == ()
    template = {"storage": {"volumeClaimTemplate": {"spec": {"resources": {"requests": {"storage": "1Gi"}}}}}}
    request = RestoreRequest(None, Place(Destination(bucket="b"), ""), shown.snapshots, "copy", template, {}, 0)
    fields = BACKUP.restore_fields(request)
    assert "keys" not in fields["source"]
    named = [source(config, ids=tuple(one["ids"]), until=one["until"]) for one in fields["recovery"]["sources"]]
    after_the_loss.back_up(config, 7)
    assert keys(recover(config, tmp_path / "by-command", sources=named, restore_id="2")) == [new, old]


def test_lowered_shards(config, bucket, server, into, tmp_path):
    server.back_up(config, 4, shards=2)
    removed = FakeServer(tmp_path / "other", (0, 4)).back_up(config, 4.01, shard=1, shards=2).taken
    assert recover(config, tmp_path / "early").left_out[0].startswith("The new Prometheus has no shard for shard-1 ")
    newest = server.back_up(config, 5).taken.key
    result = recover(config, into)
    assert (keys(result), result.left_out) == ([newest], ())
    assert restore(config, tmp_path / "named", key=newest).key == newest
    assert [s.key for s in read_snapshots(bucket, ListRequest(place=config, prefix=PREFIX, select="latest"))] == [
        newest
    ]
    earlier = {"before": "2026-01-01T04:30:00Z", "restore_id": "1"}
    with pytest.raises(Failure, match="OtherShards"):
        restore(config, tmp_path / "earlier", **earlier)
    assert restore(config, tmp_path / "earlier", shards=2, **earlier).ancestry.forks[0].until == removed.time


def test_snapshot_of_a_shard_that_was_being_removed_can_be_selected(config, bucket, server):
    taken = [server.back_up(config, 4, shard=shard, shards=1).taken.key for shard in (0, 1)]
    assert [s.key for s in read_snapshots(bucket, ListRequest(place=config, prefix=PREFIX, select=taken[1]))] == taken


def test_shard_that_was_never_backed_up_is_named(config, server, into):
    server.back_up(config, 4, shards=2)
    assert recover(config, into, shard=1, shards=2).left_out == ("Shard 1 has no snapshot, and starts empty",)


def test_schedule_without_a_snapshot_is_named_although_others_have_one(config, server, into):
    server.back_up(config, 4)
    with pytest.raises(Failure, match="no complete snapshot of schedule never-ran in"):
        recover(config, into, schedule="never-ran")


def test_added_shard_starts_empty_but_an_empty_prefix_is_an_error(config, server, into):
    with pytest.raises(Failure, match="SnapshotMissing"):
        recover(config, into, shard=1, shards=2)
    server.back_up(config, 4)
    with pytest.raises(Failure, match="OtherShards"):
        recover(config, into, shard=1, shards=2, restore_id="1")
    result = recover(config, into, shard=1, shards=2, restore_id="1", replace=True)
    assert (result.key, result.left_out) == ("", ())
    with pytest.raises(Failure, match="SnapshotMissing"):
        run_drill(into, server)


@pytest.mark.parametrize("format", FORMATS)
@pytest.mark.parametrize("truncated", [True, False])
def test_damaged_snapshot_is_named_and_fails_a_drill(config, bucket, server, into, format, truncated):
    intact = server.back_up(config, 4, format).taken.key
    expected = files_of(server.data)
    block = write_block(server.data, 4, 6)
    damaged = server.back_up(config, 6, format).taken.key
    key = damaged if format == "Archive" else block_keys(config, block)[0]
    bucket.write(key, b"cut") if truncated else flip_byte(config, key)
    result = recover(config, into)
    assert (keys(result), files_of(into)) == ([intact], expected)
    assert result.left_out[0].startswith(f"Damaged, and not used: bucket/{damaged}")
    with pytest.raises(Failure, match="ChecksumMismatch"):
        run_drill(into, server)


def test_shard_whose_snapshots_share_a_damaged_file_needs_the_second_copy(config, server, into, tmp_path):
    server.back_up(config, 4)
    newest = server.back_up(config, 5).taken.key
    copy = volume(tmp_path / "copy")
    shutil.copytree(config.directory, copy.directory, dirs_exist_ok=True)
    flip_byte(config, block_keys(config)[0])
    with pytest.raises(Failure, match="Shard 0 has no intact snapshot"):
        recover(config, into)
    assert list(into.iterdir()) == []
    assert keys(recover(config, into, sources=(source(config), source(copy)))) == [newest]
    assert files_of(into) == files_of(server.data)


def test_storage_error_does_not_select_an_older_snapshot(config, server, into, monkeypatch):
    def stream(self, key, stream=Volume.stream):
        if key == newest:
            raise Failure("StorageError", "503")
        return stream(self, key)

    server.back_up(config, 4, "Archive")
    newest = server.back_up(config, 5, "Archive").taken.key
    monkeypatch.setattr(Volume, "stream", stream)
    with pytest.raises(Failure, match="StorageError"):
        recover(config, into)
