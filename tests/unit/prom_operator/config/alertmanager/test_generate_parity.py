"""Compare the generated configuration and flags with the recorded output of prometheus-operator."""

from __future__ import annotations

import pytest

from tests.parity.alertmanager import fields
from tests.parity.alertmanager.cases import Case, cases
from tests.parity.alertmanager.outputs import planned, recorded, unexplained

CASES = cases()
RECORDED = recorded()


@pytest.mark.parametrize("case", CASES, ids=lambda case: case.title)
def test_output_matches_prometheus_operator(case: Case) -> None:
    assert list(unexplained(case, RECORDED[case.title], planned(case))) == []


def test_every_field_of_the_crds_is_used_by_a_case() -> None:
    manifests = (item for case in CASES for item in case.manifests("default") if "spec" in item)
    used = {path for item in manifests for path in fields.used(item["spec"], item["kind"])}
    assert [path for path in fields.RECORDED.read_text().split() if path not in used] == []
