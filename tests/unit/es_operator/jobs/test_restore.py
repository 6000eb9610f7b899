"""The restore Job against a fake Elasticsearch."""

from __future__ import annotations

from typing import Any

import pytest

from common.snapshot.entrypoint import request_from
from common.snapshot.failure import Failure
from common.snapshot.s3 import BucketConfig, StoredObject
from es_operator.api.versions import Version
from es_operator.client.snapshots import SnapshotClient
from es_operator.jobs import repository
from es_operator.jobs.recovery import RESTORE_INCOMPLETE, await_restore
from es_operator.jobs.restore import (
    INDEX_EXISTS,
    SNAPSHOT_MISSING,
    RestoreRequest,
    newest_repository_path,
    parser,
    restore_from_path,
)
from es_operator.observation.restore import RestoreResult
from es_operator.observe.restore import recovered_percent
from tests.support.es.snapshot_api import Elasticsearch


def wish(**more: Any) -> RestoreRequest:
    return RestoreRequest(
        host="c-es", place=BucketConfig(bucket="backups"), repository="restore-u", client="s3-a", **more
    )


async def put_back(there: Elasticsearch, wanted: RestoreRequest) -> RestoreResult:
    return await restore_from_path(SnapshotClient(there, Version(8, 19, 0)), wanted, "ns/c/u-1")


def holding(**states: str) -> Elasticsearch:
    """Build a cluster with these snapshots and states, one minute apart."""
    there = Elasticsearch("s3-a")
    for n, (name, state) in enumerate(states.items()):
        start = 1_795_575_251_000 + n * 60_000
        there.snapshots[name] = {"snapshot": name, "state": state, "indices": ["a", "b"], "start_time_in_millis": start}
    return there


async def test_newest_successful_snapshot_is_restored_from_a_read_only_repository() -> None:
    there = holding(one="SUCCESS", two="SUCCESS", three="PARTIAL")
    result = await put_back(there, wish())
    assert (result.key, result.indices) == ("two", 2)
    registered = next(b for b in there.bodies if "settings" in b)
    assert (registered["settings"]["readonly"], registered["settings"]["base_path"]) == ("true", "ns/c/u-1")
    assert there.repositories == {}, "the repository is unregistered afterwards"


async def test_older_and_partial_snapshots_are_restored_on_request() -> None:
    there = holding(one="SUCCESS", two="SUCCESS", three="PARTIAL")
    assert (await put_back(there, wish(before="2026-11-25T02:54:30Z"))).key == "one"
    assert (await put_back(holding(three="PARTIAL"), wish(key="three"))).key == "three"
    with pytest.raises(Failure) as failed:
        await put_back(there, wish(before="2020-01-01T00:00:00Z"))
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


def test_new_cluster_does_not_select_its_own_repository() -> None:
    """A scheduled snapshot may run before the restore does."""
    latest = {"ns__c__old__index.latest": 90.0, "ns__c__new__index.latest": 200.0}
    bucket: Any = Bucket(**latest, **{"ns__c__old__snap-a.dat": 80.0, "ns__c__new__snap-b.dat": 200.0})
    assert newest_repository_path(bucket, wish(below="ns/c")) == "ns/c/new"
    assert newest_repository_path(bucket, wish(below="ns/c", before="1970-01-01T00:01:40Z")) == "ns/c/old"


async def test_open_index_is_never_overwritten() -> None:
    there = holding(one="SUCCESS")
    there.restored = {"a": "its own"}
    with pytest.raises(Failure) as failed:
        await put_back(there, wish())
    assert (failed.value.reason, "spec.rename" in failed.value.message) == (INDEX_EXISTS, True)
    assert there.restored == {"a": "its own"}


async def test_renamed_indices_are_restored_without_aliases() -> None:
    there = holding(one="SUCCESS")
    there.restored = {"a": "its own"}
    await put_back(there, wish(rename_pattern="(.+)", rename_replacement="old-$1"))
    assert set(there.restored) == {"a", "old-a", "old-b"}
    assert there.bodies[-1]["include_aliases"] is False


async def test_replacement_pod_resumes_the_restore() -> None:
    there = holding(one="SUCCESS")
    await put_back(there, wish())
    assert (await put_back(there, wish())).indices == 2
    assert there.log.count("POST _snapshot/restore-u/one/_restore") == 1


async def test_restore_survives_outages(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(repository, "RETRY_SECONDS", 0.0)
    there = holding(one="SUCCESS")
    await put_back(there, wish())
    there.outages = 3
    assert await await_restore(SnapshotClient(there, Version(8, 19, 0)), "restore-u") == ["a", "b"]


async def test_failed_shards_fail_the_restore() -> None:
    """Elasticsearch no longer lists their recovery, so they show up only as unassigned."""
    for damaged in ({"a"}, {"a", "b"}):
        there = holding(one="SUCCESS")
        there.damaged = damaged
        for _ in ("the first pod", "the next one"):
            with pytest.raises(Failure) as failed:
                await put_back(there, wish())
            assert (failed.value.reason, failed.value.message[:1]) == (RESTORE_INCOMPLETE, "a")


async def test_allocation_settings_are_reset_after_restoring_global_state() -> None:
    """The source cluster may have been draining or restarting a node when the snapshot was taken."""
    there = holding(one="SUCCESS")
    await put_back(there, wish(global_state=True))
    settings = there.bodies[-1]["persistent"]
    assert settings["cluster.routing.allocation.enable"] is None
    assert settings["cluster.routing.allocation.exclude.*"] is None
    assert "cluster.routing.allocation.awareness.*" in settings, "nodes without its attributes would get no shard"
    there.bodies.clear()
    await put_back(there, wish(global_state=True))
    assert there.bodies[-1]["persistent"] == settings, "the first pod may have exited before this step"
    plain = holding(one="SUCCESS")
    await put_back(plain, wish())
    assert "PUT _cluster/settings" not in plain.log


async def test_node_filters_of_the_source_cluster_are_not_restored() -> None:
    there = holding(one="SUCCESS")
    await put_back(there, wish())
    ignored = there.bodies[-1]["ignore_index_settings"]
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
    words = ["--host=c-es", "--bucket=b", "--below=ns/c", "--repository=r", "--rename-pattern=(.+)", "--global-state"]
    found = request_from(RestoreRequest, parser().parse_args(words))
    assert (found.below, found.rename_pattern, found.global_state) == ("ns/c", "(.+)", True)
