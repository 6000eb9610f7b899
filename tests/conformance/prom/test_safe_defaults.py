"""The shortest manifest keeps its data, and a server that ran without the safe defaults does not get them."""

import pytest

from common.kube.resource import PVC, STATEFUL_SET
from common.testing.conformance.scenario import open_scenario
from common.testing.kubernetes.documents import name_of
from prom_operator.api.safe_defaults import ANNOTATION
from tests.conformance.prom.adapter import Prometheus
from tests.conformance.prom.alertmanager import Alertmanager


def start(scenario, **spec):
    scenario.user.edit({"spec": spec})
    scenario.user.submit()
    scenario.settle()


def stateful_set(scenario):
    return next(found for found in scenario.kubernetes.api.all(STATEFUL_SET) if name_of(found).endswith("-db"))


def size_flags(scenario):
    return {pod.option("storage.tsdb.retention.size") for pod in scenario.adapter.members()}


@pytest.mark.parametrize("adapter", [Prometheus, Alertmanager])
@pytest.mark.parametrize("action", ["restart", "upgrade", "hibernate", "recreate"])
def test_a_server_without_storage_keeps_its_data(adapter, action):
    with open_scenario(adapter) as scenario:
        start(scenario, storage=None)
        pvcs = {pvc["metadata"]["uid"] for pvc in scenario.kubernetes.api.all(PVC)}
        scenario.request(action)
        scenario.finish()
        assert len(pvcs) == 2
        assert {pvc["metadata"]["uid"] for pvc in scenario.kubernetes.api.all(PVC)} == pvcs
        assert stateful_set(scenario)["spec"]["volumeClaimTemplates"]


@pytest.mark.parametrize("action", ["snapshot", "restore", "rehearse"])
def test_the_default_volume_can_be_backed_up(action):
    with open_scenario(Prometheus) as scenario:
        start(scenario, storage=None)
        if (prepare := scenario.actions[action].prepare) is not None:
            prepare(scenario.user)
        scenario.request(action)
        scenario.finish()
        assert scenario.adapter.stored_snapshots()


@pytest.mark.parametrize("adapter", [Prometheus, Alertmanager])
def test_a_server_that_is_recreated_without_a_version_keeps_that_of_its_volumes(adapter):
    with open_scenario(adapter) as scenario:
        start(scenario)
        scenario.request("upgrade")
        scenario.finish()
        version = scenario.user.manifest["spec"].pop("version")
        scenario.kubernetes.api.delete(scenario.user.resource, "db")
        assert scenario.wait(300, lambda: not scenario.adapter.members())
        scenario.user.submit()
        assert scenario.wait(600, lambda: len(scenario.adapter.members()) == 2)
        assert set(map(scenario.adapter.version_of, scenario.adapter.members())) == {version.removeprefix("v")}


def test_the_size_limit_follows_the_volumes():
    with open_scenario(Prometheus) as scenario:
        start(scenario)
        assert size_flags(scenario) == {"819MB"}
        scenario.user.set("storage-size", "2Gi")
        scenario.finish()
        assert size_flags(scenario) == {"1638MB"}


def test_volumes_of_an_earlier_server_get_no_size_limit():
    with open_scenario(Prometheus) as scenario:
        scenario.user.annotate(ANNOTATION, "none")
        start(scenario)
        scenario.user.manifest["metadata"]["annotations"].pop(ANNOTATION)
        scenario.request("recreate")
        scenario.finish()
        assert "retention.size" not in str(stateful_set(scenario)["spec"]["template"])
        assert scenario.user.cluster["metadata"]["annotations"][ANNOTATION] == "availability"
