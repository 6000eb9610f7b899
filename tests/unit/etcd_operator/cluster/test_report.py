"""No state of a cluster hides another."""

import pytest
from msgspec.structs import replace

from common.control.plan import Apply
from common.features.backups.schedules.observation import ObservedCronJob
from common.features.volumes.observation import StorageClasses
from etcd_operator.analyze import analyze
from etcd_operator.api.v1 import SnapshotTaken
from tests.support.etcd.observations import applied, cluster
from tests.support.etcd.operations import (
    conditions,
    hibernated,
    operations,
    outside_window,
    reported,
)
from tests.support.etcd.resources import HOURLY, kinds
from tests.support.etcd.streams import streamer, streaming
from tests.unit.etcd_operator.standby.test_promotion import cut_off, report, standby

CURRENT = [report(5)] * 3
WITH_SECRET = {**HOURLY, "destination": {"bucket": "snaps", "secretName": "s3"}}


@pytest.mark.parametrize("fields", [{"paused": True}, {"version": "2.3.7"}], ids=["paused", "rejected"])
class TestWithoutRules:
    @pytest.mark.parametrize("requested", [True, False])
    def test_hibernation_is_no_outage(self, fields, requested):
        found = conditions(hibernated(cluster(**fields), requested=requested))
        assert (found["Hibernated"], found["Degraded"]) == (("True", "Hibernated"), ("False", "Hibernated"))
        assert found["Progressing"] in (("False", "Paused"), ("False", "UnsupportedVersion"))

    def test_standby_reports_its_followers(self, fields):
        found = conditions(standby(*CURRENT, **fields))
        assert (found["Standby"], found["Degraded"][0]) == (("True", "Following"), "False")
        assert conditions(standby(*[cut_off(5)] * 3, **fields))["Degraded"] == ("True", "EndpointUnreachable")

    def test_lost_quorum_is_reported(self, fields):
        assert conditions(cluster(lost="bc", known=False, **fields))["QuorumLost"][0] == "True"

    def test_volumes_that_cannot_grow_are_reported(self, fields):
        observed = cluster(storage={"size": "16Gi"}, **fields)
        bound = tuple(replace(pvc, capacity=pvc.requested, storage_class="slow") for pvc in observed.claims)
        observed = replace(observed, claims=bound, storage_classes=StorageClasses(fixed=frozenset({"slow"})))
        assert conditions(observed)["Degraded"] == ("True", "VolumesCannotGrow")


def test_paused_cluster_lists_what_waits():
    observed = outside_window(cluster(outdated="abc", size=5, paused=True))
    assert operations(observed) == {"ScaleUp": "Pause", "Restart": "Pause"}
    assert conditions(observed)["MaintenancePending"][0] == "True"


def test_hibernated_standby_does_not_claim_to_follow():
    observed = hibernated(standby())
    assert conditions(observed)["Standby"] == ("False", "Hibernated")
    assert operations(observed) == {"Hibernate": "Running", "Standby": "Waiting"}


@pytest.mark.parametrize(
    "observed", [hibernated(cluster(snapshots=[WITH_SECRET])), standby(*CURRENT, snapshots=[WITH_SECRET])]
)
def test_idle_cluster_reports_only_the_problems_of_its_schedules(observed):
    assert "SnapshotsSucceed" not in conditions(observed)
    broken = replace(observed, snapshots=replace(observed.snapshots, missing_secrets=("s3",)))
    assert conditions(broken)["SnapshotsSucceed"] == ("False", "SecretMissing")


def test_pause_is_blamed_for_a_suspended_schedule_only_while_the_members_run():
    observed = cluster(snapshots=[HOURLY], paused=True)
    cron_job = ObservedCronJob("db-snapshot-hourly", "uid", "hourly", left_suspended=True)
    observed = replace(observed, snapshots=replace(observed.snapshots, schedules=(cron_job,)))
    assert conditions(observed)["SnapshotsSucceed"] == ("False", "ScheduleSuspended")
    assert "SnapshotsSucceed" not in conditions(hibernated(observed))


def with_snapshot(observed):
    taken = SnapshotTaken(key="default/db/1.db", schedule=HOURLY["name"], time="2026-01-01T00:00:00Z")
    return replace(observed, snapshots=replace(observed.snapshots, catalogue=(taken,)))


def test_hibernated_cluster_lists_its_snapshots_but_does_not_claim_to_take_any():
    running = with_snapshot(cluster(snapshots=[HOURLY]))
    assert conditions(running)["SnapshotsSucceed"] == ("True", "Verified")
    assert "SnapshotsSucceed" not in conditions(hibernated(running))
    plan = analyze(hibernated(running))
    assert plan.status["lastSnapshotTime"] == "2026-01-01T00:00:00Z"
    assert plan.status["snapshots"] == analyze(running).status["snapshots"]
    assert plan.metrics == {"cluster_hibernated": 1.0}


def suspended(observed):
    observed = with_snapshot(observed)
    manifests = (step.action.object for step in analyze(observed).steps if isinstance(step.action, Apply))
    return [manifest["spec"]["suspend"] for manifest in manifests if manifest["kind"] == "CronJob"]


def test_snapshots_and_drills_wait_for_a_planned_start_but_not_for_an_outage():
    schedules = [{**HOURLY, "drill": "@daily"}]
    down = cluster(down="abc", known=False, snapshots=schedules)
    assert suspended(reported(down, "Resume")) == suspended(standby(snapshots=schedules)) == [True, True]
    assert suspended(down) == suspended(reported(cluster(snapshots=schedules), "Resume")) == [False, False]


def test_restart_of_the_only_member_suspends_the_schedules():
    assert suspended(cluster("a", outdated="a", snapshots=[HOURLY])) == [True]
    assert suspended(cluster(outdated="abc", snapshots=[HOURLY])) == [False]


def test_continuous_backup_resumes_after_the_members():
    def resuming(**fields):
        observed = reported(streaming(**fields), "Resume")
        return replace(observed, streams=replace(observed.streams, streamers=(streamer(),), unknown_since=1.0))

    starting = resuming(down="abc", known=False)
    assert "Deployment" not in kinds(analyze(starting))
    assert "ContinuousBackupHealthy" not in conditions(starting)
    assert applied(resuming(), "Deployment")["spec"]["replicas"] == 1
