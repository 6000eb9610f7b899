"""Snapshots of a real cluster to a real S3 server: credential changes, restores and drills."""

from __future__ import annotations

from typing import Any

import pytest

from deploy.install.waiting import State, eventually
from tests.e2e.bucket import SECRET, Bucket
from tests.e2e.es.conftest import SETTLED_WITHIN, V1, Search

ALL = {"name": "all", "count": 1}
DOCUMENTS = 200
TAKEN_WITHIN = 300  # seconds: a schedule of a minute, and a busy machine


def index_documents(search: Search) -> None:
    with search.client() as client:
        for name in ("books", "films"):
            client.options(request_timeout=120).indices.create(index=name, settings={"number_of_replicas": 0})
            lines = [line for n in range(DOCUMENTS) for line in ({"index": {"_id": str(n)}}, {"n": n})]
            client.options(request_timeout=120).bulk(index=name, operations=lines, refresh=True)


def counts(search: Search) -> dict[str, int]:
    with search.client() as client:
        client.indices.refresh()
        rows: Any = client.cat.indices(format="json", h="index,docs.count")
        return {row["index"]: int(row["docs.count"]) for row in rows}


def await_reason(search: Search, reason: str) -> str:
    """Wait until SnapshotsSucceed has this reason, and return its message."""

    def state() -> State:
        found = search.condition("SnapshotsSucceed")
        return State(found.get("reason") == reason, f"{found.get('reason')}: {found.get('message')}")

    eventually(state, TAKEN_WITHIN, f"SnapshotsSucceed with {reason}")
    return str(search.condition("SnapshotsSucceed")["message"])


def await_phase(search: Search, kind: str, name: str, phase: str) -> dict[str, Any]:
    def state() -> State:
        status = (search.cluster.get(V1, kind, search.namespace, name) or {}).get("status", {})
        return State(status.get("phase") == phase, f"{status.get('phase')}: {status.get('message')}")

    eventually(state, SETTLED_WITHIN, f"{kind} {name} {phase}")
    found = search.cluster.get(V1, kind, search.namespace, name)
    assert found is not None
    return dict(found["status"])


def test_wrong_keys_are_fixed_without_a_restart_and_a_snapshot_seeds_a_second_cluster(
    search: Search, bucket: Bucket
) -> None:
    bucket.give_access(search.cluster, search.namespace, secret_key="wrong")
    schedule = {
        "name": "often", "schedule": "@every 1m", "destination": bucket.destination(), "retention": {"count": 1},
    }  # fmt: skip
    search.create(ALL)
    search.edit(snapshots=[schedule])
    pods = {name: p["metadata"]["uid"] for name, p in search.pods().items()}
    assert SECRET in await_reason(search, "AccessDenied") or bucket.name in await_reason(search, "AccessDenied")
    index_documents(search)
    bucket.give_access(search.cluster, search.namespace)
    await_reason(search, "Verified")
    with search.client() as client:
        (repository,) = client.snapshot.get_repository().values()
    assert repository["settings"]["base_path"].startswith(f"{search.namespace}/{search.name}/")
    assert "secret_key" not in str(repository), "the keys must be only in the keystore"

    desired = {"clusterName": search.name, "indices": ["books", "films"]}
    search.apply("ElasticsearchSnapshot", "one", desired)
    taken = await_phase(search, "ElasticsearchSnapshot", "one", "Succeeded")
    assert (taken["indices"], taken["version"]) == (2, "8.19.0")
    assert {name: p["metadata"]["uid"] for name, p in search.pods().items() if name in pods} == pods, "no restart"

    second = Search(search.cluster, search.namespace, "again")
    second.create(ALL, restoreFrom={"snapshotName": "one"})
    restored = await_phase(search, "ElasticsearchRestore", f"again-{second.read()['metadata']['uid'][:8]}", "Succeeded")
    assert (restored["key"], restored["indices"], restored["progress"]) == (taken["key"], 2, "100%")
    assert counts(second) == counts(search) == {"books": DOCUMENTS, "films": DOCUMENTS}


@pytest.mark.long
def test_drill_verifies_a_snapshot_and_detects_a_damaged_one(search: Search, bucket: Bucket) -> None:
    schedule = {"name": "often", "schedule": "@every 1m", "drill": "@every 1m", "destination": bucket.destination()}
    search.create(ALL)
    index_documents(search)
    search.edit(ALL, snapshots=[schedule])

    def drill_says(status: str) -> str:
        def state() -> State:
            found = search.condition("DrillFailed")
            return State(found.get("status") == status, f"{found.get('reason')}: {found.get('message')}")

        eventually(state, 2 * TAKEN_WITHIN, f"DrillFailed {status}")
        return str(search.condition("DrillFailed")["reason"])

    assert drill_says("False") == "Restored"
    assert search.read()["status"]["drill"]["key"].endswith("-often")
    for key in bucket.objects(f"{search.namespace}/{search.name}/"):
        if "/__" in key:  # shard files, which all snapshots share
            bucket.damage(key)
    assert drill_says("True") == "RestoreIncomplete"
    assert search.answers()[0] != "red", "the drill must not affect the cluster"
