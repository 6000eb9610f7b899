"""A PrometheusRestore that stayed in Git does not bring back the samples of its day."""

import json

import msgspec
import pytest

from common.features.backups.lineage.model import Branch, decode_ancestry
from common.features.backups.one_time.restore import CreateCluster
from common.features.backups.programs.list_program import search_result
from prom_operator.backup.job_results import RestoreResult
from tests.support.lineage.records import backup, branch, holding, owner
from tests.support.prom.observations import Cluster, applied, resource
from tests.unit.prom_operator.backup.test_analyze import PLACE, job, pod_of
from tests.unit.prom_operator.restore.test_analyze import created_pvcs, reconcile, restore, world

SCHEDULE = resource("PrometheusSnapshot", "own", {"prometheusName": "q", "schedule": "@daily", "destination": PLACE})


def finish_jobs(cluster, result):
    plan = reconcile(cluster)
    for pvc in created_pvcs(plan):
        cluster.put({**pvc, "metadata": {**pvc["metadata"], "uid": "c", "resourceVersion": "1"}})
    for item in applied(plan):
        finished, pod = job(item, msgspec.json.encode(result))
        name = finished["metadata"]["name"]
        finished["metadata"]["uid"] = name
        pod["metadata"]["labels"] |= item["spec"]["template"]["metadata"]["labels"]
        pod["metadata"]["ownerReferences"] = [{"apiVersion": "batch/v1", "kind": "Job", "name": name, "uid": name}]
        finished["status"]["conditions"][0]["lastTransitionTime"] = "2100-01-01T00:00:00Z"
        cluster.put(finished)
        cluster.put(pod)
    return plan


def search(cluster, *records):
    plan = finish_jobs(cluster, search_result(holding(*records), "ns/db"))
    (arguments,) = (pod_of(item)["containers"][0]["args"] for item in applied(plan))
    assert "--newest" in arguments
    assert not any(word.startswith("--take-over") for word in arguments)
    assert not created_pvcs(plan)


def create_server(cluster):
    (step,) = reconcile(cluster).steps
    assert isinstance(step.action, CreateCluster)
    server = json.loads(step.action.manifest)
    cluster.put({**server, "metadata": {**server["metadata"], "uid": "n", "resourceVersion": "9"}})
    return server


@pytest.fixture
def history():
    """The records of the Prometheus that the restore created when it was first applied."""
    cluster = world(restore(), SCHEDULE)
    search(cluster)
    assert created_pvcs(finish_jobs(cluster, RestoreResult(key="x", ancestry=branch("q", 2, "p", 1).ancestry)))
    assert "triad.dev/restore-from" not in create_server(cluster)["metadata"]["annotations"]
    ancestry = decode_ancestry(reconcile(cluster).status["ancestry"])
    return Branch(owner=owner("q"), ancestry=ancestry), backup("q", 3)


@pytest.mark.parametrize("has_source", [True, False])
def test_the_prometheus_recovers_its_own_backups_when_the_restore_is_applied_again(history, has_source):
    cluster = world(restore(), SCHEDULE) if has_source else Cluster(restore(), SCHEDULE)
    search(cluster, *history)
    assert create_server(cluster)["metadata"]["annotations"]["triad.dev/restore-from"] == "optional"
    status = reconcile(cluster).status
    assert (status["phase"], status["ancestry"]) == ("Succeeded", "")
    assert "recovers the newer backups" in status["message"]


def test_another_source_is_restored_in_spite_of_that_history(history):
    cluster = world(restore(source={"snapshotName": "s", "before": "2026-01-01T00:00:00Z"}), SCHEDULE)
    search(cluster, *history)
    assert created_pvcs(reconcile(cluster))


def test_history_that_recorded_no_request_waits_if_the_source_does_not_explain_it():
    cluster = world(restore(), SCHEDULE)
    search(cluster, branch("q", 2, "p", 1), backup("q", 3))
    search(cluster)
    plan = reconcile(cluster)
    assert (plan.reasons[0].code, plan.steps) == ("BackupsDiverged", ())
