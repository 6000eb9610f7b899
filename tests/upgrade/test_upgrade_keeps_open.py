"""The upgrade closes no cluster that has served. This file sorts late, so that each search for backups has ended."""

import pytest

from deploy.install.waiting import State
from tests.upgrade.operations import has_condition
from tests.upgrade.scenario import wait

pytestmark = [
    pytest.mark.timeout(1800),
    pytest.mark.parametrize("name", ["etcd", "elasticsearch", "prometheus", "restored-prometheus"]),
]


def serving_pods(scenario, name):
    """The UIDs of the application's pods that are ready endpoints, by EndpointSlice."""
    pods = {pod["metadata"]["uid"] for pod in scenario.applications[name].pods()}
    return {
        slice_: {one["targetRef"]["uid"] for one in endpoints if one["conditions"]["ready"]} & pods
        for slice_, (_, endpoints) in scenario.endpoints(name).items()
    }


def test_it_kept_its_endpoints_pods_and_data(restarted, name):
    application = restarted.applications[name]
    restarted.await_reconcile(name)
    before = restarted.old_endpoints[name]
    after = restarted.endpoints(name)
    assert before
    assert {slice_: after.get(slice_) for slice_ in before} == before
    assert all(serving_pods(restarted, name)[slice_] for slice_ in before)
    assert restarted.workload(name) == restarted.old_workloads[name]
    restarted.tours[name.removeprefix("restored-")].verify(application)
    condition = "Available" if application.kind == "Prometheus" else "Ready"
    wait(application.name, has_condition, application.resource, condition)


def test_it_serves_again_after_all_its_pods_were_deleted(restarted, name):
    application = restarted.applications[name]
    deleted = application.pods()
    for pod in deleted:
        restarted.cluster.delete("v1", "Pod", restarted.namespace, pod["metadata"]["name"])

    def serves():
        serving = serving_pods(restarted, name)
        old = {pod["metadata"]["uid"] for pod in deleted}
        counts = {slice_: len(serving.get(slice_, set()) - old) for slice_ in restarted.old_endpoints[name]}
        return State(set(counts.values()) == {len(deleted)}, str(counts))

    wait(f"the endpoints of {application.name}", serves)
    restarted.tours[name.removeprefix("restored-")].verify(application)
