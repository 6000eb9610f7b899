"""The storm is deterministic, reverts every fault, and reports late recovery."""

from __future__ import annotations

import itertools
import time
from typing import Any, cast

import pytest

from deploy.install.waiting import State
from tests.chaos import storm as storm_module
from tests.chaos.__main__ import failures_in, select_faults
from tests.chaos.faults import FAULTS, Draw, Fault, InjectedFault
from tests.chaos.storm import Round, Storm, rounds
from tests.chaos.target import NotApplicable, Target
from tests.support.clients.metrics import ClientMetrics


def plan(seed: int) -> list[Round]:
    return [*itertools.islice(rounds(FAULTS, seed), 300)]


def test_same_seed_gives_same_rounds() -> None:
    assert plan(1) == plan(1) != plan(2)


def test_all_faults_occur_and_exclusive_faults_never_overlap() -> None:
    planned = plan(1)
    assert {f.name for r in planned for f, _ in r.faults} == {f.name for f in FAULTS}
    together = [r.faults for r in planned if len(r.faults) == 2]
    assert together
    assert not any(f.alone for pair in together for f, _ in pair)


def test_unavailable_faults_are_skipped_with_a_reason() -> None:
    faults, skipped = select_faults(local=False, shared_cluster=False, only=[])
    assert {f.name for f in faults} == {"pod killed", "leader's pod killed", "all pods killed", "volume lost",
                                        "operator killed", "operator cut off from the API"}  # fmt: skip
    assert set(skipped) == {f.name for f in FAULTS if f.local}
    _, skipped = select_faults(local=True, shared_cluster=True, only=[])
    assert "the cluster is shared" in skipped["API server stands still"]
    assert [f.name for f in select_faults(local=True, shared_cluster=True, only=["disk busy"])[0]] == ["disk busy"]
    with pytest.raises(SystemExit, match="no such fault"):
        select_faults(local=True, shared_cluster=False, only=["earthquake"])


class Calm:
    """A target that becomes healthy after a number of polls."""

    name = "operator"

    def __init__(self, unwell: int = 0) -> None:
        self.unwell = unwell
        self.operator = self

    def healthy(self) -> State:
        self.unwell -= 1
        return State(self.unwell < 0, "2 of 3 members are healthy")

    def state(self) -> State:
        return State(True, "available")


class Disturbance:
    """Faults that only record that they were injected and reverted."""

    def __init__(self) -> None:
        self.under_way = 0
        self.injected = 0

    def inject(self, target: Target, draw: Draw) -> InjectedFault:
        self.injected += 1
        self.under_way += 1
        return InjectedFault("something", self.end)

    def end(self) -> None:
        self.under_way -= 1


def storm_of(target: Any, *faults: Fault) -> Storm:
    figures = ClientMetrics()
    figures.writes["w"] = [figures.began]
    return Storm(cast(Target, target), faults, 1, figures, lambda text: None)


class Clock:
    """A clock that advances only during sleep."""

    def __init__(self) -> None:
        self.now = time.monotonic()

    def monotonic(self) -> float:
        return self.now

    def sleep(self, seconds: float) -> None:
        self.now += seconds


@pytest.fixture(autouse=True)
def _in_no_time(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(storm_module, "time", Clock())
    monkeypatch.setattr(storm_module, "BACK_TO_BACK", 0.0)


def test_each_fault_is_reverted_and_its_recovery_time_recorded() -> None:
    did = Disturbance()
    storm = storm_of(Calm(unwell=5), Fault("a", did.inject, seconds=(2.0, 5.0)))
    storm.run(60.0)
    assert did.injected == len(storm.records) > 1
    assert did.under_way == 0
    first = storm.records[0]
    assert first.recovered_after == pytest.approx(5 * storm_module.POLL_SECONDS)
    assert 2.0 <= first.ended - first.began <= 5.0
    assert first.clients["longest_gap_s"] >= 0
    assert storm.broken == []


def test_inapplicable_fault_is_skipped_with_a_reason() -> None:
    def never(target: Target, draw: Draw) -> InjectedFault:
        raise NotApplicable("the other members have no quorum")

    storm = storm_of(Calm(), Fault("volume lost", never))
    storm.run(10.0)
    assert storm.records == []
    assert storm.skipped[0] == "volume lost: the other members have no quorum"


def test_late_recovery_is_a_failure() -> None:
    storm = storm_of(Calm(unwell=10**9), Fault("a", Disturbance().inject))
    storm.run(1.0)
    assert "2 of 3 members are healthy" in storm.broken[0]


def test_interruption_reverts_active_faults() -> None:
    did = Disturbance()

    def interrupted(target: Target, draw: Draw) -> InjectedFault:
        if did.under_way:
            raise KeyboardInterrupt
        return did.inject(target, draw)

    storm = storm_of(Calm(), Fault("a", interrupted, seconds=(1.0, 2.0)), Fault("b", interrupted))
    with pytest.raises(KeyboardInterrupt):
        storm.run(60)
    assert did.injected
    assert did.under_way == 0


SUMMARY: dict[str, Any] = {
    "faults": [{}], "invariants": {"a": "held"}, "elasticsearch": {"missing": 0, "acknowledged": 1}
}  # fmt: skip


@pytest.mark.parametrize(
    ("change", "said"),
    [
        ({}, []),
        ({"invariants": {"a": "held", "b": "2 hashes"}}, ["b: 2 hashes"]),
        ({"faults": []}, ["no fault was injected"]),
        ({"elasticsearch": {"missing": 2, "acknowledged": 9}}, ["Elasticsearch lost 2 acknowledged writes"]),
        ({"elasticsearch": {"missing": 0, "acknowledged": 0}}, ["Elasticsearch acknowledged no writes"]),
    ],
)
def test_any_failed_check_fails_the_run(change: dict[str, Any], said: list[str]) -> None:
    assert failures_in(SUMMARY | change) == said
