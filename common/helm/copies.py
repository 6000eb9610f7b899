"""Copies of a release's objects, from which they can be recreated after `helm uninstall`."""

from __future__ import annotations

import zlib
from collections.abc import Mapping

import msgspec
from msgspec import Struct

from common.helm.record import MAX_RECORD_BYTES
from common.json_types import JsonDict, JsonMapping
from common.limits.compression import decompress

_KEY = "copies"
_SERVER_FIELDS = ("status", "secrets")  # a ServiceAccount's token Secrets are deleted with it
_ALLOCATED_FIELDS = ("clusterIP", "clusterIPs", "healthCheckNodePort")


class Copies(Struct, frozen=True):
    """The content of one Secret. Compressed, it fits there as the release's record does."""

    objects: dict[str, JsonDict] = {}
    """By kind and name, as in `Service/search`."""
    recorded: frozenset[str] = frozenset()
    """The releases whose record has been observed. Only for those does a missing record mean that they are gone."""


def encode_copies(copies: Copies) -> dict[str, bytes]:
    """Return the data of the Secret."""
    return {_KEY: zlib.compress(msgspec.json.encode(copies))}


def decode_copies(data: Mapping[str, bytes]) -> Copies:
    """Decode the data of the Secret. Unreadable copies count as lost."""
    try:
        return msgspec.json.decode(decompress(data.get(_KEY, b""), MAX_RECORD_BYTES), type=Copies)
    except zlib.error, msgspec.DecodeError:
        return Copies()


def copy_of(live: JsonMapping) -> JsonDict:
    """Return what recreates an object. It keeps Helm's marks, so that a new release of that name can adopt it."""
    metadata = {name: live["metadata"].get(name) or {} for name in ("labels", "annotations")}
    fields = {name: value for name, value in live.items() if name not in _SERVER_FIELDS}
    return {**fields, "metadata": metadata}


def without_addresses(service: JsonMapping) -> JsonDict:
    """Return a Service for which the API server allocates a new IP address and new node ports."""
    spec = {name: value for name, value in service["spec"].items() if name not in _ALLOCATED_FIELDS or value == "None"}
    spec["ports"] = [{**port, "nodePort": None} for port in spec.get("ports", ())]
    return {**service, "spec": spec}
