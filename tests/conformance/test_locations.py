"""An edit of a schedule ends no backups, and the cluster remembers where the earlier ones are."""

import msgspec
import pytest

from common.features.backups.api import BackupLocation
from common.features.backups.formats.report import LocationsResult
from common.features.backups.schedules.observe import JOB_NAME
from common.kube.resource import CRON_JOB, DEPLOYMENT, JOB, SECRET
from common.testing.conformance.scenario import open_scenario
from common.testing.conformance.violations import Check
from common.testing.kubernetes.documents import at, condition_of
from common.testing.kubernetes.pods import ProcessExit
from tests.conformance.es.adapter import KEYS, ElasticsearchAdapter, secret
from tests.conformance.etcd.adapter import Etcd
from tests.conformance.prom.adapter import Prometheus
from tests.conformance.replicated.adapter import Cache
from tests.conformance.replicated.test_recovery import lose, recover
from tests.conformance.test_first_snapshot import edit_schedule, newest_time

CLUSTERS = [Etcd, ElasticsearchAdapter, Cache]
ALL = [*CLUSTERS, Prometheus]
INTERVAL_SECONDS = 300


class WithStreamers(Etcd):
    """The pods of streamers exist, but never become ready."""

    def start(self, pod):
        if pod.container["name"] != "stream":
            super().start(pod)

    def is_ready(self, pod):
        return pod.container["name"] != "stream" and super().is_ready(pod)


class Storage:
    """Adds a bucket that does not exist to an application's fake Jobs, and records what they were asked to do."""

    def __init__(self, scenario):
        adapter = scenario.adapter
        self.snapshots = []
        self.expiries = []
        self.remaining = 1
        self.records = ()
        self._run_job = adapter.run_job
        adapter.run_job = self._run
        self._doomed = set()
        self._fail = scenario.oracle.fail
        scenario.oracle.fail = self._fail_unless_doomed

    def _fail_unless_doomed(self, check, subject, *details):
        if (check, subject in self._doomed) != (Check.SNAPSHOT_FAILED, True):
            self._fail(check, subject, *details)

    def _run(self, pod):
        if pod.option("action") == "expire":
            yield 2
            self.expiries.append(pod)
            return msgspec.json.encode(LocationsResult(remaining=self.remaining)).decode()
        if pod.option("action") == "locations":
            yield 2
            return msgspec.json.encode(LocationsResult(locations=self.records)).decode()
        if pod.container["name"] == "snapshot" and pod.option("bucket") == "mistyped":
            self._doomed.add(pod.labels[JOB_NAME])
            raise ProcessExit('{"reason": "BucketMissing", "message": "Bucket mistyped does not exist"}', code=2)
        result = yield from self._run_job(pod)
        if '"taken"' in result:
            self.snapshots.append(pod)
        return result


@pytest.fixture
def running(application):
    with open_scenario(type(application.__name__, (application,), {"schedule": "*/5 * * * *"})) as scenario:
        scenario.storage = Storage(scenario)
        edit_schedule(scenario, retention={"count": 2})
        scenario.user.submit()
        assert scenario.wait(900, lambda: newest_time(scenario))
        yield scenario


def owner(scenario):
    if isinstance(scenario.adapter, Prometheus):
        return scenario.kubernetes.api.get(scenario.adapter.application.snapshot, "db")
    return scenario.user.cluster


def locations(scenario):
    return [(one["state"], one["url"]) for one in at(owner(scenario), "status", "backupLocations") or ()]


def await_locations(scenario, *expected):
    scenario.wait(2 * INTERVAL_SECONDS, lambda: locations(scenario) == list(expected))
    assert locations(scenario) == list(expected)


def workloads(scenario, kind=CRON_JOB):
    return [one for one in scenario.kubernetes.api.all(kind) if "-former-" in str(one["metadata"]["labels"])]


@pytest.mark.parametrize("application", ALL)
def test_backups_continue_in_the_former_location_until_the_new_one_has_one(running):
    storage = running.storage
    ((_, first),) = locations(running)
    edit_schedule(running, destination={"bucket": "mistyped", "prefix": "p"})
    await_locations(running, ("Current", "s3://mistyped/p"), ("Outgoing", first))
    running.wait(60)
    storage.snapshots.clear()
    assert running.wait(2 * INTERVAL_SECONDS, lambda: storage.snapshots)
    assert (storage.snapshots[0].option("bucket"), storage.snapshots[0].option("keep")) == ("backups", "")
    running.wait(20)
    assert not newest_time(running)
    assert not storage.expiries

    edit_schedule(running, destination={"bucket": "second"})
    await_locations(running, ("Current", "s3://second/p"), ("Former", first))
    assert running.wait(60, lambda: storage.expiries and not workloads(running))
    job = storage.expiries[0]
    assert (job.option("bucket"), job.option("keep"), job.option("target-prefix")) == ("backups", "2", "p")
    assert job.option("schedule") == storage.snapshots[0].option("schedule")

    assert running.wait(4 * INTERVAL_SECONDS, lambda: storage.expiries[-1].option("newer-snapshots") == "2")
    assert len(storage.expiries) <= 4
    storage.remaining = 0
    await_locations(running, ("Current", "s3://second/p"))
    assert running.wait(90, lambda: "-expire-" not in str(running.kubernetes.api.all(JOB)))


@pytest.mark.parametrize("application", CLUSTERS)
def test_the_backups_of_a_renamed_schedule_expire(running):
    ((_, url),) = locations(running)
    before = running.user.manifest["spec"]["snapshots"][0]["name"]
    edit_schedule(running, name="renamed")
    await_locations(running, ("Current", url), ("Former", url))
    assert not workloads(running)
    assert running.wait(2 * INTERVAL_SECONDS, lambda: running.storage.expiries)
    job = running.storage.expiries[0]
    assert (job.option("schedule"), job.option("successor")) == (before, "renamed")
    assert "--shared" in job.container["args"]


@pytest.mark.parametrize("application", CLUSTERS)
def test_removing_the_last_schedule_is_data_loss_and_expires_nothing(running):
    ((_, url),) = locations(running)
    running.user.edit({"spec": {"snapshots": []}})
    (loss,) = running.forecasts.last.data_loss
    assert "The last schedule is removed" in loss.why
    await_locations(running, ("Former", url))
    running.wait(INTERVAL_SECONDS)
    assert not running.kubernetes.api.all(CRON_JOB)
    assert not running.storage.expiries


@pytest.mark.parametrize("application", CLUSTERS)
def test_the_plan_says_what_becomes_of_the_former_location_and_a_revert_returns_to_it(running):
    (current,) = locations(running)
    edit_schedule(running, destination={"bucket": "mistyped"})
    forecast = running.forecasts.last
    assert not forecast.data_loss
    assert any(f"keeps writing to {current[1]} until" in message for message in forecast.messages)
    assert running.wait(60, lambda: workloads(running))
    edit_schedule(running, destination={"bucket": "backups"})
    await_locations(running, current)
    assert running.wait(60, lambda: not workloads(running))


@pytest.mark.parametrize("application", [Etcd])
def test_the_plan_says_that_a_former_second_copy_is_left_behind(running):
    def notes(bucket):
        edit_schedule(running, copy={"schedule": "@yearly", "destination": {"bucket": bucket, "prefix": "c"}})
        messages = running.forecasts.last.messages
        running.wait(30)
        return [message for message in messages if "left behind" in message]

    assert not notes("offsite")
    (note,) = notes("elsewhere")
    assert "s3://offsite/c" in note


@pytest.mark.parametrize("application", [WithStreamers])
def test_the_stream_continues_in_the_former_location(running):
    edit_schedule(running, continuous=True)
    assert running.wait(60, lambda: running.kubernetes.api.all(DEPLOYMENT))
    edit_schedule(running, destination={"bucket": "mistyped"})
    assert running.wait(60, lambda: workloads(running, DEPLOYMENT))
    (stream,) = workloads(running, DEPLOYMENT)
    arguments = at(stream, "spec", "template", "spec", "containers", 0, "args")
    assert "--bucket=backups" in arguments
    assert "--keep=2" not in arguments
    edit_schedule(running, destination={"bucket": "second"})
    assert running.wait(INTERVAL_SECONDS, lambda: not workloads(running, DEPLOYMENT))


@pytest.mark.parametrize("application", [ElasticsearchAdapter])
def test_the_nodes_keep_the_client_of_a_former_location(running):
    running.kubernetes.api.create(secret("second", {}, KEYS))
    client = running.storage.snapshots[0].option("client")
    edit_schedule(running, destination={"bucket": "second", "secretName": "second"})
    assert running.wait(3 * INTERVAL_SECONDS, lambda: running.storage.expiries)
    assert running.storage.expiries[0].option("client") == client != running.storage.snapshots[-1].option("client")


@pytest.mark.parametrize("application", CLUSTERS)
def test_a_former_location_without_its_secret_is_data_loss(running):
    api = running.kubernetes.api
    api.create(secret("first", {}, KEYS))
    edit_schedule(running, destination={"secretName": "first"})
    running.wait(60)
    api.delete(SECRET, "first")
    api.create(secret("second", {}, KEYS))
    edit_schedule(running, destination={"bucket": "second", "secretName": "second"})
    (loss,) = running.forecasts.last.data_loss
    assert loss.why.endswith("can no longer be restored: Secret first does not exist")


@pytest.mark.parametrize("application", [Cache])
def test_a_recovered_cluster_knows_the_former_locations_again(running):
    running.user.edit({"spec": {"restoreFrom": {"optional": True}}})
    edit_schedule(running, destination={"prefix": "moved"})
    assert running.wait(2 * INTERVAL_SECONDS, lambda: running.storage.expiries)
    before = locations(running)
    running.storage.records = (msgspec.json.decode(running.storage.expiries[0].option("record"), type=BackupLocation),)
    lose(running)
    recover(running)
    await_locations(running, *before)


@pytest.mark.parametrize("application", ALL)
def test_a_snapshot_in_the_former_location_does_not_verify_the_new_one(running):
    def reason():
        return condition_of(owner(running), "SnapshotsSucceed")["reason"]

    assert running.wait(60, lambda: reason() == "Verified")
    edit_schedule(running, destination={"bucket": "second"})
    assert running.wait(60, lambda: locations(running)[1:])
    assert (locations(running)[1][0], reason()) == ("Outgoing", "NoneYet")
    assert running.wait(2 * INTERVAL_SECONDS, lambda: reason() == "Verified")
    assert newest_time(running)


@pytest.mark.parametrize("application", [WithStreamers])
def test_the_window_of_the_former_location_is_not_that_of_the_new_one(running):
    def window():
        return at(running.user.cluster, "status", "continuousBackup", 0)

    edit_schedule(running, continuous=True)
    assert running.wait(60, window)
    earlier = window() | {"timeline": "1-a", "firstTime": newest_time(running), "lastTime": newest_time(running)}
    status = {"status": {"continuousBackup": [earlier]}}
    running.kubernetes.api.patch(running.user.resource, "db", status, subresource="status")
    running.wait(30)
    assert window() == earlier
    edit_schedule(running, destination={"bucket": "second"})
    assert running.wait(60, lambda: locations(running)[1:])
    assert not window().get("timeline")
