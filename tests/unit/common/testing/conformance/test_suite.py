"""Which pairs run, and what a failure says."""

import re

import pytest

from common.testing.conformance.actions import REQUIRED
from common.testing.conformance.suite import TIMINGS_VARIABLE, check_pair, conformance_pairs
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

    assert re.search("pair upgrade.during.snapshot.*sets version to 1.1.*operator deletes Pod db-2", trace(), re.DOTALL)
    assert trace() == trace()
