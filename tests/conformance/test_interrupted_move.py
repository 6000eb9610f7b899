"""A move to smaller volumes continues after the resource is recreated, and replaces no other PVC."""

from dataclasses import replace

import pytest

from common.keys import core_keys
from common.kube.quantity import to_bytes
from common.kube.resource import PVC
from common.testing.conformance.scenario import open_scenario
from common.testing.kubernetes.documents import at, name_of
from tests.conformance.es.adapter import ElasticsearchAdapter
from tests.conformance.etcd.adapter import Etcd
from tests.conformance.prom.adapter import Prometheus


@pytest.fixture(params=[Etcd, ElasticsearchAdapter, Prometheus])
def scenario(request):
    with open_scenario(request.param) as opened:
        opened.user.submit()
        opened.settle()
        yield opened


def sizes(scenario):
    pvcs = scenario.kubernetes.api.all(PVC)
    return {pvc["metadata"]["uid"]: to_bytes(at(pvc, "spec", "resources", "requests", "storage")) for pvc in pvcs}


def marked(scenario):
    return [
        pvc for pvc in scenario.kubernetes.api.all(PVC) if at(pvc, "metadata", "annotations", core_keys.PENDING_MOVE)
    ]


def halve(scenario):
    size = to_bytes(scenario.user.get("storage-size")) // 2
    action = replace(scenario.actions["move"], request=lambda user: user.set("storage-size", f"{size >> 20}Mi"))
    scenario.actions = {**scenario.actions, "move": action}
    scenario.request("move")
    return size


@pytest.mark.parametrize("keeps_record", [False, True], ids=["recreated", "imported"])
def test_the_move_continues(scenario, keeps_record):
    before = sizes(scenario)
    size = halve(scenario)
    assert scenario.wait(900, lambda: before.keys() - sizes(scenario).keys())
    if keeps_record:  # but the PVCs of an imported namespace have other UIDs
        record = scenario.user.cluster["metadata"]["annotations"][core_keys.VOLUME_MOVES]
        for uid in before:
            record = record.replace(uid, "exported")
        scenario.user.manifest["metadata"].setdefault("annotations", {})[core_keys.VOLUME_MOVES] = record
    scenario.request("recreate")
    scenario.finish()
    assert list(sizes(scenario).values()) == [size] * len(before)
    assert marked(scenario) == []


def test_a_reverted_move_leaves_nothing_to_continue(scenario):
    before = sizes(scenario)
    original = scenario.user.get("storage-size")
    scenario.request("close-window")
    halve(scenario)
    assert scenario.wait(60, lambda: len(marked(scenario)) == len(before))
    scenario.user.set("storage-size", original)
    scenario.finish()
    assert (sizes(scenario), marked(scenario)) == (before, [])


def test_a_pvc_that_was_expanded_manually_stays(scenario):
    api = scenario.kubernetes.api
    pvc = api.all(PVC)[0]
    api.patch(PVC, name_of(pvc), {"spec": {"resources": {"requests": {"storage": "20Gi"}}}})
    scenario.hold()
    before = sizes(scenario)
    scenario.request("recreate")
    scenario.finish()
    assert (sizes(scenario), marked(scenario)) == (before, [])
