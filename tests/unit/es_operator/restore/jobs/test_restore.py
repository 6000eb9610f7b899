"""The restore Job against a fake Elasticsearch."""

from __future__ import annotations

from typing import Any

import pytest

from common.features.backups.programs.entrypoint import request_from
from common.storage.failure import Failure
from common.storage.transfer.storage import BucketConfig, StoredObject
from es_operator.api.versions import Version
from es_operator.client.snapshots import SnapshotClient
from es_operator.repositories.jobs import repository
from es_operator.restore.jobs.recovery import RESTORE_INCOMPLETE, await_restore
from es_operator.restore.jobs.restore import (
    INDEX_EXISTS,
    SNAPSHOT_MISSING,
    RestoreRequest,
    newest_repository_path,
    parser,
    restore_from_path,
)
from es_operator.restore.observation import RestoreResult
from es_operator.restore.observe import recovered_percent
from tests.support.es.snapshot_api import Elasticsearch


def make_request(**more: Any) -> RestoreRequest:
    return RestoreRequest(
        host="c-es", place=BucketConfig(bucket="backups"), repository="restore-u", client="s3-a", **more
    )


async def restore_snapshot(es: Elasticsearch, desired: RestoreRequest) -> RestoreResult:
    return await restore_from_path(SnapshotClient(es, Version(8, 19, 0)), desired, "ns/c/u-1")


def holding(**states: str) -> Elasticsearch:
    """Build a cluster with these snapshots and states, one minute apart."""
    es = Elasticsearch("s3-a")
    for n, (name, state) in enumerate(states.items()):
        start = 1_795_575_251_000 + n * 60_000
        es.snapshots[name] = {"snapshot": name, "state": state, "indices": ["a", "b"], "start_time_in_millis": start}
    return es


async def test_newest_successful_snapshot_is_restored_from_a_read_only_repository() -> None:
    es = holding(one="SUCCESS", two="SUCCESS", three="PARTIAL")
    result = await restore_snapshot(es, make_request())
    assert (result.key, result.indices) == ("two", 2)
    registered = next(b for b in es.bodies if "settings" in b)
    assert (registered["settings"]["readonly"], registered["settings"]["base_path"]) == ("true", "ns/c/u-1")
    assert es.repositories == {}, "the repository is unregistered afterwards"


async def test_older_and_partial_snapshots_are_restored_on_request() -> None:
    es = holding(one="SUCCESS", two="SUCCESS", three="PARTIAL")
    assert (await restore_snapshot(es, make_request(before="2026-11-25T02:54:30Z"))).key == "one"
    assert (await restore_snapshot(holding(three="PARTIAL"), make_request(key="three"))).key == "three"
    with pytest.raises(Failure) as failed:
        await restore_snapshot(es, make_request(before="2020-01-01T00:00:00Z"))
    assert failed.value.reason == SNAPSHOT_MISSING


class Bucket:
    """A fake bucket of keys and modification times."""

    name = "backups"

    def __init__(self, **written: float) -> None:
        self._objects = [StoredObject(key.replace("__", "/"), 1, at) for key, at in written.items()]

    def folders(self, prefix: str) -> list[str]:
        return sorted({f"{prefix}{o.key.removeprefix(prefix).partition('/')[0]}/" for o in self._objects})

    def list_(self, prefix: str) -> list[StoredObject]:
        return [o for o in self._objects if o.key.startswith(prefix)]

    def scan(self, prefix: str, *, recursive: bool) -> list[StoredObject]:
        return [o for o in self.list_(prefix) if recursive or "/" not in o.key.removeprefix(prefix)]


def test_new_cluster_does_not_select_its_own_repository() -> None:
    """A scheduled snapshot may run before the restore does."""
    latest = {"ns__c__old__index.latest": 90.0, "ns__c__new__index.latest": 200.0}
    bucket: Any = Bucket(**latest, **{"ns__c__old__snap-a.dat": 80.0, "ns__c__new__snap-b.dat": 200.0})
    assert newest_repository_path(bucket, make_request(below="ns/c")) == "ns/c/new"
    assert newest_repository_path(bucket, make_request(below="ns/c", before="1970-01-01T00:01:40Z")) == "ns/c/old"


async def test_open_index_is_never_overwritten() -> None:
    es = holding(one="SUCCESS")
    es.restored = {"a": "its own"}
    with pytest.raises(Failure) as failed:
        await restore_snapshot(es, make_request())
    assert (failed.value.reason, "spec.rename" in failed.value.message) == (INDEX_EXISTS, True)
    assert es.restored == {"a": "its own"}


async def test_renamed_indices_are_restored_without_aliases() -> None:
    es = holding(one="SUCCESS")
    es.restored = {"a": "its own"}
    await restore_snapshot(es, make_request(rename_pattern="(.+)", rename_replacement="old-$1"))
    assert set(es.restored) == {"a", "old-a", "old-b"}
    assert es.bodies[-1]["include_aliases"] is False


async def test_replacement_pod_resumes_the_restore() -> None:
    es = holding(one="SUCCESS")
    await restore_snapshot(es, make_request())
    assert (await restore_snapshot(es, make_request())).indices == 2
    assert es.log.count("POST _snapshot/restore-u/one/_restore") == 1


async def test_restore_survives_outages(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(repository, "RETRY_SECONDS", 0.0)
    es = holding(one="SUCCESS")
    await restore_snapshot(es, make_request())
    es.outages = 3
    assert await await_restore(SnapshotClient(es, Version(8, 19, 0)), "restore-u") == ["a", "b"]


async def test_failed_shards_fail_the_restore() -> None:
    """Elasticsearch no longer lists their recovery, so they show up only as unassigned."""
    for damaged in ({"a"}, {"a", "b"}):
        es = holding(one="SUCCESS")
        es.damaged = damaged
        for _ in ("the first pod", "the next one"):
            with pytest.raises(Failure) as failed:
                await restore_snapshot(es, make_request())
            assert failed.value.reason == RESTORE_INCOMPLETE
            assert failed.value.message.startswith("Restore is incomplete for a")


async def test_allocation_settings_are_reset_after_restoring_global_state() -> None:
    """The source cluster may have been draining or restarting a node when the snapshot was taken."""
    es = holding(one="SUCCESS")
    await restore_snapshot(es, make_request(global_state=True))
    settings = es.bodies[-1]["persistent"]
    assert settings["cluster.routing.allocation.enable"] is None
    assert settings["cluster.routing.allocation.exclude.*"] is None
    assert "cluster.routing.allocation.awareness.*" in settings, "nodes without its attributes would get no shard"
    es.bodies.clear()
    await restore_snapshot(es, make_request(global_state=True))
    assert es.bodies[-1]["persistent"] == settings, "the first pod may have exited before this step"
    plain = holding(one="SUCCESS")
    await restore_snapshot(plain, make_request())
    assert "PUT _cluster/settings" not in plain.log


async def test_node_filters_of_the_source_cluster_are_not_restored() -> None:
    es = holding(one="SUCCESS")
    await restore_snapshot(es, make_request())
    ignored = es.bodies[-1]["ignore_index_settings"]
    assert "index.routing.allocation.require._name" in ignored
    assert not [s for s in ignored if "_tier_preference" in s]


def test_progress_counts_only_this_restore() -> None:
    def shard(repository: str, total: int, back: int) -> dict[str, Any]:
        size = {"total_in_bytes": total, "recovered_in_bytes": back}
        return {"source": {"repository": repository}, "index": {"size": size}}

    answer = {"a": {"shards": [shard("restore-u", 100, 50), shard("restore-u", 100, 0)]}, "b": {"shards": [{}]}}
    assert recovered_percent(answer, "restore-u") == "25%"
    assert recovered_percent(answer, "restore-v") == ""


def test_parser_accepts_the_job_arguments() -> None:
    args = ["--host=c-es", "--bucket=b", "--below=ns/c", "--repository=r", "--rename-pattern=(.+)", "--global-state"]
    found = request_from(RestoreRequest, parser().parse_args(args))
    assert (found.below, found.rename_pattern, found.global_state) == ("ns/c", "(.+)", True)
