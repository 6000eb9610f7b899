import pytest

from common.features.backups.formats.listing import COMPLETE, StoredSnapshot
from common.storage.failure import Failure
from prom_operator.backup.jobs.listing import restored_together


def taken(shard, time):
    return StoredSnapshot(name=time, prefix="a/p", time=f"2026-01-01T{time}Z", state=COMPLETE, shard=shard)


def test_a_shard_that_started_later_belongs_to_the_same_run():
    found = [taken(1, "02:00:03"), taken(0, "02:00:00"), taken(1, "01:00:05"), taken(0, "01:00:00")]
    assert restored_together(found[3], found) == [found[3], found[2]]


def test_the_selected_snapshot_is_restored_although_an_earlier_one_finished_later():
    slow = taken(0, "01:00:00")
    fast = taken(0, "01:00:30")
    assert restored_together(fast, [slow, fast]) == [fast]


def test_a_missing_shard_is_refused():
    with pytest.raises(Failure, match="Shard 0 has no complete snapshot"):
        restored_together(taken(1, "01:00:00"), [taken(1, "01:00:00")])
