"""Writes and deletes the items of an ElasticsearchConfig, and keeps its ledger."""

from __future__ import annotations

from collections.abc import Mapping

import msgspec
from msgspec.structs import replace

from common.resources.decode import decode
from common.sdk import Call, Key, World
from common.sdk import Client as Kubernetes
from es_operator.act.preconditions import PreconditionFailed, require_resource
from es_operator.client.config import ConfigClient
from es_operator.observation.config import LEDGER_ANNOTATION, SETTING, ConfigObservation, Entry, Item, Ledger
from es_operator.observe.config import config_client, observe
from es_operator.rules import config as rules


async def act(call: Call, key: Key, world: World, kubernetes: Kubernetes) -> None:
    """Execute SyncItems. A new item is claimed first, so that an interrupted call does not lose track of it."""
    resource = require_resource(key, world)
    observed = await observe(key, resource, world)
    if observed.unavailable is not None:
        raise PreconditionFailed(observed.unavailable.message)
    sync = _Sync(observed)
    await _write_ledger(observed, sync.claims(), world, kubernetes)
    try:
        async with config_client(resource, world) as (client, _):
            await sync.run(client)
    finally:
        await _write_ledger(observed, sync.ledger, world, kubernetes)


class _Sync:
    """One pass over the items that differ."""

    def __init__(self, observed: ConfigObservation) -> None:
        self._observed = observed
        self._writes = rules.items_to_write(observed)
        self.ledger = dict(observed.ledger)

    def claims(self) -> Mapping[Item, Entry]:
        """Add the origin of each item that is about to be written for the first time, and return the ledger."""
        for item in self._writes:
            if not (entry := self.ledger.get(item, Entry())).origin:
                is_new = self._observed.stored[item].body is None
                self.ledger[item] = replace(entry, origin="created" if is_new else "adopted")
        return self.ledger

    async def run(self, client: ConfigClient) -> None:
        """Write, and then delete. Settings that are only valid together, such as the watermarks, go in one request."""
        observed, removed = self._observed, rules.items_to_remove(self._observed)
        changed = (*self._writes, *(item for item in removed if rules.is_deleted(observed, item)))
        settings = {item.name: observed.desired.get(item) for item in changed if item.type == SETTING}
        together = len(settings) > 1 and not await client.write_settings(settings)
        for item in self._writes:
            await self._write(client, item, done=together and item.type == SETTING)
        for item in removed:
            await self._remove(client, item, done=together and item.type == SETTING)

    async def _write(self, client: ConfigClient, item: Item, *, done: bool) -> None:
        """The cluster accepts a template whose pipeline is missing, and would then reject every document."""
        observed, body = self._observed, self._observed.desired[item]
        needed = rules.dependencies(item, body, observed.desired)
        missing = next((other for other in needed if self._is_missing(other)), None)
        if missing is not None:
            error = f"it waits for {missing}"
        else:
            error = "" if done else await client.write(item, body, observed.stored[item])
        digest = rules.desired_digest(observed, item)
        if error:
            before = observed.ledger.get(item, Entry())  # whoever creates this item now does not lose it to the claim
            self.ledger[item] = Entry(before.origin, digest, error=error, blocked=missing is not None)
        else:
            self.ledger[item] = Entry(self.ledger[item].origin, digest, (await client.read([item]))[item].digest)

    def _is_missing(self, item: Item) -> bool:
        stored = self._observed.stored.get(item)
        return (stored is None or stored.body is None) and bool(
            stored is None or stored.error or self.ledger.get(item, Entry()).error
        )

    async def _remove(self, client: ConfigClient, item: Item, *, done: bool) -> None:
        observed, error = self._observed, ""
        if not done and rules.is_deleted(observed, item):
            users = (other for other, body in observed.desired.items() if rules.dependencies(other, body, {item: None}))
            user = next(users, None)
            error = f"{user} still names it" if user else await client.write(item, None, observed.stored[item])
        if error:
            self.ledger[item] = Entry("created", error=f"it cannot be deleted: {error}")
        else:
            del self.ledger[item]


async def _write_ledger(
    observed: ConfigObservation, entries: Mapping[Item, Entry], world: World, kubernetes: Kubernetes
) -> None:
    by_type: dict[str, dict[str, Entry]] = {}
    for item, entry in sorted(entries.items()):
        by_type.setdefault(item.type, {})[item.name] = entry
    text, key = msgspec.json.encode(Ledger(observed.owner, by_type)).decode(), observed.key
    resource = require_resource(key, world)
    if resource.metadata.annotations.get(LEDGER_ANNOTATION) == text:
        return
    patch = {"metadata": {"uid": resource.metadata.uid, "annotations": {LEDGER_ANNOTATION: text}}}
    written = decode(
        resource.kind, await kubernetes.merge_patch(resource.kind.resource, key.namespace, key.name, patch)
    )
    world.custom[key.kind].put(written)
    if written.metadata.generation != resource.metadata.generation:
        world.requeue(key)  # the watch event of that edit will be ignored as already cached
