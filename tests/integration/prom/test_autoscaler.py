"""The real autoscaler scales a server, also one that leaves its shards out. It needs no metrics to reach a minimum."""

from kubernetes import client as official

from tests.integration.prom.conftest import GROUP, version_of
from tests.support.waiting import eventually

SECOND_SHARD = {"Prometheus": "prometheus-p-shard-1", "PrometheusAgent": "prom-agent-p-shard-1"}


def test_an_autoscaler_scales_each_kind(space, start, api):
    start(space)
    for kind in (*SECOND_SHARD, "Alertmanager"):
        space.create(kind, "p", {} if kind in SECOND_SHARD else {"replicas": 1})
        target = {"apiVersion": f"{GROUP}/{version_of(kind)}", "kind": kind, "name": "p"}
        spec = {"scaleTargetRef": target, "minReplicas": 2, "maxReplicas": 3}
        assert space.scale(kind, "p")["spec"] == {"replicas": 1}
        body = {"metadata": {"name": kind.lower()}, "spec": spec}
        official.AutoscalingV1Api(api).create_namespaced_horizontal_pod_autoscaler(space.name, body)
    for kind in (*SECOND_SHARD, "Alertmanager"):
        eventually(lambda kind=kind: space.scale(kind, "p")["status"]["replicas"] == 2, space.versions, 90)
        selector = space.scale(kind, "p")["status"]["selector"]
        eventually(lambda s=selector: len(space.core.list_namespaced_pod(space.name, label_selector=s).items) == 2)
    for name in SECOND_SHARD.values():
        assert space.stateful_set(name) is not None
        assert space.stateful_set(name.removesuffix("-shard-1")).metadata.generation == 1
