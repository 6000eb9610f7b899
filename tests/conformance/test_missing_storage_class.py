"""A StorageClass that does not exist gets one verdict from every application, and costs no member and no PVC."""

import pytest

from common.kube.resource import PVC, STORAGE_CLASS
from common.testing.conformance.scenario import open_scenario
from tests.conformance.es.adapter import ElasticsearchAdapter
from tests.conformance.etcd.adapter import Etcd
from tests.conformance.prom.adapter import Prometheus
from tests.conformance.replicated.adapter import Cache

REMEDY = "StorageClass fast does not exist. Create it, or correct the field"


@pytest.fixture(params=[Etcd, ElasticsearchAdapter, Prometheus, Cache])
def scenario(request):
    with open_scenario(request.param) as opened:
        yield opened


def delete_class(scenario):
    """Return the function that creates it again."""
    api = scenario.kubernetes.api
    fields = api.require(STORAGE_CLASS, "fast")
    api.delete(STORAGE_CLASS, "fast")
    return lambda: api.create({**fields, "metadata": {"name": "fast"}}, STORAGE_CLASS)


def start(scenario):
    scenario.user.submit()
    scenario.settle()


def uids(scenario):
    pvcs = {pvc["metadata"]["uid"] for pvc in scenario.kubernetes.api.all(PVC)}
    return pvcs, {pod.uid for pod in scenario.adapter.members()}


def assert_reported(scenario, type_):
    conditions = {condition["type"]: condition for condition in scenario.user.cluster["status"]["conditions"]}
    assert (conditions[type_]["status"], conditions[type_]["reason"]) == ("False", "StorageClassMissing")
    assert REMEDY in conditions[type_]["message"]


def test_the_edit_is_rejected_until_the_class_exists(scenario):
    start(scenario)
    before = uids(scenario)
    create_class = delete_class(scenario)
    accepted = scenario.user.cluster
    scenario.request("move")
    scenario.hold()
    assert_reported(scenario, "Accepted")
    assert uids(scenario) == before
    create_class()
    scenario.forecasts.add(accepted, {**accepted, "spec": scenario.user.cluster["spec"]})
    scenario.finish()


def test_an_accepted_move_stops_while_its_class_is_gone(scenario):
    start(scenario)
    before = uids(scenario)
    scenario.request("close-window")
    scenario.request("move")
    scenario.hold()
    create_class = delete_class(scenario)
    scenario.wait(60)
    scenario.lift("close-window")
    scenario.hold()
    assert_reported(scenario, "VolumesAsAsked")
    assert uids(scenario) == before
    create_class()
    scenario.finish()


def test_a_new_cluster_waits_for_its_class(scenario):
    create_class = delete_class(scenario)
    scenario.user.set("storage-class", "fast")
    scenario.user.submit()
    scenario.wait(60)
    assert_reported(scenario, "StorageClassExists")
    create_class()
    scenario.finish()
