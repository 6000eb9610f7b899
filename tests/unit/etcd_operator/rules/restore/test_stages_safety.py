"""An in-place restore takes a safety snapshot first, and neither that nor a dead node blocks it."""

import msgspec
import pytest
from msgspec.structs import replace

from common.control.plan import Delete
from common.kube.objects import ObjectMeta, Pod, StatefulSet, StatefulSetStatus
from common.kube.resource import POD
from common.snapshot.observation import ObservedRun, ObservedSnapshots
from common.snapshot.observe import JOB_NAME
from etcd_operator.act.preconditions import unmet_restore_precondition
from etcd_operator.analyze import analyze
from etcd_operator.api import v1, v1_restore
from etcd_operator.controllers import restore
from etcd_operator.observation.calls import ConfirmRestore, ConfirmStopped
from etcd_operator.observation.recovery import FinishedRecovery, RecoveryState
from etcd_operator.observe.restore import _is_scaled_to_zero
from etcd_operator.rules.restore import stages as rules
from etcd_operator.rules.state.record import desired_replicas
from etcd_operator.rules.state.recovery_progress import can_restore_without
from tests.support.etcd.observations import applied, cluster, reasons
from tests.support.etcd.resources import CLUSTER, Cluster, made
from tests.unit.etcd_operator.controllers.test_restore import observation
from tests.unit.etcd_operator.rules.restore.test_quorum_loss import rebuilding
from tests.unit.etcd_operator.rules.restore.test_stages import (
    SAFETY,
    TAKEN,
    asked,
    chosen,
    confirmations,
    over,
    under_way,
    written_by,
)

NOW = 2000.0
SCHEDULES = [{"name": "h", "schedule": "@hourly", "destination": {"bucket": "own", "secretName": "keys"}}]
ON_VOLUME = [{"name": "h", "schedule": "@hourly", "destination": {"volume": {"claimName": "backups"}}}]


def verified(observed, *runs, **snapshots):
    return replace(asked(observed, chosen()), now=NOW, snapshots=ObservedSnapshots(runs=runs, **snapshots))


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
    return restore.analyze(observation(recovery_state=RecoveryState(finished=done.finished))).status


def test_status_says_how_to_undo_the_restore():
    status = final_status(verified(cluster("abc"), replace(SAFETY, ended=NOW - 1)))
    assert status["safetySnapshotKey"] == TAKEN.key
    assert f"To undo it, create an EtcdRestore with source.key {TAKEN.key}" in status["message"]


@pytest.mark.parametrize(
    ("observed", "why"),
    [
        (verified(cluster("abc", down="abc", known=False)), "no quorum"),
        (verified(cluster("abc", snapshots=SCHEDULES), missing_secrets=("keys",)), "Secret keys does not exist"),
        (verified(cluster("abc", snapshots=ON_VOLUME), volumes={"backups": "missing"}), "PVC backups does not exist"),
        (verified(cluster("abc"), job(ended=NOW - 1, reason="AccessDenied")), "failed: AccessDenied"),
        (verified(cluster("abc"), job(started=NOW - 120, complaint="Unschedulable")), "120 s: Unschedulable"),
        (verified(cluster("abc"), job(started=NOW - 1800)), "did not finish in 1800 s"),
        (verified(cluster("abc"), job(ended=NOW - 120, succeeded=True)), "was lost"),
    ],
)
def test_restore_goes_on_without_a_safety_snapshot_and_says_why(observed, why):
    status = final_status(observed)
    assert why in status["message"].partition("No safety snapshot was taken")[2]
    assert "safetySnapshotKey" not in status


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
    spec, status = msgspec.Raw(b'{"replicas": 0}'), StatefulSetStatus(replicas=1)
    scaled_down = StatefulSet(metadata=ObjectMeta(name="db"), spec=spec, status=status)
    assert (_is_scaled_to_zero(scaled_down, 0), _is_scaled_to_zero(scaled_down, 1)) == (False, True)


@pytest.mark.parametrize(("owner", "recreated"), [("", True), ("previous-job", False)])
async def test_job_that_verifies_the_snapshot_is_recreated_if_its_node_dies(owner, recreated):
    there = Cluster()
    there.add(v1.KIND, "db", CLUSTER)
    key = there.add(v1_restore.KIND, "back", {"clusterName": "db"})
    manifest = made(await there.plan(key), "Job")
    there.ran(manifest, over="")
    name = manifest["metadata"]["name"]
    metadata = {
        "name": f"{name}-x",
        "namespace": "default",
        "labels": {**manifest["metadata"]["labels"], JOB_NAME: name},
        "ownerReferences": [{"apiVersion": "batch/v1", "kind": "Job", "name": name, "uid": owner}],
        "deletionTimestamp": "2026-11-25T09:00:00Z",
    }
    there.world.store(POD).put(msgspec.convert({"metadata": metadata}, Pod))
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
    assert init_containers(replace(observed, pods=(replace(observed.pods[0], tidied=True),))) == []
    never_joined = replace(observed, pods=(replace(observed.pods[0], tidied=True, ready=False),))
    assert init_containers(never_joined) == init_containers(observed)


def test_safety_snapshot_is_skipped_only_if_a_live_read_finds_no_pvc():
    cached = verified(cluster("abc", snapshots=ON_VOLUME), volumes={"backups": "missing"})
    check = rules.restore(cached).steps[0].action
    live = replace(cached, snapshots=replace(cached.snapshots, volumes={"backups": "shared"}))
    assert unmet_restore_precondition(check, cached) == ""
    assert unmet_restore_precondition(check, live) == "PVC backups can take a safety snapshot"
