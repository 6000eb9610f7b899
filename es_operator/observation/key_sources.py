"""Names the credentials that a destination needs in the nodes' keystore.

For S3, the name is that of the Secret. For the other clouds it is `<provider>/<account>/<Secret>`.
"""

from __future__ import annotations

from typing import NamedTuple

from common.snapshot.api import Destination

CLOUD_PLUGINS = {"azure": "repository-azure", "gcs": "repository-gcs"}


class KeySource(NamedTuple):
    """The parts of a name. An Azure account is in the keystore even if the nodes use their identity."""

    provider: str
    account: str
    secret: str


def key_source(destination: Destination) -> str | None:
    """Return the name of a destination's credentials, or None if the keystore needs nothing for it."""
    secret = destination.secret_name
    if destination.azure is not None:
        return f"azure/{destination.azure.account}/{secret or ''}"
    return f"gcs//{secret}" if destination.gcs is not None and secret else secret


def parse_key_source(name: str) -> KeySource:
    """Split the result of `key_source`."""
    return KeySource(*name.split("/")) if "/" in name else KeySource("s3", "", name)
