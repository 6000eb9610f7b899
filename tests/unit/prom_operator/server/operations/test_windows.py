"""Restarts wait for the maintenance window. Configuration, scaling, growth and repairs do not."""

import pytest

from common.control.objects.storage import GrowClaim
from common.control.plan import Delete
from prom_operator.server.names import TEMPLATE_ANNOTATION
from tests.support.prom.deployed import CLOSED, SPECS, UNTIL_OPEN_SECONDS, Deployed, actions, condition
from tests.support.prom.observations import applied, config_text, service_monitor

RESTART = {"logLevel": "debug"}


def closed(kind="Prometheus", **spec):
    world = Deployed(kind, **spec)
    world.accept()
    world.annotate(CLOSED)
    return world


def stateful_sets(plan):
    return {m["metadata"]["name"]: m for m in applied(plan) if m["kind"] == "StatefulSet"}


def restarted(world, plan):
    live = {name: m["metadata"]["annotations"][TEMPLATE_ANNOTATION] for name, m in world.stateful_sets.items()}
    desired = {name: m["metadata"]["annotations"][TEMPLATE_ANNOTATION] for name, m in stateful_sets(plan).items()}
    return [name for name in desired if desired[name] != live.get(name, desired[name])]


@pytest.mark.parametrize("kind", SPECS)
@pytest.mark.parametrize("edit", [RESTART, {"volumes": [{"name": "s", "secret": {"secretName": "s"}}]}])
def test_a_restart_waits_until_the_window_opens(kind, edit):
    world = closed(kind)
    plan = world.edit(**edit)
    assert (restarted(world, plan), plan.provisional) == ([], True)
    assert condition(plan, "MaintenancePending").status == "True"
    assert "opens at 2027-01-16T02:00:00Z" in condition(plan, "Reconciled").message
    assert plan.requeue_after <= UNTIL_OPEN_SECONDS
    world.time += UNTIL_OPEN_SECONDS
    plan = world.next_plan()
    assert (restarted(world, plan), plan.provisional) == ([world.name], False)


def test_a_window_can_be_opened_on_demand():
    world = closed()
    world.edit(**RESTART)
    assert restarted(world, world.annotate({"triad.dev/maintenance-until": "2027-01-15T09:00:00Z"})) == [world.name]


def test_invalid_windows_never_open():
    world = closed()
    world.annotate({"triad.dev/maintenance-windows": "saturday"})
    plan = world.edit(**RESTART)
    assert (restarted(world, plan), condition(plan, "AnnotationsValid").status) == ([], "False")


def test_the_configuration_stays_that_of_the_running_version_and_follows_the_monitors():
    world = closed(version="v2.55.1")
    world.edit(version="v3.5.0", scrapeInterval="7s")
    world.put(service_monitor("new"))
    text = config_text(world.next_plan(), "prometheus-x")
    assert "serviceMonitor/default/new/0" in text
    assert "7s" not in text


def test_an_edit_without_a_restart_does_not_wait():
    plan = closed().edit(scrapeInterval="7s")
    assert "7s" in config_text(plan, "prometheus-x")
    assert (plan.provisional, condition(plan, "MaintenancePending").reason) == (False, "NothingPending")


def test_an_invalid_edit_is_rejected_at_once():
    assert closed().edit(**RESTART, retention="soon").rejects_spec


def test_scaling_and_expansion_do_not_wait_with_the_rest_of_an_edit():
    world = closed()
    larger = {"volumeClaimTemplate": {"spec": {"resources": {"requests": {"storage": "2Gi"}}}}}
    plan = world.edit(**RESTART, replicas=3, storage=larger)
    assert (restarted(world, plan), stateful_sets(plan)[world.name]["spec"]["replicas"]) == ([], 3)
    assert actions(plan, GrowClaim)


def test_a_rejected_edit_does_not_undo_the_scaling_of_a_waiting_one():
    world = closed()
    world.edit(**RESTART, replicas=3)
    world.change_stateful_set(spec={"replicas": 3})
    assert stateful_sets(world.edit(retention="soon"))[world.name]["spec"]["replicas"] == 3


def test_a_new_volume_waits():
    renamed = {
        "volumeClaimTemplate": {"metadata": {"name": "other"}, **Deployed().spec["storage"]["volumeClaimTemplate"]}
    }
    world = closed()
    world.annotate({"triad.dev/accept-risks": "AbandonedVolumes"})
    plan = world.edit(storage=renamed)
    assert not (plan.rejects_spec or actions(plan, Delete))


@pytest.mark.parametrize("edit", [{}, {"serviceName": "other"}])
def test_the_next_shard_waits_when_the_window_has_closed(edit):
    world = closed(shards=2)
    world.change_stateful_set("prometheus-x-shard-1", annotations={TEMPLATE_ANNOTATION: "old"})
    if edit:
        world.change_stateful_set("prometheus-x-shard-1", spec=edit)
    plan = world.next_plan()
    assert (list(stateful_sets(plan)), actions(plan, Delete)) == (["prometheus-x"], [])
    assert "a restart of prometheus-x-shard-1" in condition(plan, "MaintenancePending").message


def test_an_edit_repairs_a_server_whose_pods_all_fail():
    world = closed()
    world.crash("prometheus-x-0")
    assert restarted(world, world.edit(**RESTART)) == [], "the healthy pod would restart first"
    world.crash("prometheus-x-1")
    assert restarted(world, world.next_plan()) == [world.name]


def test_an_edit_repairs_a_stuck_rollout():
    world = closed()
    world.change_stateful_set(status={"updateRevision": "new"})
    world.pods["prometheus-x-1"]["metadata"]["labels"] = {
        **world.pods["prometheus-x-1"]["metadata"]["labels"],
        "controller-revision-hash": "new",
    }
    world.crash("prometheus-x-1")
    assert restarted(world, world.edit(**RESTART)) == [world.name]
