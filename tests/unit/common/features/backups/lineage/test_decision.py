"""The cases in which two clusters have data. test_decision_sequences.py has those with one writer at a time."""

import pytest
from msgspec.structs import replace

from common.features.backups.coverage import Coverage, Part
from common.features.backups.formats.listing import CORRUPT, PARTIAL
from common.features.backups.lineage.decision import Action, Intent, decide, decide_latest, pieces
from common.features.backups.lineage.earlier_formats import derived_branches
from common.features.backups.lineage.model import Branch, OwnerRecord
from tests.support.lineage.records import at, backup, branch, holding, owner

PROMOTION = branch("b", 2, "a", 1, revision=7, promoted=True, name="dr")
BOTH_WROTE = (backup("a", 1), branch("b", 2, "a", 1), backup("a", 3), backup("b", 4))


def answer(*own, followed=None, **intent):
    """The action, the backup to start from, and the backups that are reported as left out."""
    destinations = {"own": holding(*own)} | ({} if followed is None else {"primary": holding(*followed)})
    decision = decide(Intent(follows="" if followed is None else "primary", **intent), destinations)
    first = decision.sources[0].newest.name if decision.sources else ""
    return decision.action, first, [source.newest.name for source in decision.left_out]


def test_cluster_that_started_empty_does_not_hide_the_earlier_one():
    assert answer(backup("a", 1), backup("b", 2)) == (Action.RESTORE, "b-2", ["a-1"])
    assert answer(backup("a", 1), backup("b", 2, empty=True)) == (Action.RESTORE, "a-1", [])


def test_user_chooses_between_branches_that_both_have_writes():
    assert answer(*BOTH_WROTE) == (Action.WAIT, "b-4", ["a-3"])
    assert answer(*BOTH_WROTE, chosen="typo")[0] is Action.WAIT
    assert answer(*BOTH_WROTE, chosen="a") == (Action.RESTORE, "a-3", ["b-4"])
    assert answer(*BOTH_WROTE, chosen="b") == (Action.RESTORE, "b-4", ["a-3"])


def test_choice_that_stays_in_git_recovers_the_newer_data_next_time():
    later = (branch("c", 5, "a", 3), backup("c", 6))
    assert answer(*BOTH_WROTE, *later, chosen="a") == (Action.RESTORE, "c-6", ["b-4"])


def test_backups_after_a_deliberate_restore_point_are_no_source():
    decision = decide(
        Intent(), {"own": holding(backup("a", 1), backup("a", 2), branch("b", 3, "a", 1), backup("b", 4))}
    )
    assert [source.newest.name for source in decision.sources] == ["b-4", "a-1"]


def test_recovery_takes_no_part_that_an_ancestor_stored_after_the_fork():
    def saved(uid, hour, *indices):
        return backup(uid, hour, coverage=Coverage(parts=tuple(map(Part, indices))))

    inventory = holding(saved("a", 1, "logs"), saved("a", 2, "logs"), branch("b", 3, "a", 1), saved("b", 4, "orders"))
    sources = decide(Intent(), {"own": inventory}).sources
    assert [piece.backup.name for piece in pieces(sources, inventory.backups)] == ["b-4", "a-1"]


def test_unreadable_destination_is_not_taken_for_an_empty_one():
    assert decide(Intent(), {"own": holding()}).action is Action.START_EMPTY
    assert decide(Intent(), {"own": holding(), "other": None}).action is Action.WAIT


def test_destination_with_only_partial_snapshots_is_a_source():
    decision = decide(Intent(), {"nightly": holding(backup("a", 1, state=PARTIAL)), "hourly": holding(backup("a", 2))})
    assert decision.action is Action.RESTORE
    assert [source.destination for source in decision.sources] == ["hourly", "nightly"]
    assert decide(Intent(), {"nightly": holding(backup("a", 1, state=PARTIAL))}).action is Action.RESTORE


def test_successor_with_only_corrupt_backups_is_named():
    records = (backup("a", 1), branch("b", 2, "a", 1), backup("b", 3, state=CORRUPT))
    assert answer(*records) == (Action.RESTORE, "a-1", ["b-3"])
    assert answer(*records[1:])[0] is Action.WAIT


def test_superseded_primary_waits_unless_the_user_overrules_the_promotion():
    assert answer(backup("a", 1), PROMOTION)[0] is Action.WAIT
    assert answer(backup("a", 1), PROMOTION, ignored_promotion=at(2))[0] is Action.RESTORE
    assert answer(backup("a", 1), PROMOTION, Branch(owner=owner("a"), ignored_promotion=at(2)))[0] is Action.RESTORE


def test_idle_old_primary_is_not_newer_than_its_promoted_standby():
    found = answer(PROMOTION, backup("b", 3), followed=[backup("a", 9, revision=7)])
    assert found == (Action.RESTORE, "b-3", [])


@pytest.mark.parametrize(("promote", "action"), [(False, Action.FOLLOW), (True, Action.WAIT)])
def test_standby_names_its_own_backup_if_the_primary_has_writes_too(promote, action):
    found = answer(PROMOTION, backup("b", 3), followed=[backup("a", 9, revision=8)], promote=promote)
    assert found == (action, "a-9", ["b-3"])


def test_standby_never_starts_empty():
    assert answer(followed=[], promote=True) == (Action.FOLLOW, "", [])


def test_promotion_record_without_a_uid_is_linked_by_the_name():
    released = replace(PROMOTION, owner=owner("", "dr"))
    assert answer(backup("b", 3, owner="ns/dr"), followed=[backup("a", 1), released]) == (Action.RESTORE, "b-3", [])
    assert answer(backup("a", 1), released)[0] is Action.WAIT


def test_owner_marker_of_a_release_without_records_gives_the_ancestry():
    derived = derived_branches(OwnerRecord(uid="c", predecessors=("a", "b")))
    assert answer(backup("a", 1), backup("c", 3), *derived) == (Action.RESTORE, "c-3", [])


def test_running_cluster_gets_its_own_latest_backup_and_not_that_of_its_copy():
    inventory = holding(backup("a", 1), branch("b", 2, "a", 1), backup("b", 3))
    assert decide_latest(inventory, "a").sources[0].newest.name == "a-1"
    assert decide_latest(inventory, "new").sources[0].newest.name == "b-3"


def test_late_write_to_the_old_primary_does_not_make_its_promoted_standby_follow_again():
    own = (PROMOTION, backup("b", 9))
    followed = [backup("a", 3, revision=8)]
    assert answer(*own, followed=followed) == (Action.WAIT, "b-9", ["a-3"])
    assert answer(*own, followed=followed, chosen="b")[0] is Action.RESTORE
    assert answer(*own, followed=followed, chosen="a")[0] is Action.FOLLOW


def test_copy_does_not_replace_an_idle_original_that_still_stores_backups():
    copy = (branch("b", 2, "a", 1, revision=7), backup("b", 3))
    original = [backup("a", 9, revision=7)]
    assert answer(*copy, followed=original) == (Action.FOLLOW, "a-9", ["b-3"])
    assert answer(*copy, *original)[1:] == ("a-9", ["b-3"])


def test_failback_from_a_prefix_without_backups_does_not_start_the_old_primary():
    assert answer(branch("b", 2, "a", 1), backup("b", 3), followed=[]) == (Action.FOLLOW, "", ["b-3"])
    assert answer(PROMOTION, backup("b", 3), followed=[]) == (Action.RESTORE, "b-3", [])


def test_superseded_primary_does_not_start_empty_when_its_backups_expire():
    assert answer(PROMOTION)[0] is Action.WAIT
    assert answer(PROMOTION, ignored_promotion=at(2))[0] is Action.START_EMPTY
    assert answer(PROMOTION, Branch(owner=owner("a"), ignored_promotion=at(2)))[0] is Action.START_EMPTY


def test_promotion_of_a_namesake_is_not_credited_to_the_recovered_primary():
    released = replace(PROMOTION, owner=owner(""))
    primary = (backup("a", 1), released, branch("c", 3, "a", 1), backup("c", 4))
    assert answer(*primary)[0] is Action.WAIT


def test_promotion_is_not_credited_to_a_standby_that_started_empty_afterwards():
    released = replace(PROMOTION, owner=owner("", "dr"))
    found = answer(backup("b", 3, owner="ns/dr", revision=2), followed=[backup("a", 1), released])
    assert found == (Action.FOLLOW, "a-1", ["b-3"])


def test_empty_cluster_in_a_released_marker_does_not_replace_its_predecessor():
    derived = derived_branches(OwnerRecord(uid="b", predecessors=("a",)))
    assert answer(backup("a", 1), backup("b", 2, empty=True), *derived) == (Action.RESTORE, "a-1", [])


def test_backup_from_before_a_restore_in_place_does_not_hide_the_restored_one():
    assert answer(backup("a", 1), backup("b", 2), branch("b", 3, "a", 1)) == (Action.RESTORE, "b-2", ["a-1"])


@pytest.mark.parametrize(("time", "destination"), [("00:00", "stream"), ("00:05", "stream"), ("30:00", "snapshots")])
def test_revision_decides_between_backups_that_clocks_cannot_order(time, destination):
    snapshot = replace(backup("a", 1, cluster_id="1", revision=7), time=f"2026-01-01T01:{time}Z")
    stream = backup("a", 1, cluster_id="1", revision=9, name="", timeline="t")
    decision = decide(Intent(), {"snapshots": holding(snapshot), "stream": holding(stream)})
    assert decision.sources[0].destination == destination


def test_standby_reports_the_branch_that_its_members_will_load():
    followed = [backup("a", 1, timeline="1-a"), backup("b", 2, timeline="2-b", empty=True)]
    assert answer(followed=followed) == (Action.FOLLOW, "b-2", ["a-1"])
    assert answer(followed=followed, promote=True)[0] is Action.WAIT


def test_standby_is_not_promoted_on_another_branch_than_the_chosen_one():
    followed = [branch("b", 2, "a", 1), backup("a", 3, timeline="1-a"), backup("b", 4, timeline="2-b")]
    assert answer(followed=followed, promote=True, chosen="a")[0] is Action.WAIT
    assert answer(followed=followed, promote=True, chosen="b") == (Action.FOLLOW, "b-4", ["a-3"])
