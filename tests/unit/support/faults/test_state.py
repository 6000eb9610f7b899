"""Which states count as the same, and where schedules come from."""

from typing import Any

from tests.support.faults.schedule import at_random
from tests.support.faults.stage import Played
from tests.support.faults.state import _WORDS, _normal, differences


def normal(value: Any) -> Any:
    return _normal(value, _WORDS)


def test_what_differs_between_two_runs_is_left_out() -> None:
    one = {
        "metadata": {"uid": "0fc9ac6d-5a0c-4dd6-b8a4-0d7b0a52a9e4", "name": "x"},
        "data": {"members": "x-0 8e9e05c52164694d 0fc9ac6d-5a0c-4dd6-b8a4-0d7b0a52a9e4 voter\n"},
        "status": {"conditions": [{"type": "A", "lastTransitionTime": "2026-01-01T00:00:00Z"}], "podIP": "127.64.1.10"},
    }
    assert normal(one) == {
        "metadata": {"name": "x"},
        "data": {"members": "x-0 <id> <uid> voter\n"},
        "status": {"conditions": [{"type": "A"}]},
    }


def test_what_differs_otherwise_is_named() -> None:
    one = {"StatefulSet/x": {"spec": {"replicas": 3, "args": ["a", "b"]}}, "Pod/x-0": {}}
    other = {"StatefulSet/x": {"spec": {"replicas": 2, "args": ["a", "c"]}}}
    assert differences(one, other) == [
        "Pod/x-0: {} != None",
        "StatefulSet/x.spec.args[1]: 'b' != 'c'",
        "StatefulSet/x.spec.replicas: 3 != 2",
    ]
    assert differences(one, one) == []


def test_what_happened_more_often_than_undisturbed_is_named() -> None:
    undisturbed = Played({("created", "Pod", "x-0"): 1}, (), 0)
    played = Played({("created", "Pod", "x-0"): 2, ("deleted", "Pod", "x-0"): 1}, (), 1)
    assert played.more_than(undisturbed) == [
        "Pod/x-0 was created 2 times, undisturbed 1", "Pod/x-0 was deleted 1 times, undisturbed 0",
    ]  # fmt: skip
    assert undisturbed.more_than(played) == []


def test_a_seed_gives_the_same_schedule_again_and_all_words_are_used() -> None:
    assert at_random(7) == at_random(7) != at_random(8)
    used = {type(rule.fault).__name__ for seed in range(100) for rule in at_random(seed)}
    assert used == {
        "Refuse", "Hang", "Slow", "Cut", "Stop", "Stale", "Lag", "Repeat", "Shuffle", "End", "Lose",
    }  # fmt: skip
