"""The format and entries of the Elasticsearch keystore: repository clients and secure settings."""

from __future__ import annotations

import hashlib
import hmac
import re
from collections.abc import Mapping, Sequence

import msgspec

from common.sdk import Secret
from common.sdk.resources import es_keys
from es_operator.api.versions import Version
from es_operator.cluster.state import SecureSettingsState

KEYSTORE_FILE = "elasticsearch.keystore"

_FORMATS = (
    (Version(8, 18, 0), 7),
    (Version(8, 14, 0), 6),
    (Version(8, 0, 0), 5),
    (Version(7, 1, 0), 4),
    (Version(7, 0, 0), 3),  # an older format than that of 6.8
    (Version(6, 8, 0), 4),
    (Version(6, 3, 0), 3),
)
"""The first version that writes each format. A node rewrites a keystore with an older format at startup."""
_INVALID_NAME_CHARACTERS = re.compile(r"[^a-z0-9-]")
KEYS_GENERATION_ANNOTATION = es_keys.KEYS_OF_GENERATION
"""The generation of the resource that the Secret's credentials were copied from."""


def keystore_format(version: Version) -> int:
    """Return the keystore format that this version writes."""
    return next((number for since, number in _FORMATS if version.api >= since), _FORMATS[-1][1])


def supports_generated_keystore(version: Version) -> bool:
    """Whether the version reads this keystore. Before 6.3, nodes create a Java keystore without S3 credentials."""
    return version.api >= _FORMATS[-1][0]


def keystore_file_name(format_version: int, suffix: str = "") -> str:
    """Return the Secret key that holds the keystore in this format, with the secure settings of this suffix."""
    return f"{KEYSTORE_FILE}.{format_version}{suffix}"


def client_name(secret: str, credentials: Mapping[str, str], seed: str) -> str:
    """Return a client name that changes with the credentials, so that a node with a stale keystore can be detected.

    The hash is keyed with a seed that only readers of the Secret have, so the name does not reveal the credentials.
    """
    parts = "\0".join(f"{name}={credentials[name]}" for name in sorted(credentials))
    digest = hmac.new(seed.encode(), parts.encode(), hashlib.sha256).hexdigest()[:8]
    return f"{_INVALID_NAME_CHARACTERS.sub('-', secret)[:50]}-{digest}"


def client_entries(client: str, credentials: Mapping[str, str], provider: str = "s3") -> dict[str, str]:
    """Return the keystore entries of a repository's client."""
    return {f"{provider}.client.{client}.{name}": value for name, value in credentials.items()}


def client_credentials(client: str, entries: Mapping[str, str], provider: str) -> dict[str, str]:
    """Return the credentials that these keystore entries have for a client."""
    start = f"{provider}.client.{client}."
    return {name.removeprefix(start): value for name, value in entries.items() if name.startswith(start)}


def secure_settings_entries(secrets: Sequence[Secret], seed: str) -> tuple[dict[str, bytes], SecureSettingsState]:
    """Merge the entries of these Secrets, with later ones winning, and return them with the state to persist.

    The digest appears in pods, so it is keyed with the seed to prevent offline password guessing.
    """
    entries = {name: value for secret in secrets for name, value in secret.data.items()}
    digest = hmac.new(seed.encode(), msgspec.json.encode(entries, order="sorted"), hashlib.sha256).hexdigest()[:16]
    read = tuple((secret.metadata.name, secret.metadata.resource_version) for secret in secrets)
    return entries, SecureSettingsState(read, digest if entries else "")
