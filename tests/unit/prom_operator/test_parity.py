"""Our configurations are those that prometheus-operator was seen to write. `make parity-record` writes them anew."""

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
    """The differences, by Prometheus."""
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
def test_what_is_explained_does_differ(one: dict[str, Any]) -> None:
    case = next(case for case in cases() if str(case) == one["case"])
    assert any(one["where"] in line for differing in found(case).values() for line in differing)


def test_there_are_enough() -> None:
    assert sum(len(case.prometheuses) for case in cases()) >= 150
