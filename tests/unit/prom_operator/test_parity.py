"""Generated configurations match those recorded from prometheus-operator by `make parity-record`."""

from __future__ import annotations

from functools import cache
from typing import Any

import pytest

from tests.parity.cases import Case, cases
from tests.parity.explained import EXPLAINED, explained
from tests.parity.ours import written
from tests.parity.outputs import differences, recorded

theirs = cache(recorded)


def found(case: Case) -> dict[str, list[str]]:
    """Return the differences for each Prometheus."""
    recording = theirs()[str(case)]
    return {name: list(differences(recording[name], output.parsed())) for name, output in written(case).items()}


@pytest.mark.parametrize("case", cases(), ids=str)
def test_parity(case: Case) -> None:
    unexplained = {
        name: [item for item in differing if not explained(item, str(case), name)]
        for name, differing in found(case).items()
    }
    assert not any(unexplained.values())


@pytest.mark.parametrize("one", EXPLAINED, ids=lambda item: item["case"])
def test_explained_differences_still_exist(one: dict[str, Any]) -> None:
    case = next(case for case in cases() if str(case) == one["case"])
    assert any(one["where"] in line for differing in found(case).values() for line in differing)


def test_enough_cases_are_recorded() -> None:
    assert sum(len(case.prometheuses) for case in cases()) >= 150
