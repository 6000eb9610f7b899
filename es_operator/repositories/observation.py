"""What the nodes need in order to reach their destinations, and what their pods already have."""

from __future__ import annotations

from collections.abc import Mapping
from typing import NamedTuple

from msgspec import Struct

from common.sdk import ClaimState, Destination, WebIdentity
from common.sdk.resources import core_keys, es_keys
from common.sdk.storage import CREDENTIALS_FILE, key_names

S3_PLUGIN = "repository-s3"
ACCESS_ANNOTATION = es_keys.S3_ACCESS
"""Annotation of node pods, with their `NodeAccess` as JSON."""
PROBE_APPLICATION = "backup-volume-probe"
PROBED_CLAIM = core_keys.CLAIM
"""The label of the Job that probes a backup PVC, and its annotation with the PVC's name."""
CA_KEY = "ca.crt"
DEFAULT_REGION = "us-east-1"
DEFAULT_CLIENT = "default"
"""The S3 client that every node has. Without keys, it uses the node's own identity."""
RENEWED_CLIENT_SUFFIX = "-renewed"
"""Ends the name of a client whose temporary credentials are replaced in place, so that long transfers go on."""
WEB_IDENTITY_CLIENT = "web_identity"
"""OpenSearch needs a separate client for a token."""
ROLE_ATTRIBUTE = "aws_role"
"""The node attribute that tells a Job whether the node has a role for that client."""
NO_ROLE = "none"
CLOUD_PLUGINS = {"azure": "repository-azure", "gcs": "repository-gcs"}


class NodeIdentity(Struct, frozen=True, kw_only=True, rename="camel", omit_defaults=True):
    """The cloud identity of the nodes' ServiceAccount."""

    region: str
    """The region of the Security Token Service, unless the environment names one."""
    web_identity: WebIdentity | None = None
    """None if a webhook may inject the role and the token."""


class NodeAccess(Struct, frozen=True, kw_only=True, omit_defaults=True):
    """The parts of a node's pod that exist only for snapshots."""

    plugin: bool = False
    """Whether it installs repository-s3 although `spec.plugins` does not list it."""
    cas: Mapping[str, str] = {}
    """A digest of each trusted `ca.crt`, by Secret name. Java reads its trust store only once."""
    identity: NodeIdentity | None = None
    volumes: tuple[str, ...] = ()
    """The PVCs of `fs` repositories."""
    azure_identity: bool = False


class RepositoryObservation(Struct, frozen=True, kw_only=True):
    """The destinations outside of the schedules, and the facts about every destination's Secret."""

    requested: tuple[Destination, ...] = ()
    """The destinations of unfinished on-demand snapshots and restores."""
    cas: Mapping[str, str] = {}
    """A digest of `ca.crt` for each Secret that exists; empty for one without that key."""
    only_ca: frozenset[str] = frozenset()
    """The Secrets that have a CA and no keys."""
    volumes: Mapping[str, ClaimState] = {}
    """The PVCs of the destinations, and those that the nodes still mount."""
    probed: frozenset[str] = frozenset()
    """The PVCs that a probe has mounted."""


def has_only_ca(data: Mapping[str, bytes]) -> bool:
    """Whether a Secret is meant for keyless access to a server with a private CA."""
    return CA_KEY in data and CREDENTIALS_FILE not in data and not key_names(data)


class KeySource(NamedTuple):
    """Where a destination's credentials come from. The keystore has an Azure account even without a Secret."""

    provider: str
    account: str
    secret: str


def key_source(destination: Destination) -> str | None:
    """Return the name of a destination's credentials, or None if the keystore needs nothing for it.

    For S3, the name is that of the Secret. For the other clouds it is `<provider>/<account>/<Secret>`.
    """
    secret = destination.secret_name
    if destination.azure is not None:
        return f"azure/{destination.azure.account}/{secret or ''}"
    return f"gcs//{secret}" if destination.gcs is not None and secret else secret


def parse_key_source(name: str) -> KeySource:
    """Split the result of `key_source`."""
    return KeySource(*name.split("/")) if "/" in name else KeySource("s3", "", name)
