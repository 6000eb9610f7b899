"""The StorageClasses of a legacy cluster's zones."""

from typing import Any

import pytest

from es_operator.api.enterprises_v1 import KIND
from es_operator.cluster.environment import Environment
from es_operator.operator import OPERATOR
from es_operator.volumes.objects import storage_class_for
from es_operator.volumes.storage_classes import unavailable_storage_class
from es_operator.workload.observation import Pvc
from tests.support.es.observations import new, replaced
from tests.support.legacy_plans import Planned

CLUSTER = {"master-node-replicas": 1, "data-node-replicas": 2, "zones": ["a", "b"]}
EBS = "ebs.csi.aws.com"
GCE = "kubernetes.io/gce-pd"
PROVISIONER = "storage-class-provisioner"


def storage_class(name: str, provisioner: str = EBS, *, managed: bool = False) -> dict[str, Any]:
    labels = {"app.kubernetes.io/managed-by": "es-operator"} if managed else {}
    return {
        "apiVersion": "storage.k8s.io/v1",
        "kind": "StorageClass",
        "metadata": {"name": name, "labels": labels},
        "provisioner": provisioner,
        "parameters": {"encrypted": "true"},
    }


BOTH = (storage_class("a"), storage_class("b"))


def planned(storage: dict[str, str], *existing: Any, **more: Any) -> Planned:
    return Planned(OPERATOR, KIND, {**CLUSTER, "storage": storage, **more}, *existing)


def data_classes(plan: Planned) -> list[str | None]:
    data = [found for found in plan.stateful_sets if "-data-" in found["metadata"]["name"]]
    return [found["spec"]["volumeClaimTemplates"][0]["spec"].get("storageClassName") for found in data]


def test_existing_class_with_the_name_of_the_zone_is_used():
    plan = planned({}, *BOTH)
    assert (data_classes(plan), plan.condition("StorageAsAsked")) == (["a", "b"], {})


def test_zone_without_a_class_is_reported():
    plan = planned({}, storage_class("a"))
    assert data_classes(plan) == ["a", None]
    assert "zone b," in plan.condition("StorageAsAsked")["message"]


def test_class_of_the_zone_takes_precedence_over_storage_class():
    plan = planned({"storage-class": "fast"}, storage_class("a"), storage_class("b", managed=True))
    assert data_classes(plan) == ["a", "fast"]
    assert plan.condition("StorageAsAsked")["message"].endswith("overrides storage.storage-class.")


def test_existing_class_is_not_changed_and_its_reclaim_policy_is_reported():
    plan = planned({PROVISIONER: EBS, "volume-reclaim-policy": "Retain"}, storage_class("a"))
    assert [found["metadata"]["name"] for found in plan.objects("StorageClass")] == ["b"]
    assert plan.condition("StorageAsAsked")["message"].endswith("overrides storage.volume-reclaim-policy.")


def test_existing_stateful_sets_keep_their_class():
    plan = planned({}, *BOTH, *planned({}).released)
    assert data_classes(plan) == [None, None]
    assert plan.condition("StorageAsAsked")["reason"] == "StorageClassStays"


def test_recreated_stateful_set_keeps_the_class_of_bound_volumes_only():
    observed = new({**CLUSTER, "storage": {PROVISIONER: EBS}}, "2017")
    group = observed.layout.groups[0]
    for waits, expected in ((False, "standard"), (True, "a")):
        claim = Pvc(name="data", uid="1", group=group.name, storage_class="standard", waits=waits)
        assert storage_class_for(replaced(observed, claims=(claim,)), group) == expected


def test_unreadable_classes_are_reported():
    condition = unavailable_storage_class(new(CLUSTER, "2017", environment=Environment(storage_classes=None)))
    assert (condition.status, condition.reason) == ("Unknown", "StorageClassesNotReadable")


@pytest.mark.parametrize(
    ("provisioner", "given", "written"),
    [
        (EBS, "", "true"),
        ("kubernetes.io/aws-ebs", "", "true"),
        (EBS, "false", "false"),
        (GCE, "", None),
        (GCE, "false", None),
        ("disk.example.com", "", None),
        ("disk.example.com", "true", "true"),
    ],
)
def test_encrypted_is_the_default_for_ebs_only(provisioner: str, given: str, written: str | None):
    plan = planned({PROVISIONER: provisioner, "type": "ssd", "encrypted": given})
    assert [found["parameters"].get("encrypted") for found in plan.objects("StorageClass")] == [written] * 2
    assert ("storage.encrypted" in plan.ignored) == bool(given and not written)


def test_class_that_0_1_0_created_on_gke_is_reported_with_the_remedy():
    condition = planned({PROVISIONER: GCE}, storage_class("a", GCE, managed=True)).condition("StorageAsAsked")
    assert condition["reason"] == "StorageClassInvalid"
    assert "kubectl delete storageclass a. The operator then recreates it" in condition["message"]


def test_storage_class_default_means_the_default_class():
    plan = planned({"storage-class": "default"}, zones=[])
    assert data_classes(plan) == [None]


def test_zone_es_default_is_not_a_topology():
    (created,) = planned({PROVISIONER: EBS}, zones=["es-default"]).objects("StorageClass")
    assert "allowedTopologies" not in created
