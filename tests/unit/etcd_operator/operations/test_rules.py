"""Each rule asks the gate, and has the executor confirm its disruptive step."""

import pytest
from msgspec.structs import replace

from etcd_operator.analyze import analyze
from etcd_operator.membership.observation import NOSPACE, Alarm
from etcd_operator.restore.observation import restore_from_id
from etcd_operator.restore.recovery import ActiveRebuild
from tests.support.etcd.observations import applied, cluster, new, next_actions, reasons, terminating
from tests.support.etcd.operations import (
    conditions,
    operations,
    outside_window,
    recovering,
    snapshotting,
)
from tests.support.etcd.tls import DAY, tls_harness
from tests.unit.etcd_operator.restore.test_stages import asked, chosen, under_way, written_by
from tests.unit.etcd_operator.rollout.test_rebalancing import second_reconcile
from tests.unit.etcd_operator.volumes.test_move import moving

FRAGMENTED = replace(cluster(), now=1e6, members=tuple(replace(m, db_size=1 << 30) for m in cluster().members))
DISRUPTIONS = {
    "Restart": cluster(outdated="abc"),
    "Upgrade": cluster(runs=dict.fromkeys("ab", "3.5.35"), outdated="ab"),
    "ScaleDown": cluster(size=2),
    "VolumeMove": moving("abcd"),
    "Maintenance": FRAGMENTED,
    "Rebalance": second_reconcile(cluster()),
    "Restore": asked(cluster(), chosen()),
}


@pytest.mark.parametrize("type_", DISRUPTIONS)
def test_disruption_is_admitted_live(type_):
    step = analyze(DISRUPTIONS[type_]).steps[-1]
    assert step.admission.operation.type == type_
    assert operations(DISRUPTIONS[type_])[type_] == "Running"


@pytest.mark.parametrize("type_", DISRUPTIONS)
def test_disruption_waits_for_a_snapshot(type_):
    observed = snapshotting(DISRUPTIONS[type_])
    assert (next_actions(observed), operations(observed)[type_]) == ([], "Snapshot")


@pytest.mark.parametrize("type_", ["Restart", "ScaleDown"])
def test_pvcs_are_read_live_before_a_member_stops_or_leaves(type_):
    assert analyze(DISRUPTIONS[type_]).steps[-1].action.destructive


def test_edit_that_waits_is_still_in_progress():
    assert conditions(snapshotting(cluster(version="3.6.17")))["Progressing"] == ("True", "OperationWaits")


def test_repair_waits_for_nothing():
    assert next_actions(outside_window(snapshotting(asked(cluster(lost="b"))))) == ["RemoveMember db-1"]


@pytest.mark.parametrize(
    ("observed", "action"),
    [(cluster(size=5), "AddLearner db-3"), (replace(cluster(), alarms=(Alarm(0x100, NOSPACE),)), "Compact")],
)
def test_restore_goes_first_unless_it_is_stuck(observed, action):
    assert next_actions(asked(observed)) == []
    stuck = replace(chosen(), ended=False, succeeded=False, stall_reason="ErrImagePull")
    assert next_actions(asked(observed, stuck)) == [action]


def test_move_and_upgrade_do_not_start_together():
    observed = moving("abcd", version="3.6.17")
    assert (next_actions(observed), operations(observed)) == ([], {"Upgrade": "Running", "VolumeMove": "Upgrade"})
    assert operations(moving("acd", version="3.6.17")) == {"VolumeMove": "Running", "Upgrade": "VolumeMove"}


def test_cluster_is_not_settled_while_a_move_recreates_its_stateful_set():
    assert reasons(replace(moving("abc"), stateful_set=None)) == ["MovingVolumes"]


@pytest.mark.parametrize(
    ("problem", "expected"),
    [
        ({"failure_reason": "CrashLoopBackOff: sidecar"}, ["RestartMember db-1"]),
        ({"unready_seconds": 600}, ["RestartMember db-1"]),
        ({"unready_seconds": 5}, []),
    ],
)
def test_edit_that_may_repair_a_pod_does_not_wait_for_the_window(problem, expected):
    observed = outside_window(cluster(outdated="abc", unready="b"))
    pods = tuple(pod if pod.ready else replace(pod, **problem) for pod in observed.pods)
    assert next_actions(replace(observed, pods=pods)) == expected


async def test_pending_restart_does_not_let_the_ca_expire():
    async with tls_harness(mode="Own") as tls:
        await tls.turn()
        tls.start()
        tls.now = (await tls.see()).tls.authority.not_after - 30 * DAY
        observed = await tls.see()
    observed = replace(observed, pods=tuple(replace(pod, outdated=True) for pod in observed.pods))
    assert "RestartMember db-2" not in next_actions(outside_window(observed, tls.now + DAY))
    assert "RestartMember db-2" in next_actions(outside_window(observed, tls.now + 29 * DAY))


def test_members_do_not_stop_for_a_recovery_if_a_pvc_was_just_deleted():
    rebuild = ActiveRebuild(id="b", stage="Stopping", survivor="db-0", member=1, volume="claim-a", before=0, lost=())
    for observed in (under_way(cluster(), "Stopping"), recovering(cluster(lost="bc", known=False), rebuild=rebuild)):
        assert applied(observed, "StatefulSet")["spec"]["replicas"] == 0
        assert applied(terminating(observed, "a"), "StatefulSet")["spec"]["replicas"] == 3
        assert not written_by(analyze(terminating(observed, "a"))).phase


def test_initial_restore_is_confirmed_live():
    observed = new(restoreFrom={"destination": {"bucket": "backups"}})
    selected = chosen(restore_from_id(observed.meta.uid, observed.spec.restore_from))
    assert next_actions(replace(observed, restores=replace(observed.restores, runs=(selected,)))) == ["ConfirmRestore"]
