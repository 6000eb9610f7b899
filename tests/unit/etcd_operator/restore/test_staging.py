"""When a restore is staged, and when the members may start on the result."""

import pytest
from msgspec.structs import replace

from common.control.plan import Apply
from common.features.backups.schedules.observation import ObservedSnapshots
from etcd_operator.analyze import analyze
from etcd_operator.restore.objects import RESTORE_MEMBER_LABEL
from etcd_operator.restore.observation import ObservedRestoreJob, RestoreObservation
from etcd_operator.restore.recovery import Staging
from etcd_operator.restore.result import RestoreResult
from tests.support.etcd.observations import cluster
from tests.support.etcd.operations import recovering
from tests.unit.etcd_operator.restore.test_stages import CHOSEN, asked, chosen, under_way, written_by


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


def cancelled(observed, *runs):
    observed = recovering(observed, staging=Staging(id="r1", volumes=("db-0", "db-1")))
    return replace(observed, restores=RestoreObservation(runs=runs, image="ours"))


def cleaned_pods(observed):
    objects = (step.action.object for step in analyze(observed).steps if isinstance(step.action, Apply))
    return [job["metadata"]["labels"][RESTORE_MEMBER_LABEL] for job in objects if job["kind"] == "Job"]


@pytest.mark.parametrize(
    "observed",
    [cluster("abc"), cluster("abc", down="b"), cluster("abc", down="abc", known=False)],
    ids=["healthy", "member down", "no quorum"],
)
def test_staged_data_is_deleted_without_the_health_that_its_space_may_restore(observed):
    assert cleaned_pods(cancelled(observed)) == ["db-0", "db-1"]


def test_cleanup_waits_only_for_the_staging_job_on_the_same_volume():
    writing = ObservedRestoreJob(name="s", id="r1", part="stage", pod="db-0")
    assert cleaned_pods(cancelled(cluster("abc"), writing)) == ["db-1"]


def test_staged_data_stays_for_members_that_have_stopped_for_it():
    assert cleaned_pods(cancelled(under_way(cluster("abc"), "Restoring", staged=True))) == []


def test_each_volume_stays_on_record_until_its_cleanup_has_succeeded():
    down = cluster("abc", down="abc", known=False)
    first, second = (
        ObservedRestoreJob(name=pod, id="r1", part="unstage", pod=pod, ended=True, succeeded=True)
        for pod in ("db-0", "db-1")
    )
    assert written_by(analyze(cancelled(down, first))).staging.volumes == ("db-1",)
    assert written_by(analyze(cancelled(down, first, second))).staging is None
