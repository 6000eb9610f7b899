"""What a rehearsal reports, and how its copy is kept apart from the original."""

from base64 import b64encode

import pytest
from prometheus_client import generate_latest

from common.control.metrics import REGISTRY
from common.kube.errors import Forbidden
from common.kube.resource import DISRUPTION_BUDGET, NETWORK_POLICY, POD, SECRET, SERVICE
from common.testing.kubernetes.documents import name_of
from etcd_operator.api import v1_snapshot
from tests.conformance.etcd.members import NAME
from tests.conformance.rehearsal.stage import CHECK, NEW, OLD


def test_an_upgrade_passes(stage):
    stage.rehearse(check=CHECK)
    assert stage.result() == "Rehearsed"
    assert stage.steps == "Succeeded Succeeded Succeeded Succeeded Succeeded"
    assert stage.status["message"].startswith(f"The upgrade from {OLD} to {NEW} passed")
    assert "record" not in stage.status
    (check,) = stage.checks
    assert stage.copy in check.env["ETCDCTL_ENDPOINTS"]
    assert check.manifest["spec"]["securityContext"]["runAsNonRoot"]
    assert not check.manifest["spec"]["automountServiceAccountToken"]


@pytest.mark.parametrize(
    ("version", "reason", "steps"),
    [(OLD, "RestoreFailed", "Failed Skipped Skipped"), (NEW, "EditFailed", "Succeeded Failed Skipped")],
)
def test_a_crash_is_blamed_on_the_edit_only_after_it(stage, version, reason, steps):
    stage.crashes = {version: "cannot open the database"}
    stage.rehearse(check=CHECK)
    assert stage.result() == reason
    assert stage.steps == f"{steps} Skipped Succeeded"
    assert "cannot open the database" in stage.status["message"]
    assert not stage.checks


@pytest.mark.parametrize("phase", ["Verifying", "Checking"])
def test_one_crash_after_the_rollout_fails_it(stage, phase):
    stage.rehearse(check=CHECK)
    stage.reach(phase)
    stage.crashes = {NEW: "panic"}
    stage.kubernetes.sync()
    stage.crashes = {}
    assert stage.result() == "EditFailed"
    assert "exited with code 1: panic" in stage.status["message"]


def test_an_edit_that_stalls_the_copy(stage):
    stage.rehearse({"version": "3.4.30"})
    assert stage.result() == "EditFailed"
    assert "3.4" in stage.status["message"]


def test_an_edit_that_is_not_accepted(stage):
    stage.rehearse({"resources": {"limits": {"memory": "512m"}}})
    assert stage.result() == "EditRefused"
    assert "spec.resources.limits.memory" in stage.status["message"]


def test_a_failed_check_shows_its_output_without_secrets(stage):
    stage.api.create({"metadata": {"name": "login"}, "data": {"KEY": b64encode(b"hunter2222").decode()}}, SECRET)
    container = {"name": "check", "envFrom": [{"secretRef": {"name": "login", "optional": True}}]}
    stage.check_output = "3 rows are missing for hunter2222"
    stage.rehearse(check={**CHECK, "podTemplate": {"spec": {"containers": [container]}}})
    assert stage.result() == "CheckFailed"
    assert stage.status["message"].endswith("3 rows are missing for [redacted]")
    assert len(stage.checks) == 1


def test_a_check_that_cannot_start_does_not_pass(stage):
    container = {"name": "check", "envFrom": [{"secretRef": {"name": "missing"}}]}
    stage.rehearse(check={**CHECK, "podTemplate": {"spec": {"containers": [container]}}})
    assert stage.result() == "CheckNotStarted"


@pytest.mark.parametrize("kind", ["EtcdCluster", "Job", "Secret", "StatefulSet", "Service"])
def test_a_missing_quota(stage, kind):
    def quota(manifest):
        if manifest["kind"] == kind and stage.copy in name_of(manifest):
            raise Forbidden(403, "Forbidden", "it is forbidden: exceeded quota: team, requested: count=1")
        return manifest

    stage.rehearse()
    stage.api.policies.append(quota)
    assert stage.result() == "QuotaExceeded"
    assert "exceeded quota: team" in stage.status["message"]


def test_an_unschedulable_pod(stage):
    stage.rehearse({"podTemplate": {"spec": {"nodeSelector": {"disk": "none"}}}})
    assert stage.result() == "Unschedulable"
    assert "No node is available" in stage.status["message"]


def test_a_missing_cluster(stage):
    stage.rehearse(clusterName="other")
    assert stage.result() == "ClusterNotFound"


def test_an_edit_that_the_copy_cannot_have_does_not_pass(stage):
    stage.rehearse({"service": {"type": "LoadBalancer"}})
    assert stage.result() == "NothingToRehearse"


def test_the_omitted_part_of_an_edit_is_in_the_result(stage):
    stage.rehearse({"version": NEW, "service": {"type": "LoadBalancer"}})
    assert stage.result() == "Rehearsed"
    assert stage.status["message"].endswith("Not rehearsed: spec.service.")


def test_the_copy_loses_only_the_label_that_no_policy_needs(stage):
    labels = {"access": "db", "role": "main", "team": "a"}
    stage.edit_original({"commonMetadata": {"labels": labels}})
    stage.create(SERVICE, "mine", {"selector": {"access": "db", "role": "main"}})
    stage.create(SERVICE, "web", {"selector": {"team": "a", "tier": "web"}})
    stage.create(NETWORK_POLICY, "allow", {"podSelector": {"matchLabels": {"access": "db"}}})
    stage.rehearse(check=CHECK)
    assert stage.result() == "Rehearsed"
    pods = [c.object for c in stage.changes if c.resource == POD and stage.copy in name_of(c.object)]
    assert {tuple(sorted(pod["metadata"]["labels"].keys() & labels)) for pod in pods} == {("access", "team")}


@pytest.mark.parametrize(("kind", "selector"), [(SERVICE, {"app.kubernetes.io/name": "etcd"}), (DISRUPTION_BUDGET, {})])
def test_no_copy_is_created_that_a_service_or_budget_would_select(stage, kind, selector):
    stage.create(kind, "all", {"selector": selector})
    stage.rehearse()
    assert stage.result() == "CopyNotIsolated"
    assert f"{kind.kind} all" in stage.status["message"]


def test_the_copy_has_no_metrics_to_alert_on(stage):
    stage.rehearse()
    stage.reach("Applying")
    exported = generate_latest(REGISTRY).decode()
    assert f'name="{NAME}"' in exported
    assert stage.copy not in exported


def test_an_edit_of_the_cpu_passes(stage):
    stage.edit_original({"resources": {"requests": {"cpu": "100m"}}})
    stage.rehearse({"resources": {"requests": {"cpu": "200m"}}})
    stage.reach("Verifying")
    assert stage.kubernetes.pods[f"{stage.copy}-0"].container["resources"]["requests"]["cpu"] == "200m"
    assert stage.result() == "Rehearsed"


def test_it_restores_a_snapshot_that_was_requested_with_it(stage):
    stage.create(v1_snapshot.KIND.resource, "fresh", {"clusterName": NAME})
    stage.rehearse()
    stage.reach("Applying")
    assert "fresh" in stage.status["backup"]
