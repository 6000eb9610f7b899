"""Every application names the same remedy for a local volume whose node is gone, and converges after it."""

import re

import pytest

from common.control.reporting.local_volumes import NODE_DOWN_SECONDS, POLL_SECONDS
from common.kube.resource import NODE, PERSISTENT_VOLUME, POD, PVC
from common.testing.conformance.scenario import open_scenario
from common.testing.kubernetes.documents import condition_of, name_of
from common.text import timestamp
from tests.conformance.es.adapter import ElasticsearchAdapter
from tests.conformance.etcd.adapter import Etcd
from tests.conformance.prom.adapter import Prometheus
from tests.conformance.replicated.adapter import Cache

HOSTNAME = "kubernetes.io/hostname"


def cordon_all(api, cordoned):
    for node in api.all(NODE):
        api.patch(NODE, name_of(node), {"spec": {"unschedulable": cordoned}})


def strand_a_member(scenario, label=HOSTNAME):
    """Tie the last member's volume to its node, and return the node. The fake scheduler ignores that, so cordon all."""
    scenario.user.submit()
    scenario.settle()
    api = scenario.kubernetes.api
    pod = max(scenario.adapter.members(), key=lambda member: member.name)
    node = pod.manifest["spec"]["nodeName"]
    (pvc,) = scenario.adapter.pvcs_of(pod)
    term = {"matchExpressions": [{"key": label, "operator": "In", "values": [node]}]}
    affinity = {"nodeAffinity": {"required": {"nodeSelectorTerms": [term]}}}
    api.patch(PERSISTENT_VOLUME, pvc["spec"]["volumeName"], {"spec": affinity})
    cordon_all(api, True)
    api.delete(POD, pod.name)
    return node


def verdict(scenario):
    return condition_of(scenario.user.cluster, "VolumesReachable")


@pytest.mark.parametrize("adapter", [Etcd, ElasticsearchAdapter, Prometheus, Cache])
def test_the_remedy_for_a_deleted_node_works(adapter):
    with open_scenario(adapter) as scenario:
        api = scenario.kubernetes.api
        node = strand_a_member(scenario)
        reportable = NODE_DOWN_SECONDS + 3 * POLL_SECONDS  # after ten minutes, etcd replaces the member by itself
        assert not scenario.wait(reportable, lambda: verdict(scenario)), "the node is only cordoned"
        api.delete(NODE, node)
        assert scenario.wait(3 * POLL_SECONDS, lambda: verdict(scenario))
        assert (verdict(scenario)["status"], verdict(scenario)["reason"]) == ("False", "VolumeNodeLost")
        assert f"node {node}, which no longer exists" in verdict(scenario)["message"]

        pvc, pod = re.search(r"`kubectl -n default delete pvc/(\S+) pod/(\S+)`", verdict(scenario)["message"]).groups()
        api.delete(PVC, pvc)
        api.delete(POD, pod)
        if adapter is Prometheus:  # replicas do not copy samples, so only the other one still has the earlier ones
            scenario.adapter.scraped[pod].clear()
        cordon_all(api, False)
        scenario.finish()
        assert not verdict(scenario)


def test_a_node_that_is_down_is_reported_after_five_minutes_and_until_it_returns():
    with open_scenario(ElasticsearchAdapter) as scenario:
        api = scenario.kubernetes.api
        node = strand_a_member(scenario)
        down = {"type": "Ready", "status": "Unknown", "lastTransitionTime": timestamp(api.now())}
        api.set_status(NODE, node, {"conditions": [down]})
        assert not scenario.wait(NODE_DOWN_SECONDS - 5, lambda: verdict(scenario))
        assert scenario.wait(3 * POLL_SECONDS, lambda: verdict(scenario))
        assert f"run `kubectl delete node {node}` and then `kubectl -n" in verdict(scenario)["message"]

        api.set_status(NODE, node, {"conditions": [{**down, "status": "True"}]})
        cordon_all(api, False)
        scenario.finish()
        assert not verdict(scenario)


def test_a_zone_without_nodes_keeps_its_volumes():
    with open_scenario(ElasticsearchAdapter) as scenario:
        scenario.kubernetes.api.delete(NODE, strand_a_member(scenario, "topology.kubernetes.io/zone"))
        assert not scenario.wait(2 * NODE_DOWN_SECONDS, lambda: verdict(scenario))
