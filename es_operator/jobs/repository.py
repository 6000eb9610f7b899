"""Connects a Job to the cluster, registers snapshot repositories and waits for snapshots."""

from __future__ import annotations

import asyncio
import contextlib
import logging
import time
from collections.abc import AsyncIterator, Awaitable, Callable, Mapping
from contextlib import asynccontextmanager
from pathlib import Path
from typing import TypeVar

from common.certificates.secret_keys import CA_BUNDLE, CERTIFICATE
from common.snapshot.failure import OBJECT_MISSING, Failure
from common.snapshot.jobs import SECRETS_DIRECTORY as SECRETS
from common.snapshot.s3 import BucketConfig
from es_operator.api.versions import parse_versions
from es_operator.client.cluster import RequestFailed, Unreachable, connect
from es_operator.client.credentials import Credentials, parse_credentials
from es_operator.client.snapshots import BUSY, KEYS_NOT_LOADED, UNREACHABLE, SnapshotClient, SnapshotInfo
from es_operator.observation.backup import TRUST_MOUNT, USER_MOUNT

log = logging.getLogger(__name__)
KEY_PROPAGATION_SECONDS = 180.0
"""For a changed Secret to reach every node: the kubelet looks about once a minute."""
BUSY_TIMEOUT_SECONDS = 3600.0
"""For what uses the repository to end: before 7.9 one snapshot or deletion at a time."""
OUTAGE_TIMEOUT_SECONDS = 600.0
"""For Elasticsearch to answer again in the middle of its work: its only master may restart."""
RETRY_SECONDS = 3.0
VERIFICATION_SUFFIX = "-trial"
T = TypeVar("T")
SECRETS_DIRECTORY = Path(SECRETS)
CONNECT_TIMEOUT_SECONDS = 60.0  # for a cluster that elects, or whose Service is as new as itself
POLL_SECONDS = 1.0, 10.0  # the first pause between looks at a snapshot, and the longest
SNAPSHOT_FAILED = "SnapshotFailed"


async def ensure_repository(
    snapshots: SnapshotClient, name: str, settings: Mapping[str, str], timeout: float = KEY_PROPAGATION_SECONDS
) -> None:
    """Register it, or change it. Raises Failure; then what was registered before stands as it was.

    The name of a client in the keystore changes with its keys (see act/keystore.py). So a node that has not read
    the new keystore yet says so, and new keys are tried from every node by a repository of their own, before the
    one that is in use is told to use them.
    """
    found = await snapshots.repository(name)
    if found is not None and _same_settings(found.get("settings") or {}, settings):
        return
    verification = name + VERIFICATION_SUFFIX
    try:
        await snapshots.register(verification, settings)
        await _verify_with_retries(snapshots, verification, settings, timeout)
    finally:
        with contextlib.suppress(Failure):
            await snapshots.unregister(verification)
    await retry_while_busy(lambda: snapshots.register(name, settings))
    log.info("The repository is registered", extra={"repository": name})


async def _verify_with_retries(
    snapshots: SnapshotClient, verification: str, settings: Mapping[str, str], timeout: float
) -> None:
    deadline = time.monotonic() + timeout
    while True:
        await snapshots.reload_secure_settings()
        try:
            await snapshots.verify(verification)
        except Failure as failed:
            if failed.reason == OBJECT_MISSING and time.monotonic() < deadline:
                await snapshots.register(verification, settings)  # another Job tried the same, and tidied up
                continue
            if failed.reason == KEYS_NOT_LOADED and time.monotonic() < deadline:
                await asyncio.sleep(RETRY_SECONDS)
                continue
            if failed.reason == KEYS_NOT_LOADED:
                raise Failure(
                    KEYS_NOT_LOADED,
                    f"nodes do not find the keys in their keystore: does the image bring one along? {failed.message}",
                ) from None
            raise
        return


async def retry_while_busy(call: Callable[[], Awaitable[None]], timeout: float = BUSY_TIMEOUT_SECONDS) -> None:
    """Make a call, again and again while something else is at work in the repository."""
    await _retry_on(BUSY, call, timeout)


async def retry_while_unreachable(call: Callable[[], Awaitable[T]], timeout: float = OUTAGE_TIMEOUT_SECONDS) -> T:
    """What a look at work under way says, once somebody answers: Elasticsearch goes on with it by itself."""
    return await _retry_on(UNREACHABLE, call, timeout)


async def _retry_on(reason: str, call: Callable[[], Awaitable[T]], timeout: float) -> T:
    deadline = time.monotonic() + timeout
    while True:
        try:
            return await call()
        except Failure as failed:
            if failed.reason != reason or time.monotonic() >= deadline:
                raise
            await asyncio.sleep(RETRY_SECONDS)


def repository_settings(bucket: BucketConfig, base_path: str, client: str) -> dict[str, str]:
    """Return a repository's settings. The endpoint is here and not in elasticsearch.yml, so no node has to restart."""
    settings = {
        "bucket": bucket.bucket,
        "base_path": base_path,
        "client": client,
        "endpoint": bucket.endpoint,
        "region": bucket.region,
        "path_style_access": "true" if bucket.path_style else "",
    }
    return {name: value for name, value in settings.items() if value}


def _same_settings(found: Mapping[str, object], desired: Mapping[str, str]) -> bool:
    """Elasticsearch gives every value back as text, and adds none of its own."""
    return {name: str(value).lower() for name, value in found.items()} == {n: v.lower() for n, v in desired.items()}


def read_mounted_credentials(folder: Path, host: str) -> Credentials | None:
    """From the mounted files; None where there are none, for a cluster that speaks plain text."""
    if not (folder / USER_MOUNT).is_dir():
        return None
    http_secret = {name: (folder / TRUST_MOUNT / name).read_bytes() for name in (CA_BUNDLE, CERTIFICATE)}
    return parse_credentials(http_secret, {"password": (folder / USER_MOUNT / "password").read_bytes()}, host)


@asynccontextmanager
async def connect_when_ready(host: str, timeout: float) -> AsyncIterator[tuple[SnapshotClient, str]]:
    """The cluster once it answers, and its UUID."""
    async with connect([host], read_mounted_credentials(SECRETS_DIRECTORY, host)) as client:
        deadline = time.monotonic() + timeout
        while True:
            try:
                uuid = (await client.state()).uuid
                versions = parse_versions(n.version for n in await client.nodes())
            except (Unreachable, RequestFailed) as error:
                uuid, versions, why = "", [], str(error)
            else:
                why = "no master is elected"
            if uuid and versions:
                break
            if time.monotonic() >= deadline:
                raise Failure(UNREACHABLE, f"{host}: {why}")
            await asyncio.sleep(1)
        yield SnapshotClient(client, min(versions)), uuid


async def await_snapshot(snapshots: SnapshotClient, repository: str, name: str) -> SnapshotInfo:
    """Wait for it. The Job's own limit ends the wait; the snapshot goes on then, and the next run finds it."""
    pause, longest = POLL_SECONDS
    while True:
        found = await retry_while_unreachable(lambda: snapshots.list_(repository, name))
        if not found:
            raise Failure(SNAPSHOT_FAILED, f"{name} is not in the repository any more: somebody deleted it")
        if found[0].state != "IN_PROGRESS":
            return found[0]
        await asyncio.sleep(pause)
        pause = min(pause * 1.5, longest)
