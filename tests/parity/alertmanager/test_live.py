"""Both operators, in turn on one API server, generate the same Alertmanager configurations."""

from __future__ import annotations

import os
from pathlib import Path

import pytest

from tests.parity.alertmanager import fields
from tests.parity.alertmanager.cases import cases
from tests.parity.alertmanager.live import Namespaces, created
from tests.parity.alertmanager.outputs import planned, recorded, unexplained
from tests.parity.live import our_operator, prometheus_operator, types

pytestmark = pytest.mark.timeout(900)  # without a cache, prometheus-operator is built first


def revisions(namespaces: Namespaces) -> dict[tuple[str, str], tuple[str, int]]:
    return {key: (s["metadata"]["uid"], s["metadata"]["generation"]) for key, s in namespaces.stateful_sets().items()}


def test_configurations_match_and_no_pod_restarts(tmp_path: Path) -> None:
    kubeconfig = os.environ["KUBECONFIG"]
    compared = cases()
    with created(kubeconfig, compared) as namespaces:
        with prometheus_operator(kubeconfig, tmp_path / "prometheus-operator.log"):
            namespaces.until_reported("Reconciled")
        theirs = namespaces.outputs()
        before = revisions(namespaces)
        with our_operator(kubeconfig, tmp_path / "ours.log"):
            namespaces.until_reported("ConfigurationComplete")
        ours = namespaces.outputs()
        after = revisions(namespaces)
    assert theirs == recorded(), "run python -m tests.parity.alertmanager"
    assert before.items() <= after.items()
    found = []
    for case in compared:
        # The adopted StatefulSets keep their flags, so ours come from the plan.
        whole = {name: {**ours[case.title][name], "flags": plan["flags"]} for name, plan in planned(case).items()}
        found += [f"{case.title}: {line}" for line in unexplained(case, theirs[case.title], whole, adopted=True)]
    assert not found


def test_recorded_fields_are_current() -> None:
    assert fields.declared(types()) == fields.RECORDED.read_text().split()
