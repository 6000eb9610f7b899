"""The snapshot, backup and restore controllers ask the cluster's gate."""

import msgspec
import pytest

from common.control.admission import Admission, Operation, OperationType
from common.kube.objects import HIBERNATED_REPLICAS, StatefulSet
from common.kube.resource import STATEFUL_SET
from etcd_operator.api import coreos_v1beta2, coreos_v1beta2_backup, v1, v1_restore, v1_snapshot
from etcd_operator.operator import OPERATOR
from tests.support.etcd.resources import CLUSTER, Cluster, kinds, made

ONCE = {"etcdEndpoints": ["http://db-client:2379"], "storageType": "S3", "s3": {"path": "snaps/db", "awsSecret": "aws"}}
PERIODIC = {**ONCE, "backupPolicy": {"backupIntervalInSecond": 600}}
SNAPSHOTS = [(v1_snapshot.KIND, {"clusterName": "db"}), (coreos_v1beta2_backup.KIND, ONCE)]


@pytest.fixture
def caches():
    caches = Cluster()
    caches.secret("aws")
    return caches


def hibernate(caches):
    caches.add(v1.KIND, "db", {**CLUSTER, "hibernated": True})
    metadata = {"name": "db", "namespace": "default", "annotations": {HIBERNATED_REPLICAS: "3"}}
    stopped = msgspec.json.decode(
        msgspec.json.encode({"metadata": metadata, "spec": {"replicas": 0}}), type=StatefulSet
    )
    caches.world.store(STATEFUL_SET).put(stopped)
    return stopped


@pytest.mark.parametrize(("kind", "spec"), SNAPSHOTS)
class TestSnapshots:
    async def test_wait_for_a_hibernated_cluster(self, caches, kind, spec):
        hibernate(caches)
        plan = await caches.plan(caches.add(kind, "one", spec))
        assert (plan.steps, plan.reasons[0].code) == ((), "ClusterHibernated")

    async def test_wait_for_the_first_start(self, caches, kind, spec):
        caches.add(v1.KIND, "db", CLUSTER, {"phase": "Creating"})
        key = caches.add(kind, "one", spec)
        await caches.report(key)
        plan = await caches.plan(key)
        assert (plan.steps, plan.reasons[0].code) == ((), "OperationWaits")

    async def test_are_admitted_live_and_then_keep_the_members_running(self, caches, kind, spec):
        key = caches.add(v1.KIND, "db", CLUSTER)
        restart = Admission(key, Operation(OperationType.RESTART, "a restart"))
        (step,) = (await caches.plan(caches.add(kind, "one", spec))).steps
        assert (step.admission.cluster, OPERATOR.blocker(restart, caches.world)) == (key, None)
        caches.ran(step.action.object, '{"reason": ""}', over="")
        assert OPERATOR.blocker(restart, caches.world).type == "Snapshot"


async def test_periodic_backup_is_suspended_during_hibernation(caches):
    key = caches.add(coreos_v1beta2_backup.KIND, "one", PERIODIC)
    assert not made(await caches.plan(key), "CronJob")["spec"]["suspend"]
    assert OPERATOR.affected(STATEFUL_SET, None, hibernate(caches), caches.world) == [key]
    assert made(await caches.plan(key), "CronJob")["spec"]["suspend"]


async def test_backup_of_a_cluster_that_another_operator_runs_does_not_wait(caches):
    caches.add(coreos_v1beta2.KIND, "db", {"size": 3, "version": "3.5.35"}, {"phase": "Running"})
    assert kinds(await caches.plan(caches.add(coreos_v1beta2_backup.KIND, "one", ONCE))) == ["Job"]


async def test_restore_waits_for_a_hibernated_cluster(caches):
    hibernate(caches)
    plan = await caches.plan(caches.add(v1_restore.KIND, "back", {"clusterName": "db", "source": {}}))
    assert (plan.steps, "unset its spec.hibernated" in plan.status["message"]) == ((), True)
