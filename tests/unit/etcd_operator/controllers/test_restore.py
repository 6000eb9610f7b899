"""What an EtcdRestore says, from the moment it is made."""

from __future__ import annotations

import json
from typing import Any

import msgspec
import pytest

from common.control.key import Key
from common.control.plan import Apply, Delete, Plan
from common.kube.compare import APPLIED_HASH, with_applied_hash
from common.kube.objects import ObjectMeta, Pod
from common.kube.resource import POD
from common.resources.decode import decode
from common.resources.kind import Kind
from common.snapshot.api import Destination
from common.snapshot.restore import CreateCluster
from common.workload.names import labels
from etcd_operator.api import coreos_v1beta2, coreos_v1beta2_restore, v1, v1_restore
from etcd_operator.controllers.restore import EtcdRestoreObservation, analyze, shape_status
from etcd_operator.objects.restore import JobContext
from etcd_operator.observation.recovery import ActiveRestore, FinishedRecovery, RecoveryState
from etcd_operator.observation.restore import ObservedRestoreJob, RestoreRequest, RestoreSource
from etcd_operator.observation.restore_result import RestoreResult, SelectedSnapshot
from etcd_operator.observe.restore import pending_requests
from tests.support.etcd.resources import CLUSTER, Cluster

KEY = Key(v1_restore.KIND.key, "ns", "back")
HERE = Destination(bucket="backups", secret_name="s3")
CHOSEN = SelectedSnapshot(bucket="backups", key="k", size=10, sha256="ab", revision=41)
PLACE = JobContext("EtcdCluster.data.triad.dev", "ns", "db", "ours", {"kind": "EtcdRestore"}, {})
WISH = RestoreRequest(
    id="r1", asked_by="EtcdRestore back", resource_name="back", source=RestoreSource(destination=HERE, prefix="ns/db")
)
DONE = FinishedRecovery(id="r1", time="2026-11-25T03:00:00Z", source="k", before=57, after=1041, snapshot=41)


def observation(**fields: Any) -> EtcdRestoreObservation:
    known: dict[str, Any] = {
        "key": KEY, "meta": ObjectMeta(name="back", namespace="ns", uid="u"), "status": {}, "now": 1_000.0,
        "cluster": "db",
        "request": WISH, "context": PLACE, "version": "3.6.16",
    }  # fmt: skip
    return EtcdRestoreObservation(**(known | fields))


def chosen(**fields: Any) -> ObservedRestoreJob:
    known: dict[str, Any] = {"ended": True, "succeeded": True, "outcome": RestoreResult(chosen=CHOSEN)}
    return ObservedRestoreJob(name="j", id="r1", part="choose", **(known | fields))


def phase(observed: EtcdRestoreObservation) -> str:
    return str(analyze(observed).status["phase"])


def test_its_job_chooses_for_the_cluster_and_is_its_own() -> None:
    (step,) = analyze(observation()).steps
    assert isinstance(step.action, Apply)
    job = step.action.object
    labels = job["metadata"]["labels"]
    assert (labels["app.kubernetes.io/instance"], labels["triad.dev/restore"]) == ("db", "back")
    assert job["metadata"]["ownerReferences"] == [{"kind": "EtcdRestore"}]
    assert "app" not in labels  # no Service may lead to it
    assert (
        analyze(observation(run=ObservedRestoreJob(name="j", id="r1", part="choose"))).steps == ()
    )  # a Job cannot be changed


def test_a_job_that_does_not_start_is_made_anew_when_its_cause_was_corrected() -> None:
    """It has the image, the tolerations and the pull secrets of the moment at which it was made."""
    (step,) = analyze(observation()).steps
    assert isinstance(step.action, Apply)
    applied = with_applied_hash(step.action.object)["metadata"]["annotations"][APPLIED_HASH]
    stuck = ObservedRestoreJob(
        name="j", uid="7", id="r1", part="choose", applied=applied, complaint="ErrImagePull: no such image"
    )
    assert analyze(observation(run=stuck)).steps == ()
    corrected = JobContext(PLACE.kind, "ns", "db", "ours:2", PLACE.owner, {})
    (step,) = analyze(observation(run=stuck, context=corrected)).steps
    assert step.action == Delete("batch/v1", "Job", "ns", "j", "7", propagation="Foreground")
    going = msgspec.structs.replace(stuck, terminating=True)
    assert analyze(observation(run=going, context=corrected)).steps == ()
    starts = msgspec.structs.replace(stuck, complaint="")
    assert analyze(observation(run=starts, context=corrected)).steps == ()


@pytest.mark.parametrize(
    ("fields", "expected"),
    [
        ({}, "Verifying"),
        ({"run": chosen()}, "Verifying"),
        ({"run": chosen(succeeded=False, outcome=RestoreResult(reason="ChecksumMismatch"))}, "Failed"),
        ({"run": chosen(), "volumes": (100 << 20,)}, "Failed"),
        ({"waits_for": "other"}, "Pending"),
        ({"missing_secret": "s3"}, "Pending"),
        ({"context": None}, "Pending"),
        ({"name_mismatch": True}, "Failed"),
        ({"recovery_state": RecoveryState(finished=(DONE,))}, "Succeeded"),
    ],
)
def test_its_phase_follows_from_what_is_there(fields: dict[str, Any], expected: str) -> None:
    assert phase(observation(**fields)) == expected


@pytest.mark.parametrize("stage", ["Stopping", "Restoring"])
def test_it_shows_how_far_the_cluster_is(stage: Any) -> None:
    one = ActiveRestore(id="r1", stage=stage, chosen=CHOSEN, destination=HERE, members=("db-0",))
    status = analyze(observation(recovery_state=RecoveryState(restoring=one))).status
    assert (status["phase"], status["key"], status["revision"]) == (stage, "k", 41)


def test_what_is_over_stays_so() -> None:
    status = {"phase": "Failed", "message": "ChecksumMismatch: it is cut"}
    plan = analyze(observation(status=status, run=chosen()))
    assert (plan.status, plan.steps) == (status, ())
    (condition,) = plan.conditions
    assert (condition.status, condition.reason, condition.message) == ("False", "ChecksumMismatch", "it is cut")


@pytest.mark.parametrize(
    ("status", "phase"),
    [({"succeeded": True}, "Succeeded"), ({"succeeded": False, "reason": "no such key"}, "Failed")],
)
async def test_what_coreos_carried_out_years_ago_is_not_done_again(status: dict[str, Any], phase: str) -> None:
    """Members stopped, and the old backup took the place of today's data."""
    there = Cluster()
    there.secret("aws")
    db = there.add(coreos_v1beta2.KIND, "db", {"size": 3, "version": "3.5.35"})
    source = {"backupStorageType": "S3", "s3": {"path": "snaps/etcd.backup", "awsSecret": "aws"}}
    back = there.add(coreos_v1beta2_restore.KIND, "db", {"etcdCluster": {"name": "db"}, **source}, status=status)
    plan, cluster = await there.plan(back), there.world.resource(db)
    assert (plan.steps, plan.status["phase"]) == ((), phase)
    assert cluster is not None
    assert pending_requests(db, cluster, there.world, (), {}) == []


def test_a_cluster_that_is_not_there_is_made_and_is_nobodys() -> None:
    template = {"version": "3.6.16", "restoreFrom": {}}
    (step,) = analyze(observation(context=None, template=template)).steps
    assert isinstance(step.action, CreateCluster)
    made = json.loads(step.action.manifest)
    assert "ownerReferences" not in made["metadata"]
    assert made["metadata"]["annotations"] == {"triad.dev/restore-uid": "u"}
    assert made["spec"] == template


def test_a_cluster_that_it_made_chooses_by_itself() -> None:
    plan = analyze(observation(created_by_restore=True))
    assert plan.steps == ()
    assert plan.status["phase"] == "Verifying"


def test_a_cluster_that_it_made_and_that_found_old_volumes_was_not_restored() -> None:
    """Those go on with what they hold: spec.restoreFrom counts for a new cluster only."""
    status = analyze(observation(created_by_restore=True, started=True)).status
    assert status["phase"] == "Failed"
    assert "make another EtcdRestore" in status["message"]
    for progress in (
        RecoveryState(awaits=True),
        RecoveryState(finished=(msgspec.structs.replace(DONE, id="another"),)),
    ):
        assert phase(observation(created_by_restore=True, started=True, recovery_state=progress)) == "Verifying"


def test_the_end_says_what_was_lost() -> None:
    status = analyze(observation(recovery_state=RecoveryState(finished=(DONE,)))).status
    assert (status["revisionBefore"], status["revision"], status["revisionAfter"]) == (57, 41, 1041)
    assert "16 revisions are lost" in status["message"]
    assert shape_status(status)["succeeded"] is True
    assert shape_status({"phase": "Failed", "message": "why"})["reason"] == "why"


def test_what_is_missing_is_waited_for_and_what_is_not_served_never_comes() -> None:
    nowhere = RestoreRequest(id="r1", asked_by="EtcdRestore back", complaint="GCS is not served")
    assert phase(observation(request=nowhere)) == "Pending"
    assert phase(observation(request=nowhere, key=KEY._replace(kind=coreos_v1beta2_restore.KIND.key))) == "Failed"


@pytest.mark.parametrize(
    ("kind", "spec"),
    [(v1.KIND, {"size": "many"}), (coreos_v1beta2.KIND, {"size": 3, "pod": {"labels": {"app": "mine"}}})],
)
async def test_it_waits_until_its_cluster_can_be_read_again(kind: Kind, spec: dict[str, Any]) -> None:
    there = Cluster()
    there.world.custom[kind.key].put(decode(kind, {"metadata": {"name": "db", "namespace": "default"}, "spec": spec}))
    plan = await there.plan(there.add(v1_restore.KIND, "back", {"clusterName": "db", "source": {}}))
    assert "db cannot be read" in plan.status["message"]
    assert plan.requeue_after, "nobody tells it of the cluster's next edit"


async def hindered(spec: dict[str, Any], status: dict[str, Any] | None = None, *pods: dict[str, Any]) -> Plan:
    there = Cluster()
    there.add(v1.KIND, "db", {**CLUSTER, **spec}, status)
    for pod in pods:
        there.world.store(POD).put(msgspec.convert(pod, Pod))
    return await there.plan(there.add(v1_restore.KIND, "back", {"clusterName": "db", "source": {}}))


async def test_why_its_cluster_would_not_take_it_up_is_told_before_the_snapshot_is_read() -> None:
    """It was read through every quarter of an hour, for as long as somebody believed that the cluster was at it."""
    refused = {"conditions": [{"type": "Accepted", "status": "False", "message": "spec.storage.size: less"}]}
    hanging = {
        "metadata": {
            "name": "db-1", "namespace": "default", "deletionTimestamp": "2026-11-25T09:00:00Z",
            "labels": labels("etcd-operator", "etcd", v1.KIND.key, "db"),
        },
        "spec": {"nodeName": "rack-7"},
    }  # fmt: skip
    assert (await hindered({})).steps
    for plan, said in (
        (await hindered({"paused": True}), "take spec.paused out"),
        (await hindered({}, refused), "db must be fixed first: spec.storage.size: less"),
        (await hindered({}, None, hanging), "db-1 cannot: it should have ended by now; if its node rack-7 is off"),
    ):
        assert (plan.steps, plan.status["phase"]) == ((), "Pending")
        assert said in plan.status["message"]
        assert plan.requeue_after


def test_its_name_is_a_label() -> None:
    long = msgspec.structs.replace(observation(), key=KEY._replace(name="a" * 64))
    assert analyze(long).status["message"].startswith("NameTooLong")
