"""Which pairs run, and what a failure says."""

import re

import pytest

from common.testing.conformance.actions import REQUIRED
from common.testing.conformance.sequences import parse_sequence
from common.testing.conformance.suite import (
    TIMINGS_VARIABLE,
    check_pair,
    check_sequence,
    conformance_pairs,
    declared_actions,
    random_sequences,
)
from common.testing.kubernetes.pods import ProcessExit
from tests.conformance.minimal import Peers


def with_upgrade(reason):
    class Adapter(Peers):
        def actions(self):
            return super().actions() | {"upgrade": reason}

    return Adapter


def test_every_ordered_pair_runs_by_default(monkeypatch):
    monkeypatch.delenv(TIMINGS_VARIABLE, raising=False)
    pairs = set(conformance_pairs(Peers))
    assert pairs >= {f"{second}.during.{first}" for first in REQUIRED for second in REQUIRED}
    assert "hibernate.with.snapshot" in pairs
    assert "growth.with.upgrade" not in pairs


def test_the_environment_selects_the_timings(monkeypatch):
    monkeypatch.setenv(TIMINGS_VARIABLE, "with,after")
    assert conformance_pairs(Peers)[:2] == ["create.with.create", "create.after.create"]


def test_an_action_may_be_omitted_only_with_a_reason():
    assert not [pair for pair in conformance_pairs(with_upgrade("It has one version")) if "upgrade" in pair]
    with pytest.raises(ValueError, match="Add upgrade"):
        conformance_pairs(with_upgrade(""))


@pytest.mark.parametrize("pair", ["restart", "restart.before.upgrade", "reboot.during.upgrade"])
def test_a_misspelled_pair_is_rejected(pair):
    with pytest.raises(ValueError, match=re.escape("such as hibernate.during.upgrade")):
        check_pair(Peers, pair)


def test_a_failure_names_the_pair_and_the_invariant_and_repeats_exactly():
    class Forgetful(Peers):
        def read(self):
            return set() if self.user.did("upgrade") else super().read()

    def trace():
        with pytest.raises(AssertionError, match="invariant 1: No acknowledged write is lost") as raised:
            check_pair(Forgetful, "upgrade.during.snapshot")
        return raised.value.__notes__[0]

    assert re.search("upgrade.during.snapshot.*sets version to 1.1.*operator deletes Pod db-2", trace(), re.DOTALL)
    assert trace() == trace()


def test_a_sequence_runs_from_right_to_left_with_its_timings():
    adapters = []

    def adapter(kubernetes):
        adapters.append(Peers(kubernetes))
        return adapters[-1]

    check_sequence(adapter, "growth.after.unpause.2s.restart.30s.upgrade.with.pause")
    requests = adapters[0].user.requests
    delays = [(request.name, round(request.time - requests[0].time)) for request in requests]
    assert delays[:3] == [("pause", 0), ("upgrade", 0), ("restart", 30)]
    assert re.search("end of pause.*deletes Pod db-0.*=== growth", " ".join(adapters[0].kubernetes.trace))


def test_seeds_give_repeatable_sequences_that_use_every_action():
    names = random_sequences(Peers, range(100))
    assert names == random_sequences(Peers, range(100))
    sequences = [parse_sequence(name, declared_actions(Peers)) for name in names]
    assert set(map(len, sequences)) == {4, 5, 6, 7, 8}
    assert {step.name for steps in sequences for step in steps} >= {*REQUIRED, "resize", "unpause", "open-window"}


def test_a_remedy_is_applied_while_a_member_is_in_a_crash_loop():
    reverted = []

    class Crashing(Peers):
        def start(self, pod):
            if self.version_of(pod) != "1.0":
                raise ProcessExit("unsupported data format")

            super().start(pod)

        def remedy(self, user):
            reverted.append(user.get("version"))
            user.set("version", "1.0")
            return True

    check_pair(Crashing, "growth.during.upgrade")
    assert reverted == ["1.1"]
