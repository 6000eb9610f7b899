"""Rehearsals of a sharded Prometheus, with the real controllers."""

import pytest

from common.kube.resource import PVC, STATEFUL_SET
from common.testing.conformance.scenario import open_scenario
from common.testing.kubernetes.documents import name_of
from prom_operator.api.v1_rehearsal import KIND
from tests.conformance.prom.adapter import Prometheus


@pytest.fixture
def scenario():
    with open_scenario(Prometheus) as scenario:
        scenario.user.submit()
        scenario.settle()
        for action in ("add-shard", "snapshot"):
            scenario.request(action)
            scenario.settle()
        yield scenario


def start(scenario, **edit):
    template = scenario.user.cluster["spec"] | edit
    return scenario.user.run(KIND.resource, {"prometheusName": "db", "template": template, "members": 1})


def of_copy(scenario, kind):
    return [name for name in map(name_of, scenario.kubernetes.api.all(kind)) if "rehearsal" in name]


def rehearse(scenario, **edit):
    name = start(scenario, **edit)
    scenario.settle()
    assert not of_copy(scenario, PVC)
    return scenario.kubernetes.api.get(KIND.resource, name)["status"]


def test_every_shard_is_upgraded_and_compared(scenario):
    status = rehearse(scenario, version=Prometheus.versions[1], retention="1h", podManagementPolicy="OrderedReady")
    assert status["phase"] == "Succeeded", status["message"]
    assert "shard-0" in status["backup"] and "shard-1" in status["backup"]
    assert "The edit of spec.retention is not rehearsed" in status["unchecked"]
    assert not [note for note in status["unchecked"] if "was not run" in note]


def test_the_pvcs_of_an_unfinished_restore_go_with_the_rehearsal(scenario):
    name = start(scenario, version=Prometheus.versions[1])
    scenario.wait(15)
    assert of_copy(scenario, PVC) and not of_copy(scenario, STATEFUL_SET)
    scenario.kubernetes.api.delete(KIND.resource, name)
    scenario.wait(120)
    assert not of_copy(scenario, PVC)
