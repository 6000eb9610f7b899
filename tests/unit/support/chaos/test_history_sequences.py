"""Drawing, printing and replaying a history."""

from itertools import pairwise

import pytest

from deploy.install.kubeconfig import ROOT
from tests.chaos.histories.actions import PROFILES, after
from tests.chaos.histories.checks import Evidence
from tests.chaos.histories.command import COUNTS, report, select
from tests.chaos.histories.sequence import draw, parse
from tests.chaos.histories.testbed import Result


@pytest.fixture(scope="module", params=PROFILES)
def histories(request):
    return [draw(request.param, seed) for seed in range(100)]


def test_the_seed_alone_decides(histories):
    assert draw(histories[7].application, 7) == histories[7]
    assert len(set(histories)) == len(histories)


def test_a_history_has_eight_actions_that_take_effect(histories):
    for history in histories:
        assert len(history.actions) == 8
        desired = history.initial
        for action in history.actions:
            desired = after(action, desired, PROFILES[history.application])
            assert desired is not None, f"{action} in {history}"
            assert desired.primary < desired.size


def test_every_action_is_drawn_and_every_option_varies(histories):
    profile = PROFILES[histories[0].application]
    assert {action for history in histories for action in history.actions} == set(profile.actions)
    for option in profile.options:
        assert {option in history.options for history in histories} == {True, False}


def test_no_action_waits_for_the_previous_one(histories):
    assert not any("settle" in history.steps[1:] for history in histories)
    assert {history.steps[0] == "settle" for history in histories} == {True, False}
    assert any(set(pair) <= set(history.actions) for history in histories for pair in pairwise(history.steps))


def test_the_text_replays_the_history(histories):
    assert [parse(str(history)) for history in histories] == histories


def test_a_shortened_history_skips_what_no_longer_applies():
    history = parse("etcd size=1  create restore 2s resume scale-down")
    assert [after(action, history.initial, PROFILES["etcd"]) for action in history.actions] == [None] * 3


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("redis size=1 create", "starts with one of etcd"),
        ("etcd create", "size=3"),
        ("postgres size=2 continuous create", "no option continuous"),
        ("etcd size=3 create switchover", "no action switchover"),
    ],
)
def test_a_mistake_in_the_text_is_named(text, message):
    with pytest.raises(ValueError, match=message):
        parse(text)


def test_applications_alternate_with_consecutive_seeds():
    assert list(select(["etcd=2", "postgres"], 5, 8)) == ["etcd-5", "postgres-5", "etcd-6"]
    assert len(select(COUNTS, 0, 8)) == 24


@pytest.mark.parametrize("entry", ["redis", "etcd=0", "etcd=many"])
def test_a_run_without_histories_is_refused(entry):
    with pytest.raises(ValueError, match="such as etcd=3"):
        select([entry], 0, 8)


def test_only_a_failure_prints_how_to_replay_it():
    history = draw("etcd", 1)
    assert len(report("etcd-1", history, Result(Evidence(), [], ROOT)).splitlines()) == 1
    text = report("etcd-1", history, Result(Evidence(), ["a write is lost"], ROOT))
    assert text.startswith("etcd-1 FAILED")
    assert parse(text.split("'")[1]) == history
