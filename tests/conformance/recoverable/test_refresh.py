"""A clone with a schedule gets its source's data again, and serves either all of its old data or all of the new."""

from dataclasses import replace
from random import Random

import pytest

from common.features.classes.backups.keeper import CHECK_SECONDS
from common.kube.resource import JOB, PVC, SECRET, SERVICE
from common.testing.conformance.forecasts import Forecasts
from common.testing.conformance.trace import Tracer
from common.testing.kubernetes.documents import condition_of, merged, name_of
from common.testing.kubernetes.manager import FakeManager
from common.testing.kubernetes.pods import ProcessExit
from tests.conformance.recoverable.applications import StrictCache
from tests.conformance.recoverable.life import open_life
from tests.conformance.recoverable.neighbor import REFERENCE, Production
from tests.conformance.recoverable.test_recoverable import APPLICATIONS, operator_namespace
from tests.conformance.test_objectives import with_the_replicated_application

__all__ = ["operator_namespace", "with_the_replicated_application"]
PERIOD_SECONDS = 600
SCHEDULE = "@every 10m"
SOURCE = "orders"


@pytest.fixture(params=["etcd", "sdk"])
def life(request, tmp_path):
    with open_life(APPLICATIONS[request.param], tmp_path, Random(request.param)) as opened:
        opened.sync()
        yield opened


def holds(life):
    buckets = life.kubernetes.buckets.objects.values()
    return [(objects, key) for objects in buckets for key in objects if key.endswith(".held")]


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
        for objects, key in holds(life):  # the first start has set it, because these buckets check no credentials
            del objects[key]
        self.write()

    def write(self):
        self.own = -int(self.life.kubernetes.now)
        self.life.expect("The clone takes no write", lambda: self.life.adapter.write(self.own))
        self.old = set(self.life.adapter.read())

    @property
    def condition(self):
        return condition_of(self.life.adapter.user.cluster, "Refreshed")

    def expect(self, status, reason, text=""):
        def is_reported():
            found = self.condition
            return (found.get("status"), found.get("reason")) == (status, reason) and text in found["message"]

        self.life.expect(f"Refreshed is not {status} {reason} {text}", is_reported)

    def expect_refresh(self, new, each_tick=bool):
        def is_refreshed():
            each_tick()
            served = self.life.adapter.read()
            assert served is None or set(served) in (self.old, new)
            return served is not None and set(served) == new and self.condition["status"] == "True"

        self.life.expect("The clone is not refreshed", is_refreshed)

    def keeps_serving(self, seconds):
        assert not self.life.wait(seconds, lambda: set(self.life.adapter.read() or ()) != self.old)

    def edit(self, **spec):
        self.spec |= spec
        self.life.sync()

    def uids(self, *kinds):
        return {name_of(one): one["metadata"]["uid"] for kind in kinds for one in self.api.all(kind)}


class Source:
    """A running cluster in the same namespace. `values` are those in its newest backup."""

    def __init__(self, life):
        self.life = life
        life.git.name = SOURCE
        life.sync()
        life.is_writing = False
        life._applied = [one for one in life._applied if name_of(one) != SOURCE]
        self.values = set()
        self.write()

    def write(self):
        life = self.life
        user = life.adapter.user
        name, user.name = user.name, SOURCE
        value = int(life.kubernetes.now)
        life.expect("The source takes no write", lambda: life.adapter.write(value))
        self.values.add(value)
        life.expect(
            "The source gets no backup", lambda: any(str(value).encode() in one for one in self.stored.values())
        )
        user.name = name

    @property
    def stored(self):
        objects = self.life.kubernetes.buckets.objects["backups"]
        return {key: body for key, body in objects.items() if f"/{SOURCE}/" in key}


def test_each_refresh_replaces_the_data_and_a_loss_recovers_the_writes_since(life):
    source = Source(life)
    staging = Staging(life, SOURCE, source.values, size=3)
    kept = staging.uids(SERVICE, SECRET)
    for _ in range(2):
        source.write()
        staging.expect_refresh(source.values)
        life.expect(
            "Not all members return", lambda: condition_of(life.adapter.user.cluster, "Ready")["status"] == "True"
        )
        staging.write()

    assert staging.uids(SERVICE, SECRET) == kept
    assert not holds(life)
    assert not [key for key in life.kubernetes.buckets.objects["backups"] if "before-restore" in key]
    written = life.kubernetes.now
    life.expect("The clone gets no backup", lambda: (life.recovery_point() or 0) > written)
    assert len(staging.uids(PVC)) == 4
    assert len([name for name in staging.uids(JOB) if "snapshot" not in name]) <= 2
    life.written = set(staging.old)
    assert life.lose_if_green(0)
    assert set(life.adapter.read()) == staging.old


def test_a_refresh_is_followed_by_a_snapshot_at_once(life):
    source = Source(life)
    life.git.schedules["main"].cron = "0 0 1 1 *"
    staging = Staging(life, SOURCE, source.values)
    source.write()
    staging.expect("Unknown", "Refreshing")
    due = life.kubernetes.now
    staging.expect_refresh(source.values)
    assert life.wait(120, lambda: (life.recovery_point() or 0) > due)
    assert life.lose_if_green(0)
    assert set(life.adapter.read()) == source.values


def test_a_refresh_survives_restarts_of_the_operator_and_a_closed_window(life):
    source = Source(life)
    windows = [{"schedule": "0 0 29 2 *", "duration": "1h"}]
    staging = Staging(life, SOURCE, source.values, size=3, maintenanceWindows=windows)
    source.write()
    staging.expect("Unknown", "Refreshing")

    def restart_operator():
        life.api.listeners.remove(life.manager._send)
        life.manager._task.cancel()
        life.manager = FakeManager(life.kubernetes, life.adapter.operator(), life.adapter.poll_seconds)
        Tracer(life.kubernetes, life.manager)

    staging.expect_refresh(source.values, restart_operator)


@pytest.mark.parametrize("setting", ["paused", "hibernated"])
def test_a_missed_refresh_runs_when_the_cluster_resumes(life, setting):
    source = Source(life)
    staging = Staging(life, SOURCE, source.values)
    staging.edit(**{setting: True})
    staging.expect("Unknown", "OperationWaits")
    source.write()
    assert set(life.adapter.read() or staging.old) == staging.old
    resumed = life.kubernetes.now
    staging.edit(**{setting: False})
    staging.expect_refresh(source.values)
    assert life.kubernetes.now - resumed < PERIOD_SECONDS / 2


def test_a_damaged_backup_leaves_the_data_until_there_is_a_good_one(life):
    source = Source(life)
    staging = Staging(life, SOURCE, source.values)
    source.write()
    run_job = life.adapter.run_job

    def fail_on_the_volume(pod):
        if "-stage-" not in pod.name:
            return (yield from run_job(pod))
        yield 2
        raise ProcessExit('{"reason": "ChecksumMismatch", "message": "The snapshot is damaged"}', 2)

    life.adapter.run_job = fail_on_the_volume
    staging.expect("False", "RefreshFailed", "The snapshot is damaged")
    staging.keeps_serving(400)
    assert staging.condition["status"] == "False"
    life.adapter.run_job = run_job
    staging.expect_refresh(source.values)


def test_a_withdrawal_keeps_the_data_and_a_new_consent_resumes_the_refreshes(life):
    life.git.class_name = None
    production = Production(life)
    production.share_with("default")
    life.git.class_name = ""
    life.git.schedules = {}
    staging = Staging(life, REFERENCE, production.values)
    production.share_with("")
    staging.expect("False", "RefreshFailed", "does not share its backups")
    staging.keeps_serving(PERIOD_SECONDS + CHECK_SECONDS)

    production.share_with("default")
    staging.expect_refresh(production.values)
    assert not holds(life)


def test_removing_the_schedule_cancels_a_refresh_and_ends_the_condition(life):
    source = Source(life)
    staging = Staging(life, SOURCE, source.values)
    life.expect("Nothing is staged", lambda: any("-stage-" in name for name in staging.uids(JOB)))
    life.git.restore_from = {"clone": SOURCE}
    life.sync()
    staging.keeps_serving(PERIOD_SECONDS + 60)
    assert not staging.condition
    assert not condition_of(life.adapter.user.cluster, "RestoreFromPending")
    assert not list(life.adapter.folder.glob("*/triad-refresh-*"))
    assert condition_of(life.adapter.user.cluster, "Ready")["status"] == "True"


def test_a_cluster_that_did_not_start_as_the_clone_keeps_its_data(life):
    Source(life)
    life.git.name = "db"
    life.is_writing = True
    life.sync()
    life.expect("It takes no write", lambda: life.written)
    life.git.restore_from = {"clone": SOURCE, "schedule": SCHEDULE}
    life.sync()
    life.wait(PERIOD_SECONDS + 120)
    assert life.has_data()
    assert condition_of(life.adapter.user.cluster, "Refreshed")["reason"] == "RequestNotUsed"


def test_the_plan_calls_a_new_schedule_a_data_loss(life):
    source = Source(life)
    Staging(life, SOURCE, source.values)
    forecasts = Forecasts(life.adapter)

    def plan(**restore_from):
        before = life.adapter.user.cluster
        after = merged(before, {"metadata": {"generation": before["metadata"]["generation"] + 1}})
        forecasts.add(before, merged(after, {"spec": {"restoreFrom": restore_from}}))
        return forecasts.last

    edited = plan(schedule="0 2 * * *")
    assert any("discards all writes to this cluster" in message for message in edited.messages)
    assert not (edited.data_loss or edited.restarts or edited.unknown)

    life.git.restore_from = {"clone": SOURCE}
    life.sync()
    life.wait(20)
    (loss,) = plan(schedule="0 2 * * *").data_loss
    assert "discards all writes to this cluster" in loss.why


@pytest.mark.parametrize("life", ["sdk"], indirect=True)
def test_a_replicated_application_forgets_the_leader_of_its_old_data(life):
    source = Source(life)
    staging = Staging(life, SOURCE, source.values, size=3)
    life.adapter.lead("db-2")
    life.expect("db-2 does not lead", lambda: life.adapter.user.cluster["status"]["leader"] == "db-2")
    staging.expect_refresh(source.values)
    assert life.adapter.user.cluster["status"]["leader"] == "db-0"


def test_without_a_leader_only_the_refreshed_member_serves_until_the_others_have_copied(tmp_path):
    class Leaderless(StrictCache):
        app = replace(StrictCache.app, leader=None)

        def is_ready(self, pod):
            return True

        def read_copy(self, cluster):
            members = self.kubernetes.endpoints(cluster)
            return min((pod.volume.data or frozenset() for pod in members), key=len, default=None)

        def source_of(self, pod):
            first = self.kubernetes.pods.get(f"{pod.name.rpartition('-')[0]}-0")
            return first if first and first.volume.data is not None and self.is_copying else None

        is_copying = True

    with open_life(Leaderless, tmp_path, Random(0)) as life:
        life.sync()
        source = Source(life)
        staging = Staging(life, SOURCE, source.values, size=3)
        life.wait(60)
        life.adapter.is_copying = False
        staging.expect_refresh(source.values)
        assert [pod.name for pod in life.kubernetes.endpoints("db")] == ["db-0"]
