"""The format and entries of the Elasticsearch keystore: S3 clients and secure settings."""

from __future__ import annotations

import hashlib
import hmac
import re
from collections.abc import Mapping, Sequence

import msgspec

from common.kube.objects import Secret
from es_operator.api.versions import Version
from es_operator.observation.state import SecureSettingsState

KEYSTORE_FILE = "elasticsearch.keystore"

_FORMATS = (
    (Version(8, 18, 0), 7),
    (Version(8, 14, 0), 6),
    (Version(8, 0, 0), 5),
    (Version(7, 1, 0), 4),
    (Version(7, 0, 0), 3),  # older than 6.8
    (Version(6, 8, 0), 4),
    (Version(6, 3, 0), 3),
)
"""From which version on nodes write which format. One that finds an older one writes the file anew when it starts."""
_INVALID_NAME_CHARACTERS = re.compile(r"[^a-z0-9-]")
KEYS_GENERATION_ANNOTATION = "triad.dev/keys-of-generation"
"""Annotation of the Secret: the generation of the resource that its keys are from."""


def keystore_format(version: Version) -> int:
    """The format that a version writes itself."""
    return next((number for since, number in _FORMATS if version.api >= since), _FORMATS[-1][1])


def supports_generated_keystore(version: Version) -> bool:
    """Before 6.3 the file was a Java keystore: such a node makes one of its own, and its snapshots have no keys."""
    return version.api >= _FORMATS[-1][0]


def keystore_file_name(format_version: int) -> str:
    """The key, in the Secret, of a keystore of a format."""
    return f"{KEYSTORE_FILE}.{format_version}"


def s3_client_name(secret: str, credentials: Mapping[str, str], seed: str) -> str:
    """Another name for other keys: so a node that has not read them yet is told from one that has.

    The seed keeps the name from telling anything about the keys.
    """
    parts = "\0".join(f"{name}={credentials[name]}" for name in sorted(credentials))
    digest = hmac.new(seed.encode(), parts.encode(), hashlib.sha256).hexdigest()[:8]
    return f"{_INVALID_NAME_CHARACTERS.sub('-', secret)[:50]}-{digest}"


def s3_client_entries(client: str, credentials: Mapping[str, str]) -> dict[str, str]:
    """Of the keystore."""
    return {f"s3.client.{client}.{name}": value for name, value in credentials.items()}


def secure_settings_entries(secrets: Sequence[Secret], seed: str) -> tuple[dict[str, bytes], SecureSettingsState]:
    """The entries of these Secrets, of which the later one wins, and what is noted of them.

    The digest stands in pods: the seed keeps those who may read these from trying passwords against it.
    """
    entries = {name: value for secret in secrets for name, value in secret.data.items()}
    digest = hmac.new(seed.encode(), msgspec.json.encode(entries, order="sorted"), hashlib.sha256).hexdigest()[:16]
    read = tuple((secret.metadata.name, secret.metadata.resource_version) for secret in secrets)
    return entries, SecureSettingsState(read, digest if entries else "")
