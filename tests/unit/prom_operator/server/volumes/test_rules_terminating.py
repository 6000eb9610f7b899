"""The operator stops no pod whose PVC is being deleted, and deletes no PVC as a side effect."""

import pytest

from common.control.key import Key
from common.control.plan import Apply, Delete
from common.kube.errors import Conflict
from common.kube.resource import PVC
from prom_operator.server.act import act
from prom_operator.server.calls import (
    ConfirmClaims,
    CreateConfiguration,
    PatchAdoptedStatefulSet,
    PauseRollout,
    ResumeRollout,
)
from prom_operator.server.names import PAUSED_ROLLOUT
from tests.support.kube.in_memory import api_with, client_of
from tests.support.prom.deployed import NO_BUDGET, SPECS, STORAGE, Deployed, actions, condition
from tests.support.prom.handover import AdoptedCluster
from tests.support.prom.observations import applied
from tests.unit.prom_operator.server.rollout.test_rules import sets

every_kind = pytest.mark.parametrize("kind", SPECS)
RESTART = {"podMetadata": {"labels": {"team": "a"}}}
EDITS = {"template": RESTART, "scale down": {"replicas": 1}, "new StatefulSet": {"serviceName": "other"}}
RENAMED = {"volumeClaimTemplate": {**STORAGE["volumeClaimTemplate"], "metadata": {"name": "other"}}}


@every_kind
@pytest.mark.parametrize("edit", EDITS)
def test_stateful_set_with_a_terminating_pvc_is_not_changed(kind, edit):
    world = Deployed(kind)
    pvc = world.delete_pvc()
    plan = world.edit(**EDITS[edit])
    assert (sets(plan), actions(plan, Delete)) == ([], [])
    assert applied(plan), "the configuration is still written"
    at_risk = condition(plan, "AtRisk")
    assert (at_risk.status, at_risk.reason) == ("True", "PVCTerminating")
    assert pvc in at_risk.message
    assert "snapshot" not in at_risk.message, "its Job cannot mount the PVC"
    assert condition(plan, "Reconciled").status == "Unknown"


def test_surplus_shard_with_a_terminating_pvc_is_not_deleted():
    world = Deployed(shards=3, annotations=NO_BUDGET)
    world.delete_pvc("prometheus-x-shard-1-0")
    assert [item.name for item in actions(world.edit(shards=1), Delete)] == ["prometheus-x-shard-2"]


def test_orphaned_pods_with_a_terminating_pvc_are_not_adopted():
    world = Deployed()
    world.delete_pvc()
    world.orphan_pods()
    assert sets(world.edit(**RESTART)) == []


@every_kind
def test_a_rollout_is_paused_once_and_resumed_where_it_was(kind):
    world = Deployed(kind)
    world.change_stateful_set(spec={"updateStrategy": {"type": "RollingUpdate", "rollingUpdate": {"partition": 1}}})
    pvc = world.delete_pvc()
    (pause,) = actions(world.next_plan(), PauseRollout)
    assert (pause.stateful_set, pause.partition, pause.previous) == (world.name, 2, 1)
    paused = {"updateStrategy": {"type": "RollingUpdate", "rollingUpdate": {"partition": 2}}}
    world.change_stateful_set(annotations={PAUSED_ROLLOUT: "1"}, spec=paused)
    assert actions(world.next_plan(), PauseRollout, ResumeRollout) == []
    world.remove_pvc(pvc)
    plan = world.edit(**RESTART)
    assert [item.partition for item in actions(plan, ResumeRollout)] == [1]
    assert sets(plan) == [world.name]


def test_on_delete_stateful_set_gets_no_partition():
    world = Deployed(updateStrategy={"type": "OnDelete"})
    world.delete_pvc()
    assert actions(world.next_plan(), PauseRollout) == []


@pytest.mark.parametrize(("edit", "pauses"), [({"version": "nonsense"}, 1), ({"paused": True}, 0)])
def test_the_risk_is_reported_while_the_spec_is_invalid_or_paused(edit, pauses):
    world = Deployed(annotations=NO_BUDGET)
    world.delete_pvc()
    plan = world.edit(**edit)
    assert condition(plan, "AtRisk").status == "True"
    assert len(plan.steps) == len(actions(plan, PauseRollout)) == pauses


def test_condition_clears_when_the_pvc_is_gone():
    world = Deployed()
    world.status = {"conditions": [{"type": "AtRisk", "status": "True", "reason": "PVCTerminating"}]}
    assert condition(world.edit(), "AtRisk").status == "False"


def test_adopted_pods_with_a_terminating_pvc_keep_their_web_configuration():
    world = AdoptedCluster("Prometheus", {"serviceMonitorSelector": {}, "storage": STORAGE, "replicas": 2})
    world.reconcile()
    labels = world.live["StatefulSet", "prometheus-x"]["spec"]["selector"]["matchLabels"]
    metadata = {"name": "prometheus-x-db-prometheus-x-1", "namespace": "default", "deletionTimestamp": "now"}
    world.put({"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {**metadata, "labels": labels}})
    world.edit(replicas=1, web={"httpConfig": {"http2": False}})
    plan = world.plan("x")
    assert actions(plan, Delete, PatchAdoptedStatefulSet) == []
    assert [item["metadata"]["name"] for item in applied(plan)] == ["prometheus-x", "prometheus-operated"]


@every_kind
@pytest.mark.parametrize("edit", EDITS)
def test_pvcs_are_read_live_before_pods_are_stopped(kind, edit):
    world = Deployed(kind)
    assert actions(world.next_plan(), ConfirmClaims) == []
    steps = [step.action for step in world.edit(**EDITS[edit]).steps]
    check = ConfirmClaims(tuple(item["metadata"]["name"] for item in world.pvcs.values()))
    following = steps[steps.index(check) + 1]
    assert (following.object["kind"] if isinstance(following, Apply) else following.kind) == "StatefulSet"


async def test_live_read_stops_the_plan_at_a_terminating_pvc():
    api = api_with(
        *((PVC, {"metadata": {"name": name, "namespace": "default"}, "spec": {}}) for name in ("bound", "terminating"))
    )
    api.delete(PVC, "terminating")
    key = Key("Prometheus.monitoring.coreos.com", "default", "x")
    await act(ConfirmClaims(("bound", "missing")), key, None, client_of(api), None)
    with pytest.raises(Conflict, match="PVC terminating"):
        await act(ConfirmClaims(("bound", "terminating")), key, None, client_of(api), None)


@pytest.mark.parametrize("kind", ["Prometheus", "PrometheusAgent", "Alertmanager"])
def test_renaming_the_volume_does_not_delete_the_old_pvcs(kind):
    world = Deployed(kind, persistentVolumeClaimRetentionPolicy={"whenDeleted": "Delete"}, annotations=NO_BUDGET)
    plan = world.edit(storage=RENAMED)
    assert [item.propagation for item in actions(plan, Delete)] == ["Orphan"]


@every_kind
def test_pvcs_are_protected_from_pruning(kind):
    world = Deployed(kind)
    found = [item.metadata.name for _, item in world.operator.state(world.key, world.world)]
    assert found == [item["metadata"]["name"] for item in world.pvcs.values()]


def test_user_managed_configuration_is_protected_from_pruning():
    world = Deployed(serviceMonitorSelector=None)
    world.put(actions(world.next_plan(), CreateConfiguration)[0].secret)
    assert ("Secret", "prometheus-x") in [
        (resource.kind, item.metadata.name) for resource, item in world.operator.state(world.key, world.world)
    ]
