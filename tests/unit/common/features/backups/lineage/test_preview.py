from common.features.backups.coverage import Coverage, Part
from common.features.backups.formats.listing import CORRUPT, Listing
from common.features.backups.lineage.preview import with_left_out, with_recovery
from tests.support.lineage.records import at, backup, holding

NIGHTLY = backup("a", 1, coverage=Coverage(parts=(Part("orders"), Part("customers")), scope=("*",)))
HOURLY = backup("a", 2, coverage=Coverage(parts=(Part("orders"),), scope=("orders",)))


def left_out(selected, *others):
    return with_left_out(Listing(snapshots=(selected,)), holding(selected, *others)).left_out


def test_listing_says_which_part_is_from_which_snapshot():
    recovery = with_recovery(Listing(), holding(NIGHTLY, HOURLY), "").recovery
    assert [(one.snapshot, one.parts) for one in recovery] == [("a-2", ("orders",)), ("a-1", ("customers",))]


def test_latest_snapshot_names_the_parts_that_only_others_have():
    assert left_out(HOURLY, NIGHTLY) == (f"customers in snapshot a-1 of {at(1)}",)
    assert left_out(backup("a", 2), backup("a", 1)) == ()


def test_latest_snapshot_names_later_writes_other_clusters_and_corrupt_snapshots():
    selected = backup("a", 2, revision=5)
    assert "--to latest" in left_out(selected, backup("a", 3, name="", timeline="1-a", revision=6))[0]
    assert left_out(selected, backup("a", 3, name="", timeline="1-a", revision=5)) == ()
    assert "branch earlier" in left_out(selected, backup("earlier", 1))[0]
    assert "a-3, which is corrupt" in left_out(selected, backup("a", 3, state=CORRUPT))[0]
