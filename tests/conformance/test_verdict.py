"""In every application, `triad report` and ObjectivesMet are green only for backups that a recovery would get."""

import base64
import json

import pytest

from common.keys.user_keys import RECOVERY_OBJECTIVES
from common.kube.resource import CRON_JOB, JOB, SECRET
from common.testing.conformance.scenario import open_scenario
from common.testing.kubernetes.documents import name_of
from common.testing.kubernetes.pods import ProcessExit
from tests.conformance.es.adapter import ElasticsearchAdapter
from tests.conformance.etcd.adapter import Etcd
from tests.conformance.prom.adapter import Prometheus
from tests.conformance.replicated.adapter import Cache
from tests.conformance.test_first_snapshot import edit_schedule
from tests.conformance.test_objectives import ask_for_recovery, condition, reported, with_the_replicated_application

__all__ = ["with_the_replicated_application"]
APPLICATIONS = [Etcd, ElasticsearchAdapter, Prometheus, Cache]


class Storage:
    """Makes the snapshot Jobs fail."""

    failure = ""

    def run_job(self, pod):
        if self.failure and pod.container["name"] == "snapshot":
            return self._fail()
        return super().run_job(pod)

    def is_snapshot(self, job):
        """The oracle expects every snapshot to succeed."""
        return not name_of(job).startswith("manual-") and super().is_snapshot(job)

    def _fail(self):
        yield 1
        raise ProcessExit(json.dumps({"reason": self.failure, "message": "The storage says no"}), code=2)


@pytest.fixture
def met(application):
    """A cluster that meets its objective, and whose schedule does not come due."""
    with open_scenario(type(application.__name__, (Storage, application), {"schedule": "@yearly"})) as scenario:
        ask_for_recovery(scenario)
        scenario.user.submit()
        state_loss(scenario, "1d")
        becomes(scenario, "Met", "True", seconds=600)
        yield scenario


def state_loss(scenario, limit):
    if isinstance(scenario.adapter, Prometheus):
        scenario.user.annotate(RECOVERY_OBJECTIVES, f"maxDataLoss: {limit}")
    else:
        scenario.user.edit({"spec": {"recoveryObjectives": {"maxDataLoss": limit}}})


def verdict(scenario):
    return (reported(scenario).result, condition(scenario)["status"]) if "status" in scenario.user.cluster else None


def becomes(scenario, *expected, seconds=120):
    for _ in range(seconds // 5):
        scenario.wait(5)
        if verdict(scenario) == expected:
            return
    assert verdict(scenario) == expected, reported(scenario)


def run_schedule(scenario, name, failure=""):
    """As `kubectl create job --from=cronjob/...` does."""
    scenario.adapter.failure = failure
    api = scenario.kubernetes.api
    cron_job = api.all(CRON_JOB)[0]
    template = cron_job["spec"]["jobTemplate"]
    api.create({"metadata": template["metadata"] | {"name": f"manual-{name}"}, "spec": template["spec"]}, JOB)


def store_keys(scenario, **files):
    data = {
        f"{name}.txt": base64.b64encode(f"AGE-SECRET-KEY-1{key}\n".encode()).decode() for name, key in files.items()
    }
    api = scenario.kubernetes.api
    if api.get(SECRET, "keys") is not None:
        api.delete(SECRET, "keys")
    api.create({"metadata": {"name": "keys"}, "data": data | {"recipients.txt": "YWdlMQ=="}}, SECRET)


@pytest.mark.parametrize("edit", [{"prefix": "elsewhere"}, {"serviceAccountName": "default"}], ids=str)
@pytest.mark.parametrize("application", APPLICATIONS)
def test_an_edited_destination_counts_only_once_it_has_a_snapshot(met, edit):
    edit_schedule(met, destination=edit)
    assert (reported(met).result, reported(met).passes) == ("Unknown", False)
    assert met.wait(2, lambda: condition(met)["status"] != "True")
    assert not reported(met).passes
    becomes(met, "Met", "True")


@pytest.mark.parametrize("application", APPLICATIONS)
def test_a_failure_to_read_stands_until_a_snapshot_succeeds(met):
    run_schedule(met, "full", "StorageFull")
    becomes(met, "Warning", "True")
    run_schedule(met, "denied", "AccessDenied")
    becomes(met, "Unknown", "Unknown")
    run_schedule(met, "gone", "BucketMissing")
    becomes(met, "Unprotected", "False")
    for job in met.kubernetes.api.all(JOB):
        met.kubernetes.api.delete(JOB, name_of(job))
    met.wait(60)
    assert verdict(met) == ("Unprotected", "False")
    run_schedule(met, "repaired")
    becomes(met, "Met", "True")


@pytest.mark.parametrize("application", [Etcd, Prometheus])
def test_a_backup_counts_as_long_as_the_secret_has_its_key(met):
    store_keys(met, key="A")
    edit_schedule(met, destination={"clientEncryption": {"secretName": "keys"}})
    becomes(met, "Met", "True")
    store_keys(met, key="B")
    becomes(met, "Unprotected", "False")
    assert "EncryptionKeyMissing" in reported(met).problems[0]
    store_keys(met, key="B", earlier="A")
    becomes(met, "Met", "True")
    met.kubernetes.api.delete(SECRET, "keys")
    becomes(met, "Unprotected", "False")


@pytest.mark.parametrize("application", APPLICATIONS)
def test_only_an_on_demand_snapshot_that_a_recovery_finds_lowers_the_loss(met):
    state_loss(met, "150s")
    becomes(met, "Missed", "False", seconds=240)
    kind = met.adapter.application
    met.user.run(kind.snapshot, {kind.cluster_field: "db", "destination": {"bucket": "backups", "prefix": "aside"}})
    met.wait(90)
    assert verdict(met) == ("Missed", "False")
    met.adapter.request_snapshot(met.user)
    becomes(met, "Met", "True")


@pytest.mark.parametrize("application", [Etcd, ElasticsearchAdapter, Cache])
def test_a_destination_that_is_edited_during_a_pause_is_not_met(met):
    met.request("pause")
    edit_schedule(met, destination={"prefix": "elsewhere"})
    met.wait(10)
    run_schedule(met, "former")
    met.wait(120)
    assert (reported(met).result, condition(met)["status"]) == ("Unprotected", "Unknown")


@pytest.mark.parametrize("application", APPLICATIONS)
def test_a_manifest_that_is_rejected_is_not_met(met):
    api = met.kubernetes.api
    size = "replicas" if isinstance(met.adapter, Prometheus) else "version"
    api.patch(met.user.resource, "db", {"spec": {size: "no such thing"}})
    becomes(met, "Unknown", "Unknown", seconds=60)
    assert "Accepted is False" in condition(met)["message"]
