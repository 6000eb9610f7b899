"""An invalid edit blocks only that edit, and the status describes the pods that run."""

import json

import pytest

from common.control.spec import accepted_spec
from common.kube.resource import SERVICE_MONITOR
from prom_operator.server.calls import PatchAdoptedStatefulSet, ReadReferences
from prom_operator.server.observation import ADOPTION_ANNOTATION, INPUT_HASH
from tests.support.prom.deployed import SPECS, STORAGE, Deployed, actions, condition
from tests.support.prom.observations import (
    NO_SAFE_DEFAULTS,
    applied,
    find_applied,
    parsed_config,
    resource,
    service_monitor,
)

every_kind = pytest.mark.parametrize("kind", SPECS)
INVALID = {"version": "nonsense", "replicas": 5}


@every_kind
@pytest.mark.parametrize("edit", [INVALID, {"replicas": "many"}], ids=["refused", "undecodable"])
def test_a_deleted_stateful_set_is_recreated_from_the_last_accepted_spec(kind, edit):
    world = Deployed(kind)
    world.accept()
    world.orphan_pods()
    plan = world.edit(**edit)
    assert find_applied(plan, "StatefulSet", world.name)["spec"] == world.stateful_sets[world.name]["spec"]
    assert [condition(plan, type_).status for type_ in ("Accepted", "Reconciled")] == ["False", "False"]


def test_new_monitors_are_still_noticed_and_loaded():
    world = Deployed()
    world.accept()
    world.edit(replicas="many")
    world.put(service_monitor("new"))
    monitor = world.world.store(SERVICE_MONITOR).get("default", "new")
    assert world.key in world.operator.affected(SERVICE_MONITOR, None, monitor, world.world)
    assert len(parsed_config(world.next_plan(), "x")["scrape_configs"]) == 1


def test_snapshots_follow_the_last_accepted_spec():
    world = Deployed(enableAdminAPI=True)
    world.accept()
    world.edit(replicas="many")
    spec = {"prometheusName": "x", "schedule": "@daily", "destination": {"bucket": "backups"}}
    world.put(resource("PrometheusSnapshot", "daily", spec))
    assert [manifest["kind"] for manifest in applied(world.plan("daily", kind="PrometheusSnapshot"))] == ["CronJob"]


@every_kind
def test_the_status_is_current_without_an_accepted_spec(kind):
    world = Deployed(kind)
    world.crash(f"{world.name}-0")
    world.change_stateful_set(status={"availableReplicas": 1})
    plan = world.edit(**INVALID)
    assert plan.refused
    assert condition(plan, "Available").message == "1 of 2 pods are available"
    assert (plan.status["availableReplicas"], plan.status["unavailableReplicas"]) == (1, 1)


def test_while_secrets_are_read_the_status_is_current_and_the_edit_is_not_accepted_yet():
    world = Deployed()
    world.status = {"conditions": [{"type": "Available", "status": "True", "reason": "AllPodsReady"}]}
    for pod in world.pods:
        world.crash(pod)
    world.change_stateful_set(status={"availableReplicas": 0})
    world.secret_there("more")
    plan = world.edit(additionalScrapeConfigs={"name": "more", "key": "jobs"})
    assert actions(plan, ReadReferences)
    assert plan.provisional
    assert condition(plan, "Available").reason == "NoPodReady"


@every_kind
def test_recreating_a_stateful_set_is_no_outage(kind):
    world = Deployed(kind)
    world.orphan_pods()
    assert condition(world.next_plan(), "Available").status == "True"


def test_secrets_of_both_specs_stay_cached():
    world = Deployed()
    world.secret("good", jobs="- job_name: good")
    world.edit(additionalScrapeConfigs={"name": "good", "key": "jobs"})
    world.accept()
    world.secret("bad", jobs="not a list")
    world.edit(additionalScrapeConfigs={"name": "bad", "key": "jobs"})
    plan = world.next_plan()
    assert plan.rejects_spec
    assert [job["job_name"] for job in parsed_config(plan, "x")["scrape_configs"]] == ["good"]


@pytest.mark.parametrize("note", ["", "7 9", "7 -"], ids=["not noted", "applied by it", "outdated"])
def test_a_spec_from_before_prometheus_operator_ran_is_not_used(note):
    world = Deployed(retention="1d", annotations=NO_SAFE_DEFAULTS)
    world.accept()
    live = world.stateful_sets[world.name]
    del live["spec"]["template"]["metadata"]["labels"]["triad.dev/kind"]
    world.change_stateful_set(annotations={INPUT_HASH: "7", ADOPTION_ANNOTATION: note})
    plan = world.edit(retention="1y", **INVALID)
    assert plan.reasons[0].code == "InvalidSpec"
    assert plan.steps == ()


def test_an_edit_is_not_accepted_while_prometheus_operators_pods_are_being_adopted():
    world = Deployed()
    del world.stateful_sets[world.name]["spec"]["template"]["metadata"]["labels"]["triad.dev/kind"]
    world.change_stateful_set(annotations={INPUT_HASH: "7"})
    plan = world.edit(retention="1y")
    assert actions(plan, PatchAdoptedStatefulSet)
    assert plan.provisional


def test_an_edit_is_not_accepted_unchecked_while_the_namespace_is_being_deleted():
    world = Deployed()
    metadata = {"name": "default", "deletionTimestamp": "2026-01-01T00:00:00Z"}
    world.put({"apiVersion": "v1", "kind": "Namespace", "metadata": metadata})
    assert world.edit(**INVALID).provisional


@every_kind
def test_the_records_of_the_core_do_not_reach_owned_objects(kind):
    world = Deployed(kind, storage=STORAGE)
    world.accept()
    assert accepted_spec.ACCEPTED_SPEC_ANNOTATION not in json.dumps(applied(world.next_plan()))
