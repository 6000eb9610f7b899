"""The EtcdBackup controller."""

from __future__ import annotations

from typing import Any

import msgspec
import pytest

from common.control.key import Key
from common.control.plan import Delete
from common.control.reporting.status import build_status
from common.kube.objects import RawObject
from common.kube.resource import CRON_JOB, JOB, SECRET
from etcd_operator.api import coreos_v1beta2_backup
from etcd_operator.operator import OPERATOR
from etcd_operator.watches import affected
from tests.support.etcd.resources import START, Cluster, failure, kinds, made, success


class TestBackup:
    ONCE = {  # noqa: RUF012
        "etcdEndpoints": ["http://db-client:2379"], "storageType": "S3",
        "s3": {"path": "snaps/a/etcd.backup", "awsSecret": "aws"},
    }  # fmt: skip
    PERIODIC = {**ONCE, "backupPolicy": {"backupIntervalInSecond": 125, "maxBackups": 4, "timeoutInSecond": 240}}  # noqa: RUF012

    def add(self, spec: dict[str, Any], status: dict[str, Any] | None = None) -> tuple[Cluster, Key]:
        there = Cluster()
        there.secret("aws")
        return there, there.add(coreos_v1beta2_backup.KIND, "bk", spec, status)

    async def test_one_time_backup_uses_the_requested_path(self) -> None:
        there, key = self.add(self.ONCE)
        arguments = made(await there.plan(key), "Job")["spec"]["template"]["spec"]["containers"][0]["args"]
        assert {"--bucket=snaps", "--prefix=a/etcd.backup", "--style=once"} <= set(arguments)
        there.ran(made(await there.plan(key), "Job"), success(7))
        status = await there.report(key)
        assert status["succeeded"] is True
        assert (status["etcdRevision"], status["etcdVersion"], status["lastSuccessDate"]) == (7, "3.6.16", START)
        assert "Reason" not in status
        (job,) = there.world.store(JOB).all()
        there.world.store(JOB).discard("default", job.metadata.name)
        assert (await there.plan(key)).steps == ()

    async def test_job_of_an_earlier_backup_with_the_same_name_is_ignored(self) -> None:
        there, key = self.add(self.ONCE)
        there.ran(made(await there.plan(key), "Job"), success(7))
        there.add(coreos_v1beta2_backup.KIND, "bk", self.ONCE, uid="another")
        made(await there.plan(key), "Job")

    async def test_backup_taken_by_the_legacy_operator_is_not_repeated(self) -> None:
        there, key = self.add(self.ONCE, {"succeeded": True, "etcdRevision": 3, "etcdVersion": "3.2.13"})
        plan = await there.plan(key)
        assert plan.steps == ()
        assert (await there.report(key))["etcdRevision"] == 3

    async def test_failure_is_reported_as_the_reason(self) -> None:
        there, key = self.add(self.ONCE)
        there.ran(made(await there.plan(key), "Job"), failure(), over="Failed")
        status = await there.report(key)
        assert status["succeeded"] is False
        assert status["Reason"] == "BucketMissing: there is none"

    async def test_periodic_backup_is_a_cron_job(self) -> None:
        there, key = self.add(self.PERIODIC)
        plan = await there.plan(key)
        assert kinds(plan) == ["CronJob"]
        spec = made(plan, "CronJob")["spec"]
        assert spec["schedule"] == "@every 125s"
        assert spec["jobTemplate"]["spec"]["activeDeadlineSeconds"] == 240
        arguments = spec["jobTemplate"]["spec"]["template"]["spec"]["containers"][0]["args"]
        assert {"--style=backup", "--keep=4"} <= set(arguments)

    async def test_each_periodic_backup_is_reported(self) -> None:
        there, key = self.add(self.PERIODIC)
        there.ran(made(await there.plan(key), "CronJob"), success(7), name="j1")
        assert [n.reason for n in (await there.plan(key)).events] == ["SnapshotTaken"]
        status = await there.report(key)
        assert status["succeeded"] is True
        assert (await there.plan(key)).events == ()

    async def test_locked_backups_that_retention_kept_are_reported(self) -> None:
        there, key = self.add(self.PERIODIC)
        result = success(7).removesuffix("}") + ',"warning":"ObjectLocked: remove the hold"}'
        there.ran(made(await there.plan(key), "CronJob"), result, name="j1")
        (condition,) = (await there.plan(key)).conditions
        assert (condition.status, condition.reason, condition.message) == ("True", "ObjectLocked", "remove the hold")

    async def test_cron_job_is_deleted_when_the_backup_is_no_longer_periodic(self) -> None:
        there, key = self.add(self.PERIODIC)
        cron_job = made(await there.plan(key), "CronJob")
        live = {"metadata": {**cron_job["metadata"], "uid": "u"}}
        there.world.store(CRON_JOB).put(msgspec.convert({"metadata": _known(live["metadata"])}, RawObject))
        there.add(coreos_v1beta2_backup.KIND, "bk", self.ONCE)
        plan = await there.plan(key)
        assert [s.action.kind for s in plan.steps if isinstance(s.action, Delete)] == ["CronJob"]

    @pytest.mark.parametrize(
        ("change", "reason"),
        [
            ({"storageType": "ABS"}, "StorageNotSupported"),
            ({"s3": None}, "InvalidSpec"),
            ({"s3": {"path": "snaps"}}, "InvalidSpec"),
            ({"etcdEndpoints": []}, "NoEndpoints"),
            ({"clientTLSSecret": "absent"}, "SecretMissing"),
        ],
    )
    async def test_unsupported_spec_is_rejected_with_a_legacy_status(self, change: dict[str, Any], reason: str) -> None:
        there, key = self.add({**self.ONCE, **change})
        plan = await there.plan(key)
        assert (plan.refused, plan.reasons[0].code) == (True, reason)
        assert (await there.report(key))["Reason"].startswith(reason)

    @pytest.mark.parametrize("spec", [ONCE, PERIODIC])
    async def test_rejected_backup_starts_when_its_secret_appears(self, spec: dict[str, Any]) -> None:
        there = Cluster()
        key = there.add(coreos_v1beta2_backup.KIND, "bk", spec)
        resource = there.world.resource(key)
        assert resource is not None
        resource.status.update(build_status(OPERATOR, resource, await there.plan(key), there.world.now))
        assert resource.status["Reason"] == "SecretMissing: Secret aws does not exist; create it"
        there.secret("aws")
        assert list(affected(SECRET, None, there.world.store(SECRET).get("default", "aws"), there.world)) == [key]
        plan = await there.plan(key)
        assert kinds(plan) == (["Job"] if spec is self.ONCE else ["CronJob"])
        assert "Reason" not in build_status(OPERATOR, resource, plan, there.world.now)

    async def test_a_cluster_may_be_named_in_place_of_endpoints(self) -> None:
        there, key = self.add({**self.ONCE, "etcdEndpoints": [], "clusterName": "db"})
        arguments = made(await there.plan(key), "Job")["spec"]["template"]["spec"]["containers"][0]["args"]
        assert "--endpoint=http://db-client.default.svc:2379" in arguments

    async def test_named_cluster_with_a_client_secret_is_reached_over_tls(self) -> None:
        there, key = self.add({**self.ONCE, "etcdEndpoints": [], "clusterName": "db", "clientTLSSecret": "aws"})
        arguments = made(await there.plan(key), "Job")["spec"]["template"]["spec"]["containers"][0]["args"]
        assert "--endpoint=https://db-client.default.svc:2379" in arguments


def _known(metadata: dict[str, Any]) -> dict[str, Any]:
    return {k: v for k, v in metadata.items() if k in ("name", "namespace", "labels", "uid")}
