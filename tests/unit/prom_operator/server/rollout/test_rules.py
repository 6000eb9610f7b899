"""Shards and volumes change one at a time while the servers keep running."""

from __future__ import annotations

from typing import Any

import msgspec
import pytest

from common.control.objects.storage import GrowClaim
from common.control.plan import Delete, Plan
from common.features.volumes.observe import StorageClass
from common.kube.lookup import LookupForbidden
from common.workload.copies import COPY_OF
from prom_operator.server.calls import ConfirmClaims
from tests.support.prom.deployed import Deployed, actions
from tests.support.prom.observations import Cluster, applied, find_applied, prometheus

Sizes = dict[str, tuple[str, str]]


def storage_of(size: str) -> dict[str, Any]:
    return {"volumeClaimTemplate": {"spec": {"resources": {"requests": {"storage": size}}}}}


class Running(Cluster):
    """A Prometheus whose StatefulSets and PVCs exist."""

    def __init__(self, **spec: Any) -> None:
        super().__init__(prometheus(**spec))
        self.reports(*(m["metadata"]["name"] for m in applied(self.plan()) if m["kind"] == "StatefulSet"))

    def edit(self, **spec: Any) -> Plan:
        """Edit the spec and return the next plan."""
        self.put(prometheus(**spec))
        return self.plan()

    def reports(self, *names: str, ready: int = 1, plan: Plan | None = None) -> None:
        """Report the StatefulSets as rolled out, with `ready` ready pods each."""
        for name in names:
            live = find_applied(plan or self.plan(), "StatefulSet", name)
            metadata = {**live["metadata"], "uid": f"uid-{name}", "generation": 1}
            counts = {"replicas": 1, "updatedReplicas": ready, "availableReplicas": ready}
            self.put({**live, "metadata": metadata, "status": {"observedGeneration": 1, **counts}})

    def drop_annotations(self, name: str) -> None:
        """Remove annotations, as if an earlier release had created the StatefulSet."""
        live = find_applied(self.plan(), "StatefulSet", name)
        metadata = {**live["metadata"], "annotations": {}, "uid": f"uid-{name}", "generation": 1}
        counts = {"replicas": 1, "updatedReplicas": 1, "availableReplicas": 1}
        self.put({**live, "metadata": metadata, "status": {"observedGeneration": 1, **counts}})

    def put_pvc(self, name: str, asked: str, has: str) -> None:
        """Add a PVC with a request and a capacity."""
        labels = {"app.kubernetes.io/managed-by": "prometheus-operator"}
        metadata = {"name": name, "namespace": "default", "uid": f"uid-{name}", "labels": labels}
        spec = {"resources": {"requests": {"storage": asked}}, "storageClassName": "standard"}
        status = {"phase": "Bound", "capacity": {"storage": has}}
        self.put(
            {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": metadata, "spec": spec, "status": status}
        )


def sets(plan: Plan) -> list[str]:
    return [m["metadata"]["name"] for m in applied(plan) if m["kind"] == "StatefulSet"]


def test_new_shards_are_created_together() -> None:
    assert sets(Cluster(prometheus(shards=3)).plan()) == [
        "prometheus-p", "prometheus-p-shard-1", "prometheus-p-shard-2",
    ]  # fmt: skip


def test_shards_restart_one_at_a_time() -> None:
    made = Running(shards=3)
    plan = made.edit(shards=3, version="v3.6.0")
    assert sets(plan) == ["prometheus-p"]
    assert plan.reasons[0].code == "RollingShards"
    made.reports("prometheus-p", ready=0, plan=plan)
    assert sets(made.plan()) == ["prometheus-p"], "its pod is not ready"
    made.reports("prometheus-p")
    assert sets(made.plan()) == ["prometheus-p", "prometheus-p-shard-1"]


def test_unhealthy_shard_is_updated_first() -> None:
    made = Running(shards=3)
    made.reports("prometheus-p-shard-1", ready=0)
    assert sets(made.edit(shards=3, version="v3.6.0")) == ["prometheus-p-shard-1"]


def test_all_shards_scale_at_once() -> None:
    made = Running(shards=2)
    assert sets(made.edit(shards=2, replicas=2)) == ["prometheus-p", "prometheus-p-shard-1"]


def test_files_stay_while_an_older_pod_mounts_them() -> None:
    made = Running()
    old = {
        "apiVersion": "v1", "kind": "ConfigMap",
        "metadata": {
            "name": "prometheus-p-rulefiles-0", "namespace": "default", "uid": "u",
            "labels": {"triad.dev/kind": "Prometheus.monitoring.coreos.com", "app.kubernetes.io/instance": "p"},
        },
    }  # fmt: skip
    made.put(old)

    def deleted(plan: Plan) -> bool:
        return any(isinstance(s.action, Delete) for s in plan.steps)

    plan = made.edit(version="v3.6.0")
    assert not deleted(plan)
    made.reports("prometheus-p", plan=plan)
    assert deleted(made.plan())


def grown(plan: Plan) -> list[str]:
    return [s.action.claim for s in plan.steps if isinstance(s.action, GrowClaim)]


def test_pvcs_are_expanded_one_at_a_time() -> None:
    made = Running(replicas=2, storage=storage_of("2Gi"))
    for i in range(2):
        made.put_pvc(f"prometheus-p-db-prometheus-p-{i}", "1Gi", "1Gi")
    plan = made.plan()
    assert grown(plan) == ["prometheus-p-db-prometheus-p-0"]
    assert next(c for c in plan.conditions if c.type == "Reconciled").reason == "GrowingVolumes"
    made.put_pvc("prometheus-p-db-prometheus-p-0", "2Gi", "1Gi")
    assert grown(made.plan()) == [], "the first expansion has not finished"
    made.put_pvc("prometheus-p-db-prometheus-p-0", "2Gi", "2Gi")
    assert grown(made.plan()) == ["prometheus-p-db-prometheus-p-1"]
    made.put_pvc("prometheus-p-db-prometheus-p-1", "2Gi", "2Gi")
    assert grown(made.plan()) == []


def test_unbound_pvc_is_not_expanded() -> None:
    made = Running(storage=storage_of("2Gi"))
    made.put_pvc("prometheus-p-db-prometheus-p-0", "1Gi", "0")
    assert grown(made.plan()) == []


class Classes:
    """StorageClasses with the same allowVolumeExpansion; None means that they cannot be read."""

    def __init__(self, expandable: bool | None) -> None:
        self.expandable = expandable

    async def get(self, *_: Any) -> StorageClass:
        if self.expandable is None:
            raise LookupForbidden
        return msgspec.convert({"metadata": {"name": "x"}, "allowVolumeExpansion": self.expandable}, StorageClass)


@pytest.mark.parametrize(
    ("expandable", "reason"), [(True, "GrowingVolumes"), (None, "GrowingVolumes"), (False, "VolumesCannotGrow")]
)
def test_storage_class_without_expansion_is_reported(expandable: bool | None, reason: str) -> None:
    made = Running(storage=storage_of("2Gi"))
    made.world.lookup = Classes(expandable)
    made.put_pvc("prometheus-p-db-prometheus-p-0", "1Gi", "1Gi")
    plan = made.plan()
    assert plan.reasons[0].code == reason
    assert bool(grown(plan)) is (expandable is not False)


def test_changed_pvc_template_recreates_stateful_sets_one_at_a_time() -> None:
    made = Running(shards=2, storage=storage_of("1Gi"))
    plan = made.edit(shards=2, storage=storage_of("2Gi"))
    check, step = plan.steps
    assert check.action == ConfirmClaims(("prometheus-p-db-prometheus-p-0",))
    assert isinstance(step.action, Delete)
    assert (step.action.name, step.action.propagation) == ("prometheus-p", "Orphan")
    assert step.action.successor is not None, "the API server may refuse it"
    (claim,) = step.action.successor["spec"]["volumeClaimTemplates"]
    assert claim["spec"]["resources"]["requests"]["storage"] == "2Gi"
    made.reports("prometheus-p-shard-1", ready=0, plan=Cluster(prometheus(shards=2, storage=storage_of("1Gi"))).plan())
    assert "prometheus-p-shard-1" not in sets(made.plan()), "the API server would refuse it"


def test_pods_without_the_volume_outlive_their_stateful_set() -> None:
    plan = Running(storage={"emptyDir": {}}).edit(storage=storage_of("1Gi"))
    (deleted,) = [s.action for s in plan.steps if isinstance(s.action, Delete)]
    assert deleted.propagation == "Orphan"


def test_refused_spec_deletes_no_stateful_set() -> None:
    """It would not be recreated, which would leave its pods without a controller."""
    password = {"username": {"name": "gone", "key": "u"}, "password": {"name": "gone", "key": "p"}}
    there = Running(storage=storage_of("1Gi"))
    plan = there.edit(storage=storage_of("2Gi"), remoteWrite=[{"url": "http://x/", "basicAuth": password}])
    assert (plan.refused, plan.steps) == (True, ())


def test_request_that_no_volume_reached_can_be_reverted() -> None:
    """The status advises this when the StorageClass does not allow expansion."""
    there = Running(storage=storage_of("2Gi"))
    there.put_pvc("prometheus-p-db-prometheus-p-0", "1Gi", "1Gi")
    assert not there.edit(storage=storage_of("1Gi")).refused
    there.put_pvc("prometheus-p-db-prometheus-p-0", "2Gi", "2Gi")
    assert there.plan().refused


def test_field_removed_from_the_pvc_template_recreates_the_stateful_set() -> None:
    """The API server would reject this update and every later one."""
    template = storage_of("1Gi")["volumeClaimTemplate"]
    made = Running(storage={"volumeClaimTemplate": {**template, "metadata": {"labels": {"a": "b"}}}})
    check, step = made.edit(storage=storage_of("1Gi")).steps
    assert isinstance(check.action, ConfirmClaims)
    assert isinstance(step.action, Delete) and step.action.propagation == "Orphan"


def test_normalized_quantity_is_not_a_change() -> None:
    """Otherwise the StatefulSet would be recreated endlessly."""
    made = Running(storage=storage_of("1536Gi"))
    made.drop_annotations("prometheus-p")
    desired = {"requests": {"storage": "1.5Ti"}, "limits": {}}
    plan = made.edit(storage={"volumeClaimTemplate": {"spec": {"resources": desired}}})
    assert not [s for s in plan.steps if isinstance(s.action, Delete)]
    other_class = made.edit(storage={"volumeClaimTemplate": {"spec": {"resources": desired, "storageClassName": ""}}})
    assert [s for s in other_class.steps if isinstance(s.action, Delete)]


@pytest.mark.parametrize(("policy", "reason"), [("Retain", "Recreating"), ("Delete", "WouldDeleteVolumes")])
def test_a_server_becomes_a_copy_only_if_its_pvcs_outlive_its_stateful_set(policy: str, reason: str) -> None:
    world = Deployed(persistentVolumeClaimRetentionPolicy={"whenDeleted": policy})
    plan = world.annotate({COPY_OF: "original"})
    assert plan.reasons[0].code == reason
    assert (world.name in [delete.name for delete in actions(plan, Delete)]) == (policy == "Retain")
