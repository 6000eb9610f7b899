"""Connects a Job to the cluster, registers snapshot repositories and waits for snapshots."""

from __future__ import annotations

import asyncio
import contextlib
import logging
import re
import time
from collections.abc import AsyncIterator, Awaitable, Callable, Mapping
from contextlib import asynccontextmanager
from functools import partial
from pathlib import Path

from common.sdk import Failure, Provider
from common.sdk.backups import SECRETS_DIRECTORY as SECRETS
from common.sdk.certificates import CA_BUNDLE, CERTIFICATE, PRIVATE_KEY
from common.sdk.storage import OBJECT_MISSING, BucketConfig
from es_operator.api.versions import parse_versions
from es_operator.backup.observation import ADMIN_MOUNT, TRUST_MOUNT, USER_MOUNT
from es_operator.client.cluster import RequestFailed, Unreachable, connect
from es_operator.client.credentials import Credentials, parse_admin_credentials, parse_credentials
from es_operator.client.snapshots import (
    BUSY,
    KEYS_NOT_LOADED,
    REQUEST_REJECTED,
    UNREACHABLE,
    SnapshotClient,
    SnapshotInfo,
)
from es_operator.repositories.jobs.settings import ENCRYPTION, KMS_KEY, settings_for_nodes, with_fixed_paths
from es_operator.repositories.jobs.storage_errors import SNAPSHOT_FAILED, with_remedy
from es_operator.repositories.observation import RENEWED_CLIENT_SUFFIX

log = logging.getLogger(__name__)
KEY_PROPAGATION_SECONDS = 180.0
"""How long a changed Secret may take to reach every node. The kubelet syncs volumes about once a minute."""
BUSY_TIMEOUT_SECONDS = 3600.0
"""How long to wait for a busy repository. Before 7.9, only one snapshot or deletion runs at a time."""
OUTAGE_TIMEOUT_SECONDS = 600.0
"""How long Elasticsearch may be unreachable during an operation, for example while its only master restarts."""
RETRY_SECONDS = 3.0
RELOAD_SECONDS = 300.0
"""Credentials have at least ten minutes left when they are replaced."""
VERIFICATION_SUFFIX = "-trial"
_WRONG_REGION = re.compile(r"Status Code: 301|specified endpoint|region .* is wrong")
SECRETS_DIRECTORY = Path(SECRETS)
CONNECT_TIMEOUT_SECONDS = 60.0  # covers a master election or a newly created Service
POLL_SECONDS = 1.0, 10.0  # the initial and the maximum interval


async def ensure_repository(
    snapshots: SnapshotClient,
    name: str,
    settings: Mapping[str, str],
    timeout: float = KEY_PROPAGATION_SECONDS,
    *,
    provider: Provider = "s3",
) -> None:
    """Register or update a repository. Raises Failure, and then leaves the existing registration unchanged.

    The client's name changes with its credentials (see keystore/objects.py), so a node with a stale keystore reports
    an unknown client. New settings are verified on every node in a temporary repository first.
    """
    if provider != "s3":
        return await _register(snapshots, name, settings, timeout, provider)
    if settings.get("client", "").endswith(RENEWED_CLIENT_SUFFIX) and not snapshots.uses_renewed_keys:
        await snapshots.reload_secure_settings()
        snapshots.uses_renewed_keys = True
    adapted = await settings_for_nodes(snapshots, settings)
    try:
        await _register(snapshots, name, adapted, timeout, provider)
    except Failure as failed:
        # The bucket may be in the region that the nodes take from their environment, which no API shows.
        without_default = await settings_for_nodes(snapshots, settings, default_region=False)
        if without_default == adapted or not _WRONG_REGION.search(failed.message):
            raise
        try:
            await _register(snapshots, name, without_default, timeout, provider)
        except Failure:
            raise failed from None


async def _register(
    snapshots: SnapshotClient, name: str, settings: Mapping[str, str], timeout: float, provider: Provider
) -> None:
    settings = with_fixed_paths(settings, snapshots.version)
    register = partial(snapshots.register, settings=settings, type_="fs" if provider == "volume" else provider)
    found = await snapshots.repository(name)
    if found is not None and _same_settings(found.get("settings") or {}, settings):
        return
    verification = name + VERIFICATION_SUFFIX
    try:
        await register(verification)
        await _verify_with_retries(snapshots, verification, register, timeout)
    finally:
        with contextlib.suppress(Failure):
            await snapshots.unregister(verification)
    await retry_while_busy(lambda: register(name))
    log.info("Registered the snapshot repository", extra={"repository": name})


async def _verify_with_retries(
    snapshots: SnapshotClient, verification: str, register: Callable[[str], Awaitable[None]], timeout: float
) -> None:
    deadline = time.monotonic() + timeout
    while True:
        await snapshots.reload_secure_settings()
        try:
            return await snapshots.verify(verification)
        except Failure as failed:
            if failed.reason == OBJECT_MISSING and time.monotonic() < deadline:
                await register(verification)  # a concurrent Job unregistered it
            elif failed.reason != KEYS_NOT_LOADED:
                raise
            elif time.monotonic() < deadline:
                await asyncio.sleep(RETRY_SECONDS)
            else:
                message = (
                    "Nodes cannot find the credentials. If the cluster or its Secret was recreated meanwhile, try "
                    "again. Otherwise, check whether the image contains its own keystore."
                )
                raise Failure(KEYS_NOT_LOADED, f"{message} {failed.message}") from None


async def retry_while_busy(call: Callable[[], Awaitable[None]], timeout: float = BUSY_TIMEOUT_SECONDS) -> None:
    """Retry a call while another operation is using the repository."""
    await _retry_on(BUSY, call, timeout)


async def retry_while_unreachable[T](call: Callable[[], Awaitable[T]], timeout: float = OUTAGE_TIMEOUT_SECONDS) -> T:
    """Retry a status request while Elasticsearch is unreachable. The operation continues in the meantime."""
    return await _retry_on(UNREACHABLE, call, timeout)


async def _retry_on[T](reason: str, call: Callable[[], Awaitable[T]], timeout: float) -> T:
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
    if bucket.provider == "volume":
        return {"location": f"{bucket.directory}/{base_path}".rstrip("/")}
    settings = {
        "container" if bucket.provider == "azure" else "bucket": bucket.bucket,
        "base_path": base_path,
        "client": client,
        "endpoint": bucket.endpoint,
        "region": bucket.region,
        "path_style_access": "true" if bucket.path_style else "",
        ENCRYPTION: bucket.encryption,
        KMS_KEY: bucket.kms_key_id,
    }
    return {name: value for name, value in settings.items() if value}


def _same_settings(found: Mapping[str, object], desired: Mapping[str, str]) -> bool:
    """Compare settings as strings, which is how Elasticsearch returns them. It adds no settings of its own."""
    return {name: str(value).lower() for name, value in found.items()} == {n: v.lower() for n, v in desired.items()}


def has_mounted_credentials() -> bool:
    """Whether the Job's cluster has TLS and users."""
    return (SECRETS_DIRECTORY / USER_MOUNT).is_dir()


def read_mounted_credentials(folder: Path, host: str) -> Credentials | None:
    """Read the credentials from the mounted Secrets. Return None for a cluster without TLS."""
    if not (folder / USER_MOUNT).is_dir():
        return None
    trust = folder / TRUST_MOUNT
    http_secret = {name: (trust / name).read_bytes() for name in (CA_BUNDLE, CERTIFICATE)} if trust.is_dir() else None
    if http_secret is not None and (admin := folder / ADMIN_MOUNT).is_dir():
        key_pair = {name: (admin / name).read_bytes() for name in (CERTIFICATE, PRIVATE_KEY)}
        return parse_admin_credentials(http_secret, key_pair, host)
    return parse_credentials(http_secret, {"password": (folder / USER_MOUNT / "password").read_bytes()}, host)


@asynccontextmanager
async def connect_when_ready(
    host: str, timeout: float, server_name: str = ""
) -> AsyncIterator[tuple[SnapshotClient, str]]:
    """Wait until the cluster has a master, then yield a client and the cluster UUID. S3 errors get a remedy."""
    credentials = read_mounted_credentials(SECRETS_DIRECTORY, server_name or host)
    async with connect([host], credentials, limited=False) as client:
        deadline = time.monotonic() + timeout
        while True:
            try:
                uuid = (await client.state()).uuid
                versions = parse_versions(n.version for n in await client.nodes())
            except (Unreachable, RequestFailed) as error:
                uuid = ""
                versions = []
                why = str(error)
            else:
                why = "no master is elected"
            if uuid and versions:
                break
            if time.monotonic() >= deadline:
                raise Failure(UNREACHABLE, f"Cluster at {host} is not available: {why}")
            await asyncio.sleep(1)
        snapshots = SnapshotClient(client, min(versions))
        reloads = asyncio.create_task(reload_renewed_keys(snapshots))
        try:
            yield snapshots, uuid
        except Failure as failed:
            raise with_remedy(failed) from None
        except Unreachable as error:
            raise Failure(UNREACHABLE, str(error)) from None
        except RequestFailed as error:
            raise Failure(REQUEST_REJECTED, str(error)) from None
        finally:
            reloads.cancel()


async def reload_renewed_keys(snapshots: SnapshotClient, interval: float = RELOAD_SECONDS) -> None:
    """Have the nodes load renewed credentials until cancelled. A snapshot or restore can outlast the earlier ones."""
    while True:
        await asyncio.sleep(interval)
        if snapshots.uses_renewed_keys:
            try:
                await snapshots.reload_secure_settings()
            except Failure as failed:
                log.warning("Cannot reload the keystore", extra={"reason": failed.reason, "error": failed.message})


async def await_snapshot(snapshots: SnapshotClient, repository: str, name: str) -> SnapshotInfo:
    """Wait for a snapshot to end. If the Job's deadline expires first, the snapshot continues for the next run."""
    pause, longest = POLL_SECONDS
    while True:
        found = await retry_while_unreachable(lambda: snapshots.list_(repository, name))
        if not found:
            raise Failure(SNAPSHOT_FAILED, f"Snapshot {name} was deleted from the repository before it completed")
        if found[0].state != "IN_PROGRESS":
            return found[0]
        await asyncio.sleep(pause)
        pause = min(pause * 1.5, longest)
