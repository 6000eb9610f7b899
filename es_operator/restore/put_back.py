"""Putting indices back: choose the snapshot, have Elasticsearch restore it, and see it through."""

from __future__ import annotations

import asyncio
import contextlib
import logging
from collections.abc import Sequence
from datetime import datetime
from typing import Any

import msgspec
from msgspec import Struct

from common.snapshot.failure import Failure
from common.snapshot.s3 import Bucket, Place
from es_operator.restore import safety
from es_operator.restore.earlier_paths import earlier_paths
from es_operator.restore.result import Result
from es_operator.snapshots.api import Snapshot, Snapshots
from es_operator.snapshots.repository import ensure, through_outages
from es_operator.snapshots.take import PATIENCE_SECONDS, asked

log = logging.getLogger(__name__)

MISSING, INCOMPLETE, EXISTS = "SnapshotMissing", "RestoreIncomplete", "IndexExists"
UNSUPPORTED = "FeatureStatesUnsupported"
POLL_SECONDS = 2.0
LATEST, SNAPSHOT = "index.latest", "snap-"
"""Every repository has this object at its top, and one that begins so for each snapshot."""
OF_OTHER_NODES = [
    f"index.routing.allocation.{kind}.{by}"
    for kind in ("require", "include", "exclude")
    for by in ("_name", "_id", "_ip", "_host", "_host_ip", "_publish_ip")
]
"""Index settings that name nodes of the cluster that was snapshotted: its shards would never find a place here."""
ALLOCATION = ("enable", "awareness.*", "exclude.*", "include.*", "require.*")
"""Persistent settings that global state brings back, from a moment when the former cluster may have drained a node."""


class Wish(Struct, frozen=True, kw_only=True):
    """All that a run needs to know."""

    host: str
    place: Place
    base_path: str = ""
    below: str = ""
    """Where the repository is not known exactly: the newest one below this path."""
    repository: str
    """A name of its own for each restore. By it a Job finds again what it had begun."""
    client: str = ""
    key: str = ""
    before: str = ""
    indices: tuple[str, ...] = ()
    rename_pattern: str = ""
    rename_replacement: str = ""
    global_state: bool = False
    feature_states: tuple[str, ...] = ()
    safety_repository: str = ""
    """Where the safety snapshot goes; empty to take none."""
    earlier_paths: bool = False
    """If `base_path` has no such snapshot, try the paths that the cluster had under earlier UIDs."""


async def put_back(wish: Wish, patience: float = PATIENCE_SECONDS) -> Result:
    """Restore, and return when every shard is back. Raises Failure."""
    async with asked(wish.host, patience) as (snapshots, cluster_uuid):
        base = await asyncio.to_thread(lambda: newest_below(Bucket(wish.place), wish)) if wish.below else wish.base_path
        try:
            return await put_back_into(snapshots, wish, base)
        except Failure as failed:
            if failed.reason != MISSING or not wish.earlier_paths:
                raise
            for path in await asyncio.to_thread(lambda: earlier_paths(Bucket(wish.place), base, cluster_uuid)):
                try:
                    return await put_back_into(snapshots, wish, path)
                except Failure as earlier:
                    if earlier.reason != MISSING:
                        raise
            raise


async def put_back_into(snapshots: Snapshots, wish: Wish, base: str) -> Result:
    """The same, into a cluster that answers, from a repository that is known."""
    if wish.feature_states and not snapshots.version.has_feature_states:
        raise Failure(UNSUPPORTED, "spec.featureStates needs Elasticsearch 7.12 or later. Use spec.indices instead.")
    settings = {
        "bucket": wish.place.bucket,
        "base_path": base,
        "client": wish.client,
        "endpoint": wish.place.endpoint,
        "region": wish.place.region,
        "path_style_access": "true" if wish.place.path_style else "",
        "readonly": "true",  # one cluster alone may write there
    }
    await ensure(snapshots, wish.repository, {name: value for name, value in settings.items() if value})
    try:
        chosen = choose(await snapshots.list_(wish.repository, wish.key or "*"), wish, base)
        log.info("The snapshot is chosen", extra={"snapshot": chosen.snapshot, "state": chosen.state})
        overwrites = bool(wish.global_state or wish.feature_states)
        if not await _began(snapshots, wish.repository):
            closed = await safety.closed_indices(snapshots)
            # The new names follow from a Java regular expression, so any closed index may be a target.
            targets = closed if wish.rename_pattern else closed.intersection(chosen.indices)
            overwrites = overwrites or bool(targets)
            if overwrites and await safety.is_registered(snapshots, wish.safety_repository):
                await safety.take(snapshots, wish.safety_repository, safety.name_for(wish.repository), targets)
            await _begin(snapshots, wish, chosen)
        saved = safety.name_for(wish.repository)
        saved = saved if await safety.exists(snapshots, wish.safety_repository, saved) else ""
        if wish.global_state:  # also where another pod began: it may have ended before it came to this
            await _free_allocation(snapshots)
        names = await _ended(snapshots, wish.repository, saved)
    finally:
        with contextlib.suppress(Failure):
            await snapshots.forget(wish.repository)
    return Result(key=chosen.snapshot, indices=len(names), safety_snapshot=saved, unprotected=overwrites and not saved)


def newest_below(bucket: Bucket, wish: Wish) -> str:
    """The repository that was written to last: that of a cluster whose resource, and so its UID, is gone.

    Not one that has nothing from before the time that is asked for, such as that of the new cluster of the name.
    """
    before = _seconds(wish.before)
    folders = [
        folder
        for folder in bucket.folders(f"{wish.below}/")
        if not wish.before or any(o.modified < before for o in bucket.list_(f"{folder}{SNAPSHOT}"))
    ]
    found = [o for folder in folders for o in bucket.list_(f"{folder}{LATEST}")]
    if not found:
        raise Failure(MISSING, f"{bucket.name} has no snapshots below {wish.below}/")
    return max(found, key=lambda o: o.modified).key.removesuffix(f"/{LATEST}")


def _seconds(before: str) -> float:
    return datetime.fromisoformat(before).timestamp() if before else float("inf")


def choose(found: Sequence[Snapshot], wish: Wish, base: str) -> Snapshot:
    """The one that is named, else the newest good one. A partial one only where it is named."""
    before = _seconds(wish.before)
    usable = (
        found if wish.key else [s for s in found if s.state == "SUCCESS" and not s.snapshot.startswith(safety.PREFIX)]
    )
    fit = [s for s in usable if s.taken < before]
    if not fit:
        what = wish.key or "no good snapshot"
        raise Failure(MISSING, f"{what} is in {wish.place.bucket}/{base}" if not wish.key else f"{what} is not there")
    return fit[-1]


async def _begin(snapshots: Snapshots, wish: Wish, chosen: Snapshot) -> None:
    body: dict[str, Any] = {
        "indices": ",".join(wish.indices) or "*",
        "ignore_unavailable": True,
        "partial": chosen.state == "PARTIAL",
        "include_global_state": wish.global_state,
        "ignore_index_settings": OF_OTHER_NODES,
    }
    if snapshots.version.has_feature_states and (wish.global_state or wish.feature_states):
        # Otherwise global state replaces the live system indices, whatever `indices` and the renaming say.
        body["feature_states"] = list(wish.feature_states) or ["none"]
    if wish.rename_pattern:
        # An alias on both the old and the renamed index would double what searches find.
        body |= {
            "rename_pattern": wish.rename_pattern,
            "rename_replacement": wish.rename_replacement,
            "include_aliases": False,
        }
    try:
        await snapshots.restore(wish.repository, chosen.snapshot, body)
    except Failure as refused:
        if "open index with same name" in refused.message:
            raise Failure(EXISTS, f"{refused.message}; delete it, or give spec.rename") from None
        raise


async def _free_allocation(snapshots: Snapshots) -> None:
    settings = {f"cluster.routing.allocation.{name}": None for name in ALLOCATION}
    await snapshots.ask("PUT", "/_cluster/settings", {"persistent": settings})


class _Source(Struct, frozen=True):
    repository: str = ""


class _Shard(Struct, frozen=True):
    stage: str = ""
    source: _Source = _Source()


class _Recoveries(Struct, frozen=True):
    shards: tuple[_Shard, ...] = ()


async def _recovered(snapshots: Snapshots, repository: str) -> list[str]:
    """Indices that have shards from this repository."""
    fields = "*.shards.stage,*.shards.source.repository"
    answer = await snapshots.ask("GET", f"/_recovery?filter_path={fields}")
    found = msgspec.convert(answer, dict[str, _Recoveries])
    return sorted(n for n, index in found.items() if any(s.source.repository == repository for s in index.shards))


class _Place(Struct, frozen=True):
    state: str = ""
    recovery_source: _Source = _Source()


class _Places(Struct, frozen=True):
    shards: dict[str, list[_Place]] = {}


async def _given_up(snapshots: Snapshots, repository: str) -> list[str]:
    """Indices with shards from this repository that found no place, such as those whose files are damaged.

    Their recovery is not listed any more, so whoever looks there alone takes nothing for a success.
    """
    fields = ",".join(f"routing_table.indices.*.shards.*.{name}" for name in ("state", "recovery_source.repository"))
    answer = await snapshots.ask("GET", f"/_cluster/state/routing_table?filter_path={fields}")
    found = msgspec.convert(answer.get("routing_table", {}).get("indices", {}), dict[str, _Places])
    return sorted(
        name
        for name, index in found.items()
        for copies in index.shards.values()
        if any(copy.state == "UNASSIGNED" and copy.recovery_source.repository == repository for copy in copies)
    )


async def _under_way(snapshots: Snapshots, repository: str) -> bool:
    """Elasticsearch keeps an entry of each restore until its last shard has started or failed."""
    answer = await snapshots.ask("GET", "/_cluster/state/customs?filter_path=restore.snapshots.repository")
    entries = answer.get("restore", {}).get("snapshots", [])
    return any(e.get("repository") == repository for e in entries)


async def _began(snapshots: Snapshots, repository: str) -> bool:
    """A Job whose pod was taken away goes on with what it had begun."""
    if await _under_way(snapshots, repository):
        return True
    return bool(await _recovered(snapshots, repository) or await _given_up(snapshots, repository))


async def _ended(snapshots: Snapshots, repository: str, safety_snapshot: str = "") -> list[str]:
    # another process's work: nothing tells of its end
    while await through_outages(lambda: _under_way(snapshots, repository)):  # noqa: ASYNC110
        await asyncio.sleep(POLL_SECONDS)
    names = await _recovered(snapshots, repository)
    lost = sorted({*await _given_up(snapshots, repository), *await _without_shards(snapshots, names)})
    if lost:
        undo = f". The previous data is in the snapshot {safety_snapshot}" if safety_snapshot else ""
        raise Failure(
            INCOMPLETE, f"{', '.join(lost[:10])} did not come back whole; see _cluster/allocation/explain{undo}"
        )
    return names


async def _without_shards(snapshots: Snapshots, names: Sequence[str]) -> list[str]:
    if not names:
        return []
    answer = await snapshots.ask("GET", "/_cluster/health?level=indices&filter_path=indices.*.status")
    states = answer.get("indices", {})
    return [name for name in names if states.get(name, {}).get("status") == "red"]
