"""A restore selects a snapshot, stops all members, then starts them all from it."""

from __future__ import annotations

import re
from typing import Any

import msgspec
import pytest

from common.control.objects.closed_service import ServiceState
from common.control.plan import Apply, Delete, Plan
from common.features.backups.api import Destination, StoredLocation
from common.features.backups.schedules.observation import ObservedRun as SnapshotRun
from common.features.backups.schedules.observation import ObservedSnapshots, SnapshotOutcome
from common.kube.objects import Pod
from common.resources.fields import PasswordSource
from etcd_operator.analyze import analyze
from etcd_operator.api.v1 import SnapshotTaken
from etcd_operator.auth.diff import diff_auth
from etcd_operator.auth.observation import (
    SYNCED_KEY,
    AuthObservation,
    DesiredAuth,
    DesiredUser,
    LiveAuth,
    ManagedAuth,
    decode_managed_auth,
)
from etcd_operator.cluster.calls import ConfirmRestore, ConfirmStopped, SetPassword
from etcd_operator.cluster.observation import Observation
from etcd_operator.cluster.preconditions import unmet_restore_precondition
from etcd_operator.cluster.record import desired_replicas, next_record, volume_state
from etcd_operator.cluster.state import decode_record, encode_record
from etcd_operator.membership.observation import VolumeState
from etcd_operator.restore.observation import (
    ObservedRestoreJob,
    RestoreObservation,
    RestoreRequest,
    RestoreSource,
)
from etcd_operator.restore.recovery import (
    ActiveRebuild,
    ActiveRestore,
    RecoveryState,
    Staging,
    decode_recovery_state,
    encode_recovery_state,
)
from etcd_operator.restore.result import RestoreResult, SelectedSnapshot
from etcd_operator.workload.observe import observe_member_pod
from tests.support.etcd.observations import applied, cluster, new, next_actions, reasons
from tests.support.etcd.operations import recovering
from tests.unit.etcd_operator.restore.test_stages_new_cluster import FROM

HERE = Destination(bucket="backups", secret_name="s3")
WHERE = StoredLocation(bucket="backups", secret_name="s3")
CHOSEN = SelectedSnapshot(bucket="backups", key="default/db/1.db", size=10, sha256="ab", revision=41, version="3.6.16")
REQUEST = RestoreRequest(
    id="r1",
    asked_by="EtcdRestore back",
    resource_name="back",
    source=RestoreSource(destination=HERE, prefix="default/db"),
)
TAKEN = SnapshotTaken(key="default/db/before-restore-r1/2.db", time="2026-11-25T03:00:00Z", revision=57, size=10)
SAFETY = SnapshotRun(
    name="db-safety-1-r1", ended=900.0, succeeded=True, taken=TAKEN, outcome=SnapshotOutcome(bucket="backups")
)


def chosen(id_: str = "r1", **outcome: Any) -> ObservedRestoreJob:
    return ObservedRestoreJob(
        name="j", id=id_, part="choose", ended=True, succeeded=True, outcome=RestoreResult(chosen=CHOSEN, **outcome)
    )


def asked(observed: Observation, *runs: ObservedRestoreJob, stopped: bool = False) -> Observation:
    restores = RestoreObservation(requests=(REQUEST,), runs=runs, image="ours", stopped=stopped)
    return msgspec.structs.replace(
        observed, restores=restores, snapshots=ObservedSnapshots(runs=(SAFETY,), reported=(TAKEN,))
    )


def past_staging(observed, id_="r1"):
    return observed if observed.record is None else recovering(observed, staging=Staging(id=id_))


def under_way(observed: Observation, stage: Any, *, stopped: bool = False, **fields: Any) -> Observation:
    assert observed.record is not None
    one = ActiveRestore(
        id="r1", stage=stage, chosen=CHOSEN, destination=WHERE, members=("db-0", "db-1", "db-2"), before=57,
        old_cluster=7, **fields,
    )  # fmt: skip
    recovery = RecoveryState(restoring=one, last_id="r1" if stage == "Restoring" else "")
    record = msgspec.structs.replace(observed.record, recovery=recovery)
    return asked(msgspec.structs.replace(observed, record=record), chosen(), stopped=stopped)


def written_by(plan: Plan) -> RecoveryState:
    """Return the recovery state in the last ConfigMap of a plan."""
    maps = [
        s.action.object for s in plan.steps if isinstance(s.action, Apply) and s.action.object["kind"] == "ConfigMap"
    ]
    return decode_record(maps[-1]["data"]).recovery


def confirmations(plan: Plan) -> list[Any]:
    return [s.action for s in plan.steps if not isinstance(s.action, Apply)]


def test_state_with_a_legacy_bucket_name_round_trips() -> None:
    """The legacy APIs allow such bucket names. If the state failed to decode, a new cluster would start empty."""
    there = Destination(bucket="Etcd_Backups", endpoint="http://my_minio:9000", prefix="a b=c")
    one = ActiveRestore(
        id="r1", stage="Stopping", chosen=CHOSEN, destination=StoredLocation.of(there), members=("db-0",)
    )
    text = encode_recovery_state(RecoveryState(restoring=one))
    assert text
    assert encode_recovery_state(decode_recovery_state(text)) == text


def test_no_member_stops_before_the_snapshot_is_verified() -> None:
    observed = asked(cluster("abc"))
    assert desired_replicas(observed) == 3
    assert confirmations(analyze(observed)) == []
    assert "Stopping" not in reasons(observed)


def test_a_snapshot_that_cannot_be_read_changes_nothing() -> None:
    failed = ObservedRestoreJob(
        name="j", id="r1", part="choose", ended=True, outcome=RestoreResult(reason="ChecksumMismatch")
    )
    assert reasons(asked(cluster("abc"), failed)) == reasons(cluster("abc"))


def test_no_member_stops_for_a_snapshot_that_does_not_fit() -> None:
    large = msgspec.structs.replace(CHOSEN, size=3 << 30)  # volumes of 8 GiB
    run = ObservedRestoreJob(
        name="j", id="r1", part="choose", ended=True, succeeded=True, outcome=RestoreResult(chosen=large)
    )
    assert confirmations(analyze(asked(cluster("abc"), run))) == []
    assert confirmations(analyze(asked(cluster("abc", ephemeral=True), run))) == [ConfirmRestore("r1")]


def test_no_member_stops_while_a_majority_is_on_dead_nodes() -> None:
    """The other members would stay stopped until the nodes are fixed manually."""
    observed = asked(cluster("abc", down="b"), chosen())
    pods = tuple(msgspec.structs.replace(p, terminating=p.ordinal > 0, overdue=p.ordinal > 0) for p in observed.pods)
    assert confirmations(analyze(observed)) == [ConfirmRestore("r1")]
    observed = msgspec.structs.replace(observed, pods=pods)
    assert (confirmations(analyze(observed)), desired_replicas(observed)) == ([], 3)


def test_selected_snapshot_is_recorded_after_a_live_check() -> None:
    plan = analyze(asked(cluster("abc"), chosen()))
    assert confirmations(plan) == [ConfirmRestore("r1")]
    one = written_by(plan).restoring
    assert one is not None
    assert (one.stage, one.chosen, one.old_cluster) == ("Stopping", CHOSEN, 7)


@pytest.mark.parametrize("stopped", [False, True])
def test_all_members_stop_before_any_starts_from_it(stopped: bool) -> None:
    observed = under_way(cluster("abc"), "Stopping", stopped=stopped)
    assert desired_replicas(observed) == 0
    assert confirmations(analyze(observed)) == []  # pods are still there
    assert reasons(observed)[0] == "Stopping"


def test_member_that_does_not_stop_is_reported() -> None:
    observed = under_way(cluster("abc", complaints={"b": "its node has gone"}), "Stopping")
    assert analyze(observed).reasons[0].message == "Stopping db-0, db-1, db-2; db-1: its node has gone"


def test_a_cache_without_pods_is_no_proof_that_they_have_stopped() -> None:
    observed = under_way(msgspec.structs.replace(cluster("abc", known=False), pods=()), "Stopping")
    assert confirmations(analyze(observed)) == []


def test_when_all_have_stopped_the_pods_learn_who_is_to_be_restored() -> None:
    observed = under_way(msgspec.structs.replace(cluster("abc", known=False), pods=()), "Stopping", stopped=True)
    plan = analyze(observed)
    assert confirmations(plan) == [ConfirmStopped("r1")]
    data = [s.action.object for s in plan.steps if isinstance(s.action, Apply)][-1]["data"]
    assert data["restore-pending"] == "r1 db-0 db-1 db-2"
    record = decode_record(data)
    assert (record.existing, record.cluster_id, record.volumes) == (True, 0, {})
    assert not any(record.may_start_empty(pod) for pod in ("db-0", "db-1", "db-2"))


def test_pod_that_cannot_restore_is_recreated_from_a_fixed_template_even_if_ephemeral() -> None:
    """No data is lost, because the new pod is restored too. Otherwise no fix would ever reach the pods."""
    stuck = cluster("abc", ephemeral=True, known=False, outdated="b", complaints={"b": "Unschedulable"})
    assert next_actions(under_way(stuck, "Restoring")) == ["Delete Pod db-1"]
    assert next_actions(under_way(stuck, "Restoring", served_since=1.0)) == []
    assert next_actions(stuck) == []


def test_passwords_are_set_again_after_a_restore() -> None:
    made = ManagedAuth(users=frozenset({"app"}), passwords={"app": "uid/2"}, enabled=True)
    observed = under_way(msgspec.structs.replace(cluster("abc", known=False), pods=()), "Stopping", stopped=True)
    plan = analyze(msgspec.structs.replace(observed, auth=AuthObservation(managed=made)))
    maps = {m["metadata"]["name"]: m for s in plan.steps if isinstance(s.action, Apply) and (m := s.action.object)}
    noted = decode_managed_auth(maps["db-auth"]["data"])
    desired = DesiredAuth(users={"app": DesiredUser(password=PasswordSource(name="s"))}, roles={})
    restored = LiveAuth(enabled=True, users={"app": frozenset()})
    assert diff_auth(desired, restored, made, {"app": "uid/2"}, enabled=True) == ()
    assert diff_auth(desired, restored, noted, {"app": "uid/2"}, enabled=True) == (SetPassword("app"),)
    assert maps["db-auth"]["data"][SYNCED_KEY] == ""


def test_template_has_restore_containers_only_while_restoring() -> None:
    def inits(observed: Observation) -> list[str]:
        spec = applied(observed, "StatefulSet")["spec"]["template"]["spec"]
        return [c["name"] for c in spec.get("initContainers", [])]

    assert inits(under_way(cluster("abc", known=False), "Restoring")) == ["restore-fetch", "restore", "restore-swap"]
    assert inits(under_way(cluster("abc", known=False), "Stopping")) == []
    assert inits(cluster("abc")) == []


def test_every_member_restores_the_same_object_as_a_new_cluster() -> None:
    spec = applied(under_way(cluster("abc", known=False), "Restoring"), "StatefulSet")["spec"]["template"]["spec"]
    fetch, restore, _ = spec["initContainers"]
    assert "--sha256=ab" in fetch["args"]
    assert "--initial-cluster-token=db-r1" in restore["args"]
    assert "--name=$(POD_NAME)" in restore["args"]
    assert "--bump-revision=1000000000" in restore["args"]
    urls = ",".join(f"db-{i}=http://db-{i}.db.default.svc:2380" for i in range(3))
    assert f"--initial-cluster={urls}" in restore["args"]
    assert {"name": "restore-s3", "secret": {"secretName": "s3", "defaultMode": 0o440}} in spec["volumes"]


def test_a_member_that_answers_may_not_be_restored_again() -> None:
    observed = under_way(cluster("abc", down="c"), "Restoring", pending=("db-0", "db-1", "db-2"))
    recovery = next_record(msgspec.structs.replace(observed, now=1000.0)).recovery
    assert recovery.pending == "r1 db-2"
    assert recovery.restoring is not None
    assert recovery.restoring.served_since == 1000.0


def test_a_member_that_does_not_come_up_is_waited_for_and_then_left_to_the_other_rules() -> None:
    observed = under_way(cluster("abc", down="c"), "Restoring", pending=("db-2",), served_since=1000.0)
    assert written_by(analyze(msgspec.structs.replace(observed, now=1100.0))).restoring is not None
    assert written_by(analyze(msgspec.structs.replace(observed, now=1301.0))).restoring is None


def test_a_member_that_came_too_late_to_be_restored_is_replaced() -> None:
    """Its pod then starts on the old data, with which it can never join."""
    observed = over(cluster("abc", unstarted="c", silent="c"), leftovers=("db-0", "db-1", "db-2"))
    found = volume_state(observed.record, "db-2", 0x102, "claim-c", started=False, alive=False)
    assert found is VolumeState.UNKNOWN
    assert next_actions(observed) == ["RemoveMember db-2"]
    tidy = over(observed, leftovers=("db-0",))
    assert volume_state(tidy.record, "db-2", 0x102, "claim-c", started=False, alive=False) is VolumeState.THERE


def test_finished_restore_records_the_loss_and_the_volumes_with_old_data() -> None:
    plan = analyze(under_way(cluster("abc"), "Restoring", served_since=1.0))
    after = written_by(plan)
    assert after.restoring is None
    assert after.leftovers == ("db-0", "db-1", "db-2")
    (done,) = after.finished
    assert (done.id, done.source, done.before, done.snapshot) == ("r1", "default/db/1.db", 57, 41)
    assert "16 revisions are lost" in plan.reasons[0].message
    assert after.pending == "r1"  # late pods find the restore ID, with no pods pending


@pytest.mark.parametrize(
    ("stage", "failed", "taken"), [("Forcing", False, False), ("Forcing", True, True), ("Starting", False, True)]
)
def test_a_restore_is_the_way_out_of_a_rebuild_that_fails(stage: Any, failed: bool, taken: bool) -> None:
    """The survivor's data may be corrupt too, in which case the rebuild would be retried forever."""
    one = ActiveRebuild(id="q", stage=stage, survivor="db-0", member=0x100, volume="claim-a", before=9, lost=("db-1",))
    observed = cluster("abc", known=False)
    assert observed.record is not None
    record = msgspec.structs.replace(observed.record, recovery=RecoveryState(rebuild=one))
    runs = (chosen(), *(ObservedRestoreJob(name="f", id="q", part="rebuild", ended=True) for _ in range(failed)))
    observed = asked(msgspec.structs.replace(observed, record=record), *runs)
    plan = analyze(observed)
    assert confirmations(plan) == [ConfirmRestore("r1")] * taken
    assert bool(unmet_restore_precondition(ConfirmRestore("r1"), observed)) != taken
    after = written_by(plan)
    assert (after.restoring is not None, after.rebuild is None) == (taken, taken)


def over(observed: Observation, **fields: Any) -> Observation:
    assert observed.record is not None
    after = RecoveryState(last_id="r1", **fields)
    return msgspec.structs.replace(observed, record=msgspec.structs.replace(observed.record, recovery=after))


def test_finished_restore_is_never_repeated() -> None:
    finished = written_by(analyze(under_way(cluster("abc"), "Restoring", served_since=1.0))).finished
    observed = asked(over(cluster("abc"), finished=finished), chosen())
    assert unmet_restore_precondition(ConfirmRestore("r1"), observed)
    assert not unmet_restore_precondition(ConfirmRestore("r2"), observed)


def test_old_data_is_deleted_only_when_all_members_are_ready_and_updated() -> None:
    observed = over(cluster("abc", outdated="a"), leftovers=("db-0",))
    assert "TidyingUp" not in reasons(observed)
    assert "TidyingUp" not in reasons(over(cluster("abc", unready="b"), leftovers=("db-0",)))
    observed = over(cluster("abc"), leftovers=("db-0", "db-1"))
    assert reasons(observed)[0] == "TidyingUp"
    job = applied(observed, "Job")
    assert job["spec"]["template"]["spec"]["volumes"][0]["persistentVolumeClaim"] == {"claimName": "data-db-0"}


def test_blocked_cleanup_is_reported() -> None:
    """A ReadWriteOncePod volume cannot be shared with its member, so the Job's pod never starts."""
    blocked = ObservedRestoreJob(
        name="t", id="r1", part="tidy", pod="db-0", stall_reason="Unschedulable: ReadWriteOncePod"
    )
    plan = analyze(asked(over(cluster("abc"), leftovers=("db-0", "db-1")), blocked))
    assert "; db-0: Unschedulable: ReadWriteOncePod" in plan.reasons[0].message


def test_existing_job_is_not_applied_again() -> None:
    """Jobs are immutable: after an operator upgrade the apply would fail and block the steps after it."""

    def jobs(observed: Observation, *runs: ObservedRestoreJob) -> int:
        steps = analyze(asked(observed, *runs)).steps
        return sum(isinstance(s.action, Apply) and s.action.object["kind"] == "Job" for s in steps)

    observed = over(cluster("abc"), leftovers=("db-0", "db-1"))
    assert jobs(observed) == 2
    assert jobs(observed, ObservedRestoreJob(name="t", id="r1", part="tidy", pod="db-0")) == 1
    first = new(**FROM)
    id_ = applied(first, "Job")["metadata"]["labels"]["triad.dev/restore-id"]
    assert jobs(first, ObservedRestoreJob(name="c", id=id_, part="choose")) == 0


def test_volume_is_forgotten_after_its_cleanup() -> None:
    done = ObservedRestoreJob(name="t", id="r1", part="tidy", pod="db-0", ended=True, succeeded=True)
    observed = asked(over(cluster("abc"), leftovers=("db-0", "db-1")), done)
    assert next_record(observed).recovery.leftovers == ("db-1",)


def test_a_member_in_an_empty_dir_is_not_restarted_for_the_template() -> None:
    observed = under_way(cluster("abc", ephemeral=True), "Restoring", served_since=1.0)
    after = written_by(analyze(observed))
    assert after.lasting is not None
    assert after.leftovers == ()
    assert observed.record is not None
    later = msgspec.structs.replace(observed, record=msgspec.structs.replace(observed.record, recovery=after))
    spec = applied(later, "StatefulSet")["spec"]["template"]["spec"]
    assert [c["name"] for c in spec["initContainers"]] == ["restore-fetch", "restore", "restore-swap"]


@pytest.mark.parametrize(("finished", "image"), [(True, "triad:old"), (False, "triad:new")])
def test_new_operator_image_reaches_only_a_restore_in_progress(finished, image):
    replace = msgspec.structs.replace
    observed = under_way(cluster("abc", ephemeral=True, known=finished), "Restoring", served_since=float(finished))
    observed = replace(
        observed,
        record=replace(observed.record, recovery=written_by(analyze(observed))),
        stateful_set=replace(observed.stateful_set, restore_image="triad:old"),
        restores=replace(observed.restores, image="triad:new"),
    )
    fetch, _, swap = applied(observed, "StatefulSet")["spec"]["template"]["spec"]["initContainers"]
    assert fetch["image"] == swap["image"] == image


@pytest.mark.parametrize(("finished", "live", "user"), [(True, None, None), (True, 7, 7), (False, None, 7)])
def test_finished_restore_gets_no_user_that_its_containers_lack(finished, live, user):
    replace = msgspec.structs.replace
    observed = under_way(cluster("abc", ephemeral=True, known=finished), "Restoring", served_since=float(finished))
    template = {"spec": {"containers": [{"name": "etcd", "securityContext": {"runAsUser": 7}}]}}
    observed = replace(
        observed,
        spec=replace(observed.spec, pod_template=template),
        record=replace(observed.record, recovery=written_by(analyze(observed))),
        stateful_set=replace(observed.stateful_set, restore_image="triad:old", restore_security={"runAsUser": live}),
    )
    containers = applied(observed, "StatefulSet")["spec"]["template"]["spec"]["initContainers"]
    assert [c["securityContext"].get("runAsUser") for c in containers] == [user] * 3


def test_version_change_removes_the_restore_from_an_ephemeral_template() -> None:
    """Until then, the pods need the bucket's Secret in order to start."""
    after = written_by(analyze(under_way(cluster("abc", ephemeral=True), "Restoring", served_since=1.0)))
    for made in ("3.6.15", "3.6.16"):  # the template changes, and the cluster is reconciled again
        observed = cluster("abc", ephemeral=True, made=made, version="3.6.16")
        assert observed.record is not None
        plan = analyze(
            msgspec.structs.replace(observed, record=msgspec.structs.replace(observed.record, recovery=after))
        )
        (pod,) = [s.action.object["spec"]["template"]["spec"] for s in plan.steps
                  if isinstance(s.action, Apply) and s.action.object["kind"] == "StatefulSet"]  # fmt: skip
        assert "initContainers" not in pod
        after = written_by(plan)


def test_recovery_state_round_trips() -> None:
    record = under_way(cluster("abc"), "Restoring", pending=("db-1",)).record
    assert record is not None
    assert decode_record(encode_record(record)) == record


@pytest.mark.parametrize("version", ["3.5.35", "3.6.16"])
def test_only_the_start_that_restores_the_members_skips_a_corruption_check(version):
    restoring = under_way(cluster("abc", known=False, made=version, version=version), "Restoring")
    (etcd,) = applied(restoring, "StatefulSet")["spec"]["template"]["spec"]["containers"]
    key = next(one for one in etcd["env"] if one["name"] == "CHECK_AT_START")["valueFrom"]["configMapKeyRef"]["key"]

    def checks(record):
        flags = " ".join(etcd["args"]).replace("$(CHECK_AT_START)", encode_record(record)[key])
        return re.findall(r"(initial|compact)[a-z-]*=true", flags.lower())

    assert checks(restoring.record) == ["compact"]
    assert checks(over(restoring).record) == ["initial", "compact"]


def test_pods_get_a_short_grace_period_once_between_closing_the_service_and_the_scale_down():
    def writes(observed):
        actions = (step.action for step in analyze(observed).steps)
        return [one.object["kind"] if isinstance(one, Apply) else one.grace_seconds for one in actions]

    stopping = msgspec.structs.replace(under_way(cluster("abc"), "Stopping"), client_service=ServiceState.OPEN)
    assert writes(stopping)[:4] == ["Service", 1, 1, 1]
    assert "StatefulSet" in writes(stopping)[4:]
    assert 1 not in writes(msgspec.structs.replace(stopping, client_service=ServiceState.CLOSED))
    ephemeral = under_way(cluster("abc", ephemeral=True), "Stopping")
    assert 1 not in writes(msgspec.structs.replace(ephemeral, client_service=ServiceState.OPEN))


def grace_periods(observed):
    stopping = msgspec.structs.replace(under_way(observed, "Stopping"), client_service=ServiceState.OPEN)
    return [step.action.grace_seconds for step in analyze(stopping).steps if isinstance(step.action, Delete)]


@pytest.mark.parametrize(
    ("pod_spec", "periods"),
    [
        ({"terminationGracePeriodSeconds": 30}, []),
        ({"containers": [{"name": "etcd", "lifecycle": {"preStop": {"sleep": {"seconds": 5}}}}]}, []),
        ({"priorityClassName": "high"}, [1, 1, 1]),
    ],
)
def test_pods_keep_the_grace_period_if_the_user_has_configured_how_they_stop(pod_spec, periods):
    assert grace_periods(cluster("abc", podTemplate={"spec": pod_spec})) == periods


@pytest.mark.parametrize(
    ("containers", "init_state", "periods"),
    [(["etcd", "proxy"], "terminated", []), (["etcd"], "running", []), (["etcd"], "terminated", [1])],
    ids=["sidecar", "native sidecar", "init container"],
)
def test_pod_with_a_sidecar_keeps_its_grace_period(containers, init_state, periods):
    manifest = {
        "metadata": {"name": "db-0"},
        "spec": {"containers": [{"name": name} for name in containers]},
        "status": {"initContainerStatuses": [{"name": "own", "state": {init_state: {}}}]},
    }
    pod = observe_member_pod(msgspec.convert(manifest, Pod), None, 0)
    assert grace_periods(msgspec.structs.replace(cluster("a"), pods=(pod,))) == periods
