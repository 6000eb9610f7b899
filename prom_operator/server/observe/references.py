"""Values of Secret and ConfigMap keys that configurations refer to: read one by one, kept by state of the object."""

from __future__ import annotations

import base64
import binascii
from collections.abc import Iterable, Mapping
from typing import NamedTuple

from msgspec import field

from common.control.key import Key
from common.kube.objects import Object
from common.kube.store import parse_resource_version
from prom_operator.config.errors import ResourceRef
from prom_operator.config.references import Reference, ReferenceKind, Value
from prom_operator.server.observation.bindings import BindingState


class ReferencedData(Object, kw_only=True):
    """A Secret or ConfigMap, as long as its answer is looked at."""

    data: dict[str, str] = field(default_factory=dict)


class CachedValue(NamedTuple):
    """A value, and the state of the object that it was read from."""

    uid: str
    version: int
    value: Value


ObjectId = tuple[ReferenceKind, str, str]
"""Source, namespace and name of an object."""


class ReferenceCache:
    """What was read, and who refers to what. Everything in it can be thrown away: it is read again when needed."""

    def __init__(self) -> None:
        self._values: dict[Reference, CachedValue] = {}
        self._by_key: dict[Key, frozenset[ObjectId]] = {}
        self._by_object: dict[ObjectId, set[Key]] = {}
        self.bindings: dict[Key, dict[ResourceRef, BindingState]] = {}
        """What was said of resources whose type has no status, by Prometheus; others keep it themselves."""

    def value(self, reference: Reference, observed: Object) -> CachedValue | None:
        """The value of a key in this state of its object or a later one; None when it has to be read."""
        cached = self._values.get(reference)
        if cached is None or cached.uid != observed.metadata.uid:
            return None
        return cached if cached.version >= parse_resource_version(observed.metadata.resource_version) else None

    def store(
        self, references: Iterable[Reference], answer: ReferencedData | None, observed: Object | None = None
    ) -> None:
        """Take in an answer; of its keys only those that are referred to.

        No answer means that what was `seen` is gone: that is remembered too, or it would be asked for again and again
        until its watch tells.
        """
        state = answer or observed
        for reference in references:
            if state is None:
                self._values.pop(reference, None)
                continue
            value = None if answer is None else _decode_value(reference.source, answer.data, reference.key)
            self._values[reference] = CachedValue(
                state.metadata.uid, parse_resource_version(state.metadata.resource_version), value
            )

    def track(self, key: Key, references: Iterable[Reference], *, keep_previous: bool = False) -> None:
        """Note what a Prometheus refers to now, instead of or in addition to what it referred to before."""
        now = frozenset((r.source, r.namespace, r.name) for r in references)
        before = self._by_key.get(key, frozenset())
        if keep_previous:
            now |= before
        self._by_key[key] = now
        if now == before:
            return
        for object_id in before - now:
            self._by_object[object_id].discard(key)
            if not self._by_object[object_id]:
                del self._by_object[object_id]
                self._forget(object_id)
        for object_id in now - before:
            self._by_object.setdefault(object_id, set()).add(key)

    def retain(self, keys: Iterable[Key]) -> None:
        """Let go of what Prometheuses referred to that are no more."""
        for gone in self._by_key.keys() - set(keys):
            self.track(gone, ())
            del self._by_key[gone]
            self.bindings.pop(gone, None)

    def __len__(self) -> int:
        return len(self._by_key)

    def referrers(self, source: ReferenceKind, namespace: str, name: str) -> frozenset[Key]:
        """The Prometheuses whose configuration refers to an object."""
        return frozenset(self._by_object.get((source, namespace, name), ()))

    def _forget(self, object_id: ObjectId) -> None:
        for reference in [r for r in self._values if (r.source, r.namespace, r.name) == object_id]:
            del self._values[reference]


def _decode_value(source: ReferenceKind, data: Mapping[str, str], key: str) -> Value:
    text = data.get(key)
    if text is None or source == "ConfigMap":
        return text
    try:
        return base64.b64decode(text, validate=True).decode()
    except (binascii.Error, UnicodeDecodeError):
        return None  # no text: as good as missing for a configuration file
