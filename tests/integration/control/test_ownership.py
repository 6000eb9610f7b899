"""Each operator leaves alone a user's object that has the name of one of its own."""

from contextlib import closing

import pytest

from common.kube.client import APPLY_PATCH
from deploy.install.cluster import Cluster
from tests.support.waiting import eventually

RESOURCES = {
    "etcd": ("data.triad.dev/v1", "EtcdCluster", {"size": 1, "version": "3.6.16"}),
    "es": (
        "data.triad.dev/v1",
        "ElasticsearchCluster",
        {"version": "8.19.0", "nodeSets": [{"name": "all", "count": 1}]},
    ),
    "prom": ("monitoring.coreos.com/v1", "Prometheus", {"serviceMonitorSelector": {}, "ruleSelector": {}}),
}
NAMES = {
    "etcd": {"ConfigMap": "db-members", "Secret": "db-ca", "Service": "db-client"},
    "es": {"ConfigMap": "db-es-config", "Secret": "db-es-users", "Service": "db-es"},
    "prom": {"ConfigMap": "prometheus-db-rulefiles-0", "Secret": "prometheus-db", "Service": "prometheus-operated"},
}
CONTENT = {
    "ConfigMap": {"data": {"team": "ours"}},
    "Secret": {"data": {"team": "b3Vycw=="}},
    "Service": {"spec": {"clusterIP": "None", "ports": [{"name": "team", "port": 1}]}},
}
each_operator = pytest.mark.parametrize("operator", RESOURCES)


class Namespace:
    """The resources of one operator, and the objects of a user."""

    def __init__(self, cluster, name, operator):
        self.cluster, self.name = cluster, name
        self.api_version, self.kind, self._spec = RESOURCES[operator]

    def create_resource(self):
        resource = {"apiVersion": self.api_version, "kind": self.kind, "metadata": {"name": "db"}, "spec": self._spec}
        return self.cluster.apply(resource, self.name)

    def reconcile(self):
        patch = {"metadata": {"annotations": {"reconcile": "again"}}}
        self.cluster.patch(self.api_version, self.kind, self.name, "db", patch)

    def condition(self, type_):
        status = self.cluster.get(self.api_version, self.kind, self.name, "db").get("status", {})
        return next((c for c in status.get("conditions", ()) if c["type"] == type_), {})

    def create(self, kind, name, **metadata):
        manifest = {"apiVersion": "v1", "kind": kind, "metadata": {"name": name, **metadata}, **CONTENT[kind]}
        self.cluster.request("POST", self.cluster.path("v1", kind, self.name), manifest)
        return self.get(kind, name)

    def get(self, kind, name):
        return self.cluster.get("v1", kind, self.name, name)

    def workloads(self):
        return self.cluster.list_("apps/v1", "StatefulSet", self.name)

    def take_over(self, kind, name):
        """Replace an object of the operator with a user's, and apply the operator's fields over it."""
        own = self.get(kind, name)
        manager = next(entry["manager"] for entry in own["metadata"]["managedFields"] if entry["operation"] == "Apply")
        kept = {key: own["metadata"][key] for key in ("name", "labels", "annotations", "ownerReferences")}
        self.cluster.delete("v1", kind, self.name, name)
        self.create(kind, name)
        path, patch = self.cluster.path("v1", kind, self.name, name), own | {"metadata": kept}
        self.cluster.request("PATCH", path, patch, content_type=APPLY_PATCH, query={"fieldManager": manager})


@pytest.fixture
def space(kubeconfig, namespace, operator):
    with closing(Cluster(kubeconfig)) as cluster:
        yield Namespace(cluster, namespace, operator)


@each_operator
@pytest.mark.parametrize("kind", CONTENT)
def test_taken_name_is_reported_until_the_object_is_gone(start, space, operator, kind):
    name = NAMES[operator][kind]
    before = space.create(kind, name)
    start(module=f"{operator}_operator")
    space.create_resource()
    reason = "SecretTaken" if name == "db-ca" else "NameTaken"  # certificates have their own reason
    eventually(lambda: space.condition("Accepted").get("reason") == reason or space.get(kind, name) != before)
    assert space.get(kind, name) == before
    assert f"{kind} {name} " in space.condition("Accepted")["message"]

    space.cluster.delete("v1", kind, space.name, name)
    space.reconcile()  # instead of waiting for the retry
    eventually(lambda: space.condition("Accepted")["status"] == "True" and space.workloads())
    assert space.get(kind, name)


@each_operator
def test_object_that_was_taken_over_outlives_the_resource(start, space, operator):
    process, name = start(module=f"{operator}_operator"), NAMES[operator]["ConfigMap"]
    space.create_resource()
    eventually(lambda: space.condition("Accepted") and space.workloads())
    process.stop()
    space.take_over("ConfigMap", name)

    start(module=f"{operator}_operator")
    eventually(lambda: "ownerReferences" not in space.get("ConfigMap", name)["metadata"])
    space.cluster.delete(space.api_version, space.kind, space.name, "db")
    # The garbage collector discovers a new CRD within 30 s.
    eventually(lambda: not space.workloads() and not space.get("Service", NAMES[operator]["Service"]), seconds=90)
    assert space.get("ConfigMap", name)["data"]["team"] == "ours"


@each_operator
def test_orphaned_objects_are_adopted(start, space, operator):
    start(module=f"{operator}_operator")
    space.create_resource()
    eventually(lambda: space.condition("Accepted") and space.workloads())
    path = space.cluster.path(space.api_version, space.kind, space.name, "db")
    space.cluster.request("DELETE", path, {"propagationPolicy": "Orphan"})
    eventually(lambda: not space.cluster.get(space.api_version, space.kind, space.name, "db"), seconds=90)

    uid = space.create_resource()["metadata"]["uid"]

    def adopted():
        objects = (*space.workloads(), *(space.get(kind, NAMES[operator][kind]) for kind in ("ConfigMap", "Service")))
        return all([o["uid"] for o in found["metadata"].get("ownerReferences", ())] == [uid] for found in objects)

    eventually(adopted)
    assert eventually(lambda: space.condition("Accepted"))["status"] == "True"
