"""The snapshot before a minor version change, if the spec has a destination."""

from __future__ import annotations

from typing import Any

import msgspec

from common.control.plan import Apply
from etcd_operator.analyze import analyze
from etcd_operator.backup.observation import BackupObservation, ObservedSnapshotJob
from etcd_operator.cluster.observation import Observation
from tests.support.etcd.observations import cluster, next_actions
from tests.unit.etcd_operator.upgrade.test_rules import DOWN, STUCK, UP, image, message_of

PLACE = [{"name": "daily", "schedule": "@daily", "destination": {"bucket": "backups"}}]


def with_runs(*runs: ObservedSnapshotJob, now: float = 0.0, **fields: Any) -> Observation:
    observed = cluster("abc", snapshots=PLACE, **{**UP, **fields})
    meta = msgspec.structs.replace(observed.meta, generation=4)
    return msgspec.structs.replace(observed, meta=meta, now=now, snapshots=BackupObservation(runs=runs, image="triad"))


def jobs(observed: Observation) -> list[str]:
    applied_ = (s.action.object for s in analyze(observed).steps if isinstance(s.action, Apply))
    return [o["metadata"]["name"] for o in applied_ if o["kind"] == "Job"]


FIRST = "db-before-3-6-4-1"


def test_snapshot_precedes_a_minor_upgrade_if_there_is_a_destination() -> None:
    observed = with_runs()
    assert (jobs(observed), image(observed)) == ([FIRST], "3.5.35")
    assert f"Job {FIRST} is taking a snapshot" in message_of(observed, "UpgradeWaits")
    under_way = with_runs(ObservedSnapshotJob(name=FIRST, started=1.0))
    assert (jobs(under_way), image(under_way)) == ([], "3.5.35")
    taken = with_runs(ObservedSnapshotJob(name=FIRST, started=1.0, ended=2.0, succeeded=True))
    assert (jobs(taken), image(taken)) == ([], "3.6.16")
    assert not any("no snapshot" in s.why for s in analyze(taken).steps)


def test_an_earlier_snapshot_does_not_count() -> None:
    before = ObservedSnapshotJob(name="db-before-3-6-3-1", started=1.0, ended=2.0, succeeded=True)
    scheduled = ObservedSnapshotJob(
        name="db-snapshot-daily-1", schedule="daily", started=1.0, ended=2.0, succeeded=True
    )
    observed = with_runs(before, scheduled)
    assert (jobs(observed), image(observed)) == ([FIRST], "3.5.35")


def test_failed_snapshot_blocks_the_upgrade_and_is_retried() -> None:
    failed = ObservedSnapshotJob(
        name=FIRST, started=1.0, ended=100.0, reason="BucketMissing", message="there is no backups"
    )
    soon = with_runs(failed, now=200.0)
    assert (jobs(soon), image(soon)) == ([], "3.5.35")
    assert "BucketMissing: there is no backups" in message_of(soon, "UpgradeWaits")
    assert jobs(with_runs(failed, now=500.0)) == ["db-before-3-6-4-2"]
    second = ObservedSnapshotJob(name="db-before-3-6-4-2", started=500.0, ended=510.0, succeeded=True)
    assert image(with_runs(failed, second, now=600.0)) == "3.6.16"


def test_no_snapshot_for_an_unhealthy_cluster_a_patch_or_a_rollback() -> None:
    assert jobs(with_runs(down="b")) == []
    patch = with_runs(version="3.5.36")
    assert (jobs(patch), image(patch)) == ([], "3.5.36")
    back = with_runs(version="3.5.35", **STUCK)
    assert (jobs(back), image(back)) == ([], "3.5.35")


def test_a_snapshot_comes_before_a_downgrade_too() -> None:
    observed = with_runs(**DOWN)
    assert (jobs(observed), next_actions(observed)) == (["db-before-3-5-4-1"], [])
    taken = ObservedSnapshotJob(name="db-before-3-5-4-1", started=1.0, ended=2.0, succeeded=True)
    assert next_actions(with_runs(taken, **DOWN)) == ["EnableDowngrade 3.5"]
