"""No client reaches members that would start again from nothing, or from a backup, if they lost their volumes."""

import pytest

from common.control.objects.closed_service import CLOSED_LABEL
from common.kube.resource import POD, PVC, SERVICE
from common.testing.conformance.scenario import open_scenario
from common.testing.kubernetes.documents import condition_of, name_of
from tests.conformance.es.adapter import ElasticsearchAdapter
from tests.conformance.etcd.adapter import Etcd, follows
from tests.conformance.replicated.adapter import Cache, empty_namespace

SERVICES = {Etcd: "db-client", ElasticsearchAdapter: "db-es", Cache: "db"}


def start(scenario):
    scenario.user.edit({"spec": {"snapshots": None}})
    scenario.user.submit()


def pause_before_the_members_run(scenario):
    """A paused operator records as little as one that is down."""
    members = scenario.adapter.members
    earlier = {pod.uid for pod in members()}
    assert scenario.wait(300, lambda: any(pod.uid not in earlier and not follows(pod) for pod in members()))
    scenario.user.set("paused", True)
    scenario.hold()
    assert any(pod.ready for pod in members())


def lose_every_volume(scenario):
    api = scenario.kubernetes.api
    for pvc in api.all(PVC):
        api.delete(PVC, name_of(pvc))
    for pod in scenario.adapter.members():
        api.delete(POD, pod.name)
    scenario.hold()


def resume(scenario):
    scenario.user.set("paused", None)
    scenario.finish()


def availability(scenario):
    condition = condition_of(scenario.user.cluster, "Available")
    return condition["status"], condition["reason"]


@pytest.mark.parametrize("adapter", SERVICES)
def test_a_new_cluster_is_unavailable_until_its_start_is_recorded(adapter):
    with open_scenario(adapter) as scenario:
        start(scenario)
        pause_before_the_members_run(scenario)
        assert not scenario.adapter.acknowledged
        assert availability(scenario) == ("False", "ServiceClosed")
        resume(scenario)
        assert availability(scenario)[0] == "True"


@pytest.mark.parametrize("adapter", [Etcd, Cache])
def test_no_write_is_lost_if_a_new_cluster_starts_twice(adapter):
    """tests/world/es/test_regressions.py has this case for Elasticsearch."""
    with open_scenario(adapter) as scenario:
        start(scenario)
        pause_before_the_members_run(scenario)
        lose_every_volume(scenario)
        resume(scenario)
        assert scenario.adapter.acknowledged <= set(scenario.adapter.read())


@pytest.mark.parametrize("action", ["restore", "promote"])
def test_restored_etcd_members_serve_no_client_while_they_could_be_restored_again(action):
    with open_scenario(Etcd) as scenario:
        if action == "restore":
            scenario.user.submit()
            scenario.settle()
        scenario.request(action)
        pause_before_the_members_run(scenario)
        assert scenario.adapter.read() is None
        assert availability(scenario) == ("False", "ServiceClosed")
        resume(scenario)


@pytest.mark.parametrize("adapter", SERVICES)
def test_a_deleted_service_of_a_running_cluster_is_recreated_open(adapter):
    with open_scenario(adapter) as scenario:
        start(scenario)
        scenario.settle()
        api = scenario.kubernetes.api
        changes = []
        api.listeners.append(changes.append)
        api.delete(SERVICE, SERVICES[adapter])
        scenario.hold()
        selectors = [change.new["spec"]["selector"] for change in changes if change.resource == SERVICE and change.new]
        assert [CLOSED_LABEL in selector for selector in selectors] == [False]


def test_an_application_whose_probe_returns_nothing_is_opened():
    with empty_namespace(used_bytes=None) as scenario:
        scenario.adapter.used_bytes = None
        scenario.user.submit()
        scenario.finish()
        assert scenario.adapter.acknowledged
