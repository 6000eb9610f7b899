"""Keeps the Secrets and ConfigMaps of others from filling an operator's memory.

A spec can refer to any of them, so the operator must know which exist and when they change. Their name, UID and
resourceVersion are enough for that.
"""

from __future__ import annotations

from collections.abc import Iterator, MutableMapping

import msgspec
from msgspec import Raw, Struct, field

from common.keys import PREFIX
from common.kube.objects import Object, ObjectMeta

_MANAGED_BY = "app.kubernetes.io/managed-by"

ObjectKey = tuple[str, str]


class _Head(Struct, rename="camel"):
    name: str
    namespace: str = ""
    uid: str = ""
    resource_version: str = ""
    labels: dict[str, str] = field(default_factory=dict)
    annotations: dict[str, Raw] = field(default_factory=dict)


class _Headed(Struct):
    metadata: _Head


_HEAD = msgspec.json.Decoder(_Headed)
_OBJECT = msgspec.json.Decoder(Object)


def _identity(namespace: str, name: str, uid: str, resource_version: str) -> Object:
    return Object(metadata=ObjectMeta(name=name, namespace=namespace, uid=uid, resource_version=resource_version))


def decode_identity(raw: Raw | bytes) -> Object:
    """Decode only the namespace, name, UID and resourceVersion of an object."""
    head = _HEAD.decode(raw).metadata
    return _identity(head.namespace, head.name, head.uid, head.resource_version)


def decode_own_or_identity(operator: str, raw: Raw | bytes) -> Object:
    """Decode the metadata of an object with a label or annotation of triad, and only the identity of any other."""
    head = _HEAD.decode(raw).metadata
    if head.labels.get(_MANAGED_BY) == operator or any(PREFIX in key for key in (*head.labels, *head.annotations)):
        return _OBJECT.decode(raw)
    return _identity(head.namespace, head.name, head.uid, head.resource_version)


class CompactObjects(MutableMapping[ObjectKey, Object]):
    """Objects by namespace and name. One that has only an identity is stored as a string, in a third of the space."""

    def __init__(self) -> None:
        self._namespaces: dict[str, dict[str, Object | str]] = {}

    def __getitem__(self, key: ObjectKey) -> Object:
        found = self._namespaces[key[0]][key[1]]
        if not isinstance(found, str):
            return found
        uid, _, resource_version = found.rpartition(" ")
        return _identity(*key, uid, resource_version)

    def __setitem__(self, key: ObjectKey, value: Object) -> None:
        meta = value.metadata
        bare = value == _identity(*key, meta.uid, meta.resource_version)
        self._namespaces.setdefault(key[0], {})[key[1]] = f"{meta.uid} {meta.resource_version}" if bare else value

    def __delitem__(self, key: ObjectKey) -> None:
        del self._namespaces[key[0]][key[1]]
        if not self._namespaces[key[0]]:
            del self._namespaces[key[0]]

    def __iter__(self) -> Iterator[ObjectKey]:
        return ((namespace, name) for namespace, names in self._namespaces.items() for name in names)

    def __len__(self) -> int:
        return sum(map(len, self._namespaces.values()))
