"""Every application reports its recovery objectives, and `triad report` agrees with it."""

from dataclasses import replace

import pytest

from common.cli import clusters
from common.cli.applications import applications
from common.cli.doctor import survey
from common.cli.registered.application import adapt
from common.cli.report import collect
from common.control.metrics import CLUSTER_METRICS
from common.features.recoverability.condition import POLL_SECONDS
from common.keys.core_keys import LAYOUT, START_DETAILS, START_SECONDS
from common.keys.user_keys import RECOVERY_OBJECTIVES
from common.sdk import Rehearsals
from common.testing.conformance.actions import SCHEDULE_SECONDS
from common.text import epoch
from common.workload.start import start_details
from tests.conformance.classes.team import open_team
from tests.conformance.es.adapter import ElasticsearchAdapter
from tests.conformance.etcd.adapter import Etcd
from tests.conformance.prom.adapter import Prometheus
from tests.conformance.replicated.adapter import Cache
from tests.support.cli.fleet import StoredObjects

LIMIT_SECONDS = 240


class Live(StoredObjects):
    def __init__(self, kubernetes):
        super().__init__([], kubernetes.now)
        self.api = kubernetes.api

    def list_(self, resource, namespace, labels="", fields=""):
        return [] if labels else self.api.all(resource, namespace)


class Rehearsed(Cache):
    app = replace(Cache.app, rehearsals=Rehearsals())


@pytest.fixture(autouse=True)
def with_the_replicated_application(monkeypatch):
    known = (*applications(), adapt("cache", "cache", Rehearsed.app))
    for module in (clusters, survey):
        monkeypatch.setattr(module, "applications", lambda: known)


def ask_for_recovery(scenario):
    """Without it, the report warns that a recovery would wait."""
    if isinstance(scenario.adapter, Prometheus):
        scenario.user.annotate("triad.dev/restore-from", "optional")
    else:
        scenario.user.edit({"spec": {"restoreFrom": {"optional": True}}})


def state_objectives(scenario):
    ask_for_recovery(scenario)
    if isinstance(scenario.adapter, Prometheus):
        scenario.user.annotate(RECOVERY_OBJECTIVES, f"maxDataLoss: {LIMIT_SECONDS}s")
    else:
        scenario.user.edit({"spec": {"recoveryObjectives": {"maxDataLoss": f"{LIMIT_SECONDS}s"}}})


def condition(scenario):
    found = (c for c in scenario.user.cluster["status"]["conditions"] if c["type"] == "ObjectivesMet")
    return next(found, {"status": None})


def reported(scenario):
    (entry,) = collect.collect(survey.Survey(Live(scenario.kubernetes), None)).clusters
    return entry


def missed_metric(scenario):
    families = (family for family in CLUSTER_METRICS.collect() if family.name == "triad_recovery_objectives_missed")
    kind = scenario.user.resource.kind
    return next((s.value for family in families for s in family.samples if s.labels["kind"].startswith(kind)), None)


@pytest.mark.parametrize("adapter", [Etcd, ElasticsearchAdapter, Prometheus, Cache])
def test_time_alone_makes_a_paused_cluster_miss_its_objective_with_one_status_write(scenario):
    assert condition(scenario)["status"] is None
    state_objectives(scenario)
    assert scenario.wait(2 * SCHEDULE_SECONDS, lambda: condition(scenario)["status"] == "True"), condition(scenario)
    assert (reported(scenario).result, missed_metric(scenario)) == ("Met", 0)

    scenario.request("pause")
    scenario.wait(40)
    writes = set()
    scenario.wait(LIMIT_SECONDS + 30, lambda: writes.add(scenario.user.cluster["metadata"]["resourceVersion"]))
    entry = reported(scenario)
    assert (condition(scenario)["reason"], entry.result, missed_metric(scenario)) == ("DataLossTooHigh", "Missed", 1)
    assert condition(scenario)["message"] == str(entry.objectives[0])
    assert len(writes) == 2


@pytest.mark.parametrize("adapter", [Etcd, ElasticsearchAdapter, Prometheus, Cache])
def test_only_the_first_start_is_timed(scenario):
    created = scenario.user.cluster
    available = next(one for one in created["status"]["conditions"] if one["type"] == "Available")
    seconds = epoch(available["lastTransitionTime"]) - epoch(created["metadata"]["creationTimestamp"])
    timed = created["metadata"]["annotations"][START_SECONDS]
    assert 0 < seconds <= int(timed) <= seconds + 1

    scenario.request("hibernate")
    scenario.hold()
    scenario.lift("hibernate")
    scenario.settle()
    assert scenario.user.cluster["metadata"]["annotations"][START_SECONDS] == timed


@pytest.mark.parametrize("adapter", [Rehearsed])
def test_a_rehearsal_proves_the_restore_of_an_application_without_drills(scenario):
    scenario.user.edit({"spec": {"recoveryObjectives": {"maxProofAge": "1h", "maxRestoreTime": "10m"}}})
    assert scenario.wait(2 * SCHEDULE_SECONDS, lambda: reported(scenario).loss and condition(scenario)["status"])
    assert condition(scenario)["reason"] == "NotVerified"
    scenario.request("rehearse")  # the first copy has one member
    scenario.settle()
    assert [verdict.result for verdict in reported(scenario).objectives] == ["Unknown", "Met"]
    scenario.request("rehearse")
    assert scenario.wait(SCHEDULE_SECONDS, lambda: condition(scenario)["status"] == "True"), condition(scenario)


@pytest.mark.parametrize("action", ["scale-up", "move"])
@pytest.mark.parametrize("adapter", [Etcd, ElasticsearchAdapter, Prometheus, Rehearsed])
def test_a_changed_layout_has_no_timed_start_until_it_is_rehearsed(scenario, action):
    timed = scenario.user.cluster["metadata"]["annotations"]
    assert start_details(timed).layout == timed[LAYOUT]
    if isinstance(scenario.adapter, Prometheus):
        scenario.user.annotate(RECOVERY_OBJECTIVES, "maxRestoreTime: 1h")
    else:
        scenario.user.edit({"spec": {"recoveryObjectives": {"maxRestoreTime": "1h"}}})
    assert scenario.wait(2 * SCHEDULE_SECONDS, lambda: reported(scenario).loss)
    scenario.request("rehearse")  # the first copy has one member
    scenario.settle()
    scenario.wait(POLL_SECONDS)
    assert condition(scenario)["status"] == "Unknown"
    scenario.request("rehearse")
    assert scenario.wait(2 * SCHEDULE_SECONDS, lambda: condition(scenario)["status"] == "True"), condition(scenario)
    scenario.settle()

    scenario.request(action)
    assert scenario.wait(10, lambda: condition(scenario)["status"] == "Unknown"), condition(scenario)
    scenario.settle()
    changed = scenario.user.cluster["metadata"]["annotations"]
    assert (changed[START_DETAILS], changed[LAYOUT] != timed[LAYOUT]) == (timed[START_DETAILS], True)
    assert "No start was timed" in condition(scenario)["message"]
    assert condition(scenario)["message"] == str(reported(scenario).objectives[0])

    scenario.request("rehearse")
    assert scenario.wait(2 * SCHEDULE_SECONDS, lambda: condition(scenario)["status"] == "True"), condition(scenario)


@pytest.mark.parametrize("application", ["etcd", "prometheus"])
def test_a_class_states_objectives_through_its_defaults(application):
    defaults = {"recoveryObjectives": {"maxProofAge": "1s"}}
    if application == "prometheus":
        defaults = {"metadata": {"annotations": {RECOVERY_OBJECTIVES: "maxProofAge: 1s"}}}
    with open_team(application) as team:
        team.apply_class(defaults=defaults)
        team.start()
        team.scenario.wait(POLL_SECONDS)
        (verdict,) = reported(team.scenario).objectives
        assert (verdict.result, condition(team.scenario)["message"]) == ("Missed", str(verdict))


@pytest.mark.parametrize("application", ["etcd", "prometheus"])
def test_a_class_declares_that_its_clusters_need_no_backup(application):
    defaults = {"recoveryObjectives": {"maxDataLoss": "unlimited"}}
    if application == "prometheus":
        defaults = {"metadata": {"annotations": {RECOVERY_OBJECTIVES: "maxDataLoss: unlimited"}}}
    with open_team(application) as team:
        team.apply_class(defaults=defaults)
        team.start()
        entry = reported(team.scenario)
        assert (entry.needs_backup, entry.passes, condition(team.scenario)["status"]) == (False, True, None)
