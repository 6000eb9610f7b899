"""State that is persisted in the ConfigMap and in annotations: cluster record, TLS mode and keystore."""

from __future__ import annotations

from collections.abc import Mapping

import msgspec
from msgspec import Struct, field

from common.workload.manifests import decode_or
from es_operator.api.versions import Version

TLS_KEY, TLS_ANNOTATION = "tls", "triad.dev/es-tls"
"""In the ConfigMap; and of StatefulSets and Deployments, in case the ConfigMap is lost."""
KEYSTORE_ANNOTATION = "triad.dev/keystore"
INITIAL_MASTERS_KEY, UUID_KEY, VERSION_KEY, IMAGE_KEY = "initial-master-nodes", "cluster-uuid", "version", "image"
ABANDONED_MASTERS_KEY = "given-up-masters"


class TlsConfig(Struct, frozen=True, kw_only=True, omit_defaults=True):
    """How a cluster's nodes speak."""

    secured: bool = False
    """TLS between nodes and with clients, and passwords."""
    http: str = ""
    """A user's Secret with the certificate for clients; empty where the operator makes it."""
    transport: str = ""
    """A user's Secret with the certificate between nodes; empty where the operator makes it."""


TLS_OFF = TlsConfig()


def encode_tls_config(terms: TlsConfig, name: str) -> dict[str, str]:
    """The terms as an entry or an annotation; none for plain text, as before there was TLS."""
    return {name: msgspec.json.encode(terms).decode()} if terms.secured else {}


def decode_tls_config(annotations: Mapping[str, str], name: str) -> TlsConfig:
    """What such notes say. One that cannot be read was made by a cluster with TLS all the same."""
    return decode_or(annotations[name], TlsConfig(secured=True)) if name in annotations else TLS_OFF


class ClusterRecord(Struct, frozen=True):
    """What the ConfigMap remembers: the one thing that must outlive the operator and may not be computed anew."""

    initial_masters: tuple[str, ...] = ()
    cluster_uuid: str = ""
    version: Version | None = None
    """The newest version that a node has ever started on: none older can read its data."""
    image: str = ""
    """What the nodes' image was when that was written down."""
    files: dict[str, str] = field(default_factory=dict)
    """elasticsearch.yml of each group, by its key; nodes that have yet to restart read an older one."""
    terms: TlsConfig = TLS_OFF
    given_up: tuple[str, ...] = ()
    """The first masters, when it could still be told by their pods that none ever ran."""


class S3KeySource(Struct, frozen=True, rename="camel", omit_defaults=True, kw_only=True):
    """A Secret whose keys are in the keystore."""

    version: str
    """Its resourceVersion when it was read."""
    client: str = ""
    """The S3 client that has its keys; empty where it holds none."""
    former: str = ""
    """The client with the keys from before. A snapshot that is under way may still use it."""
    complaint: str = ""
    """Why it holds none."""


class SecureSettingsState(Struct, frozen=True):
    """The user's secure settings in the keystore."""

    secrets: tuple[tuple[str, str], ...] = ()
    """Name of each Secret, and its resourceVersion when it was read."""
    digest: str = ""
    """Of their entries; empty where there is none."""


class KeystoreState(Struct, frozen=True, kw_only=True):
    """The keystore of one cluster."""

    formats: frozenset[int] = frozenset()
    origins: Mapping[str, S3KeySource] = {}
    """By the names of the Secrets."""
    settings: SecureSettingsState = SecureSettingsState()

    def client(self, secret: str | None) -> str | None:
        """The S3 client for a destination; empty for the nodes' own identity, None where its keys are not there."""
        if secret is None:
            return ""
        origin = self.origins.get(secret)
        return origin.client or None if origin is not None else None


def encode_keystore_state(keystore: KeystoreState) -> dict[str, str]:
    """The annotation."""
    return {KEYSTORE_ANNOTATION: msgspec.json.encode(keystore, order="sorted").decode()}


def decode_keystore_state(annotations: Mapping[str, str]) -> KeystoreState:
    """One that says nothing that can be read is made anew."""
    return decode_or(annotations.get(KEYSTORE_ANNOTATION, "{}"), KeystoreState())
