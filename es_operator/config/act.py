"""Writes and deletes the items of an ElasticsearchConfig, and keeps its ledger."""

from __future__ import annotations

import msgspec
from msgspec.structs import replace

from common.sdk import Call, Key, World
from common.sdk import Client as Kubernetes
from common.sdk.control import require_resource
from common.sdk.resources import decode
from es_operator.client.config import ConfigClient
from es_operator.cluster.act_preconditions import PreconditionFailed
from es_operator.config import rules
from es_operator.config.observation import LEDGER_ANNOTATION, SETTING, ConfigObservation, Entry, Item, Ledger, Stored
from es_operator.config.observe import config_client, observe
from es_operator.config.ownership import desired_record
from es_operator.settings.restrictions import setting_text


async def act(call: Call, key: Key, world: World, kubernetes: Kubernetes) -> None:
    """Execute SyncItems. A new item is claimed first, so that an interrupted call does not lose track of it."""
    resource = require_resource(key, world)
    observed = await observe(key, resource, world)
    if observed.unavailable is not None:
        raise PreconditionFailed(observed.unavailable.message)
    sync = _Sync(observed)
    sync.claim()
    await _write_ledger(sync.state, world, kubernetes)
    try:
        async with config_client(resource, world) as (client, _):
            await sync.lift_blocks(client)
            await sync.run(client)
            await sync.write_record(client)
            await sync.set_blocks(client)
    finally:
        await _write_ledger(sync.state, world, kubernetes)


class _Sync:
    """One pass over the items that differ."""

    def __init__(self, observed: ConfigObservation) -> None:
        self._observed = observed
        self._writes = rules.items_to_write(observed)
        self._removed = rules.items_to_remove(observed)
        blocks = (item for item in self._writes if item.is_read_only_block)
        self._new_blocks = [item for item in blocks if setting_text(observed.desired[item]) == "true"]
        self.ledger = dict(observed.ledger)
        self._deleted: dict[Item, Stored] = {}
        self._undeleted: dict[Item, object] = {}
        self._record_error = observed.record_error

    @property
    def state(self) -> ConfigObservation:
        """The observation, with the ledger and the deletions of this pass."""
        stored = {**self._observed.stored, **self._deleted}
        return replace(self._observed, ledger=self.ledger, stored=stored, record_error=self._record_error)

    def claim(self) -> None:
        """Add the origin of each item that is about to be written for the first time to the ledger."""
        for item in self._writes:
            if not (entry := self.ledger.get(item, Entry())).origin:
                is_new = self._observed.stored[item].body is None
                self.ledger[item] = replace(entry, origin="created" if is_new else "adopted")

    async def lift_blocks(self, client: ConfigClient) -> None:
        """Lift read-only blocks, each in its own request. The cluster accepts nothing else until then."""
        for item in self._writes:
            if item.is_read_only_block and item not in self._new_blocks:
                await self._write(client, item, done=False)
        for item in self._removed:
            if item.is_read_only_block:
                await self._remove(client, item, done=False)

    async def set_blocks(self, client: ConfigClient) -> None:
        """Set read-only blocks in one request, which is the last one that the cluster accepts."""
        unset = {item.name: True for item in self._new_blocks if self._observed.stored[item].body != "true"}
        failed = bool(unset and await client.write_settings(unset))
        for item in self._new_blocks:
            await self._write(client, item, done=not failed or item.name not in unset)

    async def run(self, client: ConfigClient) -> None:
        """Write, and then delete. Settings that are only valid together, such as the watermarks, go in one request."""
        observed = self._observed
        writes = [item for item in self._writes if not item.is_read_only_block]
        removed = [item for item in self._removed if not item.is_read_only_block]
        changed = (*writes, *(item for item in removed if self._is_reset_with_writes(item)))
        settings = {item.name: observed.desired.get(item) for item in changed if item.type == SETTING}
        together = len(settings) > 1 and not await client.write_settings(settings)
        for item in writes:
            await self._write(client, item, done=together and item.type == SETTING)
        for item in removed:
            await self._remove(client, item, done=together and item.type == SETTING and item in changed)

    async def write_record(self, client: ConfigClient) -> None:
        """Update the ownership record, unless a restore has replaced it during this pass."""
        name = self._observed.key.name
        record = desired_record(self.state)
        for item in self._new_blocks:  # once they are set, they can no longer be recorded
            record[item] = replace(record[item], stored=Stored("true").digest)
        is_due = record != self._observed.record and await client.read_record(name) == self._observed.record
        self._record_error = await client.write_record(name, record) if is_due else ""

    def _is_reset_with_writes(self, item: Item) -> bool:
        """A request for several settings is atomic, so it may reset one if it has all possible replacements."""
        if item.type != SETTING or not rules.is_deleted(self._observed, item):
            return False
        return set(rules.possible_replacements(self._observed, item)).issubset(self._writes)

    async def _write(self, client: ConfigClient, item: Item, *, done: bool) -> None:
        """The cluster accepts a template whose pipeline is missing, and would then reject every document."""
        observed = self._observed
        body = self._observed.desired[item]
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
        if rules.is_deleted(self._observed, item):
            if not done and rules.deletion_blocker(self.state, item) is not None:
                return
            if error := "" if done else await self._delete(client, item):
                self.ledger[item] = Entry("created", error=f"it cannot be deleted: {error}")
                self._undeleted[item] = self._observed.stored[item].body
                return
            self._deleted[item] = Stored()
        del self.ledger[item]

    async def _delete(self, client: ConfigClient, item: Item) -> str:
        for other, body in {**self._observed.desired, **self._undeleted}.items():
            if rules.dependencies(other, body, {item: None}):
                return f"{other} still names it"
        return await client.write(item, None, self._observed.stored[item])


async def _write_ledger(observed: ConfigObservation, world: World, kubernetes: Kubernetes) -> None:
    by_type: dict[str, dict[str, Entry]] = {}
    for item, entry in sorted(observed.ledger.items()):
        by_type.setdefault(item.type, {})[item.name] = entry
    text = msgspec.json.encode(Ledger(observed.owner, by_type, observed.record_error)).decode()
    key = observed.key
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
