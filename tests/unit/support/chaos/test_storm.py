"""The storm: a seed is a plan, whatever is done is undone, and what was not well in time is told."""

from __future__ import annotations

import itertools
import time
from typing import Any, cast

import pytest

from deploy.install.waiting import State
from tests.chaos import storm as storm_module
from tests.chaos.__main__ import broken_in, choose
from tests.chaos.faults import FAULTS, Draw, Fault, Inflicted
from tests.chaos.storm import Round, Storm, rounds
from tests.chaos.target import NotNow, Target
from tests.support.clients.figures import Figures


def plan(seed: int) -> list[Round]:
    return [*itertools.islice(rounds(FAULTS, seed), 300)]


def test_a_seed_is_a_plan() -> None:
    assert plan(1) == plan(1) != plan(2)


def test_every_fault_comes_and_some_come_together_but_never_with_one_that_must_be_alone() -> None:
    planned = plan(1)
    assert {f.name for r in planned for f, _ in r.faults} == {f.name for f in FAULTS}
    together = [r.faults for r in planned if len(r.faults) == 2]
    assert together
    assert not any(f.alone for pair in together for f, _ in pair)


def test_on_another_cluster_what_is_out_of_reach_is_left_out_and_said() -> None:
    faults, left_out = choose(local=False, shared_cluster=False, only=[])
    assert {f.name for f in faults} == {"pod killed", "leader's pod killed", "all pods killed", "volume lost",
                                        "operator killed", "operator cut off from the API"}  # fmt: skip
    assert set(left_out) == {f.name for f in FAULTS if f.local}
    _, left_out = choose(local=True, shared_cluster=True, only=[])
    assert "others use the cluster too" in left_out["API server stands still"]
    assert [f.name for f in choose(local=True, shared_cluster=True, only=["disk busy"])[0]] == ["disk busy"]
    with pytest.raises(SystemExit, match="no such fault"):
        choose(local=True, shared_cluster=False, only=["earthquake"])


class Calm:
    """A target that is well after it was looked at so many times."""

    name = "operator"

    def __init__(self, unwell: int = 0) -> None:
        self.unwell = unwell
        self.operator = self

    def well(self) -> State:
        self.unwell -= 1
        return State(self.unwell < 0, "2 of 3 members are well")

    def state(self) -> State:
        return State(True, "available")


class Disturbance:
    """Faults that only remember that they were inflicted and ended."""

    def __init__(self) -> None:
        self.under_way = 0
        self.inflicted = 0

    def inflict(self, target: Target, draw: Draw) -> Inflicted:
        self.inflicted += 1
        self.under_way += 1
        return Inflicted("something", self.end)

    def end(self) -> None:
        self.under_way -= 1


def storm_of(target: Any, *faults: Fault) -> Storm:
    figures = Figures()
    figures.writes["w"] = [figures.began]
    return Storm(cast(Target, target), faults, 1, figures, lambda text: None)


class Clock:
    """Time that passes only while somebody sleeps."""

    def __init__(self) -> None:
        self.now = time.monotonic()

    def monotonic(self) -> float:
        return self.now

    def sleep(self, seconds: float) -> None:
        self.now += seconds


@pytest.fixture(autouse=True)
def _in_no_time(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(storm_module, "time", Clock())
    monkeypatch.setattr(storm_module, "NO_REST", 0.0)


def test_each_fault_is_ended_and_its_time_until_all_was_well_noted() -> None:
    did = Disturbance()
    storm = storm_of(Calm(unwell=5), Fault("a", did.inflict, seconds=(2.0, 5.0)))
    storm.run(60.0)
    assert did.inflicted == len(storm.records) > 1
    assert did.under_way == 0
    first = storm.records[0]
    assert first.well_after == pytest.approx(5 * storm_module.LOOK_SECONDS)
    assert 2.0 <= first.ended - first.began <= 5.0
    assert first.clients["longest_gap_s"] >= 0
    assert storm.broken == []


def test_what_cannot_be_done_now_is_passed_over_and_said() -> None:
    def never(target: Target, draw: Draw) -> Inflicted:
        raise NotNow("the others are no majority")

    storm = storm_of(Calm(), Fault("volume lost", never))
    storm.run(10.0)
    assert storm.records == []
    assert storm.passed_over[0] == "volume lost: the others are no majority"


def test_what_is_not_well_in_time_is_broken() -> None:
    storm = storm_of(Calm(unwell=10**9), Fault("a", Disturbance().inflict))
    storm.run(1.0)
    assert "2 of 3 members are well" in storm.broken[0]


def test_an_interruption_leaves_no_fault_behind() -> None:
    did = Disturbance()

    def interrupted(target: Target, draw: Draw) -> Inflicted:
        if did.under_way:
            raise KeyboardInterrupt
        return did.inflict(target, draw)

    storm = storm_of(Calm(), Fault("a", interrupted, seconds=(1.0, 2.0)), Fault("b", interrupted))
    with pytest.raises(KeyboardInterrupt):
        storm.run(60)
    assert did.inflicted
    assert did.under_way == 0


SUMMARY: dict[str, Any] = {
    "faults": [{}], "invariants": {"a": "held"}, "elasticsearch": {"missing": 0, "acknowledged": 1}
}  # fmt: skip


@pytest.mark.parametrize(
    ("change", "said"),
    [
        ({}, []),
        ({"invariants": {"a": "held", "b": "2 hashes"}}, ["b: 2 hashes"]),
        ({"faults": []}, ["no fault was inflicted"]),
        ({"elasticsearch": {"missing": 2, "acknowledged": 9}}, ["Elasticsearch lost 2 acknowledged writes"]),
        ({"elasticsearch": {"missing": 0, "acknowledged": 0}}, ["Elasticsearch acknowledged nothing"]),
    ],
)
def test_whatever_did_not_hold_ends_the_run_with_an_error(change: dict[str, Any], said: list[str]) -> None:
    assert broken_in(SUMMARY | change) == said
