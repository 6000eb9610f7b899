"""What hibernation waits for, and what a hibernated cluster reports."""

import pytest
from msgspec.structs import replace

from etcd_operator.analyze import analyze
from etcd_operator.restore.recovery import ActiveRebuild
from etcd_operator.tls.observation import TlsObservation, desired_tls_config
from tests.support.etcd.imports import importing
from tests.support.etcd.observations import applied, cluster, new, next_actions, terminating
from tests.support.etcd.operations import (
    conditions,
    hibernated,
    hibernating,
    operations,
    recovering,
    reported,
    snapshotting,
)
from tests.support.etcd.resources import HOURLY
from tests.unit.etcd_operator.restore.test_stages import asked, chosen, under_way
from tests.unit.etcd_operator.volumes.test_move import moving

OLD = dict.fromkeys("ab", "3.5.35")
REBUILD = ActiveRebuild(id="b", stage="Starting", survivor="db-0", member=0x100, volume="claim-a", before=0, lost=())


def stops(observed):
    return any(step.why.startswith("Hibernating") for step in analyze(observed).steps)


def forming(**fields):
    observed = cluster(known=False, **fields)
    return replace(observed, record=replace(observed.record, existing=False))


def test_members_stop_after_a_live_admission():
    (step,) = [step for step in analyze(hibernating(cluster())).steps if step.admission]
    assert (step.action.object["spec"]["replicas"], step.admission.operation.type) == (0, "Hibernate")


@pytest.mark.parametrize(
    ("observed", "awaited"),
    [
        (snapshotting(cluster()), "Snapshot"),
        (cluster(runs=OLD, outdated="ab"), "Upgrade"),
        (cluster(spoken="3.5"), "Upgrade"),
        (cluster(version="3.5.35", job="3.5"), "Upgrade"),
        (reported(cluster(down="c"), "Upgrade"), "Upgrade"),
        (moving("acd"), "VolumeMove"),
        (cluster(dirty="d"), "ScaleDown"),
        (asked(cluster()), "Restore"),
        (under_way(cluster(), "Restoring"), "Restore"),
        (recovering(cluster(known=False), rebuild=REBUILD), "Restore"),
        (recovering(cluster(lost="bc", known=False), doubted_since=1.0), "Restore"),
        (new(restoreFrom={}, snapshots=[HOURLY]), "Restore"),
        (importing("ab"), "Import"),
        (forming(down="abc"), "Create"),
        (forming(), "Waiting"),
        (terminating(cluster(), "b"), "Waiting"),
        (cluster(paused=True), "Pause"),
        (cluster(version="2.3.7"), "Waiting"),
    ],
)
def test_hibernation_waits(observed, awaited):
    observed = hibernating(observed)
    assert not stops(observed)
    assert operations(observed)["Hibernate"] == awaited
    assert conditions(observed)["Hibernated"] == ("False", "Hibernating")


def test_cluster_in_empty_dirs_keeps_running():
    observed = hibernating(cluster(ephemeral=True))
    assert (stops(observed), conditions(observed)["Hibernated"]) == (False, ("False", "HibernationRefused"))


def test_started_upgrade_goes_on():
    assert next_actions(hibernating(cluster(runs=OLD, outdated="ab"))) == ["RestartMember db-1"]


@pytest.mark.parametrize(
    "observed",
    [
        cluster(outdated="ab"),
        cluster(version="3.7.3"),
        cluster(runs=dict.fromkeys("abc", "3.6.11")),
        snapshotting(cluster(), complaint="ErrImagePull"),
        moving("abcd"),
    ],
)
def test_hibernation_does_not_wait_for_what_can_continue_later(observed):
    assert stops(hibernating(observed))
    assert next_actions(hibernating(observed)) == []


def test_minor_upgrade_does_not_start_with_the_stop():
    pod = applied(hibernating(cluster(version="3.7.3")), "StatefulSet")["spec"]["template"]["spec"]
    assert pod["containers"][0]["image"].endswith("3.6.16")


def test_nothing_wakes_a_hibernated_cluster():
    assert stops(hibernated(terminating(cluster(), "b")))
    assert stops(hibernated(asked(cluster(), chosen())))
    without_workload = replace(cluster(known=False), stateful_set=None, pods=())
    assert stops(hibernating(snapshotting(without_workload)))


def test_members_resume_only_with_certificates():
    observed = hibernated(cluster(tls={"mode": "Own"}), requested=False)
    assert not stops(observed)
    assert stops(replace(observed, tls=TlsObservation(config=desired_tls_config("db", observed.spec.tls))))


def test_deleted_pvc_is_reported():
    observed = hibernated(cluster())
    assert conditions(replace(observed, claims=observed.claims[:2]))["Degraded"] == ("True", "VolumesMissing")
