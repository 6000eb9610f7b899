"""New clusters get a memory limit. Clusters that ran without one never do."""

import pytest

from es_operator.operator import OPERATOR
from es_operator.workload.memory import DEFAULT_MEMORY_ANNOTATION
from tests.support.planning import applied, plan, resource

DEFAULT = {"requests": {"memory": "2Gi"}, "limits": {"memory": "2Gi"}}
LIMITED = {"limits": {"memory": "8Gi"}}


def cluster(version="8.19.0", **node_set):
    return resource("ElasticsearchCluster", "shop", {"version": version, "nodeSets": [{"name": "all", **node_set}]})


def stateful_set(*manifests):
    return applied(OPERATOR, *manifests)["StatefulSet/shop-es-all"]


def node(*manifests):
    return stateful_set(*manifests)["spec"]["template"]["spec"]["containers"][0]


def pvc_of(workload):
    (template,) = workload["spec"]["volumeClaimTemplates"]
    return {**template, "metadata": {**template["metadata"], "name": "data-shop-es-all-0"}}


def created_without_the_default():
    workload = stateful_set(cluster(resources=LIMITED))
    for template in (workload["spec"]["template"], *workload["spec"]["volumeClaimTemplates"]):
        del template["metadata"]["annotations"][DEFAULT_MEMORY_ANNOTATION]
    return workload


@pytest.mark.parametrize(
    ("node_set", "resources"),
    [
        ({}, DEFAULT),
        ({"resources": {"requests": {"cpu": "1"}}}, {**DEFAULT, "requests": {"cpu": "1", "memory": "2Gi"}}),
        ({"resources": {"requests": {"memory": "8Gi"}}}, {"requests": {"memory": "8Gi"}, **LIMITED}),
        ({"resources": LIMITED}, LIMITED),
        ({"heap": "8g"}, {}),
        ({"javaOptions": "-Xms8g -Xmx8g"}, {}),
        ({"podTemplate": {"spec": {"containers": [{"name": "elasticsearch", "resources": LIMITED}]}}}, LIMITED),
    ],
)
def test_a_new_cluster_is_limited_unless_its_spec_bounds_the_memory(node_set, resources):
    assert node(cluster(**node_set))["resources"] == resources


def test_the_heap_of_old_versions_follows_the_default():
    assert {"name": "ES_JAVA_OPTS", "value": "-Xms1024m -Xmx1024m"} in node(cluster("6.8.23"))["env"]


@pytest.mark.parametrize("left", [lambda workload: workload, pvc_of], ids=["StatefulSet", "PVC"])
def test_a_cluster_stays_with_or_without_the_default(left):
    assert node(cluster(), left(stateful_set(cluster(resources=LIMITED))))["resources"] == DEFAULT
    assert node(cluster(), left(created_without_the_default()))["resources"] == {}


def test_a_cluster_without_a_limit_is_warned():
    def reasons(*manifests):
        return {condition["reason"] for condition in plan(OPERATOR, *manifests)["status"]["conditions"]}

    assert "NoMemoryLimit" in reasons(cluster(), created_without_the_default())
    assert "NoMemoryLimit" not in reasons(cluster())
