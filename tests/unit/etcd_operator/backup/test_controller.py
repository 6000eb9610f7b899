"""Observing snapshot Jobs and their pods, and the EtcdSnapshot controller."""

from __future__ import annotations

from common.features.backups.api import Destination, SnapshotSchedule
from common.features.backups.schedules.observe import merge_catalog, observe_snapshot_jobs
from common.kube.resource import JOB
from common.resources.decode import decode
from etcd_operator.api import coreos_v1beta1, v1, v1_snapshot
from etcd_operator.api.v1 import SnapshotTaken
from etcd_operator.backup.observe import SNAPSHOT_FORMAT
from etcd_operator.restore.observe import restorable_snapshots
from etcd_operator.watches import affected
from tests.support.etcd.resources import CLUSTER, START, Cluster, failure, kinds, made, success


async def test_result_of_a_scheduled_job_is_in_the_catalogue() -> None:
    there = Cluster()
    key = there.add(v1.KIND, "db", CLUSTER)
    cron_job = made(await there.plan(key), "CronJob")
    there.ran(cron_job, success(7, 5, 3), name="db-snapshot-hourly-1")
    status = await there.report(key)
    assert [s["revision"] for s in status["snapshots"]] == [7, 5, 3]
    assert status["lastSnapshotTime"] == START
    assert all(s["verified"] and s["schedule"] == "hourly" for s in status["snapshots"])


async def test_run_is_reported_only_after_its_job_finishes() -> None:
    """The pod ends before the Job. If the status listed the snapshot that early, its event would be lost."""
    there = Cluster()
    key = there.add(v1.KIND, "db", CLUSTER)
    cron_job = made(await there.plan(key), "CronJob")
    there.ran(cron_job, success(7), name="j", over="")
    assert (await there.report(key))["snapshots"] == []
    assert (await there.plan(key)).events == ()
    there.ran(cron_job, success(7), name="j")
    assert [n.reason for n in (await there.plan(key)).events] == ["SnapshotTaken"]
    await there.report(key)
    assert (await there.plan(key)).events == ()


async def test_catalogue_outlives_the_jobs() -> None:
    there = Cluster()
    key = there.add(v1.KIND, "db", CLUSTER)
    there.ran(made(await there.plan(key), "CronJob"), success(7, 5), name="j")
    await there.report(key)
    there.world.store(JOB).discard("default", "j")
    assert [s["revision"] for s in (await there.report(key))["snapshots"]] == [7, 5]


async def test_snapshot_that_the_newest_run_omits_is_dropped() -> None:
    there = Cluster()
    status = {"snapshots": [{"key": "default/db/1.db", "schedule": "hourly", "time": START, "revision": 1}]}
    key = there.add(v1.KIND, "db", CLUSTER, status)
    there.ran(made(await there.plan(key), "CronJob"), success(7), name="j")
    assert [s["revision"] for s in (await there.report(key))["snapshots"]] == [7]


async def test_failed_run_keeps_the_catalogue_and_reports_why() -> None:
    there = Cluster()
    key = there.add(v1.KIND, "db", CLUSTER)
    cron_job = made(await there.plan(key), "CronJob")
    there.ran(cron_job, success(7), name="j1")
    there.ran(cron_job, failure(), over="Failed", name="j2")
    plan = await there.plan(key)
    assert [s["revision"] for s in plan.status["snapshots"]] == [7]
    resource = there.world.resource(key)
    assert resource is not None
    run = observe_snapshot_jobs(key, resource, there.world, (), SNAPSHOT_FORMAT).run("j2")
    assert run is not None
    assert (run.reason, run.message, run.taken) == ("BucketMissing", "there is none", None)


async def test_a_job_that_was_killed_has_the_reason_that_kubernetes_gives() -> None:
    there = Cluster()
    key = there.add(v1.KIND, "db", CLUSTER)
    there.ran(made(await there.plan(key), "CronJob"), over="Failed", name="j")
    resource = there.world.resource(key)
    assert resource is not None
    run = observe_snapshot_jobs(key, resource, there.world, (), SNAPSHOT_FORMAT).run("j")
    assert run is not None
    assert (run.reason, run.succeeded) == ("Ended", False)


async def test_status_from_another_operator_is_not_a_catalogue() -> None:
    there = Cluster()
    key = there.add(v1.KIND, "db", CLUSTER, {"snapshots": "none"})
    resource = there.world.resource(key)
    assert resource is not None
    assert observe_snapshot_jobs(key, resource, there.world, (), SNAPSHOT_FORMAT).catalogue == ()


def test_the_catalogue_is_bounded() -> None:
    many = [SnapshotTaken(key=str(i), time=f"2026-11-25T12:00:{i:02}Z", revision=i) for i in range(50)]
    assert [s.revision for s in merge_catalog(many, ())] == list(range(49, 29, -1))


class TestOnDemand:
    SPEC = {"clusterName": "db"}  # noqa: RUF012

    async def test_job_of_an_earlier_snapshot_with_the_same_name_is_ignored(self) -> None:
        there = Cluster()
        there.add(v1.KIND, "db", CLUSTER)
        key = there.add(v1_snapshot.KIND, "one", self.SPEC)
        there.ran(made(await there.plan(key), "Job"), success(7))
        there.add(v1_snapshot.KIND, "one", self.SPEC, uid="another")
        made(await there.plan(key), "Job")
        assert (await there.plan(key)).status["phase"] == "Pending"

    async def test_snapshot_waits_for_its_cluster(self) -> None:
        there = Cluster()
        plan = await there.plan(there.add(v1_snapshot.KIND, "one", self.SPEC))
        assert (plan.status["phase"], plan.reasons[0].code, plan.steps) == ("Pending", "ClusterMissing", ())
        assert plan.requeue_after

    async def test_snapshot_waits_while_its_cluster_is_invalid(self) -> None:
        there = Cluster()
        manifest = {"metadata": {"name": "db", "namespace": "default", "uid": "u"}, "spec": {"size": "many"}}
        there.world.custom[v1.KIND.key].put(decode(v1.KIND, manifest))
        key = there.add(v1_snapshot.KIND, "one", self.SPEC)
        plan = await there.plan(key)
        assert (plan.reasons[0].code, plan.refused) == ("ClusterInvalid", False)
        assert plan.requeue_after, "nobody tells it of the cluster's next edit"

    async def test_snapshot_requires_a_destination(self) -> None:
        there = Cluster()
        there.add(v1.KIND, "db", {"version": "3.6.16"})
        plan = await there.plan(there.add(v1_snapshot.KIND, "one", self.SPEC))
        assert plan.reasons[0].code == "NoDestination"

    async def test_snapshot_requires_its_secret(self) -> None:
        there = Cluster()
        there.add(v1.KIND, "db", {"version": "3.6.16"})
        spec = {**self.SPEC, "destination": {"bucket": "snaps", "secretName": "s3"}}
        key = there.add(v1_snapshot.KIND, "one", spec)
        assert (await there.plan(key)).reasons[0].code == "SecretMissing"
        there.secret("s3")
        assert kinds(await there.plan(key)) == ["Job"]

    async def test_job_is_created_once_and_its_result_is_final(self) -> None:
        there = Cluster()
        there.add(v1.KIND, "db", CLUSTER)
        key = there.add(v1_snapshot.KIND, "one", self.SPEC)
        job = made(await there.plan(key), "Job")
        there.ran(job, over="")
        running = await there.plan(key)
        assert (running.status["phase"], running.steps) == ("Running", ())
        there.ran(job, success(7))
        status = await there.report(key)
        assert (status["phase"], status["revision"], status["bucket"]) == ("Succeeded", 7, "snaps")
        there.world.store(JOB).discard("default", job["metadata"]["name"])
        later = await there.plan(key)
        assert later.steps == ()
        assert later.status["revision"] == 7

    async def test_failure_is_final(self) -> None:
        there = Cluster()
        there.add(v1.KIND, "db", CLUSTER)
        key = there.add(v1_snapshot.KIND, "one", self.SPEC)
        there.ran(made(await there.plan(key), "Job"), failure("PrefixTaken"), over="Failed")
        await there.report(key)
        plan = await there.plan(key)
        assert plan.status["phase"] == "Failed"
        assert plan.steps == ()
        (condition,) = plan.conditions
        assert (condition.status, condition.reason, condition.message) == ("False", "PrefixTaken", "there is none")

    async def test_on_demand_snapshot_is_in_the_catalogue_and_reports_its_own_event(self) -> None:
        there = Cluster()
        cluster = there.add(v1.KIND, "db", CLUSTER)
        key = there.add(v1_snapshot.KIND, "one", self.SPEC)
        job = made(await there.plan(key), "Job")
        there.ran(job, success(7))
        assert [s["schedule"] for s in (await there.plan(cluster)).status["snapshots"]] == [""]
        (live,) = there.world.store(JOB).all()
        assert list(affected(JOB, None, live, there.world)) == [key]

    async def test_a_cluster_that_is_deleted_meanwhile_changes_no_result(self) -> None:
        there = Cluster()
        there.add(v1.KIND, "db", CLUSTER)
        key = there.add(v1_snapshot.KIND, "one", self.SPEC)
        there.ran(made(await there.plan(key), "Job"), success(7))
        await there.report(key)
        there.world.custom[v1.KIND.key].discard("default", "db")
        assert (await there.plan(key)).status["phase"] == "Succeeded"

    async def test_tls_cluster_is_reached_with_the_operator_certificate(self) -> None:
        there = Cluster()
        cluster = there.add(v1.KIND, "db", {**CLUSTER, "tls": {"mode": "Own"}})
        key = there.add(v1_snapshot.KIND, "one", self.SPEC)
        manual = made(await there.plan(key), "Job")["spec"]["template"]["spec"]
        scheduled = made(await there.plan(cluster), "CronJob")["spec"]["jobTemplate"]["spec"]["template"]["spec"]
        for pod in (manual, scheduled):
            asked = {
                "--endpoint=https://db-client.default.svc:2379",
                "--tls=/var/run/triad/tls",
                "--tls-server-name=db-client.default.svc",
            }
            assert asked <= set(pod["containers"][0]["args"])
            assert {v["secret"]["secretName"] for v in pod["volumes"] if "secret" in v} == {"db-client-tls"}


async def test_on_demand_snapshot_does_not_use_legacy_keys() -> None:
    """Legacy keys contain only version and revision, so on an idle cluster the next backup would overwrite it."""
    there = Cluster()
    backup = {"storageType": "S3", "s3": {"s3Bucket": "snaps"}, "maxBackups": 1}
    there.add(coreos_v1beta1.KIND, "old", {"size": 3, "version": "3.1.8", "backup": backup})
    job = made(await there.plan(there.add(v1_snapshot.KIND, "one", {"clusterName": "old"})), "Job")
    arguments = job["spec"]["template"]["spec"]["containers"][0]["args"]
    assert {"--style=plain", "--prefix=v1/default/old"} <= set(arguments)


async def test_snapshot_in_its_default_destination_is_found_for_another_cluster() -> None:
    """An EtcdSnapshot without a destination uses the first schedule of its own cluster."""
    there = Cluster()
    there.add(v1.KIND, "db", CLUSTER)
    there.add(v1_snapshot.KIND, "one", {"clusterName": "db"}, {"phase": "Succeeded", "key": "default/db/7.db"})
    elsewhere = SnapshotSchedule(name="daily", schedule="@daily", destination=Destination(bucket="others"))
    for schedules in ((), (elsewhere,)):
        assert restorable_snapshots(there.world, "default", ["one"], schedules)["one"] == (
            Destination(bucket="snaps"),
            "default/db/7.db",
        )
    there.world.custom[v1.KIND.key].discard("default", "db")
    assert restorable_snapshots(there.world, "default", ["one"], (elsewhere,))["one"][0].bucket == "others"
