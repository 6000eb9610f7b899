"""Labels and annotations reach the objects of each application. The oracle fails a restart that was not predicted."""

import json

import pytest

from common.kube import resource as kinds
from common.kube.errors import Forbidden
from common.testing.conformance.scenario import open_scenario
from common.testing.kubernetes.documents import at, condition_of, name_of
from tests.conformance.es.adapter import ElasticsearchAdapter
from tests.conformance.etcd.adapter import Etcd
from tests.conformance.prom.adapter import Prometheus
from tests.conformance.replicated.adapter import Cache

each_application = pytest.mark.parametrize("adapter", [Etcd, ElasticsearchAdapter, Prometheus, Cache])
KINDS = (
    kinds.STATEFUL_SET,
    kinds.SERVICE,
    kinds.CONFIG_MAP,
    kinds.SECRET,
    kinds.DISRUPTION_BUDGET,
    kinds.PVC,
    kinds.CRON_JOB,
    kinds.JOB,
)
ANNOTATION = "triad.dev/common-metadata"


def set_team(scenario, team):
    common = team and {"labels": {"team": team}, "annotations": {"example.com/team": team}}
    if isinstance(scenario.adapter, Prometheus):
        scenario.user.annotate(ANNOTATION, common and json.dumps(common))
    else:
        scenario.user.edit({"spec": {"commonMetadata": common}})


def is_generated(found):
    return at(found, "metadata", "labels", "app.kubernetes.io/managed-by")


def lacking(scenario, team):
    api = scenario.kubernetes.api
    objects = [found for kind in KINDS for found in api.all(kind) if is_generated(found)]
    assert {"StatefulSet", "Secret", "PersistentVolumeClaim"} <= {found["kind"] for found in objects}
    if not isinstance(scenario.adapter, Prometheus):
        objects += [api.require(kinds.POD, pod.name) for pod in scenario.adapter.members()]
    return [
        f"{found['kind']} {name_of(found)}"
        for found in objects
        if {at(found, "metadata", "labels", "team"), at(found, "metadata", "annotations", "example.com/team")} != {team}
    ]


def uids(scenario, kind):
    return {found["metadata"]["uid"] for found in scenario.kubernetes.api.all(kind)}


def start(scenario, team=None):
    set_team(scenario, team)
    scenario.user.submit()
    scenario.settle()
    scenario.forecasts.clear()


@each_application
def test_entries_are_added_changed_and_removed(adapter):
    with open_scenario(adapter) as scenario:
        start(scenario)
        scenario.request("snapshot")
        scenario.settle()
        kept = (kinds.PVC, kinds.SERVICE, kinds.STATEFUL_SET)
        before = [uids(scenario, kind) for kind in kept]
        for team in ("shop", "search", None):
            set_team(scenario, team)
            scenario.wait(4)
            scenario.settle()
            assert lacking(scenario, team) == []
        assert [uids(scenario, kind) for kind in kept] == before
        scenario.finish()


@each_application
def test_a_policy_that_requires_the_label_admits_a_cluster_and_its_operations(adapter):
    denied = []

    def require_team(found):
        checked = found["kind"] in {kind.kind for kind in (*KINDS, kinds.POD)} and is_generated(found)
        if checked and not at(found, "metadata", "labels", "team"):
            denied.append(f"{found['kind']} {name_of(found)}")
            raise Forbidden(403, "Forbidden", "the label team is required")
        return found

    with open_scenario(adapter) as scenario:
        scenario.kubernetes.api.policies.append(require_team)
        if adapter is Prometheus:
            scenario.user.edit({"spec": {"podMetadata": {"labels": {"team": "shop"}}}})
        start(scenario, "shop")
        set_team(scenario, "search")
        for action in ("snapshot", "move", "scale-up", *(["restore"] if adapter is Etcd else [])):
            scenario.settle()
            if prepare := scenario.actions[action].prepare:
                prepare(scenario.user)
            scenario.request(action)
        scenario.finish()
        assert denied == []
        assert lacking(scenario, "search") == []


def test_an_invalid_annotation_removes_nothing_and_no_change_restarts_prometheus():
    with open_scenario(Prometheus) as scenario:
        start(scenario)
        pods = uids(scenario, kinds.POD)
        set_team(scenario, "shop")
        scenario.wait(30)
        scenario.user.annotate(ANNOTATION, "{lables: {team: search}}")
        scenario.wait(30)
        assert "lables" in condition_of(scenario.user.cluster, "AnnotationsValid")["message"]
        assert lacking(scenario, "shop") == []
        assert uids(scenario, kinds.POD) == pods


def test_objects_and_keys_of_others_are_left_alone():
    with open_scenario(Etcd) as scenario:
        start(scenario)
        api = scenario.kubernetes.api
        labels = api.require(kinds.STATEFUL_SET, "db")["metadata"]["labels"]
        copy = api.create({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "mine", "labels": labels}})
        api.patch(kinds.PVC, "data-db-0", {"metadata": {"labels": {"team": "storage"}}})
        for team in ("shop", None):
            set_team(scenario, team)
            scenario.wait(30)
            assert at(api.require(kinds.PVC, "data-db-1"), "metadata", "labels", "team") == team
            assert at(api.require(kinds.PVC, "data-db-0"), "metadata", "labels", "team") == "storage"
            assert api.require(kinds.CONFIG_MAP, "mine") == copy


@each_application
@pytest.mark.parametrize("state", ["pause", "close-window", "hibernate"])
def test_an_edit_waits_for_a_lasting_state(adapter, state):
    with open_scenario(adapter) as scenario:
        start(scenario, "shop")
        scenario.request(state)
        scenario.hold()
        pods = uids(scenario, kinds.POD)
        set_team(scenario, "search")
        scenario.wait(60)
        assert uids(scenario, kinds.POD) == pods
        if state == "pause":
            # The Jobs and CronJobs of a Prometheus belong to a snapshot resource, which is not paused.
            assert all(adapter is Prometheus and "Job " in name for name in lacking(scenario, "shop"))
        scenario.finish()
        assert lacking(scenario, "search") == []


@each_application
def test_a_recreated_stateful_set_gets_the_entries_in_its_claim_templates(adapter):
    with open_scenario(adapter) as scenario:
        start(scenario)
        set_team(scenario, "shop")
        scenario.wait(4)
        scenario.settle()
        api = scenario.kubernetes.api
        name = name_of(api.all(kinds.STATEFUL_SET)[0])
        path = ("spec", "volumeClaimTemplates", 0, "metadata", "labels", "team")
        assert at(api.require(kinds.STATEFUL_SET, name), *path) is None
        api.delete(kinds.STATEFUL_SET, name, "Orphan")
        scenario.wait(30)
        scenario.finish()
        assert at(api.require(kinds.STATEFUL_SET, name), *path) == "shop"
