"""The Jobs' programs over a link that fails. tests/integration/bad_links has the full size."""

import pytest

from common.storage.transfer.retry import RETRY_VARIABLE
from tests.support.bad_links import OWNER, assert_snapshot_and_restore_resume
from tests.support.job_programs import Jobs
from tests.support.relay import relayed_destination
from tests.support.s3_fixtures import MinIOBucket
from tests.support.storages import age_key, encrypted, s3_destination, secret_folder, stored_keys
from tests.support.waiting import eventually


@pytest.fixture(params=["s3", "azure"])
def config(request, monkeypatch):
    monkeypatch.delenv(RETRY_VARIABLE)
    if request.param == "azure":
        return request.getfixturevalue("azurite").destination()
    return s3_destination(MinIOBucket(request.getfixturevalue("minio")))


def test_a_snapshot_and_its_restore_do_not_start_over(etcd, config, tmp_path):
    assert_snapshot_and_restore_resume(etcd, config, tmp_path, size=45_000_000, outage_seconds=0.5)


@pytest.fixture
def stalled_snapshot(etcd, config, tmp_path):
    """Starts an encrypted snapshot, and returns once the link has gone down in its first part."""
    etcd.fill(35, 1_000_000)
    keys = secret_folder(tmp_path / "age", key__txt=age_key())
    with relayed_destination(encrypted(config, keys)) as (relay, relayed):

        def start(**options):
            relay.go_down_after(1_000_000, 3600)
            end = Jobs("etcd_operator", tmp_path, relayed).start("snapshot", endpoint=etcd.url, **OWNER, **options)
            eventually(lambda: relay.outages, lambda: "No upload has begun", 60)
            return end

        yield start
    assert stored_keys(config) == ["default/db/.owner.json"]


def test_a_job_that_gives_up_exits_with_its_code(stalled_snapshot, monkeypatch):
    monkeypatch.setenv(RETRY_VARIABLE, "0")
    result = stalled_snapshot()()
    assert (result["reason"], result["exit"]) == ("EndpointUnreachable", 1), result["log"]


@pytest.mark.parametrize("config", ["azure"], indirect=True)
def test_a_terminated_job_does_not_wait_for_its_retries(stalled_snapshot):
    end = stalled_snapshot()
    end.process.terminate()
    result = end()
    assert (result["reason"], result["exit"]) == ("Interrupted", 1), result["log"]


@pytest.mark.parametrize("config", ["s3"], indirect=True)
def test_a_stalled_snapshot_stops_before_the_member_reaches_its_quota(stalled_snapshot, etcd):
    end = stalled_snapshot(quota_bytes=40_000_000)

    def has_ended():
        etcd.fill(1, 100_000)
        return end.process.poll() is not None

    eventually(has_ended, lambda: "The Job still holds the snapshot open", 60)
    result = end()
    assert (result["exit"], "protect the quota" in result["message"]) == (1, True), result
