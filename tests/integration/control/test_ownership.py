"""Each operator leaves alone a user's object that has the name of one of its own."""

import pytest

from common.kube.client import APPLY_PATCH
from tests.integration.control.resources import Database, each_operator
from tests.support.waiting import eventually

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


class Namespace(Database):
    """The resources of one operator, and the objects of a user."""

    def create(self, kind, name, **metadata):
        manifest = {"apiVersion": "v1", "kind": kind, "metadata": {"name": name, **metadata}, **CONTENT[kind]}
        self.cluster.request("POST", self.cluster.path("v1", kind, self.name), manifest)
        return self.get(kind, name)

    def get(self, kind, name):
        return self.cluster.get("v1", kind, self.name, name)

    def take_over(self, kind, name):
        """Replace an object of the operator with a user's, and apply the operator's fields over it."""
        own = self.get(kind, name)
        manager = next(entry["manager"] for entry in own["metadata"]["managedFields"] if entry["operation"] == "Apply")
        kept = {key: own["metadata"][key] for key in ("name", "labels", "annotations", "ownerReferences")}
        self.cluster.delete("v1", kind, self.name, name)
        self.create(kind, name)
        path = self.cluster.path("v1", kind, self.name, name)
        patch = own | {"metadata": kept}
        self.cluster.request("PATCH", path, patch, content_type=APPLY_PATCH, query={"fieldManager": manager})


@pytest.fixture
def space(cluster, namespace, operator):
    return Namespace(cluster, namespace, operator)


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
    process = start(module=f"{operator}_operator")
    name = NAMES[operator]["ConfigMap"]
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
