"""A volume is recognized without a file of triad's on it."""

import shutil

import pytest

from prom_operator.backup.jobs.volume import recognize_volume, store_volume
from tests.support.prom.snapshots import FOLDER, FakeServer, floats, restore, write_segment


def volume_id(bucket, data, pvc_uid="new", owner="m/p", peers=()):
    return recognize_volume(bucket, FOLDER, data, owner, pvc_uid, peers).id


@pytest.mark.parametrize("blocks", [[(0, 2)], []])
def test_copy_of_the_files_keeps_the_id_under_the_same_name(bucket, tmp_path, blocks):
    server = FakeServer(tmp_path / "server", *blocks)
    write_segment(server.data / "wal/00000000", *([] if blocks else [floats(1)]))
    store_volume(bucket, FOLDER, recognize_volume(bucket, FOLDER, server.data, "m/p", "first"))
    moved = shutil.copytree(server.data, tmp_path / "moved")
    assert volume_id(bucket, moved) == "first"
    assert volume_id(bucket, moved, owner="m/other") == "new"
    assert volume_id(bucket, moved, peers=["first"]) == "new"


def test_restored_and_unrelated_volumes_are_new(config, bucket, server, into, tmp_path):
    server.back_up(config, 4)
    assert volume_id(bucket, server.data) == "server"
    restore(config, into)
    assert volume_id(bucket, into) == "new"
    assert volume_id(bucket, FakeServer(tmp_path / "other", (0, 2)).data) == "new"


def test_id_that_is_stored_on_the_volume_still_counts(bucket, server):
    (server.data / "triad-volume-id").write_text("stored")
    assert volume_id(bucket, server.data) == "stored"
