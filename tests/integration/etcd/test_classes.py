"""The operator process watches and reconciles the cluster-scoped classes."""

from tests.integration.etcd.conftest import V1
from tests.support.waiting import eventually


def test_a_cluster_is_created_once_its_class_appears(etcds):
    name = etcds.namespace
    etcds.create("classy", className=name)
    eventually(lambda: etcds.condition("classy", "Accepted").get("reason") == "ClassNotFound")
    assert etcds.owned("classy") == {}

    defaults = {"version": "3.6.16", "size": 5}
    etcd_class = {"apiVersion": V1, "kind": "EtcdClass", "metadata": {"name": name}, "spec": {"defaults": defaults}}
    etcds.cluster.apply(etcd_class)
    try:
        assert etcds.complete("classy")["StatefulSet/classy"]["spec"]["replicas"] == 5
        revision = eventually(lambda: etcds.cluster.get(V1, "EtcdClass", None, name)["status"].get("revision"))
        assert etcds.read("classy")["status"]["class"]["revision"] == revision
    finally:
        etcds.cluster.delete_manifest(etcd_class)
    eventually(lambda: etcds.condition("classy", "ClassApplied").get("reason") == "ClassNotFound")
