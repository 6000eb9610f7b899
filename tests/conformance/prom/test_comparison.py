"""A rollout stops after a first pod that has lost targets, with the real controller."""

import pytest

from common.kube.resource import POD, STATEFUL_SET
from common.testing.conformance.scenario import open_scenario
from common.testing.kubernetes.documents import condition_of
from tests.conformance.prom.adapter import Prometheus

BAD = {"spec": {"logLevel": "error"}}
REVERT = {"spec": {"logLevel": None}}
FIX = {"spec": {"logLevel": "debug"}}
ACCEPT = {"metadata": {"annotations": {"triad.dev/accept-risks": "MonitoringLost"}}}
STOPPED = ("False", "MonitoringLost")


class Lossy(Prometheus):
    """A pod with the flag of BAD cannot scrape the job `app`."""

    is_repaired = False
    is_reachable = True

    def targets(self, pod):
        is_down = "--log.level=error" in pod.container["args"] and not self.is_repaired
        return [{"scrapePool": "app", "health": "down" if is_down else "up", "scrapeInterval": "30s"}]

    def query(self, pod, path):
        if not self.is_reachable:
            raise ConnectionRefusedError
        return super().query(pod, path)


@pytest.fixture
def scenario():
    with open_scenario(Lossy) as scenario:
        yield scenario


def start(scenario, **spec):
    scenario.user.edit({"spec": spec})
    scenario.user.submit()
    scenario.settle()
    return uids(scenario)


def uids(scenario):
    return {pod.name: pod.uid for pod in scenario.adapter.members()}


def replaced(scenario, before):
    return sorted(name for name, uid in uids(scenario).items() if before.get(name) != uid)


def state(scenario, type_="RolloutCompared"):
    found = condition_of(scenario.user.cluster, type_)
    return found.get("status"), found.get("reason")


def message(scenario):
    return condition_of(scenario.user.cluster, "RolloutCompared")["message"]


def stop(scenario, edit=BAD, **spec):
    before = start(scenario, **spec)
    scenario.user.edit(edit)
    assert scenario.wait(300, lambda: state(scenario) == STOPPED)
    return before


def log_levels(scenario):
    return [pod.option("log.level") for pod in scenario.adapter.members()]


@pytest.mark.parametrize(
    ("spec", "first"),
    [({}, "prometheus-db-1"), ({"replicas": 3, "shards": 2, "minReadySeconds": 0}, "prometheus-db-2")],
)
def test_a_loss_stops_the_rollout_after_one_pod(scenario, spec, first):
    before = stop(scenario, **spec)
    scenario.wait(1800)
    assert replaced(scenario, before) == [first]
    assert state(scenario) == state(scenario, "Reconciled") == STOPPED
    assert "job app (0 of 1 targets are up). Revert the edit" in message(scenario)


@pytest.mark.parametrize(("remedy", "level"), [(REVERT, ""), (FIX, "debug"), (ACCEPT, "error")])
def test_each_remedy_ends_the_stop(scenario, remedy, level):
    before = stop(scenario)
    scenario.user.edit(remedy)
    assert scenario.wait(300, lambda: [found or "" for found in log_levels(scenario)] == [level, level])
    scenario.settle()
    assert ("prometheus-db-0" in replaced(scenario, before)) == (remedy is not REVERT)
    assert state(scenario) != STOPPED
    (stateful_set,) = scenario.kubernetes.api.all(STATEFUL_SET)
    assert stateful_set["spec"]["updateStrategy"] == {"type": "RollingUpdate"}


def test_a_repair_of_the_target_ends_the_stop(scenario):
    stop(scenario)
    scenario.adapter.is_repaired = True
    scenario.settle()
    assert log_levels(scenario) == ["error", "error"]
    assert state(scenario) == ("True", "ReplicasMatch")


def test_an_edit_that_does_not_help_is_stopped_too(scenario):
    before = stop(scenario)
    scenario.user.edit({"spec": {"logFormat": "json"}})
    scenario.wait(600)
    assert scenario.adapter.members()[1].option("log.format") == "json"
    assert (replaced(scenario, before), state(scenario)) == (["prometheus-db-1"], STOPPED)


@pytest.mark.parametrize("pod", ["prometheus-db-0", "prometheus-db-1"])
def test_a_stop_outlasts_the_restart_of_a_pod_and_a_lack_of_answers(scenario, pod):
    stop(scenario)
    scenario.adapter.is_reachable = False
    scenario.kubernetes.api.delete(POD, pod)
    scenario.wait(600)
    assert [level == "error" for level in log_levels(scenario)] == [False, True]
    assert state(scenario) == STOPPED


@pytest.mark.parametrize(
    "spec",
    [
        {"podManagementPolicy": "OrderedReady"},
        {"storage": {"volumeClaimTemplate": {"spec": {"resources": {"requests": {"storage": "2Gi"}}}}}},
    ],
)
def test_an_edit_that_recreates_the_stateful_set_does_not_end_the_stop(scenario, spec):
    before = stop(scenario)
    scenario.user.edit({"spec": spec})
    scenario.wait(600)
    assert replaced(scenario, before) == ["prometheus-db-1"]
    scenario.user.edit(FIX)
    scenario.settle()


def test_a_rollout_that_recreates_the_stateful_set_is_stopped_too(scenario):
    before = stop(scenario, {"spec": BAD["spec"] | {"podManagementPolicy": "OrderedReady"}})
    scenario.wait(300)
    assert replaced(scenario, before) == ["prometheus-db-1"]


def test_a_stopped_upgrade_to_3_can_be_reverted(scenario):
    before = stop(scenario, {"spec": BAD["spec"] | {"version": "v3.14.0"}}, version="v2.53.3")
    scenario.user.edit({"spec": REVERT["spec"] | {"version": "v2.53.3"}})
    scenario.settle()
    assert replaced(scenario, before) == ["prometheus-db-1"]
    assert {scenario.adapter.version_of(pod) for pod in scenario.adapter.members()} == {"2.53.3"}


@pytest.mark.parametrize(
    ("spec", "cause"),
    [
        ({"replicas": 1}, "no other replica"),
        ({"listenLocal": True}, "spec.listenLocal"),
        ({}, "cannot connect to port 9090"),
    ],
)
def test_a_rollout_goes_on_and_says_so_if_it_cannot_be_compared(scenario, spec, cause):
    before = start(scenario, **spec)
    scenario.adapter.is_reachable = False
    scenario.user.edit(BAD)
    scenario.settle()
    assert replaced(scenario, before) == sorted(before)
    assert state(scenario) == ("Unknown", "ReplicasNotCompared")
    assert cause in message(scenario)


def test_a_pod_that_has_caught_up_adds_no_wait(scenario):
    before = start(scenario, minReadySeconds=0)
    scenario.user.edit(FIX)
    pods = scenario.adapter.members
    assert scenario.wait(300, lambda: len(pods()) == 2 and pods()[1].ready and log_levels(scenario)[1] == "debug")
    assert scenario.wait(5, lambda: pods()[0].uid != before["prometheus-db-0"] or not pods()[0].ready)
    scenario.settle()
    assert state(scenario) == ("True", "ReplicasMatch")
