"""The copy of a restore in all four applications: its isolation, its promotion and its removal."""

import json
from contextlib import contextmanager

import pytest

from common.cli.backup import copy_removal
from common.cli.errors import CommandError
from common.features.backups.one_time.restore import NewCopy
from common.features.copies import observe as copy_observe
from common.kube.resource import POD, PVC, SECRET, SERVICE
from common.resources import decode
from common.testing.conformance.copy_actions import FRONT_SERVICE
from common.testing.conformance.scenario import open_scenario
from common.testing.conformance.suite import check_pair, check_sequence, create_cluster
from common.testing.conformance.violations import Check, Violation
from common.testing.kubernetes.api import NAMESPACE
from common.testing.kubernetes.documents import at, condition_of, merged, name_of, selects
from common.workload.copies import COPY_OF
from common.workload.names import INSTANCE_LABEL, MANAGED_BY_LABEL
from prom_operator.prometheus import observe as prometheus_observe
from prom_operator.rehearsal import copy_objects as prometheus_copy
from prom_operator.server.names import SERVER
from tests.conformance.es.adapter import ElasticsearchAdapter
from tests.conformance.etcd.adapter import Etcd
from tests.conformance.postgres.adapter import Postgres
from tests.conformance.prom.adapter import Prometheus
from tests.support.sampling import sampled

PAIR = "copy.during.snapshot"
DISTANT_WINDOWS = [{"schedule": "0 0 15 * *", "duration": "1h"}]
every_application = pytest.mark.parametrize("adapter", [Etcd, ElasticsearchAdapter, Prometheus, Postgres])


def expect_violation(adapter, text):
    with pytest.raises(Violation) as raised:
        check_pair(adapter, PAIR)
    assert raised.value.check is Check.COPY_NOT_ISOLATED
    assert any(part in str(raised.value) for part in text.split("|")), raised.value


@every_application
def test_the_check_fails_if_the_spec_is_not_isolated(adapter, monkeypatch):
    monkeypatch.setattr(decode, "isolated_spec", lambda kind, copy, raw: raw)
    expect_violation(adapter, "is a schedule|has an outside address|joins Service")


@every_application
def test_the_check_fails_if_the_pods_keep_a_selected_label(adapter, monkeypatch):
    monkeypatch.setattr(copy_observe, "new_copy", lambda original, *_: NewCopy(original=original))
    expect_violation(adapter, f"joins Service {FRONT_SERVICE}")


def test_the_check_fails_if_a_prometheus_has_the_usual_labels(monkeypatch):
    monkeypatch.setattr(prometheus_observe, "RESTORED_COPY", SERVER)
    expect_violation(Prometheus, "joins Service prometheus-operated")


def test_the_check_fails_if_a_prometheus_loads_the_full_configuration(monkeypatch):
    monkeypatch.setattr(prometheus_copy, "offline_pod", lambda pod, *_: pod)
    expect_violation(Prometheus, "loads the full configuration")


@every_application
@pytest.mark.parametrize("sequence", sampled(["recreate.after.copy", "copy.after.hibernate"], every=2))
def test_a_copy_does_not_depend_on_its_original(adapter, sequence):
    check_sequence(adapter, sequence)


class Workstation:
    """The requests of the `triad` command, sent to the in-memory cluster."""

    def __init__(self, scenario):
        self.scenario = scenario
        self.api = scenario.kubernetes.api
        self.deletions_left = None

    def get(self, resource, namespace, name):
        return self.api.get(resource, name)

    def list_(self, resource, namespace, labels=""):
        return [found for found in self.api.all(resource) if selects(labels, found)]

    def delete(self, resource, namespace, name, uid):
        if self.deletions_left == 0:
            raise KeyboardInterrupt
        if self.deletions_left is not None:
            self.deletions_left -= 1
        if self.api.get(resource, name) is not None:
            self.api.delete(resource, name, "Background", {"uid": uid})

    def delete_copy(self, name, *, yes=True):
        copy_removal.delete_copy(self, NAMESPACE, name, yes=yes, dry_run=False)
        self.scenario.hold()

    def objects(self):
        application = self.scenario.adapter.application
        kinds = (self.scenario.user.resource, application.restore, POD, *copy_removal.GENERATED_KINDS)
        return {(kind.kind, name_of(found)) for kind in kinds for found in self.api.all(kind)}

    def of(self, name):
        return {found for found in self.objects() if name in found[1]}


@contextmanager
def with_copy(adapter, monkeypatch):
    with open_scenario(type("Quiet", (adapter,), {"schedule": "@yearly"})) as scenario:
        application = scenario.adapter.application
        candidates = [(application, kind) for kind in application.clusters]
        monkeypatch.setattr(copy_removal, "parse_reference", lambda name: (candidates, name))
        monkeypatch.setattr(copy_removal.time, "sleep", scenario.wait)
        create_cluster(scenario)
        scenario.actions["copy"].prepare(scenario.user)
        scenario.request("copy")
        scenario.settle()
        scenario.user.runs.clear()
        (restore,) = scenario.kubernetes.api.all(application.restore)
        yield Workstation(scenario), restore["spec"][application.cluster_field]


@every_application
def test_one_command_removes_the_copy_and_nothing_else(adapter, monkeypatch):
    with with_copy(adapter, monkeypatch) as (workstation, name):
        api = workstation.api
        cluster = api.get(workstation.scenario.user.resource, name)
        assert "copy of db" in condition_of(cluster, "Isolated")["message"]
        labels = {MANAGED_BY_LABEL: workstation.scenario.adapter.application.operator_name, INSTANCE_LABEL: name}
        api.create({"metadata": {"name": "mine", "labels": labels}}, SECRET)
        (restore,) = api.all(workstation.scenario.adapter.application.restore)
        others = {found for found in workstation.objects() - workstation.of(name) if name_of(restore) not in found[1]}
        workstation.delete_copy(name)
        assert workstation.objects() == others
        assert ("Secret", "mine") in others
        workstation.scenario.user.requests.clear()
        workstation.scenario.settle()


@every_application
def test_a_plain_delete_keeps_the_volumes_until_the_command_runs(adapter, monkeypatch):
    with with_copy(adapter, monkeypatch) as (workstation, name):
        workstation.api.patch(workstation.scenario.user.resource, name, {"spec": {"paused": True}})
        workstation.api.delete(workstation.scenario.user.resource, name)
        workstation.scenario.hold()
        assert PVC.kind in {kind for kind, _ in workstation.of(name)}
        workstation.delete_copy(name)
        assert not workstation.of(name)


@pytest.mark.parametrize("deletions", [1, 2, 4])
def test_an_interrupted_removal_continues(deletions, monkeypatch):
    with with_copy(Etcd, monkeypatch) as (workstation, name):
        workstation.deletions_left = deletions
        with pytest.raises(KeyboardInterrupt):
            workstation.delete_copy(name)
        workstation.scenario.hold()
        workstation.deletions_left = None
        workstation.delete_copy(name)
        assert not workstation.of(name)


@every_application
def test_neither_the_original_nor_a_replacement_nor_its_volumes_are_removed(adapter, monkeypatch):
    with with_copy(adapter, monkeypatch) as (workstation, name):
        scenario = workstation.scenario
        scenario.lift("copy")
        scenario.settle()
        assert not condition_of(workstation.api.get(scenario.user.resource, name), "Isolated")
        for cluster in ("db", name):
            with pytest.raises(CommandError, match="not the copy of a restore"):
                workstation.delete_copy(cluster)
        workstation.api.delete(scenario.user.resource, name, "Orphan" if adapter is Prometheus else "Background")
        scenario.hold()
        left = workstation.of(name)
        assert PVC.kind in {kind for kind, _ in left}
        with pytest.raises(CommandError, match="has no copy"):
            workstation.delete_copy(name)
        assert workstation.of(name) == left


def test_a_promotion_during_the_confirmation_stops_the_removal(monkeypatch):
    with with_copy(Postgres, monkeypatch) as (workstation, name):
        monkeypatch.setattr(copy_removal.terminal, "confirm", lambda *_: workstation.scenario.lift("copy"))
        before = workstation.objects()
        with pytest.raises(CommandError, match="not the copy of a restore"):
            workstation.delete_copy(name, yes=False)
        assert workstation.objects() == before


def test_a_rejected_edit_does_not_end_the_isolation(monkeypatch):
    with with_copy(Prometheus, monkeypatch) as (workstation, name):
        resource = workstation.scenario.user.resource
        pods = workstation.api.all(POD)
        workstation.api.patch(resource, name, {"spec": {"version": "v9.0.0"}})
        workstation.scenario.hold()
        assert condition_of(workstation.api.get(resource, name), "Accepted")["status"] == "False"
        assert [pod["metadata"]["uid"] for pod in workstation.api.all(POD)] == [pod["metadata"]["uid"] for pod in pods]


def test_a_service_that_selects_every_cluster_holds_the_copy_back():
    with open_scenario(Etcd) as scenario:
        api = scenario.kubernetes.api
        create_cluster(scenario)
        scenario.actions["copy"].prepare(scenario.user)
        api.create({"metadata": {"name": "any"}, "spec": {"selector": {"app": "etcd"}}}, SERVICE)
        scenario.request("copy")
        scenario.wait(60)
        (restore,) = api.all(scenario.adapter.application.restore)
        assert "Service any would send clients" in condition_of(restore, "Accepted")["message"]
        assert len(api.all(scenario.user.resource)) == 1
        api.patch(SERVICE, "any", {"spec": {"selector": {INSTANCE_LABEL: "db"}}})
        scenario.settle()
        copy = api.get(scenario.user.resource, restore["spec"]["clusterName"])
        assert at(copy, "metadata", "annotations", COPY_OF) == "db"


def test_the_plan_of_a_promotion_shows_the_restarts_and_the_retention(monkeypatch):
    with with_copy(Prometheus, monkeypatch) as (workstation, name):
        scenario = workstation.scenario
        before = workstation.api.get(scenario.user.resource, name)
        scenario.forecasts.clear()
        scenario.forecast(before, merged(before, {"metadata": {"annotations": {COPY_OF: None}}}))
        (forecast,) = scenario.forecasts._forecasts
        assert {restart.pod for restart in forecast.restarts} == {f"prometheus-{name}-0", f"prometheus-{name}-1"}
        assert "1h" in str(forecast.data_loss)


@pytest.mark.parametrize(
    "remedy",
    [{"spec": {"retention": "2d"}}, {"metadata": {"annotations": {"triad.dev/accept-risks": "HistoryExpires"}}}],
    ids=["longer retention", "consent"],
)
def test_a_prometheus_stays_a_copy_while_its_retention_would_delete_the_restored_samples(remedy, monkeypatch):
    with with_copy(Prometheus, monkeypatch) as (workstation, name):
        scenario = workstation.scenario
        resource = scenario.user.resource
        pod = scenario.kubernetes.pods[f"prometheus-{name}-0"]
        scenario.wait(5 * 3600)
        workstation.api.patch(resource, name, {"metadata": {"annotations": {COPY_OF: None}}})
        scenario.hold()
        assert condition_of(workstation.api.get(resource, name), "Accepted")["reason"] == "HistoryExpires"
        assert scenario.kubernetes.pods[pod.name].uid == pod.uid

        workstation.api.patch(resource, name, remedy)
        scenario.settle()
        assert scenario.kubernetes.pods[pod.name].uid != pod.uid


@every_application
@pytest.mark.parametrize(
    ("setting", "value"),
    [
        ("hibernated", True),
        pytest.param("paused", True, marks=pytest.mark.rare),
        pytest.param("windows", DISTANT_WINDOWS, marks=pytest.mark.rare),
    ],
)
def test_a_copy_can_be_promoted_in_any_state(adapter, setting, value, monkeypatch):
    with with_copy(adapter, monkeypatch) as (workstation, name):
        scenario = workstation.scenario
        path = scenario.adapter.fields[setting]

        def set_to(value):
            patch = json.dumps(value) if value and path[0] == "metadata" else value
            for field in reversed(path):
                patch = {field: patch}
            workstation.api.patch(scenario.user.resource, name, patch)
            scenario.hold()

        set_to(value)
        workstation.api.patch(scenario.user.resource, name, {"metadata": {"annotations": {COPY_OF: None}}})
        scenario.hold()
        set_to(None)
        scenario.settle()
