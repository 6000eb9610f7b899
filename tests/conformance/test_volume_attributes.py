"""Every application changes the VolumeAttributesClass of its PVCs in place, and gives it to new ones."""

import pytest

from common.kube.resource import PVC, STATEFUL_SET
from common.testing.conformance.scenario import open_scenario
from common.testing.kubernetes.documents import at
from tests.conformance.es.adapter import ElasticsearchAdapter
from tests.conformance.etcd.adapter import Etcd
from tests.conformance.prom.adapter import Prometheus
from tests.conformance.replicated.adapter import Cache

FIELD = "volumeAttributesClassName"


@pytest.fixture(params=[Etcd, ElasticsearchAdapter, Prometheus, Cache])
def scenario(request):
    def create_adapter(kubernetes):
        adapter = request.param(kubernetes)
        adapter.fields = {**adapter.fields, "attributes": (*adapter.fields["storage-class"][:-1], FIELD)}
        return adapter

    with open_scenario(create_adapter) as opened:
        opened.kubernetes.volumes.attributes_classes.add("gold")
        opened.user.submit()
        opened.settle()
        yield opened


def uids(scenario):
    pvcs = {pvc["metadata"]["uid"] for pvc in scenario.kubernetes.api.all(PVC)}
    return pvcs, {pod.uid for pod in scenario.adapter.members()}


def requested_classes(scenario):
    return [pvc["spec"].get(FIELD) for pvc in scenario.kubernetes.api.all(PVC)]


def test_existing_pvcs_and_the_template_get_the_class_without_a_restart(scenario):
    before = uids(scenario)
    scenario.user.set("attributes", "gold")
    forecast = scenario.forecasts.last
    assert (forecast.restarts, forecast.data_loss, forecast.unknown, forecast.blocked) == ((), (), (), None)
    assert [message for message in forecast.messages if "VolumeAttributesClass" in message and "to gold" in message]
    scenario.finish()
    assert set(requested_classes(scenario)) == {"gold"}
    templates = (at(one, "spec", "volumeClaimTemplates")[0] for one in scenario.kubernetes.api.all(STATEFUL_SET))
    assert {template["spec"].get(FIELD) for template in templates} == {"gold"}
    assert uids(scenario) == before


def test_a_misspelled_class_reaches_one_pvc_and_can_be_corrected(scenario):
    before = uids(scenario)
    scenario.user.set("attributes", "glod")
    scenario.hold()
    assert requested_classes(scenario).count("glod") == 1
    assert "VolumesNotModified" in {condition["reason"] for condition in scenario.user.cluster["status"]["conditions"]}
    scenario.user.set("attributes", "gold")
    scenario.finish()
    assert set(requested_classes(scenario)) == {"gold"}
    assert uids(scenario) == before
