"""What makes a cluster a standby, and at which revision it is promoted."""

import msgspec
import pytest
from msgspec.structs import replace

from common.control.plan import Apply, Refused
from common.kube.objects import StatefulSet
from etcd_operator.analyze import analyze
from etcd_operator.cluster.state import ClusterRecord, decode_record
from etcd_operator.membership.observation import MemberPod
from etcd_operator.restore.recovery import FinishedRecovery, RecoveryState
from etcd_operator.restore.result import Replay, SelectedSnapshot
from etcd_operator.standby.observation import FollowerReport
from etcd_operator.standby.promotion import promotion_point
from etcd_operator.workload.observe import observe_stateful_set
from tests.support.etcd.observations import applied, cluster, new, next_actions

SOURCE = {"destination": {"bucket": "backups", "prefix": "prod/db", "secretName": "keys"}}
PROMOTE = {**SOURCE, "promote": True}


def report(revision, floor=1, timeline="1-a", users="u", **fields):
    replay = Replay(prefix="prod/db", timeline=timeline, revision=revision, cluster_id="c1", settings_digest=users)
    data = SelectedSnapshot(
        bucket="backups", key="prod/db/base.db", size=1 << 20, sha256="0", revision=1, replay=replay
    )
    return FollowerReport(data=data, floor=floor, **{"lag_seconds": 0.5, "fresh": True, **fields})


def cut_off(revision, seconds=60, **fields):
    failure = {"reason": "EndpointUnreachable", "message": "no route"}
    return report(revision, fresh=False, lag_seconds=seconds, stalled_seconds=seconds, **failure, **fields)


def standby(*reports, **fields):
    observed = cluster(known=False, **{"standby": SOURCE, **fields})
    return replace(
        observed,
        record=ClusterRecord((), True, recovery=RecoveryState(standby=True)),
        pods=tuple(replace(pod, follows=True) for pod in observed.pods),
        followers={f"db-{ordinal}": found for ordinal, found in enumerate(reports)},
    )


def containers(observed):
    spec = applied(observed, "StatefulSet")["spec"]["template"]["spec"]
    return [container["name"] for container in (*spec.get("initContainers", ()), *spec["containers"])]


def last_record(observed):
    manifests = (step.action.object for step in analyze(observed).steps if isinstance(step.action, Apply))
    return decode_record([m for m in manifests if m["metadata"]["name"] == "db-members"][-1]["data"])


def conditions(observed):
    return {c.type: (c.status, c.reason) for c in analyze(observed).conditions}


def test_new_standby_runs_no_etcd_and_no_schedule():
    own = [{"name": "own", "schedule": "@daily", "continuous": True, "destination": {"bucket": "backups"}}]
    observed = new(standby=SOURCE, snapshots=own)
    assert containers(observed) == ["standby"]
    assert (last_record(observed).existing, last_record(observed).initial_cluster) == (True, ())
    assert applied(observed, "CronJob")["spec"]["suspend"] is True


@pytest.mark.parametrize(
    ("fields", "problem"),
    [
        ({"standby": PROMOTE}, "no data to promote"),
        ({"storage": {"ephemeral": True}}, "spec.storage.ephemeral"),
        ({"restoreFrom": {"snapshotName": "old"}}, "spec.restoreFrom"),
        ({"snapshots": [{"name": "own", "schedule": "@daily", **SOURCE}]}, "is the primary's backup"),
    ],
)
def test_unsafe_spec_is_refused(fields, problem):
    with pytest.raises(Refused, match=problem):
        analyze(new(**{"standby": SOURCE, **fields}))


def test_removing_the_field_promotes_nothing():
    plan = analyze(standby(standby=None))
    assert (plan.rejects_spec, plan.steps) == (True, ())


@pytest.mark.parametrize("record_lost", [False, True])
def test_cluster_with_data_never_becomes_a_standby(record_lost):
    observed = cluster(standby=SOURCE)
    observed = replace(observed, record=None, stateful_set=None) if record_lost else observed
    assert containers(observed) == ["etcd"]
    assert conditions(observed)["FieldsNotActedOn"][0] == "True"


def test_status_has_what_a_majority_has():
    observed = standby(report(9, lag_seconds=1), report(8, lag_seconds=2), report(5, lag_seconds=9))
    assert analyze(observed).status["standby"] == {"timeline": "1-a", "revision": 8, "time": "", "lagSeconds": 2}
    assert (conditions(observed)["Standby"], conditions(observed)["Available"][0]) == (("True", "Following"), "False")


@pytest.mark.parametrize(
    ("third", "reason"),
    [
        ([], "FollowerNotResponding"),
        ([FollowerReport(loading=True)], "StandbyCatchingUp"),
        ([cut_off(1)], "EndpointUnreachable"),
    ],
)
def test_standby_is_not_healthy_unless_every_member_is_current(third, reason):
    assert conditions(standby(report(9), report(9), *third))["Standby"] == ("False", reason)


@pytest.mark.parametrize(
    ("reports", "revision"),
    [
        ((report(9), report(9)), 9),
        ((report(11), report(10), report(9)), 10),
        ((report(9), cut_off(5), cut_off(5)), None),  # the backup is readable, so its end must not be lost
        ((report(9), report(9, users="other"), report(9, timeline="2-b")), None),
        ((cut_off(9), cut_off(9), cut_off(9, seconds=5)), None),
        ((cut_off(9), cut_off(8), cut_off(7)), 8),
        ((cut_off(9, floor=9), cut_off(8), cut_off(7)), 7),
        ((cut_off(9),), None),
        ((), None),
    ],
)
def test_promotion_takes_the_newest_revision_of_a_majority(reports, revision):
    selected = promotion_point(standby(*reports))
    assert (selected and selected.restored_revision) == revision
    assert selected is None or ("no route" in selected.warning) == (not reports[0].fresh)


def test_promotion_restores_all_members_from_their_copies():
    observed = standby(report(9), report(9), standby=PROMOTE)
    record = last_record(observed)
    assert (record.recovery.standby, record.recovery.restoring.pending) == (False, ("db-0", "db-1", "db-2"))
    promoted = replace(observed, record=record, followers={})
    assert containers(promoted) == ["restore-fetch", "restore", "restore-swap", "etcd"]
    assert next_actions(promoted) == []  # until the StatefulSet has that template
    pods = (replace(promoted.pods[0], outdated=True), MemberPod(name="db-1", ordinal=1, uid="new"))
    assert next_actions(replace(promoted, pods=pods)) == ["Delete Pod db-0"]


@pytest.mark.parametrize("notify", [True, False])
def test_primary_is_notified_after_the_promotion(notify):
    observed = cluster(standby={**PROMOTE, "notifyPrimary": notify})
    done = FinishedRecovery(id="p", asked_by="spec.standby", time="2027-01-01T00:00:00Z", source="base", snapshot=9)
    observed = replace(
        observed, record=replace(observed.record, recovery=RecoveryState(finished=(done,), unnotified="c1"))
    )
    applies = (step.action.object for step in analyze(observed).steps if isinstance(step.action, Apply))
    assert [m["metadata"]["name"] for m in applies if m["kind"] == "Job"] == ["db-notify-p"] * notify


@pytest.mark.parametrize("reason", ["EncryptionKeyMissing", "EncryptionKeyInvalid"])
@pytest.mark.parametrize(("accepted", "promoted"), [("", False), ("8", False), ("9", True)])
def test_promotion_waits_for_a_key_unless_the_user_gives_up_the_later_writes(reason, accepted, promoted):
    observed = standby(*[replace(cut_off(9), reason=reason)] * 3, standby=PROMOTE)
    observed = replace(observed, meta=replace(observed.meta, annotations={"triad.dev/promote-at-revision": accepted}))
    assert last_record(observed).recovery.standby != promoted
    assert ("triad.dev/promote-at-revision=9" in analyze(observed).reasons[0].message) != promoted


def test_follower_and_promotion_mount_the_encryption_keys():
    destination = {**SOURCE["destination"], "clientEncryption": {"secretName": "age"}}
    following = standby(report(9), report(9), standby={"destination": destination, "promote": True})
    promoted = replace(following, record=last_record(following))
    for observed, field in ((following, "containers"), (promoted, "initContainers")):
        pod = applied(observed, "StatefulSet")["spec"]["template"]["spec"]
        volume = next(v["name"] for v in pod["volumes"] if v.get("secret", {}).get("secretName") == "age")
        path = next(mount["mountPath"] for mount in pod[field][0]["volumeMounts"] if mount["name"] == volume)
        assert f"--encryption-keys={path}" in pod[field][0]["args"]


@pytest.mark.parametrize(
    ("reports", "pod", "image"),
    [
        ([report(9)] * 3, {}, "triad:old"),
        ([], {}, "triad:old"),
        ([cut_off(9, seconds=5)], {}, "triad:old"),
        ([FollowerReport(reason="ChecksumMismatch")], {}, "triad:new"),
        ([], {"failure_reason": "ImagePullBackOff"}, "triad:new"),
        ([report(9)] * 3, {"outdated": True}, "triad:new"),
    ],
)
def test_operator_upgrade_restarts_no_working_follower(reports, pod, image):
    def stateful_set(observed, operator_image):
        return applied(replace(observed, restores=replace(observed.restores, image=operator_image)), "StatefulSet")

    live = msgspec.json.decode(msgspec.json.encode(stateful_set(standby(), "triad:old")), type=StatefulSet)
    observed = standby(*reports)
    pods = (replace(observed.pods[0], **pod), *observed.pods[1:])
    upgraded = stateful_set(replace(observed, stateful_set=observe_stateful_set(live), pods=pods), "triad:new")
    assert upgraded["spec"]["template"]["spec"]["containers"][0]["image"] == image


def test_volume_grows_for_a_snapshot_that_the_follower_could_not_load():
    observed = standby(FollowerReport(snapshot_bytes=4 << 30), storage={"size": "8Gi", "maxSize": "32Gi"})
    bound = tuple(replace(pvc, capacity=pvc.requested) for pvc in observed.claims)
    assert next_actions(replace(observed, claims=bound)) == ["GrowClaim"] * 3
