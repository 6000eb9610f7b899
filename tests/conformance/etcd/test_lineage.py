"""Losses, failovers and failbacks. The sites `east` and `west` take turns in one fake Kubernetes cluster."""

import json
import time
from functools import partial

import pytest

from common.features.backups.programs.catalog import Catalog
from common.features.backups.programs.holds import HOLD_SECONDS
from common.kube.quantity import to_bytes
from common.kube.resource import CRON_JOB, JOB, POD, PVC
from common.storage.failure import Failure
from common.testing.conformance.scenario import open_scenario
from common.testing.kubernetes.documents import at, condition_of, name_of
from common.testing.kubernetes.pods import FakePod
from etcd_operator.api import v1_restore, v1_snapshot
from tests.conformance.etcd.jobs import BUCKET
from tests.conformance.etcd.lineage import EtcdWithLineage
from tests.support.sampling import sampled

OPTIONAL = {"optional": True}
ALL = {"db-0", "db-1", "db-2"}


def destination(site):
    return {"bucket": BUCKET, "prefix": site}


class Sites:
    def __init__(self, scenario):
        self.scenario = scenario
        self.user = scenario.user
        self.adapter = scenario.adapter
        self.api = scenario.kubernetes.api
        self.user.edit({"spec": {"tls": {"mode": "Disabled"}, "recovery": None, "size": 1}})

    def apply(self, site, *, follows=None, promote=False, restore=OPTIONAL, **spec):
        schedule = {"name": "rare", "schedule": "0 0 1 7 *", "destination": destination(site)}
        standby = follows and {"destination": destination(follows), "promote": promote}
        self.user.edit({"spec": {"snapshots": [schedule], "standby": standby, "restoreFrom": restore, **spec}})
        self.user.submit()

    def serve(self):
        self.adapter.is_writing = True
        self.scenario.settle()
        assert self.scenario.oracle.check_data()

    def run(self, kind, **spec):
        self.adapter.is_writing = False
        name = self.user.run(kind.resource, {"clusterName": "db", **spec})
        self.expect(lambda: at(self.api.require(kind.resource, name), "status", "phase") == "Succeeded")

    def serve_and_back_up(self):
        self.serve()
        self.run(v1_snapshot.KIND)

    def delete(self, *, volumes):
        self.api.delete(self.user.resource, "db")
        self.expect(lambda: not ALL & set(map(name_of, self.api.all(POD))))
        for pvc in self.api.all(PVC) if volumes else ():
            self.api.delete(PVC, name_of(pvc))
        self.scenario.wait(10)

    def recreate(self):
        self.delete(volumes=False)
        self.adapter.unstartable = set()
        self.user.submit()

    def live_and_get_lost(self):
        self.serve_and_back_up()
        self.delete(volumes=True)

    def forecast(self):
        """Return what `triad plan` said about the last edit."""
        return self.scenario.forecasts._forecasts[-1]

    def condition(self, type_):
        return condition_of(self.user.cluster, type_)

    def expect(self, true):
        assert self.scenario.wait(900, true), at(self.user.cluster, "status", "conditions")

    def expect_condition(self, type_):
        self.expect(lambda: self.condition(type_).get("status") == "True")


@pytest.fixture
def sites(tmp_path):
    with open_scenario(partial(EtcdWithLineage, folder=tmp_path)) as scenario:
        yield Sites(scenario)


@pytest.fixture
def lost(sites):
    """The primary in the east has stored a backup, and is gone."""
    sites.apply("east")
    sites.live_and_get_lost()
    return sites


@pytest.mark.parametrize("request_", ["spec", "EtcdRestore"])
def test_cluster_that_asks_for_no_restore_serves_no_client_until_it_has_its_data(lost, request_):
    lost.apply("east", restore=None)
    lost.expect(lambda: lost.condition("Stalled").get("reason") == "EarlierBackupsExist")
    lost.scenario.wait(300)
    assert not ALL & set(map(name_of, lost.api.all(POD)))
    if request_ == "spec":
        lost.apply("east")
    else:
        lost.run(v1_restore.KIND)
    lost.serve_and_back_up()
    assert lost.condition("EarlierBackupsIgnored")["reason"] == "NotStartedEmpty"


@pytest.mark.parametrize("restore", [OPTIONAL, None], ids=["applied promoted", "promoted later"])
def test_two_failovers_and_failbacks_keep_the_data_and_the_backups(lost, restore):
    for site, primary in [("west", "east"), ("east", "west")] * 2:
        if restore is None:
            lost.apply(site, follows=primary, restore=None)
            lost.expect_condition("Standby")
        lost.apply(site, follows=primary, promote=True, restore=restore)
        assert "cannot be undone" in lost.forecast().messages[0]
        lost.serve_and_back_up()
        assert lost.condition("EarlierBackupsIgnored")["status"] == "False"
        lost.delete(volumes=True)
    lost.apply("east")
    lost.serve()


@pytest.mark.parametrize("restore", [OPTIONAL, None])
def test_failback_after_a_promotion_by_an_earlier_release(lost, restore):
    lost.apply("west", follows="east", promote=True)
    lost.live_and_get_lost()
    storage = lost.adapter.jobs.storage
    for record in [*storage.scan("east/.lineage/"), *storage.scan("west/.lineage/")]:
        storage.delete(record.key)
    lost.apply("east", follows="west", restore=restore)
    lost.expect_condition("Standby")
    lost.apply("east", follows="west", restore=restore, promote=True)
    lost.live_and_get_lost()
    lost.apply("east")
    lost.serve()


def test_old_primary_waits_until_it_becomes_a_standby(lost):
    lost.apply("west", follows="east", promote=True)
    lost.live_and_get_lost()
    lost.apply("east")
    lost.expect_condition("Superseded")
    lost.scenario.wait(60)
    assert (lost.adapter.members(), lost.condition("Stalled")["reason"]) == ([], "StandbyPromoted")
    assert "waits instead if a standby has been promoted" in lost.forecast().messages[1]
    lost.apply("east", size=3)
    assert (lost.forecast().blocked.code, lost.forecast().added) == ("StandbyPromoted", ())
    lost.apply("east", follows="west")
    lost.expect_condition("Standby")
    assert not lost.condition("Superseded")
    lost.apply("east", follows="west", promote=True)
    lost.serve_and_back_up()


def test_ignored_promotion_is_remembered_after_the_next_loss(lost):
    before = set(lost.adapter.acknowledged)
    lost.apply("west", follows="east", promote=True)
    lost.live_and_get_lost()
    lost.adapter.acknowledged = before
    lost.apply("east")
    lost.expect_condition("Superseded")
    promoted = lost.condition("Superseded")["message"].split('"')[-2]
    lost.user.edit({"spec": {"restoreFrom": {"ignorePromotion": promoted}}})
    assert "It starts from the backup of" in lost.forecast().messages[0]
    lost.live_and_get_lost()
    lost.user.edit({"spec": {"restoreFrom": {"ignorePromotion": None}}})
    lost.user.submit()
    lost.serve()


@pytest.mark.parametrize("volumes", [True, False], ids=["lost", "recreated"])
@pytest.mark.parametrize("promote", [False, True])
def test_promoted_standby_comes_back_with_its_own_data(lost, promote, volumes):
    lost.apply("west", follows="east", promote=True)
    for _ in range(2):
        lost.serve_and_back_up()
        lost.delete(volumes=volumes)
        lost.apply("west", follows="east", promote=promote)
    lost.serve_and_back_up()


def test_standby_without_an_optional_restore_names_its_newer_backups(lost):
    lost.apply("west", follows="east", promote=True)
    lost.live_and_get_lost()
    lost.apply("west", follows="east", restore=None)
    lost.expect_condition("EarlierBackupsIgnored")


def test_recovered_standby_notifies_a_primary_that_missed_the_promotion(lost):
    lost.apply("west", follows="east", promote=True)
    lost.live_and_get_lost()
    storage = lost.adapter.jobs.storage
    for record in [*storage.scan("east/.lineage/"), *storage.scan("east/.stream/promotions/")]:
        storage.delete(record.key)
    lost.user.submit()
    lost.live_and_get_lost()
    lost.apply("east")
    lost.expect_condition("Superseded")


@pytest.mark.parametrize("started", sampled([1, 0, 2], every=3))
@pytest.mark.parametrize("follows", [None, "east"], ids=["restore", "promotion"])
def test_resource_is_recreated_in_the_middle_of_its_recovery(lost, follows, started):
    lost.adapter.unstartable = set(sorted(ALL)[started:])
    lost.apply("west" if follows else "east", follows=follows, promote=True, size=3)
    lost.expect(lambda: "not attached" in lost.condition("Progressing").get("message", ""))
    lost.recreate()
    lost.live_and_get_lost()
    lost.user.submit()
    lost.serve()


@pytest.mark.parametrize("restore", [OPTIONAL, None])
def test_resource_is_recreated_in_the_middle_of_its_first_start(sites, restore):
    sites.adapter.unstartable = ALL
    sites.apply("east", restore=restore, size=3)
    sites.expect(lambda: "not attached" in sites.condition("Progressing").get("message", ""))
    sites.recreate()
    sites.serve_and_back_up()
    assert sites.condition("EarlierBackupsIgnored")["reason"] == "NoEarlierBackups"


@pytest.mark.parametrize("setting", ["paused", "hibernated"])
@pytest.mark.parametrize("promote", [False, True])
def test_standby_that_is_created_at_rest_gets_its_data(lost, setting, promote):
    lost.apply("west", follows="east", promote=promote, **{setting: True})
    lost.scenario.hold()
    assert lost.adapter.members() == []
    lost.apply("west", follows="east", promote=True, **{setting: None})
    lost.serve_and_back_up()


def test_resource_is_recreated_after_all_members_lost_their_data(sites):
    sites.apply("east", restore=None)
    sites.serve_and_back_up()
    sites.api.delete(PVC, "data-db-0")
    sites.api.delete(POD, "db-0")
    sites.expect_condition("DataLost")
    sites.recreate()
    sites.serve_and_back_up()


@pytest.mark.parametrize("steps", ["recreate restore", "restore recreate", "recreate restore recreate restore"])
def test_cluster_keeps_its_prefix_and_its_older_snapshots_expire(sites, steps):
    sites.apply("east", restore=None)
    sites.serve_and_back_up()
    for step in steps.split():
        if step == "restore":
            sites.run(v1_restore.KIND, source={})
        else:
            sites.recreate()
        sites.expect_condition("Ready")
    sites.serve_and_back_up()
    catalog = Catalog.directly_under(sites.adapter.jobs.storage, "east")
    newest = max(catalog.good(), key=lambda manifest: manifest.taken)
    after_the_hold = time.time() + HOLD_SECONDS
    older = len(list(catalog.good())) - 1
    assert catalog.prune(newest.owner, "", 1, None, after_the_hold) == older > 0


def test_cluster_whose_volumes_had_grown_gets_them_back(sites):
    sites.apply("east", storage={"size": "1Gi", "maxSize": "4Gi"})
    sites.serve()
    sites.api.patch(PVC, "data-db-0", {"spec": {"resources": {"requests": {"storage": "3Gi"}}}})
    sites.live_and_get_lost()
    taken = next(Catalog.directly_under(sites.adapter.jobs.storage, "east").good())
    sites.user.submit()
    sites.expect(lambda: sites.api.all(PVC))
    assert to_bytes(at(sites.api.all(PVC)[0], "spec", "resources", "requests", "storage")) == 3 << 30
    sites.serve()
    assert taken.time in sites.user.cluster["status"]["recovery"]["message"]


def test_failed_restore_names_remedies_that_work(sites):
    sites.apply("east", restore={"destination": destination("missing")})
    sites.expect_condition("Degraded")
    message = sites.condition("Degraded")["message"]
    sites.api.delete(JOB, message.partition("delete Job ")[2].partition(".")[0])
    sites.expect(lambda: sites.condition("Progressing")["reason"] == "Verifying")
    assert sites.adapter.members() == []
    request = json.loads(message.rpartition("set spec.restoreFrom to ")[2])
    sites.user.edit({"spec": {"restoreFrom": {"destination": None, **request}}})
    sites.serve()


@pytest.mark.parametrize("interrupted", [False, True])
def test_named_restore_that_stays_in_git_recovers_the_newer_backups(lost, interrupted):
    lost.apply("west", restore={"optional": None, "destination": destination("east")})
    lost.serve_and_back_up()
    assert lost.condition("EarlierBackupsIgnored")["status"] == "False"
    lost.delete(volumes=True)
    lost.user.submit()
    if interrupted:
        lost.adapter.unstartable = ALL
        lost.expect(lambda: "not attached" in lost.condition("Progressing").get("message", ""))
        lost.recreate()
    lost.serve()
    assert lost.condition("EarlierBackupsIgnored")["reason"] == "NotStartedEmpty"


def test_job_of_the_lost_cluster_stores_nothing_from_its_replacement(sites):
    sites.apply("east")
    sites.serve_and_back_up()
    (cron_job,) = sites.api.all(CRON_JOB)
    template = cron_job["spec"]["jobTemplate"]["spec"]["template"]
    late = FakePod({**template, "metadata": {"name": "late"}}, "", {})
    sites.delete(volumes=True)
    sites.user.submit()
    sites.serve()
    with pytest.raises(Failure, match="WrongCluster"):
        sites.adapter.jobs.store(late, sites.adapter.etcd.leader(), [])
