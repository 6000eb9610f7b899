"""An edit keeps the last live replica running, and still reaches the replicas that are down."""

from unittest.mock import patch
from urllib.parse import urlsplit

import pytest

from common.kube.resource import POD, STATEFUL_SET
from common.testing.conformance.scenario import open_scenario
from common.testing.kubernetes.documents import condition_of
from common.testing.kubernetes.pods import ProcessExit
from tests.conformance.prom.adapter import Prometheus
from tests.conformance.prom.alertmanager import Alertmanager

REPAIR = {"spec": {"logLevel": "debug"}}
OTHER_EDIT = {"spec": {"logFormat": "json"}}


def break_pod(scenario, ordinal):
    """Restart a pod, which then crashes until it has the flag of REPAIR. Return the other pod."""
    adapter = scenario.adapter
    broken = adapter.members()[ordinal].name
    start = adapter.start

    def start_or_crash(pod):
        if pod.name == broken and "--log.level=debug" not in pod.container["args"]:
            raise ProcessExit("out of memory")
        start(pod)

    adapter.start = start_or_crash
    scenario.kubernetes.api.delete(POD, broken)
    scenario.wait(60)
    return adapter.members()[1 - ordinal]


def start(scenario, **spec):
    scenario.user.edit({"spec": spec})
    scenario.user.submit()
    scenario.settle()


def is_never_down_until_repaired(scenario):
    members = scenario.adapter.members

    def is_repaired():
        assert any(pod.ready for pod in members())
        return [pod.ready and "--log.level=debug" in pod.container["args"] for pod in members()] == [True, True]

    return scenario.wait(600, is_repaired)


@pytest.mark.parametrize("adapter", [Prometheus, Alertmanager])
@pytest.mark.parametrize(
    "more", [{}, {"podManagementPolicy": "OrderedReady"}], ids=["applied", "stateful set recreated"]
)
def test_an_edit_waits_for_a_replica_that_it_does_not_repair(adapter, more):
    with open_scenario(adapter) as scenario:
        start(scenario)
        live = break_pod(scenario, 0)
        scenario.user.edit({"spec": OTHER_EDIT["spec"] | more})
        scenario.wait(300)
        assert scenario.kubernetes.pods[live.name].uid == live.uid
        reconciled = condition_of(scenario.user.cluster, "Reconciled")
        assert (reconciled["status"], reconciled["reason"]) == ("Unknown", "OperationWaits")
        assert f"{live.name} keeps running" in reconciled["message"]

        scenario.user.edit(REPAIR)
        assert is_never_down_until_repaired(scenario)
        scenario.finish()


@pytest.mark.parametrize("ordinal", [0, 1])
@pytest.mark.parametrize("strategy", [None, {"type": "RollingUpdate", "rollingUpdate": {"maxUnavailable": 1}}])
def test_an_edit_repairs_the_broken_replica_first(ordinal, strategy):
    with open_scenario(Prometheus) as scenario:
        start(scenario, updateStrategy=strategy)
        break_pod(scenario, ordinal)
        scenario.user.edit(REPAIR)
        assert is_never_down_until_repaired(scenario)
        scenario.finish()
        live = scenario.kubernetes.api.get(STATEFUL_SET, "prometheus-db")["spec"]["updateStrategy"]
        assert live == (strategy or {"type": "RollingUpdate"})


def test_a_reverted_edit_restarts_no_live_replica():
    with open_scenario(Prometheus) as scenario:
        start(scenario)
        live = break_pod(scenario, 0)
        for log_format in ("json", None):
            scenario.user.edit({"spec": {"logFormat": log_format}})
            scenario.wait(120)
        assert scenario.kubernetes.pods[live.name].uid == live.uid
        assert condition_of(scenario.user.cluster, "Reconciled")["status"] == "True"


@pytest.mark.parametrize("adapter", [Prometheus, Alertmanager])
@pytest.mark.parametrize(
    "edit",
    [{"logFormat": "json"}, {"logFormat": "json", "podManagementPolicy": "OrderedReady"}, {"replicas": 1}],
    ids=["applied", "stateful set recreated", "scale-down"],
)
def test_an_edit_keeps_the_last_replica_before_kubernetes_notices_a_dead_node(adapter, edit):
    with open_scenario(adapter) as scenario:
        start(scenario)
        dead, live = scenario.adapter.members()
        scenario.kubernetes.nodes.power_off(dead.manifest["spec"]["nodeName"])
        scenario.user.edit({"spec": edit})
        scenario.wait(200)
        assert scenario.kubernetes.pods[live.name].uid == live.uid
        assert condition_of(scenario.user.cluster, "Reconciled")["reason"] == "OperationWaits"


@pytest.mark.parametrize("error", [TimeoutError, ConnectionRefusedError])
@pytest.mark.parametrize(("hidden", "seconds"), [(2, 10), (1, 150)], ids=["no pod is reachable", "one is not"])
def test_pods_that_the_operator_cannot_reach_are_still_restarted(error, hidden, seconds):
    with open_scenario(Prometheus) as scenario:
        start(scenario)
        pods = scenario.adapter.members()
        addresses = [pod.ip for pod in pods[:hidden]]

        async def get(url, max_bytes):
            if urlsplit(url).hostname in addresses:
                raise error
            return await scenario.adapter.metrics(url, max_bytes)

        with patch("prom_operator.server.reloads.observe_reloader._get", get):
            scenario.user.edit(OTHER_EDIT)
            assert scenario.wait(seconds, lambda: not pods[1].ready)
        scenario.finish()
