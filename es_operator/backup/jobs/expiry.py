"""Deletes the expired snapshots of a former location. Only the cluster can take a snapshot out of a repository."""

import argparse
import asyncio
import time
from collections.abc import Sequence
from functools import partial

from common.sdk.jobs import ExpiryFormat, StoredSnapshot, bucket_config_from
from common.sdk.storage import OBJECT_LOCKED, Lock, Storage, describe_locks
from es_operator.backup.jobs.retention import locked_snapshots
from es_operator.repositories.jobs.repository import (
    CONNECT_TIMEOUT_SECONDS,
    KEY_PROPAGATION_SECONDS,
    connect_when_ready,
    ensure_repository,
    repository_settings,
    retry_while_busy,
)


def _add_options(command: argparse.ArgumentParser) -> None:
    add = command.add_argument
    add("--host", default="", help="Service name or address of the cluster that deletes expired snapshots")
    add("--repository", default="", metavar="NAME", help="name under which to register their repository")
    add("--client", default="", metavar="NAME", help="S3 client in the nodes' keystore")


def _delete(storage: Storage, expired: Sequence[StoredSnapshot], options: argparse.Namespace) -> str:
    locks = asyncio.run(_delete_in_cluster(storage, expired, options)) if expired else {}
    return f"{OBJECT_LOCKED}: {describe_locks(locks)}" if locks else ""


async def _delete_in_cluster(
    storage: Storage, expired: Sequence[StoredSnapshot], options: argparse.Namespace
) -> dict[str, Lock]:
    place = bucket_config_from(options)
    repository = options.repository
    locks: dict[str, Lock] = {}
    async with connect_when_ready(options.host, CONNECT_TIMEOUT_SECONDS) as (client, _):
        for path in dict.fromkeys(one.prefix for one in expired):
            names = {one.name for one in expired if one.prefix == path}
            settings = repository_settings(place, path, options.client)
            await ensure_repository(client, repository, settings, KEY_PROPAGATION_SECONDS, provider=place.provider)
            listed = await client.list_(repository)
            found = [one for one in listed if one.snapshot in names]
            locked = await asyncio.to_thread(locked_snapshots, storage, path, found, time.time())
            for one in found:
                if one.snapshot not in locked:
                    await retry_while_busy(partial(client.delete, repository, one.snapshot))
            if len(found) == len(listed) and not locked:
                await client.unregister(repository)
            locks |= locked
    return locks


EXPIRY = ExpiryFormat(_delete, add_options=_add_options)
