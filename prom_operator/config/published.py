"""Reads the configuration that the pods have now, from the data of the generated Secret."""

from __future__ import annotations

import base64
import zlib

import msgspec

from common.sdk.kube import decompress

MAX_CONFIG_BYTES = 32 << 20


def published_text(secret_data: bytes | msgspec.Raw, key: str) -> str:
    """Return a compressed file, given the Secret's data as JSON. It is empty if there is none, or it is unreadable."""
    try:
        return decompress(base64.b64decode(msgspec.json.decode(secret_data)[key]), MAX_CONFIG_BYTES).decode()
    except ValueError, LookupError, TypeError, zlib.error:
        return ""
