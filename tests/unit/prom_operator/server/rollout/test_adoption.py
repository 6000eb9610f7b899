"""Pods that prometheus-operator created keep running until an edit changes the pod template."""

from __future__ import annotations

from typing import Any

import pytest

from common.control.plan import Delete
from common.features.certificates.generate import generate_ca
from prom_operator.server.calls import RefreshPods
from prom_operator.server.names import MANAGED_BY_LABEL
from tests.support.prom.handover import AdoptedCluster
from tests.support.prom.observations import EVERYTHING, rules, service_monitor

SPECS: dict[str, dict[str, Any]] = {
    "Prometheus": {**EVERYTHING, "replicas": 2},
    "Alertmanager": {"replicas": 3},
    "ThanosRuler": {"ruleSelector": {}, "queryEndpoints": ["http://query:9090"], "replicas": 2},
}
EDITS: dict[str, Any] = {
    "image": "registry.example.com/mine:v3.5.0",
    "resources": {"requests": {"memory": "1Gi"}},
    "podMetadata": {"annotations": {"a": "b"}},
    "web": {"httpConfig": {"http2": False}},
}
RECORD = {"record": "a", "expr": "1"}


def stack(kind: str = "Prometheus", **spec: Any) -> AdoptedCluster:
    return AdoptedCluster(kind, {**SPECS[kind], **spec}, service_monitor("m"), rules("r", RECORD))


@pytest.mark.parametrize("kind", SPECS)
def test_adoption_restarts_nothing_and_reports_pods_kept(kind: str) -> None:
    world = stack(kind)
    before = {at: live["spec"] for at, live in world.live.items() if at[0] == "StatefulSet"}
    plan = world.reconcile()
    assert {at: live["spec"] for at, live in world.live.items() if at[0] == "StatefulSet"} == before
    assert [reason.code for reason in plan.reasons] == ["PodsKept"]
    assert next(c for c in plan.conditions if c.type == "Reconciled").status == "True"


@pytest.mark.parametrize("kind", SPECS)
@pytest.mark.parametrize("field", EDITS)
def test_edit_of_the_pod_template_replaces_adopted_pods(kind: str, field: str) -> None:
    world = stack(kind)
    world.reconcile()
    world.edit(**{field: EDITS[field]})
    plan = world.reconcile()
    assert world.adopted() == []
    assert plan.reasons == ()


@pytest.mark.parametrize("kind", SPECS)
def test_scaling_keeps_adopted_pods(kind: str) -> None:
    world = stack(kind)
    world.reconcile()
    world.edit(replicas=4)
    world.reconcile()
    (name,) = world.adopted()
    assert world.live["StatefulSet", name]["spec"]["replicas"] == 4


def test_edit_made_while_no_operator_ran_is_applied() -> None:
    world = stack()
    world.edit(image=EDITS["image"])
    world.reconcile()
    assert world.adopted() == []


def test_edit_made_while_paused_is_applied() -> None:
    world = AdoptedCluster("Prometheus", SPECS["Prometheus"], paused=True)
    world.reconcile()
    assert world.adopted() == []


def test_new_monitors_and_rules_keep_adopted_pods() -> None:
    world = stack()
    world.reconcile()
    world.put(service_monitor("another"))
    world.put(rules("another", RECORD))
    world.reconcile()
    assert world.adopted() == ["prometheus-x"]
    assert len(world.live["ConfigMap", "prometheus-x-rulefiles-0"]["data"]) == 2


def test_adopted_pods_are_refreshed_for_a_new_configuration() -> None:
    world = stack()
    template = world.live["StatefulSet", "prometheus-x"]["spec"]["template"]
    metadata = {"name": "prometheus-x-0", "namespace": "default", "uid": "u", "labels": template["metadata"]["labels"]}
    world.put({"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "status": {"phase": "Running"}})
    world.reconcile()
    refreshed = [step.action.pods for step in world.plan("x").steps if isinstance(step.action, RefreshPods)]
    assert refreshed == [(("prometheus-x-0", "u"),)]


def test_rules_that_outgrow_the_mounted_config_maps_replace_adopted_pods() -> None:
    world = stack()
    world.reconcile()
    for i in range(2):
        world.put(rules(f"long{i}", {**RECORD, "labels": {"a": str(i) * 400_000}}))
    world.reconcile()
    assert world.adopted() == []


def test_rules_grow_into_a_spare_mount_and_shrink_again_without_a_restart() -> None:
    world = stack()
    spare = "prometheus-x-rulefiles-1"
    mount(world, "ConfigMap", spare)
    for size in (1, 400_000, 1):
        for i in range(2):
            world.put(rules(f"long{i}", {**RECORD, "labels": {"a": str(i) * size}}))
        world.reconcile()
        assert world.adopted() == ["prometheus-x"]
    assert world.live["ConfigMap", spare]["data"] == {}, "the pods would still load its rules"


def test_rules_that_are_split_differently_are_not_lost() -> None:
    world = stack()
    template = world.live["StatefulSet", "prometheus-x"]["spec"]["template"]["spec"]
    template["volumes"] = [v for v in template["volumes"] if v["name"] != "prometheus-x-rulefiles-0"]
    world.write(world.live["StatefulSet", "prometheus-x"])
    world.reconcile()
    assert world.adopted() == []


def test_deleted_rule_written_by_prometheus_operator_is_removed() -> None:
    world = stack()
    world.reconcile()
    gone = rules("r", RECORD)
    gone["metadata"]["deletionTimestamp"] = "2026-01-01T00:00:00Z"
    world.put(gone)
    world.reconcile()
    assert world.live["ConfigMap", "prometheus-x-rulefiles-0"]["data"] == {}


def mount(world: AdoptedCluster, kind: str, name: str) -> None:
    """Make the adopted pods mount another ConfigMap or Secret."""
    (stateful_set,) = world.adopted()
    live = world.live["StatefulSet", stateful_set]
    source = {"secret": {"secretName": name}} if kind == "Secret" else {"configMap": {"name": name}}
    live["spec"]["template"]["spec"]["volumes"].append({"name": name, **source})
    world.write(live)


def add_second(world: AdoptedCluster, kind: str, first: str, data: dict[str, str]) -> str:
    """Add the next ConfigMap or Secret, as if prometheus-operator had needed two, and return its name."""
    live = world.live[kind, first]
    name = first.removesuffix("0") + "1"
    metadata = {"name": name, "namespace": "default", "labels": {MANAGED_BY_LABEL: "prometheus-operator"}}
    world.write({**live, "metadata": metadata, "data": data})
    mount(world, kind, name)
    return name


@pytest.mark.parametrize(("kind", "prefix"), [("Prometheus", "prometheus"), ("ThanosRuler", "thanos-ruler")])
def test_rules_in_a_config_map_that_we_do_not_need_are_removed(kind: str, prefix: str) -> None:
    """An adopted ruler loads every file that it mounts, so it would evaluate them twice."""
    world = stack(kind)
    name = add_second(world, "ConfigMap", f"{prefix}-x-rulefiles-0", {"default-r-uid-r.yaml": "groups: []"})
    world.reconcile()
    assert world.adopted()
    assert world.live["ConfigMap", name]["data"] == {}
    assert list(world.live["ConfigMap", f"{prefix}-x-rulefiles-0"]["data"]) == ["default-r-uid-r.yaml"]


def test_old_copy_of_a_tls_file_is_removed_and_other_files_stay() -> None:
    world = stack()
    world.secret("ca", ca_crt=generate_ca("test", 0).certificate.decode())
    world.put(
        service_monitor("tls", [{"port": "web", "tlsConfig": {"ca": {"secret": {"name": "ca", "key": "ca.crt"}}}}])
    )
    world.reconcile()
    (file,) = world.live["Secret", "prometheus-x-tls-assets-0"]["data"]
    name = add_second(world, "Secret", "prometheus-x-tls-assets-0", {file: "", "other": ""})
    world.reconcile()
    assert world.adopted() == ["prometheus-x"]
    assert list(world.live["Secret", name]["data"]) == ["other"]


def test_shards_are_replaced_one_at_a_time_unhealthy_first() -> None:
    world = stack(shards=3)
    world.reconcile()
    sick = {**world.live["StatefulSet", "prometheus-x-shard-1"], "status": {"replicas": 2, "updatedReplicas": 2}}
    sick["metadata"]["resourceVersion"] = "999999"
    world.put(sick)
    world.edit(image=EDITS["image"])
    (step,) = world.plan("x").steps
    assert isinstance(step.action, Delete)
    assert (step.action.name, step.action.propagation) == ("prometheus-x-shard-1", "Orphan")
    assert step.action.successor is not None
    assert step.action.successor["metadata"]["name"] == "prometheus-x-shard-1"


def test_edit_is_applied_when_all_shards_are_unhealthy() -> None:
    world = stack(shards=2)
    world.reconcile()
    world.pods_follow = False
    for name in world.adopted():
        world.write(world.live["StatefulSet", name])
    world.edit(image=EDITS["image"])
    assert [type(step.action) for step in world.plan("x").steps] == [Delete]


def test_later_write_by_prometheus_operator_is_checked_again() -> None:
    world = stack()
    world.reconcile()
    world.edit_under_upstream(image=EDITS["image"])
    world.reconcile()
    assert world.adopted() == ["prometheus-x"]


def test_copied_notification_templates_stay_until_the_secret_changes() -> None:
    world = stack("Alertmanager")
    world.secret_there("alertmanager-x", version=1)
    copy = world.live["Secret", "alertmanager-x-generated"]
    world.write({**copy, "data": {**copy["data"], "mine.tmpl": ""}})
    world.reconcile()
    assert world.adopted() == ["alertmanager-x"]
    assert "mine.tmpl" in world.live["Secret", "alertmanager-x-generated"]["data"]
    world.secret_there("alertmanager-x", version=2)
    world.pods_follow = False
    world.reconcile()
    assert world.adopted() == []
    assert "mine.tmpl" in world.live["Secret", "alertmanager-x-generated"]["data"], "some pods still need it"
    world.pods_follow = True
    world.write(world.live["StatefulSet", "alertmanager-x"])
    world.reconcile()
    assert "mine.tmpl" not in world.live["Secret", "alertmanager-x-generated"]["data"]
