"""An in-place restore waits for its safety snapshot, but not for a dead node."""

import msgspec
import pytest
from msgspec.structs import replace

from common.control.plan import Delete
from common.features.backups.schedules.observation import ObservedRun, ObservedSnapshots
from common.features.backups.schedules.observe import JOB_NAME
from common.kube.objects import Job, ObjectMeta, Pod, StatefulSet, StatefulSetStatus
from common.kube.resource import JOB, POD
from etcd_operator.analyze import analyze
from etcd_operator.api import coreos_v1beta2_restore, v1, v1_restore
from etcd_operator.cluster.calls import ConfirmLoss, ConfirmRestore, ConfirmStopped
from etcd_operator.cluster.preconditions import unmet_restore_precondition
from etcd_operator.cluster.record import desired_replicas
from etcd_operator.membership.observation import DataFault
from etcd_operator.restore import controller
from etcd_operator.restore.observe import _is_scaled_to_zero, request_for
from etcd_operator.restore.progress import can_restore_without
from etcd_operator.restore.recovery import FinishedRecovery, RecoveryState
from etcd_operator.restore.result import RestoreResult
from tests.support.etcd.observations import applied, cluster, next_actions, reasons
from tests.support.etcd.resources import CLUSTER, Cluster, made
from tests.unit.etcd_operator.quorum_loss.test_rules import rebuilding
from tests.unit.etcd_operator.restore.test_controller import observation
from tests.unit.etcd_operator.restore.test_stages import (
    CHOSEN,
    SAFETY,
    TAKEN,
    asked,
    chosen,
    confirmations,
    over,
    past_staging,
    under_way,
    written_by,
)

NOW = 2000.0
SCHEDULES = [{"name": "h", "schedule": "@hourly", "destination": {"bucket": "own", "secretName": "keys"}}]
ON_VOLUME = [{"name": "h", "schedule": "@hourly", "destination": {"volume": {"claimName": "backups"}}}]


def verified(observed, *runs, **snapshots):
    observed = past_staging(asked(observed, chosen()))
    return replace(observed, now=NOW, snapshots=ObservedSnapshots(runs=runs, **snapshots))


def job(**fields):
    return ObservedRun(name=SAFETY.name, **fields)


@pytest.mark.parametrize(("fields", "bucket"), [({"snapshots": SCHEDULES}, "own"), ({}, "backups")])
def test_safety_snapshot_is_outside_retention_and_never_the_newest(fields, bucket):
    observed = verified(cluster("abc", **fields))
    assert (reasons(observed), desired_replicas(observed), confirmations(analyze(observed))) == (
        ["SafetySnapshot"],
        3,
        [],
    )
    arguments = applied(observed, "Job")["spec"]["template"]["spec"]["containers"][0]["args"]
    assert {f"--bucket={bucket}", "--prefix=default/db/before-restore-r1"} <= set(arguments)
    assert not [a for a in arguments if a.startswith(("--schedule", "--keep", "--max-age"))]


@pytest.mark.parametrize(
    ("hold_failed", "fields", "suspended"),
    [
        (True, {}, True),
        (False, {}, False),
        (True, {"retention": {}}, False),
        (True, {"destination": {"bucket": "other"}}, False),
        (True, {"destination": {"bucket": "backups", "prefix": "other"}}, False),
    ],
)
def test_a_stuck_restore_without_a_hold_suspends_the_schedule_that_could_delete_its_snapshot(
    hold_failed, fields, suspended
):
    schedule = SCHEDULES[0] | {"destination": {"bucket": "backups"}, "retention": {"count": 1}} | fields
    observed = verified(cluster("abc", snapshots=[schedule]), job(ended=NOW - 1, reason="StorageFull"))
    selection = replace(chosen(), outcome=RestoreResult(chosen=replace(CHOSEN, hold_failed=hold_failed)))
    observed = replace(observed, restores=replace(observed.restores, runs=(selection,)))
    assert applied(observed, "CronJob")["spec"]["suspend"] == suspended
    reported = next(one for one in analyze(observed).conditions if one.type == "SnapshotsSucceed")
    assert (reported.reason == "ScheduleSuspended") == suspended


def test_members_serve_while_the_safety_snapshot_is_taken():
    observed = verified(cluster("abc"), job(started=NOW - 600))
    assert (reasons(observed), written_by(analyze(observed)).restoring) == (["SafetySnapshot"], None)


def test_election_does_not_skip_the_safety_snapshot():
    assert reasons(verified(cluster("abc", known=False))) == ["SafetySnapshot"]


def test_outdated_safety_snapshot_is_taken_again():
    assert applied(verified(cluster("abc"), SAFETY), "Job")["metadata"]["name"] == "db-safety-2-r1"


def final_status(observed):
    started = written_by(analyze(observed)).restoring
    done = written_by(analyze(under_way(cluster("abc"), "Restoring", served_since=1.0, safety=started.safety)))
    return controller.analyze(observation(recovery_state=RecoveryState(finished=done.finished))).status


def test_status_says_how_to_undo_the_restore():
    status = final_status(verified(cluster("abc"), replace(SAFETY, ended=NOW - 1)))
    assert status["safetySnapshotKey"] == TAKEN.key
    assert f"To undo it, create an EtcdRestore with source.key {TAKEN.key}" in status["message"]


SKIP = "triad.dev/skip-safety-snapshot"
STARTING = cluster("abc", down="abc", known=False)
BLOCKED = {
    "no quorum": verified(STARTING),
    "the members have no quorum": verified(replace(STARTING, pods=())),
    "Secret keys does not exist": verified(cluster("abc", snapshots=SCHEDULES), missing_secrets=("keys",)),
    "PVC backups does not exist": verified(cluster("abc", snapshots=ON_VOLUME), volumes={"backups": "missing"}),
    "failed: AccessDenied": verified(cluster("abc", snapshots=SCHEDULES), job(ended=NOW - 1, reason="AccessDenied")),
    "failed: EndpointUnreachable": verified(cluster("abc"), job(ended=NOW - 1, reason="EndpointUnreachable")),
    "cannot start: Unschedulable": verified(cluster("abc"), job(started=NOW - 120, complaint="Unschedulable")),
    "did not finish in 1800 s": verified(cluster("abc"), job(started=NOW - 1800)),
    "was lost": verified(cluster("abc"), job(ended=NOW - 120, succeeded=True)),
}


@pytest.mark.parametrize("why", BLOCKED)
def test_restore_waits_for_its_safety_snapshot_until_the_user_skips_it(why):
    observed = BLOCKED[why]
    plan = analyze(observed)
    assert written_by(plan).restoring is None
    degraded = next(condition for condition in plan.conditions if condition.type == "Degraded")
    assert (degraded.status, degraded.reason) == ("True", "SafetySnapshotBlocked")
    assert why in degraded.message
    assert plan.requeue_after <= 5  # no watch reports the annotation
    assert f"annotate EtcdRestore back with {SKIP}=true" in degraded.message

    request = replace(observed.restores.requests[0], skip_safety_snapshot=True)
    status = final_status(replace(observed, restores=replace(observed.restores, requests=(request,))))
    assert SKIP in status["message"].partition("No safety snapshot was taken")[2]
    assert "safetySnapshotKey" not in status


@pytest.mark.parametrize("value", ["true", "false"])
@pytest.mark.parametrize(
    ("kind", "spec"),
    [(v1_restore.KIND, {"clusterName": "db"}), (coreos_v1beta2_restore.KIND, {"etcdCluster": {"name": "db"}})],
)
def test_annotation_skips_the_safety_snapshot_in_both_api_groups(kind, spec, value):
    there = Cluster()
    resource = there.world.resource(there.add(kind, "db", spec))
    resource = replace(resource, metadata=replace(resource.metadata, annotations={SKIP: value}))
    assert request_for(resource, (), {}).skip_safety_snapshot == (value == "true")


@pytest.mark.parametrize(("seconds", "retried"), [(1, False), (120, True)])
def test_failed_safety_snapshot_is_retried(seconds, retried):
    observed = verified(cluster("abc"), job(ended=NOW - seconds, reason="NoQuorum"))
    assert next_actions(observed) == ([f"Delete Job {SAFETY.name}"] if retried else [])


def test_lost_member_is_replaced_while_the_safety_snapshot_is_blocked():
    damaged = cluster("abc", lost="b", snapshots=SCHEDULES)
    assert next_actions(verified(damaged, missing_secrets=("keys",))) == next_actions(damaged) != []


@pytest.mark.parametrize("lost", ["bc", "abc"])
def test_lost_quorum_needs_no_safety_snapshot_once_a_live_read_confirms_it(lost):
    observed = verified(cluster("abc", lost=lost, down="abc", known=False))
    check = confirmations(analyze(observed))[0]
    assert isinstance(check, ConfirmLoss)
    assert unmet_restore_precondition(check, observed) == ""
    assert "is not lost" in unmet_restore_precondition(check, STARTING)
    assert "No safety snapshot was taken: too many members" in final_status(observed)["message"]


def crashing(members, faulty, fault=DataFault.BROKEN, **fields):
    observed = cluster(members, down=members, known=False, **fields)
    pods = (replace(pod, sign=fault) if m in faulty else pod for m, pod in zip(members, observed.pods, strict=True))
    return verified(replace(observed, pods=tuple(pods)))


@pytest.mark.parametrize(("members", "corrupt", "lost"), [("a", "a", ""), ("abc", "bc", ""), ("abc", "b", "c")])
def test_corrupt_majority_needs_no_safety_snapshot_once_a_live_read_confirms_it(members, corrupt, lost):
    observed = crashing(members, corrupt, lost=lost)
    assert written_by(analyze(observed)).restoring is not None
    check = confirmations(analyze(observed))[0]
    assert unmet_restore_precondition(check, observed) == ""
    assert "is not corrupt" in unmet_restore_precondition(check, crashing(members, "", lost=lost))
    assert "No safety snapshot was taken: too many members" in final_status(observed)["message"]


@pytest.mark.parametrize(
    ("faulty", "fault"), [("b", DataFault.BROKEN), ("abc", DataFault.FULL), ("abc", DataFault.UNUSABLE)]
)
def test_restore_waits_while_a_majority_may_have_intact_data(faulty, fault):
    assert written_by(analyze(crashing("abc", faulty, fault))).restoring is None


def test_cluster_without_a_schedule_is_restored_from_a_read_only_destination():
    observed = verified(cluster("abc"), job(ended=NOW - 1, reason="AccessDenied"))
    assert written_by(analyze(observed)).restoring is not None
    assert "No safety snapshot was taken: the cluster has no schedule" in final_status(observed)["message"]


async def waiting_restore():
    there = Cluster()
    there.add(v1.KIND, "db", CLUSTER)
    key = there.add(v1_restore.KIND, "back", {"clusterName": "db"})
    there.ran(made(await there.plan(key), "Job"), msgspec.json.encode(RestoreResult(chosen=CHOSEN)).decode())
    return there, key


async def test_restore_reports_why_it_waits():
    there, key = await waiting_restore()
    assert SKIP in (await there.report(key))["message"]
    conditions = msgspec.to_builtins(list(analyze(BLOCKED["failed: AccessDenied"]).conditions))
    there.add(v1.KIND, "db", CLUSTER, {"conditions": conditions})
    assert "AccessDenied" in (await there.report(key))["message"]


async def test_snapshot_is_verified_again_if_the_schedule_moves_while_the_restore_waits():
    there, key = await waiting_restore()
    there.add(v1.KIND, "db", {**CLUSTER, "snapshots": [{**SCHEDULES[0], "destination": {"bucket": "other"}}]})
    assert [type(action) for action in confirmations(await there.plan(key))] == [Delete]
    outdated = asked(cluster("abc"), replace(chosen(), source_digest="other"))
    assert written_by(analyze(outdated)).restoring is None


def only_stuck(observed, *names):
    pods = cluster("abc").pods
    return replace(observed, pods=tuple(replace(p, terminating=True, overdue=True) for p in pods if p.name in names))


def test_restore_begins_with_a_minority_on_a_dead_node():
    observed = asked(cluster("abc", down="b"), chosen())
    pods = tuple(replace(p, terminating=True, overdue=True) if p.name == "db-1" else p for p in observed.pods)
    assert confirmations(analyze(replace(observed, pods=pods))) == [ConfirmRestore("r1")]


@pytest.mark.parametrize(
    ("members", "stuck", "continues"),
    [("abc", ["db-1"], True), ("abc", ["db-1", "db-2"], False), ("a", ["db-0"], False)],
)
def test_restore_continues_only_if_the_stuck_members_cannot_acknowledge_writes(members, stuck, continues):
    observed = only_stuck(under_way(cluster(members, known=False, replicas=0), "Stopping", stopped=True), *stuck)
    assert confirmations(analyze(observed)) == [ConfirmStopped("r1")] * continues
    assert bool(unmet_restore_precondition(ConfirmStopped("r1"), observed)) != continues


def test_members_start_again_while_a_majority_cannot_stop_and_the_restore_follows_their_release():
    active = written_by(analyze(asked(cluster("abc"), chosen()))).restoring
    stopping = under_way(cluster("abc", known=False, replicas=0), "Stopping", stopped=True, safety=active.safety)
    plan = analyze(only_stuck(stopping, "db-1", "db-2"))
    assert written_by(plan).restoring is None
    assert "db-1, db-2 cannot stop" in plan.reasons[0].message
    postponed = replace(stopping, record=replace(stopping.record, recovery=written_by(plan)))
    waiting = only_stuck(postponed, "db-1", "db-2")
    assert (applied(waiting, "StatefulSet")["spec"]["replicas"], confirmations(analyze(waiting))) == (3, [])
    assert confirmations(analyze(postponed)) == [ConfirmRestore("r1")]


def test_restore_needs_a_quorum_of_the_new_size_on_live_nodes():
    record = cluster("abc").record
    assert can_restore_without(["db-0"], record, size=3)
    assert not can_restore_without(["db-0"], record, size=1)


def test_rebuild_waits_only_for_the_node_of_its_survivor():
    assert confirmations(analyze(only_stuck(rebuilding("Stopping"), "db-1"))) == [ConfirmStopped("q")]
    assert confirmations(analyze(only_stuck(rebuilding("Stopping"), "db-0"))) == []


def test_stateful_set_may_count_only_the_stuck_pods():
    spec = msgspec.Raw(b'{"replicas": 0}')
    status = StatefulSetStatus(replicas=1)
    scaled_down = StatefulSet(metadata=ObjectMeta(name="db"), spec=spec, status=status)
    assert (_is_scaled_to_zero(scaled_down, 0), _is_scaled_to_zero(scaled_down, 1)) == (False, True)


@pytest.mark.parametrize(("owner", "recreated"), [("", True), ("previous-job", False)])
async def test_job_that_verifies_the_snapshot_is_recreated_if_its_node_dies(owner, recreated):
    there = Cluster()
    there.add(v1.KIND, "db", CLUSTER)
    key = there.add(v1_restore.KIND, "back", {"clusterName": "db"})
    manifest = made(await there.plan(key), "Job")
    job = msgspec.json.encode({**manifest, "status": {"terminating": 1}})
    there.world.store(JOB).put(msgspec.json.decode(job, type=Job))
    name = manifest["metadata"]["name"]
    metadata = {
        "name": f"{name}-x",
        "namespace": "default",
        "labels": {**manifest["metadata"]["labels"], JOB_NAME: name},
        "ownerReferences": [{"apiVersion": "batch/v1", "kind": "Job", "name": name, "uid": owner}],
        "deletionTimestamp": "2026-11-25T09:00:00Z",
    }
    there.world.store(POD).put(msgspec.convert({"metadata": metadata, "spec": {"nodeName": "off"}}, Pod))
    assert confirmations(await there.plan(key)) == [Delete("batch/v1", "Job", "default", name, "")] * recreated


@pytest.mark.parametrize(
    ("mode", "asked_by", "by_init_container"),
    [("ReadWriteOncePod", "EtcdRestore back", True), ("ReadWriteOncePod", "", False), ("ReadWriteOnce", "x", False)],
)
def test_members_tidy_volumes_that_no_job_can_share(mode, asked_by, by_init_container):
    done = FinishedRecovery(id="r1", asked_by=asked_by, time="2026-11-25T03:00:00Z", source="k")
    observed = over(cluster("a"), leftovers=("db-0",), finished=(done,))
    claim = {**observed.stateful_set.claim_spec, "accessModes": [mode]}
    observed = replace(observed, stateful_set=replace(observed.stateful_set, claim_spec=claim))

    def init_containers(observed):
        pod = applied(observed, "StatefulSet")["spec"]["template"]["spec"]
        return [container["name"] for container in pod.get("initContainers", ())]

    assert init_containers(observed) == ["restore-tidy"] * by_init_container
    assert ("TidyingUp" in reasons(observed)) != by_init_container
    assert init_containers(replace(observed, pods=(replace(observed.pods[0], cleanup_succeeded=True),))) == []
    never_joined = replace(observed, pods=(replace(observed.pods[0], cleanup_succeeded=True, ready=False),))
    assert init_containers(never_joined) == init_containers(observed)
