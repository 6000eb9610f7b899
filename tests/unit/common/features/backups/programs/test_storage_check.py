"""The Job that confirms a schedule's newest snapshot, with each application's program on real directories."""

import pytest

from common.storage.backends import open_storage
from common.text import timestamp
from tests.unit.common.features.backups.programs.test_expiry import DAY, NOW, move

__all__ = ["move"]


def check(move, **options):
    defaults = {"schedule": "daily", "owner_uid": "1", "taken": timestamp(NOW - DAY)}
    return move.run(move.old, action="check", **defaults | options).reason


def test_the_newest_snapshot_or_a_later_one_must_exist(move):
    assert check(move) == "SnapshotMissing"
    move.store(move.old, 2)
    assert check(move) == "SnapshotMissing"
    newest = move.store(move.old, 1)
    assert check(move) == ""
    open_storage(move.old).delete(newest)
    assert check(move) == "SnapshotMissing"
    move.store(move.old, 0)
    assert check(move) == ""


@pytest.mark.parametrize("other", [{"schedule": "weekly"}, {"owner_uid": "2"}, {"shard": 1}], ids=str)
def test_the_snapshot_of_another_schedule_cluster_or_shard_does_not_count(move, other):
    move.store(move.old, 1)
    assert check(move, **other) == "SnapshotMissing"
