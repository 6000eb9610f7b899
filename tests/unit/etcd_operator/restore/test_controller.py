"""The EtcdRestore controller and the status that it reports."""

from __future__ import annotations

import json
from typing import Any

import msgspec
import pytest

from common.control.key import Key
from common.control.plan import Apply, Delete, Plan
from common.features.backups.api import Destination
from common.features.backups.one_time.restore import CreateCluster
from common.kube.compare import APPLIED_HASH, with_applied_hash
from common.kube.objects import ObjectMeta, Pod, RawObject
from common.kube.resource import CONFIG_MAP, POD
from common.resources.decode import decode
from common.resources.kind import Kind
from common.workload.names import standard_labels
from etcd_operator.api import coreos_v1beta2, coreos_v1beta2_restore, v1, v1_restore
from etcd_operator.restore.controller import EtcdRestoreObservation, analyze, shape_status
from etcd_operator.restore.objects import JobContext
from etcd_operator.restore.observation import ObservedRestoreJob, RestoreRequest, RestoreSource
from etcd_operator.restore.observe import pending_requests
from etcd_operator.restore.recovery import ActiveRestore, FinishedRecovery, RecoveryState
from etcd_operator.restore.result import Replay, RestoreResult, SelectedSnapshot
from tests.support.etcd.resources import CLUSTER, Cluster

KEY = Key(v1_restore.KIND.key, "ns", "back")
HERE = Destination(bucket="backups", secret_name="s3")
CHOSEN = SelectedSnapshot(bucket="backups", key="k", size=10, sha256="ab", revision=41)
PLACE = JobContext("EtcdCluster.data.triad.dev", "ns", "db", "ours", {"kind": "EtcdRestore"}, {})
REQUEST = RestoreRequest(
    id="r1", asked_by="EtcdRestore back", resource_name="back", source=RestoreSource(destination=HERE, prefix="ns/db")
)
DONE = FinishedRecovery(id="r1", time="2026-11-25T03:00:00Z", source="k", before=57, after=1041, snapshot=41)


def observation(**fields: Any) -> EtcdRestoreObservation:
    known: dict[str, Any] = {
        "key": KEY, "meta": ObjectMeta(name="back", namespace="ns", uid="u"), "status": {}, "now": 1_000.0,
        "cluster": "db",
        "request": REQUEST, "context": PLACE, "version": "3.6.16",
    }  # fmt: skip
    if "run" in fields:
        fields["runs"] = (fields.pop("run"),)
    return EtcdRestoreObservation(**(known | fields))


def chosen(**fields: Any) -> ObservedRestoreJob:
    known: dict[str, Any] = {"ended": True, "succeeded": True, "outcome": RestoreResult(chosen=CHOSEN)}
    return ObservedRestoreJob(name="j", id="r1", part="choose", **(known | fields))


def phase(observed: EtcdRestoreObservation) -> str:
    return str(analyze(observed).status["phase"])


def test_restore_owns_its_selection_job() -> None:
    (step,) = analyze(observation()).steps
    assert isinstance(step.action, Apply)
    job = step.action.object
    labels = job["metadata"]["labels"]
    assert (labels["app.kubernetes.io/instance"], labels["triad.dev/restore"]) == ("db", "back")
    assert job["metadata"]["ownerReferences"] == [{"kind": "EtcdRestore"}]
    assert "app" not in labels  # no Service may select it
    assert (
        analyze(observation(run=ObservedRestoreJob(name="j", id="r1", part="choose"))).steps == ()
    )  # Jobs are immutable


def test_job_that_cannot_start_is_recreated_after_a_fix() -> None:
    """A Job keeps the image, tolerations and pull secrets that it was created with."""
    (step,) = analyze(observation()).steps
    assert isinstance(step.action, Apply)
    applied = with_applied_hash(step.action.object)["metadata"]["annotations"][APPLIED_HASH]
    stuck = ObservedRestoreJob(
        name="j", uid="7", id="r1", part="choose", applied=applied, stall_reason="ErrImagePull: no such image"
    )
    assert analyze(observation(run=stuck)).steps == ()
    corrected = JobContext(PLACE.kind, "ns", "db", "ours:2", PLACE.owner, {})
    (step,) = analyze(observation(run=stuck, context=corrected)).steps
    assert step.action == Delete("batch/v1", "Job", "ns", "j", "7", propagation="Foreground")
    going = msgspec.structs.replace(stuck, terminating=True)
    assert analyze(observation(run=going, context=corrected)).steps == ()
    starts = msgspec.structs.replace(stuck, stall_reason="")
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
def test_phase_follows_from_the_observation(fields: dict[str, Any], expected: str) -> None:
    assert phase(observation(**fields)) == expected


@pytest.mark.parametrize("stage", ["Stopping", "Restoring"])
def test_status_shows_the_progress_of_the_cluster(stage: Any) -> None:
    one = ActiveRestore(id="r1", stage=stage, chosen=CHOSEN, destination=HERE, members=("db-0",))
    status = analyze(observation(recovery_state=RecoveryState(restoring=one))).status
    assert (status["phase"], status["key"], status["revision"]) == (stage, "k", 41)


def test_final_status_never_changes() -> None:
    status = {"phase": "Failed", "message": "ChecksumMismatch: it is cut"}
    plan = analyze(observation(status=status, run=chosen()))
    assert (plan.status, plan.steps) == (status, ())
    (condition,) = plan.conditions
    assert (condition.status, condition.reason, condition.message) == ("False", "ChecksumMismatch", "it is cut")


@pytest.mark.parametrize(
    ("status", "phase"),
    [({"succeeded": True}, "Succeeded"), ({"succeeded": False, "reason": "no such key"}, "Failed")],
)
async def test_restore_finished_by_the_legacy_operator_is_not_repeated(status: dict[str, Any], phase: str) -> None:
    """Repeating it would overwrite current data with the old backup."""
    there = Cluster()
    there.secret("aws")
    db = there.add(coreos_v1beta2.KIND, "db", {"size": 3, "version": "3.5.35"})
    source = {"backupStorageType": "S3", "s3": {"path": "snaps/etcd.backup", "awsSecret": "aws"}}
    back = there.add(coreos_v1beta2_restore.KIND, "db", {"etcdCluster": {"name": "db"}, **source}, status=status)
    plan = await there.plan(back)
    cluster = there.world.resource(db)
    assert (plan.steps, plan.status["phase"]) == ((), phase)
    assert cluster is not None
    assert pending_requests(db, cluster, there.world, (), {}) == []


def test_missing_cluster_is_created_without_an_owner() -> None:
    template = {"version": "3.6.16", "restoreFrom": {}}
    (step,) = analyze(observation(context=None, template=template)).steps
    assert isinstance(step.action, CreateCluster)
    made = json.loads(step.action.manifest)
    assert "ownerReferences" not in made["metadata"]
    assert made["metadata"]["annotations"] == {"triad.dev/restore-uid": "u"}
    assert made["spec"] == template


def test_created_cluster_selects_its_own_snapshot() -> None:
    plan = analyze(observation(created_by_restore=True))
    assert plan.steps == ()
    assert plan.status["phase"] == "Verifying"


def test_restore_fails_if_the_created_cluster_reuses_old_pvcs() -> None:
    """The PVCs keep their data, because spec.restoreFrom applies only to a new cluster."""
    status = analyze(observation(created_by_restore=True, started=True)).status
    assert status["phase"] == "Failed"
    assert "create another EtcdRestore" in status["message"]
    for progress in (
        RecoveryState(awaits=True),
        RecoveryState(finished=(msgspec.structs.replace(DONE, id="another"),)),
    ):
        assert phase(observation(created_by_restore=True, started=True, recovery_state=progress)) == "Verifying"


def test_final_status_reports_lost_revisions() -> None:
    status = analyze(observation(recovery_state=RecoveryState(finished=(DONE,)))).status
    assert (status["revisionBefore"], status["revision"], status["revisionAfter"]) == (57, 41, 1041)
    assert "16 revisions are lost" in status["message"]
    assert shape_status(status)["succeeded"] is True
    assert shape_status({"phase": "Failed", "message": "why"})["reason"] == "why"


def test_missing_source_is_pending_and_unsupported_source_fails() -> None:
    nowhere = RestoreRequest(id="r1", asked_by="EtcdRestore back", source_error="GCS is not served")
    assert phase(observation(request=nowhere)) == "Pending"
    assert phase(observation(request=nowhere, key=KEY._replace(kind=coreos_v1beta2_restore.KIND.key))) == "Failed"


@pytest.mark.parametrize(
    ("kind", "spec"),
    [(v1.KIND, {"size": "many"}), (coreos_v1beta2.KIND, {"size": 3, "pod": {"labels": {"app": "mine"}}})],
)
async def test_restore_waits_while_its_cluster_is_invalid(kind: Kind, spec: dict[str, Any]) -> None:
    there = Cluster()
    there.world.custom[kind.key].put(decode(kind, {"metadata": {"name": "db", "namespace": "default"}, "spec": spec}))
    plan = await there.plan(there.add(v1_restore.KIND, "back", {"clusterName": "db", "source": {}}))
    assert "Cluster db is invalid" in plan.status["message"]
    assert plan.requeue_after, "nobody tells it of the cluster's next edit"


async def hindered(spec: dict[str, Any], status: dict[str, Any] | None = None, *pods: dict[str, Any]) -> Plan:
    there = Cluster()
    there.add(v1.KIND, "db", {**CLUSTER, **spec}, status)
    for pod in pods:
        there.world.store(POD).put(msgspec.convert(pod, Pod))
    return await there.plan(there.add(v1_restore.KIND, "back", {"clusterName": "db", "source": {}}))


async def test_taken_name_does_not_block_the_restore_of_a_running_cluster() -> None:
    taken = {"conditions": [{"type": "Accepted", "status": "False", "reason": "NameTaken"}]}
    assert not (await hindered({}, taken)).steps
    assert (await hindered({}, {**taken, "lastAcceptedSpec": "recorded"})).steps


async def test_blocker_is_reported_before_the_snapshot_is_read() -> None:
    """Otherwise the snapshot would be read again each time its Job expires."""
    refused = {"conditions": [{"type": "Accepted", "status": "False", "message": "spec.storage.size: less"}]}
    hanging = {
        "metadata": {
            "name": "db-1", "namespace": "default", "deletionTimestamp": "2026-11-25T09:00:00Z",
            "labels": standard_labels("etcd-operator", "etcd", v1.KIND.key, "db"),
        },
        "spec": {"nodeName": "rack-7"},
    }  # fmt: skip
    assert (await hindered({})).steps
    for plan, expected in (
        (await hindered({"paused": True}), "unset its spec.paused"),
        (await hindered({}, refused), "db must be fixed first: spec.storage.size: less"),
        (
            await hindered({}, None, hanging),
            "db-1 cannot: it is stuck in Terminating on node rack-7. Bring the node back",
        ),
    ):
        assert (plan.steps, plan.status["phase"]) == ((), "Pending")
        assert expected in plan.status["message"]
        assert plan.requeue_after


def test_name_must_fit_a_label() -> None:
    long = msgspec.structs.replace(observation(), key=KEY._replace(name="a" * 64))
    assert analyze(long).status["message"].startswith("NameTooLong")


def test_status_has_the_replayed_revision_and_not_that_of_the_base() -> None:
    replay = Replay(prefix="ns/db", timeline="1-ab", revision=50, time="2026-11-25T02:00:00.250Z")
    verified = observation(run=chosen(outcome=RestoreResult(chosen=msgspec.structs.replace(CHOSEN, replay=replay))))
    done = msgspec.structs.replace(DONE, snapshot=50, timeline=replay.timeline, revision_time=replay.time)
    for observed in (verified, observation(recovery_state=RecoveryState(finished=(done,)))):
        status = analyze(observed).status
        assert (status["revision"], status["timeline"], status["revisionTime"]) == (50, "1-ab", replay.time)


async def test_restore_waits_for_the_end_of_a_live_import() -> None:
    there = Cluster()
    there.add(v1.KIND, "db", CLUSTER)
    members = {"metadata": {"name": "db-members", "namespace": "default"}, "data": {"import": '{"stage":"Joining"}'}}
    there.world.store(CONFIG_MAP).put(msgspec.json.decode(msgspec.json.encode(members), type=RawObject))
    plan = await there.plan(there.add(v1_restore.KIND, "back", {"clusterName": "db", "source": {}}))
    assert (plan.steps, plan.status["phase"]) == ((), "Pending")
    assert "is importing" in plan.status["message"]


@pytest.mark.parametrize("text", ["failed to read backup file: no such key", "no such key"])
def test_free_text_of_the_legacy_operator_is_a_message_and_not_a_reason(text: str) -> None:
    (condition,) = analyze(observation(status={"succeeded": False, "reason": text})).conditions
    assert (condition.status, condition.reason, condition.message) == ("False", "Failed", text)
