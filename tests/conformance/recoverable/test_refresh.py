"""On its schedule, a clone gets its source's data again. A Prometheus gets the newer samples, and keeps its own."""

import json
from dataclasses import replace
from random import Random

import pytest

from common.features.backups.schedules.observe import JOB_NAME
from common.features.classes.backups.keeper import CHECK_SECONDS
from common.keys import user_keys
from common.kube.resource import JOB, PVC, SECRET, SERVICE
from common.testing.conformance.forecasts import Forecasts
from common.testing.conformance.trace import Tracer
from common.testing.kubernetes.documents import condition_of, merged, name_of
from common.testing.kubernetes.manager import FakeManager
from common.testing.kubernetes.pods import ProcessExit, data_of
from etcd_operator.restore.report import STUCK_REFRESH_ADVICE
from tests.conformance.recoverable.applications import StrictCache
from tests.conformance.recoverable.clones import (
    PERIOD_SECONDS,
    SCHEDULE,
    SOURCE,
    Source,
    Staging,
    holds,
    shared_production,
)
from tests.conformance.recoverable.life import open_life
from tests.conformance.recoverable.neighbor import READ_ONLY_TOKEN, REFERENCE
from tests.conformance.recoverable.test_recoverable import APPLICATIONS, operator_namespace
from tests.conformance.test_objectives import with_the_replicated_application

__all__ = ["operator_namespace", "with_the_replicated_application"]
CLOSED_WINDOW = {"maintenanceWindows": [{"schedule": "0 0 29 2 *", "duration": "1h"}]}
EXCLUSIVE = {"claimSpec": {"accessModes": ["ReadWriteOncePod"], "resources": {"requests": {"storage": "8Gi"}}}}
WITH_A_RESTART = ("etcd", "sdk")
ONLINE = ("es", "prom")


@pytest.fixture
def life(request, tmp_path):
    with open_life(APPLICATIONS[request.param], tmp_path, Random(request.param)) as opened:
        opened.sync()
        yield opened


def of(*applications):
    return pytest.mark.parametrize("life", applications, indirect=True)


def holds_token(life):
    return any(READ_ONLY_TOKEN in str(data_of(life.api, SECRET, name_of(one))) for one in life.api.all(SECRET))


@of(*APPLICATIONS)
def test_each_refresh_brings_the_data_and_a_loss_recovers_the_writes_since(life, request):
    specs = {"etcd": {"size": 3}, "sdk": {"size": 3}, "es": CLOSED_WINDOW, "prom": {}}
    source = Source(life)
    staging = Staging(life, SOURCE, source.values, **specs[request.node.callspec.params["life"]])
    kept = staging.uids(SERVICE, SECRET)
    workloads = staging.workloads()
    for _ in range(2):
        source.write()
        staging.expect_refresh(source.values)
        if not staging.is_online:
            life.expect("Not all members return", lambda: staging.status("Ready") == "True")
        staging.write()

    assert staging.uids(SERVICE, SECRET) == kept
    assert not holds(life)
    assert not [key for key in life.kubernetes.buckets.objects["backups"] if "before-restore" in key]
    written = max(staging.old) if life.git.is_prometheus else life.kubernetes.now + 1
    life.expect("The clone gets no backup", lambda: (life.recovery_point() or 0) >= written)
    if staging.is_online:
        assert len(staging.restores) == 2, "that of the first start, and that of the last refresh"
        assert staging.workloads() == workloads
        assert len([name for name in staging.uids(JOB) if "restore" in name or "search" in name]) <= 2
    else:
        assert len(staging.uids(PVC)) == 4
        assert len([name for name in staging.uids(JOB) if "snapshot" not in name]) <= 2
    life.written = set(staging.old)
    assert life.lose_if_green(0)
    assert set(life.adapter.read()) == staging.old


@of(*WITH_A_RESTART)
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


@of(*WITH_A_RESTART)
def test_a_refresh_survives_restarts_of_the_operator_and_a_closed_window(life):
    source = Source(life)
    staging = Staging(life, SOURCE, source.values, size=3, **CLOSED_WINDOW)
    source.write()
    staging.expect("Unknown", "Refreshing")

    def restart_operator():
        life.api.listeners.remove(life.manager._send)
        life.manager._task.cancel()
        life.manager = FakeManager(life.kubernetes, life.adapter.operator(), life.adapter.poll_seconds)
        Tracer(life.kubernetes, life.manager)

    staging.expect_refresh(source.values, restart_operator)


@of(*ONLINE)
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
@of(*APPLICATIONS)
def test_a_missed_refresh_runs_when_the_cluster_resumes(life, setting):
    source = Source(life)
    staging = Staging(life, SOURCE, source.values)
    staging.set(setting, True)
    staging.expect("Unknown", "OperationWaits")
    source.write()
    assert set(life.adapter.read() or staging.old) == staging.old
    assert len(staging.restores) == (1 if staging.is_online else 0)
    resumed = life.kubernetes.now
    staging.set(setting, False)
    staging.expect_refresh(source.values)
    assert life.kubernetes.now - resumed < PERIOD_SECONDS / 2


@of(*APPLICATIONS)
def test_a_failed_refresh_is_retried_until_the_schedule_is_removed(life):
    source = Source(life)
    staging = Staging(life, SOURCE, source.values)
    source.write()
    run_job = life.adapter.run_job

    def fail_to_restore(pod):
        writes_data = pod.container["name"] in ("restore", "backfill") if staging.is_online else "-stage-" in pod.name
        if not writes_data:
            return (yield from run_job(pod))
        yield 2
        raise ProcessExit('{"reason": "ChecksumMismatch", "message": "The snapshot is damaged"}', 2)

    life.adapter.run_job = fail_to_restore
    staging.expect("False", "RefreshFailed", "The snapshot is damaged")
    assert not life.wait(400, lambda: staging.condition["status"] != "False" or not staging.serves_old_data())
    assert staging.status("Available") == "True"
    life.adapter.run_job = run_job
    staging.expect_refresh(source.values)

    staging.write()
    life.git.restore_from = {"clone": SOURCE}
    life.sync()
    source.write()
    staging.keeps_serving(PERIOD_SECONDS)
    assert not staging.condition


@of(*APPLICATIONS)
def test_a_withdrawal_keeps_the_data_and_a_new_consent_resumes_the_refreshes(life):
    production = shared_production(life)
    staging = Staging(life, REFERENCE, production.values)
    workloads = staging.workloads()
    assert holds_token(life)
    production.share_with("")
    staging.expect("False", "RefreshFailed", "does not share its backups")
    staging.keeps_serving(PERIOD_SECONDS + CHECK_SECONDS)
    assert not holds_token(life)

    production.share_with("default")
    staging.expect_refresh(production.values)
    assert not holds(life)
    if staging.is_online:
        assert len(staging.restores) == 2
        assert staging.workloads() == workloads


@of("etcd")
@pytest.mark.parametrize("storage", [{"ephemeral": True}, EXCLUSIVE], ids=["emptyDir", "ReadWriteOncePod"])
@pytest.mark.parametrize("cause", ["withdrawal", "expiry"])
def test_members_that_download_after_they_have_stopped_name_a_remedy_that_works(life, storage, cause):
    production = shared_production(life)
    staging = Staging(life, REFERENCE, production.values, storage=storage)
    members = life.adapter.etcd
    load_snapshot = members._load_snapshot
    is_gone = cause == "expiry"

    def download(key):
        if is_gone or not holds_token(life):
            raise ProcessExit("The download has failed")
        return load_snapshot(key)

    members._load_snapshot = download
    life.adapter.start_seconds = lambda pod: 2.0 if pod.labels.get(JOB_NAME) else CHECK_SECONDS + 40
    life.expect("The members do not stop", lambda: life.adapter.running_restores())
    if cause == "withdrawal":
        production.share_with("")
    staging.expect("False", "RefreshFailed", "The download has failed")
    del life.adapter.start_seconds
    for type_ in ("Refreshed", "Ready"):
        assert STUCK_REFRESH_ADVICE in condition_of(life.adapter.user.cluster, type_)["message"]

    if cause == "withdrawal":
        production.share_with("default")
    else:
        life.delete_cluster()
        life.adapter.clusters.pop("db")
        life.sync()
    staging.expect_refresh(production.values)


@of(*WITH_A_RESTART)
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
    assert staging.status("Ready") == "True"


@of(*APPLICATIONS)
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


@of(*APPLICATIONS)
def test_the_plan_calls_a_new_schedule_a_data_loss_unless_a_refresh_only_adds(life):
    source = Source(life)
    Staging(life, SOURCE, source.values)
    forecasts = Forecasts(life.adapter)
    request = {"clone": SOURCE, "schedule": "0 2 * * *"}
    effect = "and keeps its own" if life.git.is_prometheus else "discards all writes to this cluster"

    def plan():
        before = life.adapter.user.cluster
        edit = {"metadata": {"generation": before["metadata"]["generation"] + 1}, "spec": {"restoreFrom": request}}
        if life.git.is_prometheus:
            edit = {"metadata": {"annotations": {user_keys.RESTORE_FROM: json.dumps(request)}}}
        forecasts.add(before, merged(before, edit))
        return forecasts.last

    edited = plan()
    assert any(effect in message for message in edited.messages)
    assert not (edited.data_loss or edited.restarts or edited.unknown)

    life.git.restore_from = {"clone": SOURCE}
    life.sync()
    life.wait(20)
    added = plan()
    if life.git.is_prometheus:
        assert not added.data_loss
        assert any(effect in message for message in added.messages)
    else:
        (loss,) = added.data_loss
        assert effect in loss.why


@of("sdk")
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


@of(*APPLICATIONS)
def test_a_source_that_is_gone_ends_the_refreshes_with_a_warning(life):
    source = Source(life)
    staging = Staging(life, SOURCE, source.values)
    assert "The data comes from a backup of 20" in staging.condition["message"]
    life.api.delete(life.adapter.user.resource, SOURCE)
    staging.expect("False", "RefreshFailed", "That cluster no longer exists")
    staging.keeps_serving(PERIOD_SECONDS + 120)
