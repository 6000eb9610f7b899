"""Values of Secrets, for what only their owner's process may know: read one by one, when they are needed.

The caches hold Secrets' metadata alone. What is read here is kept by the Secret's state, so that a look at an unchanged
one costs no request; a few hundred bytes each, and no more of them than `KEPT`.
"""

from __future__ import annotations

import base64
import binascii
from collections import OrderedDict

import msgspec
from msgspec import field

from common.kube.client import Client
from common.kube.objects import Object, ObjectMeta, Secret
from common.kube.resource import SECRET
from common.kube.store import parse_resource_version

MAX_CACHED_SECRETS = 4096  # Secrets


class _EncodedSecret(Object, kw_only=True):
    data: dict[str, str] = field(default_factory=dict)


_DECODER = msgspec.json.Decoder(_EncodedSecret)


async def read_secret(client: Client, namespace: str, name: str) -> Secret | None:
    """The Secret as it is now; None where it is not there."""
    body = await client.get(SECRET, namespace, name)
    return None if body is None else decode_secret(body)


def decode_secret(body: bytes) -> Secret:
    """An answer of the API server. A value that is no base64 is left out: the API server stores none."""
    response = _DECODER.decode(body)
    data = {}
    for key, text in response.data.items():
        try:
            data[key] = base64.b64decode(text, validate=True)
        except binascii.Error:
            continue
    return Secret(response.metadata, data)


def secret_version(observed: ObjectMeta) -> str:
    """Another state of a Secret, another text: to tell whether its values are still those that were used."""
    return f"{observed.uid}/{observed.resource_version}"


class SecretCache:
    """Reads Secrets, each state of each once."""

    def __init__(self, client: Client) -> None:
        self._client = client
        self._cache: OrderedDict[tuple[str, str], Secret] = OrderedDict()

    def keep(self, response: bytes) -> None:
        """A Secret as it was just written, so that the next look at it costs no request."""
        written = decode_secret(response)
        self._keep((written.metadata.namespace, written.metadata.name), written)

    async def read(self, observed: ObjectMeta) -> Secret | None:
        """The Secret in the state that a cache has seen, or a later one; None where it is gone meanwhile."""
        object_key = (observed.namespace, observed.name)
        kept = self._cache.get(object_key)
        if kept is not None and _is_current(kept.metadata, observed):
            self._cache.move_to_end(object_key)
            return kept
        found = await read_secret(self._client, *object_key)
        self._keep(object_key, found)
        return found

    def _keep(self, object_key: tuple[str, str], found: Secret | None) -> None:
        self._cache.pop(object_key, None)
        if found is not None:
            self._cache[object_key] = found
            if len(self._cache) > MAX_CACHED_SECRETS:
                self._cache.popitem(last=False)


def _is_current(kept: ObjectMeta, observed: ObjectMeta) -> bool:
    desired = parse_resource_version(observed.resource_version)
    return kept.uid == observed.uid and desired > 0 and parse_resource_version(kept.resource_version) >= desired
