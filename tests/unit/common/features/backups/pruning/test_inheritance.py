"""The cluster `new` got only a part of the data of `old`, so its backups prove no deletion of the rest."""

from msgspec.structs import replace

from common.features.backups.coverage import Coverage, Part
from tests.support.lineage.records import branch
from tests.unit.common.features.backups.pruning.test_rules import NEW, OLD, RESTORE, backup, covering, deleted, verdicts

HOUR_MS = 3600_000
BOTH = [replace(one, coverage=covering("orders", "customers")) for one in OLD]


def shard(uid, hour, number, shards, since, retention):
    """The samples reach from the hour `since` to that of the snapshot."""
    start, end = ((1000 + one) * HOUR_MS for one in (since, hour))
    part = Part(f"shard-{number}", ((start, end),), horizon=end - retention * HOUR_MS)
    coverage = Coverage(parts=(part,), scope=("shard-*", *(f"-shard-{one}" for one in range(shards))))
    name = f"{uid}-{hour}-{number}"
    return replace(backup(uid, hour), name=name, key=name, coverage=coverage, shard=number)


def test_an_index_that_was_not_restored_stays_until_it_is_abandoned():
    new = replace(NEW, coverage=covering("orders"))
    assert verdicts(*BOTH, RESTORE, new)["old-2"] == (
        "No later cluster is known to have received customers. If nobody needs that data, add --abandon old"
    )
    assert deleted(*BOTH, RESTORE, new) == ["old-1"]
    assert deleted(*BOTH, RESTORE, new, abandoned=("old",)) == ["old-1", "old-2"]


def test_an_index_that_the_successor_has_deleted_does_not_stay():
    new = [replace(NEW, coverage=covering("orders", "customers")), backup("new", 5, coverage=covering("orders"))]
    assert deleted(*BOTH, RESTORE, *new) == ["old-1", "old-2"]


def test_a_new_index_does_not_replace_its_namesake_that_was_not_restored():
    partial = replace(RESTORE, ancestry=replace(RESTORE.ancestry, partial=True))
    new = replace(NEW, coverage=covering("orders", "customers"))
    assert deleted(*BOTH, partial, new) == ["old-1"]
    third = (branch("third", 5, "new", 4), backup("third", 6, coverage=new.coverage))
    assert deleted(*BOTH, partial, new, *third, uid="third") == ["old-1", "new-4"]


def test_a_shard_that_the_successor_lacks_stays():
    old = [shard("old", 2, number, 2, -10, 100) for number in (0, 1)]
    assert deleted(*old, RESTORE, shard("new", 4, 0, 1, -10, 100)) == ["old-2-0"]


def test_samples_beyond_a_shorter_retention_stay_until_they_would_have_expired():
    old = shard("old", 2, 0, 1, -10, 12)
    assert deleted(old, RESTORE, shard("new", 4, 0, 1, 1, 3)) == []
    assert deleted(old, RESTORE, shard("new", 14, 0, 1, 11, 3)) == ["old-2-0"]


def test_samples_that_have_expired_under_the_same_retention_do_not_stay():
    assert deleted(shard("old", 2, 0, 1, -10, 12), RESTORE, shard("new", 8, 0, 1, -4, 12)) == ["old-2-0"]


def test_later_revisions_of_the_same_second_stay():
    old = [replace(OLD[0], revision=5), replace(OLD[1], revision=9)]
    assert deleted(*old, branch("new", 3, "old", 2, revision=8), NEW) == []
