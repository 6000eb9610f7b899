from common.control.condition import changed_conditions, merge_conditions
from common.control.plan import Condition
from common.text import timestamp

NOON = 1_700_000_000.0
READY = Condition("Available", "True", "Ready", "3 of 3 members are ready")


def test_timestamps_have_the_api_servers_format():
    assert timestamp(NOON) == "2023-11-14T22:13:20Z"


def test_transition_time_changes_only_with_the_status():
    first = merge_conditions([], [READY], NOON, 1)
    reworded = merge_conditions(
        first, [Condition("Available", "True", "StillReady", "All members are healthy")], NOON + 60, 2
    )
    flipped = merge_conditions(reworded, [Condition("Available", "False", "Down")], NOON + 120, 2)
    assert reworded[0]["lastTransitionTime"] == timestamp(NOON)
    assert reworded[0]["reason"] == "StillReady"
    assert flipped[0]["lastTransitionTime"] == timestamp(NOON + 120)


def test_conditions_that_are_no_longer_reported_are_removed():
    first = merge_conditions([], [READY, Condition("Degraded", "True", "MemberLost")], NOON, 1)
    assert [c["type"] for c in merge_conditions(first, [READY], NOON, 1)] == ["Available"]


def test_merging_again_changes_nothing():
    first = merge_conditions([], [READY], NOON, 3)
    assert merge_conditions(first, [READY], NOON + 999, 3) == first
    assert changed_conditions(first, [READY]) == []


def test_a_new_reason_is_a_change_but_a_new_message_is_not():
    first = merge_conditions([], [READY], NOON, 1)
    assert changed_conditions(first, [Condition("Available", "True", "Ready", "3 of 3 members, revision 7")]) == []
    recovered = Condition("Available", "True", "Recovered")
    assert changed_conditions(first, [recovered]) == [recovered]


def test_message_that_quotes_a_huge_response_is_cut():
    (stored,) = merge_conditions([], [Condition("Degraded", "True", "Red", "x" * 100_000)], NOON, 1)
    assert len(stored["message"]) == 32768
