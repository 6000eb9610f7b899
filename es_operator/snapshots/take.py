"""Taking one snapshot: look after the repository, have Elasticsearch begin, wait until it has ended, and tidy up."""

from __future__ import annotations

import asyncio
import logging
import re
import time
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager
from datetime import UTC, datetime

import msgspec
from msgspec import Struct

from common.snapshot.catalogue import claim
from common.snapshot.failure import Failure
from common.snapshot.manifest import Owner
from common.snapshot.message import MOST_LISTED
from common.snapshot.s3 import Bucket, Place
from es_operator.client import Failed, NotAnswering, connected
from es_operator.snapshots.access import FOLDER, credentials_in
from es_operator.snapshots.api import UNREACHABLE, Snapshot, Snapshots
from es_operator.snapshots.repository import KUBELET_SECONDS, ensure, through_outages, when_free
from es_operator.snapshots.result import Listed, Result
from es_operator.snapshots.retention import dispensable
from es_operator.versions import Version, versions_of

log = logging.getLogger(__name__)

PATIENCE_SECONDS = 60.0  # for a cluster that elects, or whose Service is as new as itself
POLL_SECONDS = 1.0, 10.0  # the first pause between looks at a snapshot, and the longest
PARTIAL, FAILED = "SnapshotPartial", "SnapshotFailed"
OLDEST_WITH_METADATA = Version(7, 3, 0)


class Wish(Struct, frozen=True, kw_only=True):
    """All that a run needs to know."""

    host: str
    place: Place
    base_path: str
    repository: str
    client: str = ""
    """Name of the S3 client in the nodes' keystore; empty where the nodes' own identity is used."""
    owner: Owner
    schedule: str = ""
    label: str = ""
    """What the snapshot's name ends with: the schedule, or the resource by hand."""
    run: str = ""
    """The Job: what it began and was cut off from, it goes on with."""
    style: str = "plain"
    indices: tuple[str, ...] = ()
    only_repository: bool = False
    """Take no snapshot: find out whether one could be taken."""
    count: int | None = None
    max_age: float | None = None
    """Seconds."""

    @property
    def settings(self) -> dict[str, str]:
        """Of the repository. Endpoint and path style stand here and not in elasticsearch.yml: no node restarts."""
        given = {
            "bucket": self.place.bucket,
            "base_path": self.base_path,
            "client": self.client,
            "endpoint": self.place.endpoint,
            "region": self.place.region,
            "path_style_access": "true" if self.place.path_style else "",
        }
        return {name: value for name, value in given.items() if value}


async def take(
    wish: Wish, clock: Callable[[], float] = time.time, patience: float = PATIENCE_SECONDS
) -> tuple[Result, list[Listed]]:
    """Take it, and let those go that retention does not keep. Raises Failure."""
    async with asked(wish.host, patience) as (snapshots, identity):
        owner = msgspec.structs.replace(wish.owner, cluster_id=identity)
        if wish.place.credentials:
            await asyncio.to_thread(_claim, wish, owner)
        return await take_from(snapshots, wish, owner, clock)


async def take_from(
    snapshots: Snapshots, wish: Wish, owner: Owner, clock: Callable[[], float]
) -> tuple[Result, list[Listed]]:
    """The same, of a cluster that answers, into a place that is the owner's."""
    await ensure(snapshots, wish.repository, wish.settings, KUBELET_SECONDS)
    base = Result(bucket=wish.place.bucket, repository=wish.repository)
    if wish.only_repository:
        return base, []
    name = await _begin(snapshots, wish, owner, clock())
    done = await await_snapshot(snapshots, wish.repository, name)
    deleted, newest, warning = await _tidy(snapshots, wish, owner, clock())
    _refuse_incomplete(done)
    log.info("The snapshot is taken", extra={"snapshot": name, "bytes": done.size, "indices": len(done.indices)})
    return msgspec.structs.replace(base, taken=listed(done), deleted=deleted, warning=warning), newest


@asynccontextmanager
async def asked(host: str, patience: float) -> AsyncIterator[tuple[Snapshots, str]]:
    """The cluster once it answers, and its UUID."""
    async with connected([host], credentials_in(FOLDER, host)) as client:
        until = time.monotonic() + patience
        while True:
            try:
                uuid = (await client.state()).uuid
                versions = versions_of(n.version for n in await client.nodes())
            except (NotAnswering, Failed) as silent:
                uuid, versions, why = "", [], str(silent)
            else:
                why = "no master is elected"
            if uuid and versions:
                break
            if time.monotonic() >= until:
                raise Failure(UNREACHABLE, f"{host}: {why}")
            await asyncio.sleep(1)
        yield Snapshots(client, min(versions)), uuid


def _claim(wish: Wish, owner: Owner) -> None:
    """One writer for each path, also between clusters that know nothing of each other. Says early what is wrong."""
    claim(Bucket(wish.place), wish.base_path, owner)


async def _begin(snapshots: Snapshots, wish: Wish, owner: Owner, now: float) -> str:
    """Begin one, or go on with what this very Job had begun before its pod was taken away."""
    for left in await snapshots.list_(wish.repository, "_current"):
        if wish.run and (left.metadata or {}).get("run") == wish.run:
            return left.snapshot
    name = name_of(wish, now)
    body: dict[str, object] = {
        "indices": ",".join(wish.indices) or "*",
        "ignore_unavailable": True,
        # A cluster that misses a shard still has all others to save; what is missing makes the run fail, by name.
        "partial": True,
        "include_global_state": True,
    }
    if snapshots.version.api >= OLDEST_WITH_METADATA:
        body["metadata"] = {
            "owner": owner.uid,
            "cluster": owner.cluster_id,
            "schedule": wish.schedule,
            "run": wish.run,
        }
    await when_free(lambda: snapshots.start(wish.repository, name, body))
    return name


def name_of(wish: Wish, now: float) -> str:
    """Names sort by time. Elasticsearch takes no capitals."""
    moment = datetime.fromtimestamp(now, UTC)
    if wish.style == "2017":
        return f"snapshot_{moment:%Y-%m-%d-%H-%M-%S}"
    return f"{moment:%Y%m%dt%H%M%Sz}-{wish.label}"


async def await_snapshot(snapshots: Snapshots, repository: str, name: str) -> Snapshot:
    """Wait for it. The Job's own limit ends the wait; the snapshot goes on then, and the next run finds it."""
    pause, longest = POLL_SECONDS
    while True:
        found = await through_outages(lambda: snapshots.list_(repository, name))
        if not found:
            raise Failure(FAILED, f"{name} is not in the repository any more: somebody deleted it")
        if found[0].state != "IN_PROGRESS":
            return found[0]
        await asyncio.sleep(pause)
        pause = min(pause * 1.5, longest)


def _refuse_incomplete(done: Snapshot) -> None:
    """PARTIAL is no success: what is missing cannot be restored."""
    if done.state == "SUCCESS":
        return
    lost = "; ".join(f"{f.index}[{f.shard_id}]: {f.reason}" for f in done.failures[:5])
    if done.state == "PARTIAL":
        shards = done.shards
        raise Failure(PARTIAL, f"{done.snapshot} lacks {shards.failed} of {shards.total} shards: {lost}")
    raise Failure(FAILED, f"{done.snapshot} is {done.state}: {done.reason or lost}")


def listed(one: Snapshot) -> Listed:
    """A snapshot in short."""
    time_ = datetime.fromtimestamp(one.taken, UTC).strftime("%Y-%m-%dT%H:%M:%SZ")
    return Listed(one.snapshot, time_, len(one.indices), one.size, one.version)


async def _tidy(snapshots: Snapshots, wish: Wish, owner: Owner, now: float) -> tuple[int, list[Listed], str]:
    """Retention, one deletion at a time, and the list of what there is. What fails here is told, and no more."""
    try:
        mine = [s for s in await snapshots.list_(wish.repository) if is_of(s, wish, owner)]
        good = [s for s in mine if s.state == "SUCCESS"]
        gone = dispensable(mine, wish.count, wish.max_age, now)
        for one in gone:
            await when_free(lambda name=one.snapshot: snapshots.delete(wish.repository, name))  # type: ignore[misc]
        kept = [listed(s) for s in reversed(good) if s not in gone]
        return len(gone), kept[:MOST_LISTED], ""
    except Failure as failed:
        return 0, [], f"{failed.reason}: {failed.message}"


def is_of(one: Snapshot, wish: Wish, owner: Owner) -> bool:
    """Of the same schedule of the same cluster. Nobody else's snapshot is ever deleted, whoever took it."""
    if one.metadata is not None:
        theirs = Owner(uid=str(one.metadata.get("owner")), cluster_id=str(one.metadata.get("cluster")))
        return owner.is_same(theirs) and one.metadata.get("schedule") == wish.schedule != ""
    if wish.style == "2017":
        return re.fullmatch(r"snapshot_\d{4}(-\d\d){5}", one.snapshot) is not None
    return re.fullmatch(r"\d{8}t\d{6}z-" + re.escape(wish.label), one.snapshot) is not None and bool(wish.schedule)
