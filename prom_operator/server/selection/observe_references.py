"""Cache the Secret and ConfigMap keys that configurations refer to, by UID and resourceVersion."""

from __future__ import annotations

import base64
from collections.abc import Iterable, Mapping
from typing import NamedTuple

import msgspec
from msgspec import Raw, field

from common.sdk import Key, Object, RawObject
from common.sdk.kube import parse_resource_version
from common.sdk.workload import NOT_READ, decode_or
from prom_operator.config.errors import ResourceRef
from prom_operator.config.references import ALL_KEYS, Reference, ReferenceKind, Value
from prom_operator.server.selection.bindings import BindingState


class ReferencedData(Object, kw_only=True):
    """A Secret or ConfigMap with its data. It is discarded once the referenced keys are cached."""

    data: dict[str, str] = field(default_factory=dict)
    binary_data: dict[str, bytes] = field(default_factory=dict, name="binaryData")


class CachedValue(NamedTuple):
    """A value, with the UID and resourceVersion of the object that it was read from."""

    uid: str
    version: int
    value: Value


ObjectId = tuple[ReferenceKind, str, str]
"""Source, namespace and name of an object."""


class ReferenceCache:
    """Referenced values, and an index of the resources that refer to them. Lost entries are read again on demand."""

    def __init__(self) -> None:
        self._values: dict[Reference, CachedValue] = {}
        self._by_key: dict[Key, frozenset[ObjectId]] = {}
        self._by_object: dict[ObjectId, set[Key]] = {}
        self.bindings: dict[Key, dict[ResourceRef, BindingState]] = {}
        """The bindings that could not be written to a status, by server."""

    def value(self, reference: Reference, observed: Object) -> CachedValue | None:
        """Return the value if it is at least as recent as `observed`, or None if it must be read."""
        cached = self._values.get(reference)
        if cached is None or cached.uid != observed.metadata.uid:
            return None
        return cached if cached.version >= parse_resource_version(observed.metadata.resource_version) else None

    def store(
        self, references: Iterable[Reference], answer: ReferencedData | None, observed: Object | None = None
    ) -> None:
        """Cache the referenced keys of an API response.

        If `answer` is None, `observed` was deleted. That is cached too, to avoid rereading it until the watch catches
        up.
        """
        state = answer or observed
        for reference in references:
            if state is None:
                self._values.pop(reference, None)
                continue
            value = None if answer is None else _decode_value(reference, answer.data, answer.binary_data)
            version = parse_resource_version(state.metadata.resource_version)
            self._values[reference] = CachedValue(state.metadata.uid, version, value)

    def track(self, key: Key, references: Iterable[Reference], *, keep_previous: bool = False) -> None:
        """Record the references of a resource. They replace the previous ones unless `keep_previous` is set."""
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
        """Drop the references and bindings of all resources except `keys`."""
        for gone in self._by_key.keys() - set(keys):
            self.track(gone, ())
            del self._by_key[gone]
            self.bindings.pop(gone, None)

    def __len__(self) -> int:
        return len(self._by_key)

    def referrers(self, source: ReferenceKind, namespace: str, name: str) -> frozenset[Key]:
        """Return the resources whose configuration refers to an object."""
        return frozenset(self._by_object.get((source, namespace, name), ()))

    def _forget(self, object_id: ObjectId) -> None:
        for reference in [r for r in self._values if (r.source, r.namespace, r.name) == object_id]:
            del self._values[reference]


def value_in_file(reference: Reference, found: Object | None) -> Value:
    """Return the value from an object in the files of `plan`, or the placeholder if they do not have its data."""
    readable = reference.source == "Secret" or reference.key == ALL_KEYS
    if not readable or not isinstance(found, RawObject) or not isinstance(found.data, Raw):
        return NOT_READ
    given = decode_or(bytes(found.data), dict[str, object]())
    data = {key: text for key, text in given.items() if isinstance(text, str)}
    return _decode_value(reference, data, {}) if data else NOT_READ


def _decode_value(reference: Reference, data: Mapping[str, str], binary_data: Mapping[str, bytes]) -> Value:
    def decode(text: str) -> bytes:
        return text.encode() if reference.source == "ConfigMap" else base64.b64decode(text, validate=True)

    try:
        if reference.key == ALL_KEYS:
            return msgspec.json.encode({**binary_data, **{key: decode(text) for key, text in data.items()}}).decode()
        return decode(data[reference.key]).decode() if reference.key in data else None
    except ValueError:
        return None  # binary data cannot be used in a configuration file
