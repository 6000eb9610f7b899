"""The objects of a server besides its StatefulSets, pods and PVCs."""

from __future__ import annotations

from msgspec import Struct


class OwnedFile(Struct, frozen=True):
    """An owned ConfigMap or Secret."""

    api_version: str
    kind: str
    name: str
    uid: str
    keys: frozenset[str] = frozenset()
    """Its data keys, if prometheus-operator created it, or its pods read rules or TLS files from it."""


class GoverningService(Struct, frozen=True):
    """The Service that all resources of a kind in a namespace share. Entries are (name, UID) pairs."""

    sharers: tuple[tuple[str, str], ...] = ()
    owners: tuple[tuple[str, str], ...] = ()
    """The owner references of the live Service."""
