"""Fills an operator's caches from lists with the user's rights, before and after the manifests are applied."""

from __future__ import annotations

import asyncio
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from functools import partial

import msgspec

from common.cli.errors import CommandError
from common.cli.preview.dry_run import Outcome
from common.control.operator import Operator, World
from common.control.process.platform import platform_assigns_uids
from common.kube.client import Client
from common.kube.codec import Codec
from common.kube.config import ClientConfig
from common.kube.errors import Forbidden, NotFound
from common.kube.informer import Watch
from common.kube.lookup import Lookup
from common.kube.resource import SECRET, Resource
from common.kube.secrets import SecretCache
from common.kube.store import HasMeta, Store, parse_resource_version
from common.resources.decode import decode
from common.resources.kind import CustomResource


class Overlay(Client):
    """A client that reads the changed objects as they would be stored."""

    def __init__(self, access: ClientConfig, outcomes: Sequence[Outcome]) -> None:
        super().__init__(access)
        self.objects = {(_type(o.resource), o.namespace, o.name): _stored(o) for o in outcomes if o.changed}

    async def get(self, resource: Resource, namespace: str | None, name: str) -> bytes | None:
        """Return the object as JSON, or None if it would not exist."""
        changed = self.objects.get((_type(resource), namespace or "", name))
        return changed or await super().get(resource, namespace, name)


@dataclass
class Worlds:
    """What one operator sees before and after."""

    before: World
    after: World
    forbidden: dict[str, set[Resource]] = field(default_factory=dict)
    """The kinds that the user may not list, by namespace."""
    changes: list[tuple[Resource, object, object]] = field(default_factory=list)
    """The watched objects that change, as the arguments of `Operator.affected`."""


async def load_worlds(operator: Operator, client: Client, overlay: Overlay, namespaces: Sequence[str]) -> Worlds:
    """List what the operator watches in these namespaces, or in all if it selects objects across namespaces.

    A store is marked `unknown` if the user cannot see all that the operator does.
    """
    before, after = (World(operator.kinds, operator.watches, clock=client.now, hold=operator.hold) for _ in range(2))
    worlds = Worlds(before, after)

    async def fill[T: HasMeta](watch: Watch[T], stores: tuple[Store[T], Store[T]]) -> None:
        codec = Codec(watch.view, watch.decode)
        items, complete = await _list(client, watch, codec, namespaces, bool(operator.dependents), worlds.forbidden)
        for store in stores:
            store.decode = codec.decode
            store.unknown = not complete
            for item in items:
                store.put(item)
        worlds.changes += ((watch.resource, *change) for change in _apply(overlay, watch, codec, stores[1]))

    custom = {k.key: Watch(k.resource, CustomResource, decode=partial(decode, k)) for k in operator.kinds}
    await asyncio.gather(
        *(fill(watch, (before.store(watch.resource), after.store(watch.resource))) for watch in operator.watches),
        *(fill(watch, (before.custom[key], after.custom[key])) for key, watch in custom.items()),
    )
    worlds.changes = [change for change in worlds.changes if change[0] in before.stores]
    assigns_uids = await platform_assigns_uids(client)
    for world, reader in ((before, client), (after, overlay)):
        world.assigns_uids = assigns_uids
        world.lookup = Lookup(reader)
        world.namespaces = None if operator.dependents else frozenset(namespaces)
        for key, watch in custom.items():
            world.custom[key].forbidden |= {name for name, kinds in worlds.forbidden.items() if watch.resource in kinds}
        world.is_preview = True
        world.offline = any(SECRET in kinds for kinds in worlds.forbidden.values())
        world.secrets = None if world.offline else SecretCache(reader)
    return worlds


def is_watched(operator: Operator, outcome: Outcome) -> bool:
    """Whether the operator sees the object before or after it changes."""
    labels = [state["metadata"].get("labels") or {} for state in (outcome.before, outcome.after) if state]
    selectors = [watch.label_selector for watch in operator.watches if _type(watch.resource) == _type(outcome.resource)]
    is_own = any(kind.resource == outcome.resource for kind in operator.kinds)
    return is_own or any(_selects(selector, state) for selector in selectors for state in labels)


async def _list[T: HasMeta](
    client: Client,
    watch: Watch[T],
    codec: Codec[T],
    namespaces: Sequence[str],
    everywhere: bool,
    forbidden: dict[str, set[Resource]],
) -> tuple[list[T], bool]:
    """Return the objects, and whether they are all that matter."""

    async def read(namespace: str | None) -> list[T]:
        with suppress(NotFound):
            listing = await client.listing(watch.resource, namespace, codec, watch.label_selector, watch.only_metadata)
            return listing.items
        return []

    if everywhere or not watch.resource.namespaced:
        with suppress(Forbidden):
            return await read(None), True
    if not watch.resource.namespaced:
        with suppress(Forbidden):
            if watch.fallback is not None and (found := await watch.fallback(client, namespaces)) is not None:
                return list(found), not everywhere
        return [], False
    items = []
    complete = not everywhere
    for namespace in namespaces:
        try:
            items += await read(namespace)
        except Forbidden:
            # Nobody has rights to the kinds of an absent operator.
            if not watch.optional and await client.serves(watch.resource):
                forbidden.setdefault(namespace, set()).add(watch.resource)
                complete = False
    return items, complete


def _apply[T: HasMeta](
    overlay: Overlay, watch: Watch[T], codec: Codec[T], store: Store[T]
) -> Iterator[tuple[T | None, T | None]]:
    """Put the changed objects of one watch into its store, and yield the old and the new state of each."""
    for (type_, namespace, name), stored in overlay.objects.items():
        if type_ != _type(watch.resource):
            continue
        try:
            old = store.get(namespace, name)
            decoded = codec.decode(stored)
        except ValueError as error:  # only after a local merge
            raise CommandError(f"{watch.resource.plural}/{name} is not valid: {error}") from None
        new = decoded if _selects(watch.label_selector, decoded.metadata.labels) else None
        store.discard(namespace, name)
        if new is not None:
            store.put(new)
        if old is not None or new is not None:
            yield old, new


def _selects(selector: str, labels: Mapping[str, str]) -> bool:
    """Evaluate the selector of a watch, which is empty, `label=value` or `label!=value`."""
    label, _, value = selector.partition("=")
    return not selector or (labels.get(label.removesuffix("!")) == value) != label.endswith("!")


def _type(resource: Resource) -> tuple[str, str]:
    return resource.group, resource.plural


def _stored(outcome: Outcome) -> bytes:
    """Return the changed object with a new resourceVersion, which a dry run does not assign."""
    after = outcome.after or {}
    before = outcome.before or {"metadata": {}}
    version = parse_resource_version(before["metadata"].get("resourceVersion", "")) + 1
    return msgspec.json.encode({**after, "metadata": {**after["metadata"], "resourceVersion": str(version)}})
