"""On its schedule, an Elasticsearch clone gets its source's data again, and a Prometheus gets the newer samples."""

from random import Random

import pytest

from common.features.classes.backups.keeper import CHECK_SECONDS
from common.kube.resource import JOB, POD, SECRET, STATEFUL_SET
from common.testing.kubernetes.documents import condition_of, name_of
from common.testing.kubernetes.pods import ProcessExit, data_of
from tests.conformance.recoverable.life import open_life
from tests.conformance.recoverable.neighbor import READ_ONLY_TOKEN, REFERENCE, Production
from tests.conformance.recoverable.storage import loaded
from tests.conformance.recoverable.test_recoverable import APPLICATIONS, operator_namespace

__all__ = ["operator_namespace"]
PERIOD_SECONDS = 600
SCHEDULE = "@every 10m"
SOURCE = "orders"


@pytest.fixture(params=["es", "prom"])
def life(request, tmp_path):
    with open_life(APPLICATIONS[request.param], tmp_path, Random(request.param)) as opened:
        opened.sync()
        yield opened


class Staging:
    """The cluster `db`, which has one write of its own."""

    def __init__(self, life, source, values, **spec):
        self.life = life
        self.api = life.api
        self.spec = life.adapter.cluster_spec() | spec
        life.adapter.cluster_spec = lambda: dict(self.spec)
        life.git.name = "db"
        life.git.restore_from = {"clone": source, "schedule": SCHEDULE}
        life.is_writing = False
        life.sync()
        life.written = set(values)
        life.await_data()
        life.written = set()
        self.expect("True", "AsScheduled")
        self.write()

    def write(self):
        value = int(self.life.kubernetes.now) - 1  # none of the source's
        self.life.expect("The clone takes no write", lambda: self.life.adapter.write(value))
        self.old = set(self.life.adapter.read())

    @property
    def condition(self):
        return condition_of(self.life.adapter.user.cluster, "Refreshed")

    @property
    def restores(self):
        return self.api.all(self.life.adapter.application.restore)

    def expect(self, status, reason, text=""):
        def is_reported():
            found = self.condition
            return (found.get("status"), found.get("reason")) == (status, reason) and text in found["message"]

        self.life.expect(f"Refreshed is not {status} {reason} {text}", is_reported)

    def expect_refresh(self, values):
        new = self.old | values if self.life.git.is_prometheus else values

        def is_refreshed():
            return set(self.life.adapter.read() or ()) == new and self.condition["status"] == "True"

        self.life.expect("The clone is not refreshed", is_refreshed)

    def keeps_serving(self, seconds):
        assert not self.life.wait(seconds, lambda: set(self.life.adapter.read() or ()) != self.old)

    def set(self, field, value):
        *parents, name = self.life.adapter.fields[field]
        patch = {name: str(value).lower() if "annotations" in parents else value}
        for parent in reversed(parents):
            patch = {parent: patch}
        user = self.life.adapter.user
        patch["metadata"] = {**patch.get("metadata", {}), "name": "db"}
        self.api.apply(patch, "user", user.resource)

    def workloads(self):
        pods = (pod for pod in self.api.all(POD) if pod["metadata"]["ownerReferences"][0]["kind"] != "Job")
        return {name_of(one): one["metadata"]["uid"] for one in (*pods, *self.api.all(STATEFUL_SET))}


class Source:
    """A running cluster in the same namespace. `values` are those in its newest backup."""

    def __init__(self, life):
        self.life = life
        life.git.name = SOURCE
        life.is_writing = False
        life.sync()
        life._applied = [one for one in life._applied if SOURCE not in name_of(one)]
        self.values = set()
        self.write()

    def write(self):
        life = self.life
        user = life.adapter.user
        name, user.name = user.name, SOURCE
        value = int(life.kubernetes.now)
        life.expect("The source takes no write", lambda: life.adapter.write(value))
        self.values.add(value)
        life.expect("The source gets no backup", lambda: any(value in loaded(one) for one in self.stored))
        user.name = name

    @property
    def stored(self):
        objects = self.life.kubernetes.buckets.objects["backups"]
        return [body for key, body in objects.items() if f"/{SOURCE}/" in key and key.endswith((".dat", ".tar"))]


def test_each_refresh_brings_the_data_without_a_restart_and_a_loss_recovers_the_writes_since(life):
    source = Source(life)
    windows = {} if life.git.is_prometheus else {"maintenanceWindows": [{"schedule": "0 0 29 2 *", "duration": "1h"}]}
    staging = Staging(life, SOURCE, source.values, **windows)
    workloads = staging.workloads()
    for _ in range(2):
        source.write()
        staging.expect_refresh(source.values)
        staging.write()

    assert len(staging.restores) == 2, "that of the first start, and that of the last refresh"
    written = max(staging.old) if life.git.is_prometheus else life.kubernetes.now + 1
    life.expect("The clone gets no backup", lambda: (life.recovery_point() or 0) >= written)
    assert staging.workloads() == workloads
    assert len([job for job in life.api.all(JOB) if "restore" in name_of(job) or "search" in name_of(job)]) <= 2
    life.written = set(staging.old)
    assert life.lose_if_green(0)
    assert set(life.adapter.read()) == staging.old


def test_a_refresh_without_news_counts_even_if_its_restore_is_deleted(life):
    source = Source(life)
    staging = Staging(life, SOURCE, source.values)
    staging.expect("Unknown", "Refreshing")
    staging.expect_refresh(source.values)
    staging.write()
    life.wait(20)
    message = staging.condition["message"]
    for restore in staging.restores:
        life.api.delete(life.adapter.application.restore, name_of(restore))
    staging.keeps_serving(PERIOD_SECONDS / 3)
    assert (staging.condition["message"], staging.restores) == (message, [])


@pytest.mark.parametrize("setting", ["paused", "hibernated"])
def test_a_missed_refresh_runs_when_the_cluster_resumes(life, setting):
    source = Source(life)
    staging = Staging(life, SOURCE, source.values)
    staging.set(setting, True)
    staging.expect("Unknown", "OperationWaits")
    source.write()
    assert len(staging.restores) == 1
    resumed = life.kubernetes.now
    staging.set(setting, False)
    staging.expect_refresh(source.values)
    assert life.kubernetes.now - resumed < PERIOD_SECONDS / 2


def test_a_failed_refresh_is_retried_until_the_schedule_is_removed(life):
    source = Source(life)
    staging = Staging(life, SOURCE, source.values)
    source.write()
    run_job = life.adapter.run_job

    def fail_to_restore(pod):
        if pod.container["name"] not in ("restore", "backfill"):
            return (yield from run_job(pod))
        yield 2
        raise ProcessExit('{"reason": "ChecksumMismatch", "message": "The snapshot is damaged"}', 2)

    life.adapter.run_job = fail_to_restore
    staging.expect("False", "RefreshFailed", "The snapshot is damaged")
    assert not life.wait(400, lambda: staging.condition["status"] != "False")
    assert set(life.adapter.read()) == staging.old
    assert condition_of(life.adapter.user.cluster, "Available")["status"] == "True"
    life.adapter.run_job = run_job
    staging.expect_refresh(source.values)

    staging.write()
    life.git.restore_from = {"clone": SOURCE}
    life.sync()
    source.write()
    staging.keeps_serving(PERIOD_SECONDS)
    assert not staging.condition


def test_a_withdrawal_keeps_the_data_and_a_new_consent_resumes_the_refreshes(life):
    life.git.class_name = None
    production = Production(life)
    production.share_with("default")
    life.git.class_name = ""
    life.git.schedules = {}
    staging = Staging(life, REFERENCE, production.values)
    workloads = staging.workloads()

    def holds_token():
        return any(READ_ONLY_TOKEN in str(data_of(life.api, SECRET, name_of(one))) for one in life.api.all(SECRET))

    assert holds_token()
    production.share_with("")
    staging.expect("False", "RefreshFailed", "does not share its backups")
    staging.keeps_serving(PERIOD_SECONDS + CHECK_SECONDS)
    assert not holds_token()

    production.share_with("default")
    staging.expect_refresh(production.values)
    assert len(staging.restores) == 2
    assert staging.workloads() == workloads


def test_a_cluster_that_did_not_start_as_the_clone_keeps_its_data(life):
    source = Source(life)
    life.git.name = "db"
    life.is_writing = True
    life.sync()
    life.expect("It takes no write", lambda: life.written)
    life.foreign |= source.values
    life.git.restore_from = {"clone": SOURCE, "schedule": SCHEDULE}
    life.sync()
    life.wait(PERIOD_SECONDS + 120)
    assert life.has_data()
    assert condition_of(life.adapter.user.cluster, "Refreshed")["reason"] == "RequestNotUsed"
