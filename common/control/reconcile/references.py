"""A reverse index from the name of an object, such as a Secret, to the resources whose spec references it."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from functools import partial
from weakref import WeakKeyDictionary

from common.control.key import Key
from common.control.operator import World
from common.control.spec import accepted_spec
from common.resources.kind import CustomResource, Kind

References = Callable[[Key, CustomResource], Iterable[str]]
"""Returns the names that a resource references in its own namespace."""


class ReferenceIndex:
    """Finds the resources that reference a name. Without it, each Secret event would scan the whole namespace.

    The last accepted spec counts too, because it stays in effect while an edit is rejected.
    """

    def __init__(self, kinds: Sequence[Kind], references: References) -> None:
        self._kinds = kinds
        self._references = references
        self._entries: WeakKeyDictionary[World, _Entries] = WeakKeyDictionary()

    def referrers(self, world: World, namespace: str, name: str) -> list[Key]:
        """Return the keys of the resources that reference this name, sorted."""
        entries = self._entries.get(world) or self._subscribe(world)
        for key in list(entries.outdated):
            entries.outdated.discard(key)
            entries.replace(key, self._names(key, world))
        return sorted(entries.keys.get((namespace, name), ()))

    def _subscribe(self, world: World) -> _Entries:
        entries = self._entries[world] = _Entries()
        for kind in self._kinds:
            store = world.custom[kind.key]
            store.on_change.append(partial(entries.on_change, kind.key))
            for resource in store:
                entries.on_change(kind.key, None, resource)
        return entries

    def _names(self, key: Key, world: World) -> tuple[str, ...]:
        submitted = world.custom[key.kind].get(key.namespace, key.name)
        if submitted is None:
            return ()
        valid = (
            r for r in (submitted, accepted_spec.accepted_fallback(submitted)) if r is not None and r.spec is not None
        )
        return tuple({name for resource in valid for name in self._references(key, resource)})


class _Entries:
    """The index of one World. A changed resource is indexed again at the next lookup."""

    def __init__(self) -> None:
        self.keys: dict[tuple[str, str], list[Key]] = {}
        self.outdated: set[Key] = set()
        self._names: dict[Key, tuple[str, ...]] = {}

    def on_change(self, kind: str, old: CustomResource | None, new: CustomResource | None) -> None:
        if new is not None:
            self.outdated.add(Key(kind, new.metadata.namespace, new.metadata.name))
        elif old is not None:
            key = Key(kind, old.metadata.namespace, old.metadata.name)
            self.outdated.discard(key)
            self.replace(key, ())

    def replace(self, key: Key, names: tuple[str, ...]) -> None:
        for name in self._names.pop(key, ()):
            referrers = self.keys[key.namespace, name]
            referrers.remove(key)
            if not referrers:
                del self.keys[key.namespace, name]
        for name in names:
            self.keys.setdefault((key.namespace, name), []).append(key)
        if names:
            self._names[key] = names
