"""Reads Secret data on demand, because informers cache only the metadata of Secrets."""

from __future__ import annotations

import base64
import binascii
from collections import OrderedDict
from contextlib import suppress

import msgspec
from msgspec import field

from common.kube.client import Client
from common.kube.objects import Object, ObjectMeta, Secret
from common.kube.resource import SECRET
from common.kube.store import parse_resource_version

MAX_CACHED_SECRETS = 4096


class _EncodedSecret(Object, kw_only=True):
    data: dict[str, str] = field(default_factory=dict)


_DECODER = msgspec.json.Decoder(_EncodedSecret)


async def read_secret(client: Client, namespace: str, name: str) -> Secret | None:
    """Read a Secret from the API server. Return None if it does not exist."""
    body = await client.get(SECRET, namespace, name)
    return None if body is None else decode_secret(body)


def decode_secret(body: bytes) -> Secret:
    """Decode an API response. Values that are not base64, which the API server never stores, are skipped."""
    response = _DECODER.decode(body)
    data = {}
    for key, text in response.data.items():
        with suppress(binascii.Error):
            data[key] = base64.b64decode(text, validate=True)
    return Secret(response.metadata, data)


def secret_version(observed: ObjectMeta) -> str:
    """Return a string that changes whenever the Secret is modified or recreated."""
    return f"{observed.uid}/{observed.resource_version}"


class SecretCache:
    """An LRU cache that reads each version of a Secret only once."""

    def __init__(self, client: Client) -> None:
        self._client = client
        self._cache: OrderedDict[tuple[str, str], Secret] = OrderedDict()
        self._keys: dict[str, frozenset[str]] = {}

    def keep(self, response: bytes) -> None:
        """Cache the response to a write, so that the next read needs no request."""
        written = decode_secret(response)
        self._keep((written.metadata.namespace, written.metadata.name), written)

    def take(self, observed: ObjectMeta) -> Secret | None:
        """Remove a Secret from the cache, and return it if it is the observed version or a newer one."""
        cached = self._cache.pop((observed.namespace, observed.name), None)
        return cached if cached is not None and _is_current(cached.metadata, observed) else None

    async def read(self, observed: ObjectMeta) -> Secret | None:
        """Return the observed version of the Secret or a newer one, or None if it has been deleted."""
        object_key = (observed.namespace, observed.name)
        cached = self._cache.get(object_key)
        if cached is not None and _is_current(cached.metadata, observed):
            self._cache.move_to_end(object_key)
            return cached
        found = await read_secret(self._client, *object_key)
        if found is not None and found.metadata == observed:
            found = Secret(observed, found.data)  # keeps one copy of the metadata in memory
        self._keep(object_key, found)
        return found

    async def keys(self, observed: ObjectMeta) -> frozenset[str] | None:
        """Return the keys that have a value, or None if the Secret has been deleted. The values are not kept."""
        version = secret_version(observed)
        if version not in self._keys:
            if (found := await read_secret(self._client, observed.namespace, observed.name)) is None:
                return None
            if len(self._keys) >= MAX_CACHED_SECRETS:
                del self._keys[next(iter(self._keys))]
            self._keys[version] = frozenset(key for key, value in found.data.items() if value)
        return self._keys[version]

    def _keep(self, object_key: tuple[str, str], found: Secret | None) -> None:
        self._cache.pop(object_key, None)
        if found is not None:
            self._cache[object_key] = found
            if len(self._cache) > MAX_CACHED_SECRETS:
                self._cache.popitem(last=False)


def _is_current(cached: ObjectMeta, observed: ObjectMeta) -> bool:
    desired = parse_resource_version(observed.resource_version)
    return cached.uid == observed.uid and desired > 0 and parse_resource_version(cached.resource_version) >= desired
