"""Resources that backup and GitOps tools create again: nothing runs twice, and credentials carry on."""

import json

import msgspec
import pytest
from msgspec.structs import replace

from common.control.key import Key
from common.control.objects import inventory
from common.control.reporting import one_shot
from common.helm.keep import PRUNE_PROTECTION
from common.kube.objects import ObjectMeta, OwnerReference, RawObject, StatefulSet
from common.kube.resource import CONFIG_MAP
from common.resources.decode import decode
from etcd_operator.analyze import analyze
from etcd_operator.api import coreos_v1beta2_backup, v1, v1_restore
from etcd_operator.cluster.calls import ConfirmNoEarlierCluster, SetSecretOwner
from etcd_operator.cluster.preconditions import unmet_precondition
from etcd_operator.cluster.record import next_record
from etcd_operator.restore.observation import make_restore_id
from etcd_operator.restore.observe import pending_requests
from etcd_operator.workload.observe import observe_stateful_set
from etcd_operator.workload.secrets import generated_secret
from tests.support.etcd.observations import META, applied, cluster, new, reasons
from tests.support.etcd.resources import CLUSTER, Cluster, kinds, made, success
from tests.unit.etcd_operator.restore.test_stages import confirmations
from tests.unit.etcd_operator.restore.test_stages_new_cluster import FROM

KEY = "default/db/20260105T070000Z-100-h.db"
JANUARY = {"id": make_restore_id("first-life"), "time": "2026-01-05T08:00:00Z", "source": KEY, "snapshot": 100}
ARGO = {"argocd.argoproj.io/tracking-id": "db:data.triad.dev/EtcdRestore:default/january"}


async def runs(source, annotations, finished=JANUARY, original_exists=False):
    """Whether an EtcdRestore starts. Its own controller and the cluster's must agree."""
    there = Cluster()
    db = there.add(v1.KIND, "db", CLUSTER)
    recovery = json.dumps({"finished": [finished]})
    record = {"metadata": {"name": "db-members", "namespace": "default"}, "data": {"recovery": recovery}}
    there.world.store(CONFIG_MAP).put(msgspec.json.decode(json.dumps(record), type=RawObject))
    if original_exists:
        there.add(v1_restore.KIND, "original", {"clusterName": "db"}, {"phase": "Succeeded"}, uid="first-life")
    key = there.add(v1_restore.KIND, "january", {"clusterName": "db", "source": source})
    there.world.resource(key).metadata.annotations.update(annotations)
    plan = await there.plan(key)
    resource = there.world.resource(db)
    started = kinds(plan) == ["Job"]
    assert bool(pending_requests(db, resource, there.world, resource.spec.snapshots, {})) == started
    assert started or one_shot.RUN_ANNOTATION in plan.status["message"]
    return started


@pytest.mark.parametrize("source", [{"key": KEY}, {}, {"beforeRevision": 100}, {"before": "2026-01-06T00:00:00Z"}])
async def test_restore_that_0_1_0_finished_is_blocked_when_a_tool_creates_it_again(source):
    assert not await runs(source, ARGO)
    assert await runs(source, {})
    assert await runs(source, {**ARGO, one_shot.RUN_ANNOTATION: "2"})
    assert await runs(source, ARGO, original_exists=True)


@pytest.mark.parametrize(
    "source",
    [{"key": "default/db/other.db"}, {"beforeRevision": 99}, {"destination": {"bucket": "b-2", "prefix": "x"}}],
)
async def test_restore_of_another_snapshot_runs(source):
    assert await runs(source, ARGO)


async def test_restore_that_this_release_finished_does_not_block_other_names():
    assert await runs({"key": KEY}, ARGO, {**JANUARY, "askedBy": "EtcdRestore december"})


async def test_cluster_ignores_an_imported_restore_that_may_have_run():
    record = {"name": "january", "uid": "another", "identity": "x"}
    assert not await runs({"key": "default/db/other.db"}, {one_shot.ANNOTATION: json.dumps(record)})


@pytest.mark.parametrize(("policy", "final"), [({}, True), ({"backupIntervalInSecond": 60}, False)])
async def test_only_a_single_legacy_backup_is_one_shot(policy, final):
    there = Cluster()
    spec = {"etcdEndpoints": ["http://db:2379"], "storageType": "S3", "s3": {"path": "b/k"}, "backupPolicy": policy}
    key = there.add(coreos_v1beta2_backup.KIND, "nightly", spec)
    there.ran(made(await there.plan(key), "Job" if final else "CronJob"), success(5))
    status = await there.report(key)
    assert (status["succeeded"], one_shot.is_final(coreos_v1beta2_backup.KIND, status)) == (True, final)


def test_restore_from_does_not_overwrite_pvcs_that_arrive_after_the_resource():
    waiting = replace(new(**FROM), record=next_record(new(**FROM)))
    assert reasons(waiting) == ["Verifying"]
    imported = replace(waiting, claims=cluster("abc").claims)
    assert reasons(imported) == ["Creating"]
    assert not next_record(imported).recovery.awaits


def test_new_resource_uid_does_not_change_the_stateful_set():
    before = applied(new(), "StatefulSet")
    live = observe_stateful_set(msgspec.json.decode(json.dumps(before), type=StatefulSet))
    recreated = replace(cluster("abc"), stateful_set=live, meta=replace(META, uid="second-life"))
    assert applied(recreated, "StatefulSet")["spec"] == before["spec"]


def test_only_a_new_stateful_set_gets_prune_protection_in_its_pvc_template():
    def annotations(observed):
        return applied(observed, "StatefulSet")["spec"]["volumeClaimTemplates"][0]["metadata"].get("annotations")

    assert (annotations(new()), annotations(cluster("abc"))) == (PRUNE_PROTECTION, None)


@pytest.mark.parametrize(
    ("storage", "kept"), [({}, True), ({"whenDeleted": "Delete"}, False), ({"ephemeral": True}, False)]
)
def test_credentials_live_as_long_as_the_volumes(storage, kept):
    metadata = {"name": "db", "namespace": "default", "uid": META.uid}
    resource = decode(v1.KIND, {"metadata": metadata, "spec": {"version": "3.6.16", "storage": storage}})
    key = Key(v1.KIND.key, "default", "db")
    names = ("db-ca", "db-root", "db-client-tls")
    secrets = (generated_secret(key, resource, "Opaque", name, None, {})["metadata"] for name in names)
    unowned = [meta["name"] for meta in secrets if "ownerReferences" not in meta]
    assert unowned == ["db-ca", "db-root"] * kept

    owner = OwnerReference("data.triad.dev/v1", "EtcdCluster", "db", META.uid, controller=True)
    secrets = (
        ObjectMeta(name="db-ca", owner_references=(owner,)),
        ObjectMeta(name="db-root"),
        ObjectMeta(name="db-other"),
    )
    observed = cluster("abc", ephemeral=True) if "ephemeral" in storage else cluster("abc", storage=storage)
    expected = SetSecretOwner("db-ca", "", owned=False) if kept else SetSecretOwner("db-root", "", owned=True)
    assert confirmations(analyze(replace(observed, secrets=secrets))) == [expected]


def ran_before(observed):
    return replace(observed, meta=replace(META, annotations={inventory.INVENTORY_ANNOTATION: "{}"}))


def test_cluster_that_ran_before_starts_empty_only_after_a_live_read():
    assert confirmations(analyze(new())) == []
    assert analyze(ran_before(new())).steps[0].action == ConfirmNoEarlierCluster()
    assert not unmet_precondition(ConfirmNoEarlierCluster(), new())
    assert unmet_precondition(ConfirmNoEarlierCluster(), replace(new(), claims=cluster("a").claims))


def test_pending_pvcs_of_a_cluster_that_ran_before_are_not_deleted():
    observed = replace(new(), claims=(replace(cluster("a").claims[0], waits=True),))
    assert [action.kind for action in confirmations(analyze(observed))[1:]] == ["PersistentVolumeClaim"]
    assert confirmations(analyze(ran_before(observed))) == []
