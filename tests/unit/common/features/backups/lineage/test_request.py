"""Whether a request that applies once gets what it asks for, or the cluster's own history."""

import pytest
from msgspec.structs import replace

from common.features.backups.lineage.decision import Action, Intent, NamedCluster, decide
from common.features.backups.lineage.model import Ancestry, Branch, Fork, OwnerRecord
from common.features.backups.lineage.ownership import Claim, judge_claim
from common.features.backups.lineage.request import CLONE_MARK, Request, Seed, may_have_restored
from common.text import epoch
from tests.support.lineage.records import at, backup, branch, holding, owner

FOREIGN = Request(digest="seed", seed=Seed(has_location=True, is_latest=True))
ONCE = Request(digest="once", empty="Once")
OPTIONAL = Request(digest="optional", optional=True)


def recorded(record, request):
    return replace(record, ancestry=replace(record.ancestry, request=request.digest))


def started_over(uid, hour):
    return Branch(owner=owner(uid), ancestry=ONCE.empty_start(at(hour)))


def decision(request, *records, at_seed=None, remote=()):
    return decide(Intent(request=request), {"own": replace(holding(*records), remote=remote)}, at(20), at_seed)


def outcome(request, *records, **more):
    found = decision(request, *records, **more)
    return found.sources[0].newest.name if found.action is Action.RESTORE else found.action


SEEDED = recorded(branch("a", 2, "old", 1), FOREIGN)


@pytest.mark.parametrize(
    ("records", "expected"),
    [
        ((), Action.SEED),
        ((SEEDED,), Action.SEED),
        ((SEEDED, backup("a", 3)), "a-3"),
        ((SEEDED, branch("b", 4, "a", 3), backup("b", 5)), "b-5"),
        ((recorded(SEEDED, ONCE), backup("a", 3)), Action.SEED),
    ],
    ids=["first start", "lost before a backup", "own history", "only a descendant is left", "another request"],
)
def test_seed_applies_until_it_has_led_to_a_backup(records, expected):
    assert outcome(FOREIGN, *records) == expected


def test_new_id_repeats_a_request_and_a_removed_one_does_not():
    first, second = (replace(FOREIGN, digest=f"seed/{id_}", id=id_) for id_ in "12")
    records = (recorded(SEEDED, first), backup("a", 3))
    assert [outcome(request, *records) for request in (first, second, FOREIGN)] == ["a-3", Action.SEED, "a-3"]
    assert decision(FOREIGN, *records).ancestry.request == first.digest


@pytest.mark.parametrize("request_", [FOREIGN, ONCE])
def test_request_waits_while_it_cannot_be_known_to_be_unused(request_):
    assert decide(Intent(request=request_), {"own": None}).action is Action.WAIT


@pytest.mark.parametrize(
    ("at_seed", "expected"),
    [
        (holding(backup("old", 1)), "a-3"),
        (holding(backup("other", 1)), Action.SEED),
        (holding(), Action.WAIT),
        (None, Action.WAIT),
    ],
    ids=["its parent is there", "another cluster is there", "nothing is there", "unreadable"],
)
def test_history_without_a_recorded_request_is_compared_with_the_seed(at_seed, expected):
    records = (branch("a", 2, "old", 1), backup("a", 3))
    assert outcome(FOREIGN, *records, at_seed=at_seed) == expected
    assert outcome(replace(FOREIGN, id="again"), *records, at_seed=at_seed) is Action.SEED


def test_history_without_any_record_may_have_come_from_a_snapshot_that_triad_did_not_take():
    assert decision(FOREIGN, backup("a", 3), at_seed=holding()).doubts_seed
    assert outcome(FOREIGN, backup("a", 3), at_seed=holding(backup("other", 1))) is Action.SEED


@pytest.mark.parametrize(
    ("seed", "expected"),
    [
        (Seed(time=epoch(at(3))), "b-7"),
        (Seed(time=epoch(at(1))), Action.SEED),
        (Seed(time=epoch(at(6))), Action.SEED),
        (Seed(revision=40), "b-7"),
        (Seed(revision=41), Action.SEED),
        (Seed(is_latest=True), Action.SEED),
        (Seed(), Action.WAIT),
    ],
    ids=["that time", "earlier", "after the restore", "that revision", "another revision", "latest", "a key"],
)
def test_point_in_own_history_is_compared_with_the_restores_that_recorded_no_request(seed, expected):
    records = (backup("a", 4), branch("b", 5, "a", 2, revision=40), backup("b", 7))
    assert outcome(Request(digest="point", seed=replace(seed, is_own=True)), *records) == expected


@pytest.mark.parametrize("request_", [ONCE, OPTIONAL])
@pytest.mark.parametrize("is_empty", [False, True])
def test_start_over_gives_up_the_earlier_branches(request_, is_empty):
    diverged = (backup("a", 1), branch("b", 2, "a", 1), backup("a", 3), backup("b", 4))
    assert outcome(ONCE, *diverged) is Action.START_EMPTY
    found = decision(request_, *diverged, started_over("c", 5), backup("c", 6, empty=is_empty))
    assert (found.action, [source.newest.name for source in found.sources]) == (Action.RESTORE, ["c-6"])
    assert not found.left_out


def test_descendant_keeps_the_start_of_its_history_when_the_first_record_is_gone():
    ancestry = decision(OPTIONAL, started_over("b", 2), backup("b", 3)).ancestry
    found = decision(ONCE, backup("a", 1), Branch(owner=owner("c"), ancestry=ancestry), backup("c", 21))
    assert (found.action, found.left_out) == (Action.RESTORE, ())


def test_cluster_that_went_on_after_a_start_over_is_not_given_up():
    assert outcome(ONCE, started_over("b", 2), backup("a", 3), backup("b", 4)) is Action.WAIT


def test_start_over_in_another_kubernetes_cluster_gives_up_nothing_of_this_one():
    records = (backup("a", 1), started_over("b", 2), backup("b", 3, empty=True))
    assert outcome(OPTIONAL, *records, remote=("b",)) == "a-1"


@pytest.mark.parametrize(
    ("writer", "claim"),
    [
        (started_over("b", 2), Claim.SUCCESSOR),
        (replace(started_over("b", 2), owner=owner("b", "other")), None),
        (Branch(owner=owner("b"), ancestry=Ancestry()), None),
    ],
    ids=["started over", "another name", "not on request"],
)
def test_cluster_that_started_over_takes_the_prefix_of_its_namesake(writer, claim):
    assert judge_claim(OwnerRecord(uid="a", namespace="ns", name="db"), (), writer) is claim


RENAME = Request(digest="rename", predecessor="old")
RENAMED = (recorded(branch("b", 2, "a", 1), RENAME), backup("b", 3))
TAKEN_BACK = (backup("a", 1), branch("c", 4, "b", 3), backup("c", 5))
CLONE = Request(digest=f"{CLONE_MARK}new", clone="new")
CLONED_BACK = (backup("a", 1), recorded(branch("c", 4, "b", 3), CLONE), backup("c", 5))


@pytest.mark.parametrize(
    ("own", "former", "state", "expected"),
    [
        ((), (backup("a", 1),), {}, "a-1"),
        ((), (backup("a", 1),), {"exists": True}, None),
        ((), (), {}, None),
        ((), None, {"is_unreadable": True}, None),
        (RENAMED, (backup("a", 1),), {}, "b-3"),
        (RENAMED, None, {"is_unreadable": True}, "b-3"),
        (RENAMED, (backup("x", 9),), {"exists": True}, "b-3"),
        ((branch("b", 2, "a", 1), backup("b", 3)), (backup("a", 1),), {}, "b-3"),
        (RENAMED, TAKEN_BACK, {}, "c-5"),
        (RENAMED, TAKEN_BACK, {"exists": True}, None),
        (RENAMED, CLONED_BACK, {"exists": True}, "b-3"),
        (RENAMED, CLONED_BACK, {}, "b-3"),
        ((backup("x", 1),), (), {}, None),
        ((backup("x", 9),), (backup("a", 1),), {}, "a-1"),
    ],
    ids=[
        "first start",
        "it still exists",
        "it has no backups",
        "unreadable",
        "lost later",
        "lost later, and unreadable",
        "the name has a new owner",
        "renamed with a path before",
        "renamed back and forth",
        "renamed back, and still there",
        "a clone has the former name",
        "a clone had the former name",
        "mistyped, and the new name has been used",
        "the new name has been used later",
    ],
)
def test_history_follows_a_rename(own, former, state, expected):
    predecessor = NamedCluster(destinations={"former": None if former is None else holding(*former)}, **state)
    found = decide(Intent(request=RENAME), {"own": holding(*own)}, at(20), named=predecessor)
    assert found.action is (Action.RESTORE if expected else Action.WAIT)
    assert [source.newest.name for source in found.sources[:1]] == ([expected] if expected else [])


@pytest.mark.parametrize(
    ("chosen", "action", "newest"),
    [("", Action.WAIT, "a-5"), ("a", Action.RESTORE, "a-5"), ("b", Action.RESTORE, "b-3")],
)
def test_a_second_attempt_at_a_rename_asks_which_history_went_on(chosen, action, newest):
    predecessor = NamedCluster(destinations={"former": holding(backup("a", 1), backup("a", 5))})
    found = decide(Intent(request=RENAME, chosen=chosen), {"own": holding(*RENAMED)}, at(20), named=predecessor)
    assert (found.action, found.sources[0].newest.name) == (action, newest)


@pytest.mark.parametrize(
    ("seed", "ancestry", "expected"),
    [
        (Seed(has_location=True), None, True),
        (Seed(has_location=True), Ancestry(forks=(Fork(("old",)),)), True),
        (Seed(has_location=True), Ancestry(forks=(Fork(("old",)),), request="optional"), False),
        (Seed(has_location=True), Ancestry(forks=(Fork(("old",)),), promoted=True), False),
        (Seed(is_own=True, revision=7), Ancestry(forks=(Fork(("old",), "", 7),)), True),
        (Seed(is_own=True, revision=7), Ancestry(forks=(Fork(("old",), "", 9),)), False),
    ],
)
def test_restore_without_a_recorded_request_counts_only_if_it_fits_the_source(seed, ancestry, expected):
    assert may_have_restored(Request(digest="source", seed=seed), ancestry) is expected
