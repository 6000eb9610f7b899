import pytest

from common.features.backups.programs.list_program import ListRequest
from common.storage.backends import open_storage
from common.storage.failure import Failure
from prom_operator.backup.jobs import backups
from prom_operator.backup.jobs.listing import all_snapshots
from tests.support.prom.snapshots import PREFIX, block_keys, flip_byte, floats, write_block, write_segment


def results(config, bucket):
    checks = backups.verify(bucket, ListRequest(place=config, prefix=PREFIX), all_snapshots(bucket, PREFIX), True)
    return [check.result for check in checks]


@pytest.mark.parametrize("damage", [flip_byte, lambda config, key: open_storage(config).delete(key)])
def test_damaged_file_fails_exactly_the_snapshots_that_share_it(config, bucket, server, damage):
    server.back_up(config, 4)
    block = write_block(server.data, 4, 6)
    server.back_up(config, 6)
    server.back_up(config, 7)
    damage(config, block_keys(config, block)[0])
    assert results(config, bucket) == ["Failed", "Failed", "OK"]
    with pytest.raises(Failure, match=block.name):
        list(backups.contents(bucket, all_snapshots(bucket, PREFIX)[0]))


def test_damaged_index_and_unreadable_manifest_fail(config, bucket, server):
    flip_byte(config, server.back_up(config, 4).taken.key)
    bucket.write(server.back_up(config, 5).taken.key + ".json", b"{")
    assert results(config, bucket) == ["Failed", "Failed"]


def test_download_is_the_archive_of_the_same_files(config, bucket, server):
    write_segment(server.data / "wal/00000000", floats(4.5))
    archive = b"".join(bucket.contents(server.back_up(config, 3, "Archive").taken.key))
    server.back_up(config, 4)
    assert b"".join(backups.contents(bucket, all_snapshots(bucket, PREFIX)[0])) == archive
