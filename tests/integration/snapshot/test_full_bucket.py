"""etcd's snapshots and continuous backup with a bucket quota of the real MinIO."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.integration.snapshot.conftest import Snapshots
from tests.integration.snapshot.streaming import Rig, rig
from tests.integration.snapshot.test_restore import choose
from tests.support.s3_fixtures import MinIOBucket

__all__ = ["rig"]
pytestmark = pytest.mark.parametrize("s3", ["minio"], indirect=True)


def test_retention_runs_when_the_quota_is_exceeded(snapshots: Snapshots, s3: MinIOBucket) -> None:
    def stored() -> list[str]:
        return [key for key in s3.files() if not key.endswith(".json")]

    for schedule in ("daily", "hourly", "hourly"):
        snapshots.etcd.fill(1, 10)
        assert snapshots.take(schedule=schedule)["exit"] == 0
    daily, _, newest = before = stored()
    s3.set_quota(1)

    within_policy = snapshots.take(keep=2)
    assert (within_policy["reason"], stored()) == ("StorageFull", before)
    assert "Retention found no expired snapshot" in within_policy["message"]

    all_expired = snapshots.take(max_age=0.001)
    assert (all_expired["reason"], all_expired["exit"], stored()) == ("StorageFull", 1, [daily, newest])
    assert "Retention deleted 1" in all_expired["message"]


def test_a_restore_reports_that_its_hold_was_rejected(snapshots: Snapshots, s3: MinIOBucket, tmp_path: Path) -> None:
    assert snapshots.take()["exit"] == 0
    assert "holdFailed" not in choose(snapshots, tmp_path, "--prefix=default/db")["chosen"]
    s3.set_quota(1)
    assert choose(snapshots, tmp_path, "--prefix=default/db")["chosen"]["holdFailed"]


def test_stream_reports_the_quota_and_loses_no_revision(rig: Rig, s3: MinIOBucket) -> None:
    rig.start_etcd()
    streamer = rig.streamer()
    timeline = streamer.wait_until_recoverable(rig.revision).timeline
    s3.set_quota(1)
    rig.fill(5)
    assert streamer.wait_for(lambda report: not report.streaming).reason == "StorageFull"
    s3.set_quota(0)
    streamer.wait_until_recoverable(rig.revision)
    rig.assert_stored(timeline, 1)
