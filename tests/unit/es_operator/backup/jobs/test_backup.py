"""The snapshot Job against a fake Elasticsearch: repository registration, failures and retention."""

from __future__ import annotations

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Any

import pytest

from common.features.backups.formats.manifest import Owner
from common.features.backups.formats.result import MAX_MESSAGE_BYTES, decode_result, encode_with_newest
from common.storage.backends import open_storage
from common.storage.failure import ACCESS_DENIED, PREFIX_TAKEN, Failure
from common.storage.transfer.storage import BucketConfig, ExpiryRule
from es_operator.api.versions import Version
from es_operator.backup.jobs import backup as program
from es_operator.backup.jobs.backup import (
    PERMANENT_FAILURES,
    SNAPSHOT_PARTIAL,
    SnapshotRequest,
    parser,
    request_from_options,
    snapshot_entry,
    snapshots_to_delete,
    take_snapshot,
)
from es_operator.backup.jobs.schedule_record import read_records
from es_operator.backup.observation import SnapshotEntry, SnapshotResult
from es_operator.client.snapshots import KEYS_NOT_LOADED, PLUGIN_MISSING, ShardFailure, SnapshotClient, SnapshotInfo
from es_operator.repositories.jobs import repository
from es_operator.repositories.jobs.repository import SNAPSHOT_FAILED, repository_settings
from tests.support.es.snapshot_api import Elasticsearch
from tests.support.storages import volume

OWNER = Owner(uid="u-1", namespace="ns", name="c", cluster_id="c-1")


@pytest.fixture(autouse=True)
def _no_pauses(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(repository, "RETRY_SECONDS", 0.0)
    monkeypatch.setattr("es_operator.repositories.jobs.repository.POLL_SECONDS", (0.0, 0.0))


def make_request(client: str = "s3-a", **more: Any) -> SnapshotRequest:
    known: dict[str, Any] = {
        "schedule": "hourly", "label": "hourly", "run": "job-1", "place": BucketConfig(bucket="backups"),
    }  # fmt: skip
    return SnapshotRequest(
        host="c-es", base_path="ns/c/u-1", repository="backups", client=client, owner=OWNER, **{**known, **more}
    )


async def take(
    es: Elasticsearch, desired: SnapshotRequest, version: str = "8.19.0", owner: Owner = OWNER
) -> SnapshotResult:
    parts = Version(*map(int, version.split(".")))
    result, newest = await take_snapshot(SnapshotClient(es, parts), desired, owner, lambda: es.clock)
    return decode_result(encode_with_newest(result, newest).decode(), SnapshotResult) or SnapshotResult()


async def test_repository_is_registered_and_snapshot_is_named_by_time() -> None:
    es = Elasticsearch("s3-a")
    result = await take(es, make_request())
    assert result.taken is not None
    assert (result.taken.name, result.taken.indices) == ("20261125t025411z-hourly", 2)
    settings = {"bucket": "backups", "base_path": "ns/c/u-1", "client": "s3-a"}
    assert es.repositories == {"backups": {"type": "s3", "settings": settings}}, (
        "the verification repository is removed"
    )


@pytest.mark.parametrize("secured", [False, True])
async def test_record_says_whether_the_cluster_has_users(secured, tmp_path, monkeypatch):
    monkeypatch.setattr(repository, "SECRETS_DIRECTORY", tmp_path)
    if secured:
        (tmp_path / repository.USER_MOUNT).mkdir()
    es = Elasticsearch("s3-a")
    bucket = open_storage(volume(tmp_path / "backups"))
    await take_snapshot(SnapshotClient(es, Version(8, 19, 0)), make_request(), OWNER, lambda: es.clock, bucket)
    assert [record.secured for record in read_records(bucket, "ns/c/u-1")] == [secured]


@pytest.mark.parametrize(("prefix", "reported"), [("ns/", True), ("ns/c/u-1/indices/", True), ("ns/c/u-2/", False)])
async def test_a_lifecycle_rule_that_expires_files_of_the_repository_is_reported(prefix, reported, tmp_path):
    es = Elasticsearch("s3-a")
    bucket = open_storage(volume(tmp_path / "backups"))
    bucket.expiry_rules = lambda: [ExpiryRule(name="old", prefix=prefix, when="after 1 day")]
    client = SnapshotClient(es, Version(8, 19, 0))
    result, _ = await take_snapshot(client, make_request(), OWNER, lambda: es.clock, bucket)
    assert bool(result.expiry) == reported


async def test_job_waits_for_nodes_to_load_the_credentials() -> None:
    es = Elasticsearch("s3-a")
    es.arriving = ["other", "another", "s3-b"]
    await take(es, make_request("s3-b"))
    assert es.repositories["backups"]["settings"]["client"] == "s3-b"


async def test_invalid_credentials_never_replace_working_ones() -> None:
    es = Elasticsearch("s3-a", "s3-wrong")
    es.wrong = {"s3-wrong"}
    await take(es, make_request())
    with pytest.raises(Failure) as failed:
        await take(es, make_request("s3-wrong"))
    assert failed.value.reason == ACCESS_DENIED
    assert {n: r["settings"]["client"] for n, r in es.repositories.items()} == {"backups": "s3-a"}


async def test_two_jobs_can_verify_one_repository_concurrently() -> None:
    es = Elasticsearch("s3-a")
    es.unregistered_concurrently = True
    assert (await take(es, make_request())).taken is not None


async def test_credentials_that_never_load_are_reported(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("es_operator.backup.jobs.backup.KEY_PROPAGATION_SECONDS", 0.0)
    with pytest.raises(Failure) as failed:
        await take(Elasticsearch(), make_request())
    assert failed.value.reason == KEYS_NOT_LOADED


async def test_path_of_another_cluster_is_rejected_before_registration(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """Each cluster would delete the other's files as unreferenced."""
    es: Any = Elasticsearch("s3-a")

    @asynccontextmanager
    async def asked(*_: object) -> AsyncIterator[tuple[SnapshotClient, str]]:
        yield SnapshotClient(es, Version(8, 19, 0)), "c-2"

    def claim(place: BucketConfig, path: str, client: str, owner: Owner) -> None:
        raise Failure(PREFIX_TAKEN, f"{path} is not for {owner.cluster_id}")

    monkeypatch.setattr(program, "connect_when_ready", asked)
    monkeypatch.setattr(program, "claim_path", claim)
    with pytest.raises(Failure, match=r"ns/c/u-1 is not for c-2"):
        await program.run_backup(make_request(place=BucketConfig(bucket="backups", credentials="/keys")))
    assert es.log == []


async def test_job_of_a_deleted_cluster_does_not_save_its_replacement(monkeypatch, tmp_path):
    es = Elasticsearch("default")

    @asynccontextmanager
    async def replacement(*_):
        yield SnapshotClient(es, Version(8, 19, 0)), "c-2"

    monkeypatch.setattr(program, "connect_when_ready", replacement)
    with pytest.raises(Failure, match="WrongCluster"):
        await program.run_backup(make_request(place=volume(tmp_path / "backups"), cluster_id="c-1"))
    assert not es.log
    assert not list((tmp_path / "backups").iterdir())


async def test_missing_plugin_is_a_permanent_failure() -> None:
    es = Elasticsearch("s3-a")
    es.has_plugin = False
    with pytest.raises(Failure) as failed:
        await take(es, make_request())
    assert failed.value.reason == PLUGIN_MISSING
    assert PLUGIN_MISSING in PERMANENT_FAILURES


async def test_job_waits_for_a_busy_repository() -> None:
    """Before 7.9, only one operation runs at a time, and a repository in use cannot be changed."""
    es = Elasticsearch("s3-a", "s3-b")
    await take(es, make_request())
    es.busy = 5
    assert (await take(es, make_request("s3-b"))).taken is not None


async def test_verification_takes_no_snapshot() -> None:
    es = Elasticsearch("s3-a")
    assert (await take(es, make_request(only_repository=True))).taken is None
    assert es.snapshots == {}


@pytest.mark.parametrize(("state", "reason"), [("PARTIAL", SNAPSHOT_PARTIAL), ("FAILED", SNAPSHOT_FAILED)])
async def test_partial_snapshot_is_a_failure(state: str, reason: str) -> None:
    es = Elasticsearch("s3-a")
    es.state = state
    with pytest.raises(Failure) as failed:
        await take(es, make_request())
    assert (failed.value.reason, "a[0]: primary shard" in failed.value.message) == (reason, True)
    es.state = "SUCCESS"
    result = await take(es, make_request())
    assert (result.deleted, [s["state"] for s in es.snapshots.values()]) == (1, ["SUCCESS"]), (
        "the next successful run deletes it"
    )


async def test_partial_snapshots_expire_without_displacing_successful_ones() -> None:
    es = Elasticsearch("s3-a")
    for _ in range(2):
        await take(es, make_request())
    es.state = "PARTIAL"
    for _ in range(5):
        with pytest.raises(Failure):
            await take(es, make_request(count=2, max_age=100.0))
    assert [s["state"] for s in es.snapshots.values()] == ["SUCCESS", "SUCCESS", "PARTIAL", "PARTIAL"]


def test_last_partial_snapshot_with_a_lost_shard_is_kept() -> None:
    lacking = ("a", "a", "ab", "ab", "ab")
    mine = [
        SnapshotInfo(
            snapshot=str(n), state="PARTIAL", start_time_in_millis=n + 1, failures=[ShardFailure(i) for i in lost]
        )
        for n, lost in enumerate(lacking)
    ]
    assert [s.snapshot for s in snapshots_to_delete(mine, 1, None, now=1.0)] == ["0", "2", "3"]


async def test_retention_deletes_only_its_own_and_never_the_last() -> None:
    es = Elasticsearch("s3-a")
    await take(es, make_request(schedule="daily", label="daily"))
    es.snapshots["by-a-person"] = {
        **next(iter(es.snapshots.values())),
        "snapshot": "by-a-person",
        "metadata": None,
    }
    for _ in range(3):
        result = await take(es, make_request(count=2))
    assert sorted(s.rpartition("-")[2] for s in es.snapshots) == ["daily", "hourly", "hourly", "person"]
    assert (result.deleted, len(result.newest)) == (1, 2)
    await take(es, make_request(max_age=0.0))
    assert sorted(s.rpartition("-")[2] for s in es.snapshots) == ["daily", "hourly", "person"]


async def test_snapshots_are_identified_by_name_before_7_3() -> None:
    es = Elasticsearch("s3-a")
    for _ in range(3):
        await take(es, make_request(count=1), version="7.2.0")
    assert all(s["metadata"] is None for s in es.snapshots.values())
    assert len(es.snapshots) == 1


async def test_snapshot_survives_outages() -> None:
    """Elasticsearch continues the snapshot, so outages must not use up the Job's two attempts."""
    es = Elasticsearch("s3-a")
    es.outages = 3
    assert (await take(es, make_request())).taken is not None
    assert es.outages == 0


async def test_replacement_pod_resumes_the_snapshot() -> None:
    """Elasticsearch continues the snapshot after the Job's pod is deleted."""
    es = Elasticsearch("s3-a")
    await take(es, make_request())
    (begun,) = es.snapshots.values()
    begun["state"] = "IN_PROGRESS"
    await take(es, make_request())
    assert len(es.snapshots) == 1
    begun["state"] = "IN_PROGRESS"
    await take(es, make_request(run="job-2"))
    assert len(es.snapshots) == 2, "another Job takes its own snapshot"


def test_result_lists_as_many_recent_snapshots_as_fit() -> None:
    many = [
        SnapshotEntry(f"20261125t0254{n:02}z-{'x' * 200}", "2026-11-25T02:54:11Z", 3, 10, "8.19.0") for n in range(20)
    ]
    message = encode_with_newest(SnapshotResult(taken=many[0]), many)
    result = decode_result(message.decode(), SnapshotResult)
    assert result is not None
    assert len(message) <= MAX_MESSAGE_BYTES
    assert 0 < len(result.newest) < len(many)


def test_parser_accepts_the_job_arguments() -> None:
    args = ["--host=c-es", "--bucket=b", "--repository=r", "--owner-uid=u", "--owner=ns/c", "--schedule=hourly"]
    found = request_from_options(
        parser().parse_args([*args, "--index=logs-*", "--index=-logs-old", "--path-style", "--keep=3"])
    )
    assert (found.indices, found.count, found.label) == (("logs-*", "-logs-old"), 3, "hourly")
    settings = repository_settings(found.place, found.base_path, found.client)
    assert settings == {"bucket": "b", "path_style_access": "true"}


@pytest.mark.parametrize(
    ("metadata", "partial"),
    [
        (None, False),
        ({"indices": "*", "unsaved": ""}, False),
        ({"indices": "*,-logs-*", "unsaved": ""}, True),
        ({"unsaved": ""}, True),
    ],
)
def test_a_snapshot_is_listed_as_partial_if_it_was_limited_to_some_indices(metadata, partial):
    assert snapshot_entry(SnapshotInfo(snapshot="one", metadata=metadata)).partial is partial
