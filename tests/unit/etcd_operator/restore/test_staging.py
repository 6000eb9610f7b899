"""When a restore is staged, and when the members may start on the result."""

import pytest
from msgspec.structs import replace

from common.features.backups.schedules.observation import ObservedSnapshots
from etcd_operator.analyze import analyze
from etcd_operator.restore.observation import ObservedRestoreJob, RestoreObservation
from etcd_operator.restore.recovery import Staging
from etcd_operator.restore.result import RestoreResult
from tests.support.etcd.observations import cluster
from tests.support.etcd.operations import recovering
from tests.unit.etcd_operator.restore.test_stages import CHOSEN, asked, chosen, written_by


def verified(observed):
    return replace(asked(observed, chosen()), snapshots=ObservedSnapshots())


def with_other_snapshot(observed):
    return asked(observed, replace(chosen(), outcome=RestoreResult(chosen=replace(CHOSEN, sha256="cd"))))


def with_other_volume(observed):
    first, *rest = observed.claims
    return replace(observed, claims=(replace(first, uid="other"), *rest))


@pytest.mark.parametrize(
    ("observed", "stages"),
    [
        (cluster("abc"), True),
        (cluster("abc", unready="b"), False),
        (cluster("abc", ephemeral=True), False),
        (recovering(cluster("abc"), leftovers=("db-0",)), False),
    ],
    ids=["healthy", "unready", "emptyDir", "before a cleanup"],
)
def test_restore_is_staged_only_next_to_ready_members_whose_volumes_no_other_job_cleans(observed, stages):
    assert (written_by(analyze(verified(observed))).staging is not None) == stages


@pytest.mark.parametrize(
    ("change", "is_used"),
    [(lambda observed: observed, True), (with_other_snapshot, False), (with_other_volume, False)],
    ids=["nothing", "snapshot", "volume"],
)
def test_staged_data_is_used_only_for_what_it_was_staged_from(change, is_used):
    staging = written_by(analyze(verified(cluster("abc")))).staging
    finished = recovering(asked(cluster("abc"), chosen()), staging=replace(staging, pending=()))
    assert written_by(analyze(change(finished))).restoring.staged == is_used


def test_blocked_cleanup_of_a_cancelled_restore_is_reported():
    blocked = ObservedRestoreJob(name="u", id="r1", part="unstage", pod="db-0", stall_reason="Unschedulable")
    observed = recovering(cluster("abc"), staging=Staging(id="r1", volumes=("db-0",)))
    plan = analyze(replace(observed, restores=RestoreObservation(runs=(blocked,), image="ours")))
    assert plan.reasons[0].message.endswith("; db-0: Unschedulable")
