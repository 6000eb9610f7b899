"""State that is persisted in the ConfigMap and in annotations: cluster record, TLS mode and keystore."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Literal

import msgspec
from msgspec import Struct, field
from msgspec.structs import replace

from common.sdk.resources import es_keys
from common.sdk.workload import decode_or, decode_or_none
from es_operator.api.versions import Version

TLS_KEY = "tls"
TLS_ANNOTATION = es_keys.TLS
"""The ConfigMap key, and the workload annotation that is used if the ConfigMap is lost."""
KEYSTORE_ANNOTATION = es_keys.KEYSTORE
INITIAL_MASTERS_KEY = "initial-master-nodes"
UUID_KEY = "cluster-uuid"
AWAITS_UUID_KEY = "awaits-uuid"
VERSION_KEY = "version"
IMAGE_KEY = "image"
ABANDONED_MASTERS_KEY = "given-up-masters"
TAKEOVER_KEY = "takeover"
KEPT_SETTINGS_KEY = "kept-settings"
GROWN_VOLUMES_KEY = "grown-volumes"
SUSPENDED_KEY = "bootstrap-suspended"
RESTART_KEY = "bootstrap-restart"
NODE_LABELS_KEY = "node-labels"
CURRENT_UUID_KEY = "current-uuid"
INITIAL_RESTORE_KEY = "initial-restore"
INITIAL_RESTORE_ANNOTATION = es_keys.INITIAL_RESTORE
"""The copy of that ConfigMap entry on the PVCs."""
_EDITED_PREFIX = "edited-"
_NO_SETTINGS = "none"


class TlsConfig(Struct, frozen=True, kw_only=True, omit_defaults=True):
    """The TLS configuration that a cluster's nodes run with."""

    secured: bool = False
    """Whether TLS and authentication are enabled."""
    http: str = ""
    """The user's Secret with the HTTP certificate; empty if the operator issues it. Likewise for `transport`."""
    transport: str = ""
    plain_http: bool = False
    """Whether HTTP is exempt from TLS."""

    @property
    def https(self) -> bool:
        """Whether clients connect with TLS."""
        return self.secured and not self.plain_http


TLS_OFF = TlsConfig()


def encode_tls_config(config: TlsConfig, name: str) -> dict[str, str]:
    """Encode the configuration as a ConfigMap entry or annotation. A cluster without TLS has none."""
    return {name: msgspec.json.encode(config).decode()} if config.secured else {}


def decode_tls_config(annotations: Mapping[str, str], name: str) -> TlsConfig:
    """Decode the configuration. An unreadable entry still means that TLS is enabled."""
    return decode_or(annotations[name], TlsConfig(secured=True)) if name in annotations else TLS_OFF


class BootstrapState(Struct, frozen=True):
    """Whether nodes that start may bootstrap the cluster, while its UUID is unknown."""

    suspended: bool = False
    """Whether the initial masters are left out of the settings, because a cluster may already exist."""
    restart: str = ""
    """The UID of the pod that has to restart in order to read them again."""


class NodeTraits(Struct, frozen=True, kw_only=True, omit_defaults=True, rename="camel"):
    """What a node has to keep through a takeover."""

    node_id: str = ""
    """Empty without a PVC, because the ID is stored on the volume."""
    pvc: str = ""
    """The UID of its PVC."""
    host: str = ""
    """The Kubernetes node, on which an attribute may depend."""
    roles: tuple[str, ...] = ()
    attributes: Mapping[str, str] = {}
    plugins: tuple[str, ...] = ()


class Baseline(Struct, frozen=True, kw_only=True, rename="camel"):
    """The source of a takeover, before anything of it was changed."""

    health: str
    missing_replicas: int
    """The unassigned replicas, apart from those for which there are too few data nodes."""
    nodes: Mapping[str, NodeTraits]


class TakeoverRecord(Struct, frozen=True, omit_defaults=True):
    """Where a cluster was taken over from, and whether that is final."""

    eck: str = ""
    """The name of ECK's resource."""
    releases: tuple[str, ...] = ()
    """The names of the Helm releases."""
    committed: bool = False
    baseline: Baseline | None = None
    """None after the commit, and if the record was lost or written by a release that kept none."""


class InitialRestore(Struct, frozen=True, kw_only=True):
    """The state of the restore that a cluster was created for."""

    phase: Literal["Pending", "Restored", "Skipped"] = "Pending"
    since: str = ""
    """When the cluster was first created. An index that is older can only have come from a snapshot."""
    ancestry: str = ""
    """Whose data was restored, as snapshot Jobs take it."""

    @property
    def pending(self) -> bool:
        """Whether the cluster has never been open to clients."""
        return self.phase == "Pending"


def encode_initial_restore(record: InitialRestore | None, name: str) -> dict[str, str]:
    """Encode the record as a ConfigMap entry or annotation."""
    return {} if record is None else {name: msgspec.json.encode(record).decode()}


def decode_initial_restore(entries: Mapping[str, str], name: str) -> InitialRestore | None:
    """Decode the record. An unreadable one counts as lost."""
    return decode_or_none(entries[name], InitialRestore) if name in entries else None


class KeptSettings(Struct, frozen=True, rename="camel"):
    """What the pods of a node group start with while its upgrade waits."""

    version: str
    config: str
    """The hash of the settings."""
    plugins: tuple[str, ...]
    java_options: str


class ClusterRecord(Struct, frozen=True):
    """The state in the ConfigMap, which has to survive operator restarts and cannot be recomputed."""

    initial_masters: tuple[str, ...] = ()
    cluster_uuid: str = ""
    version: Version | None = None
    """The newest version that a node has started on. Older versions cannot read its data."""
    image: str = ""
    """The image of that version."""
    files: dict[str, str] = field(default_factory=dict)
    """The elasticsearch.yml files by key, including older ones for nodes that have yet to restart."""
    tls_config: TlsConfig = TLS_OFF
    given_up: tuple[str, ...] = ()
    """The initial masters that were abandoned, recorded while their pods still showed that none had started."""
    bootstrap: BootstrapState = BootstrapState()
    takeover: TakeoverRecord | None = None
    kept_settings: dict[str, KeptSettings] = field(default_factory=dict)
    """By node group, for a workload that is recreated."""
    initial_restore: InitialRestore | None = None
    current_uuid: str = ""
    """Set only if the nodes have formed another cluster since, as after `elasticsearch-node unsafe-bootstrap`."""
    node_labels: str | None = None
    """The table from which pods take their node attributes, if any does."""
    awaits_uuid: bool = False
    """Whether the cluster is new, and stays closed to clients until its UUID is recorded."""
    grown_volumes: dict[str, int] = field(default_factory=dict)
    """The bytes that each node's volume has grown to, for the volume that replaces it."""


def decode_kept_settings(data: Mapping[str, str]) -> dict[str, KeptSettings]:
    """Decode the entry of the ConfigMap. An unreadable one counts as lost."""
    return decode_or_none(data.get(KEPT_SETTINGS_KEY, "{}"), dict[str, KeptSettings]) or {}


def encode_grown_volumes(sizes: Mapping[str, int]) -> dict[str, str]:
    """Encode the sizes as a ConfigMap entry. A cluster without grown volumes has none."""
    return {GROWN_VOLUMES_KEY: msgspec.json.encode(sizes, order="sorted").decode()} if sizes else {}


def decode_grown_volumes(data: Mapping[str, str]) -> dict[str, int]:
    """Decode the entry of the ConfigMap. An unreadable one counts as lost."""
    return decode_or_none(data.get(GROWN_VOLUMES_KEY, "{}"), dict[str, int]) or {}


class KeyOrigin(Struct, frozen=True, rename="camel", omit_defaults=True, kw_only=True):
    """A Secret whose storage credentials are in the keystore."""

    version: str
    """Its resourceVersion when it was read."""
    client: str = ""
    """The repository client with its credentials; empty if it has none."""
    former: str = ""
    """The repository client with its previous credentials, which a running snapshot may still use."""
    complaint: str = ""
    """Why the Secret has no usable credentials."""


class RefusedSettings(Struct, frozen=True, kw_only=True, rename="camel"):
    """Secure settings with which a node could not start. The earlier ones stay in effect."""

    error: str
    software: str
    """A digest of the images and plugins that were deployed. Others may know the setting."""
    earlier_digest: str


class SecureSettingsState(Struct, frozen=True, omit_defaults=True):
    """The user's secure settings in the keystore.

    Each edit of them gets keystore files of its own, so that a node which cannot start with it is the only one down.
    """

    secrets: tuple[tuple[str, str], ...] = ()
    """The name of each Secret, and its resourceVersion when it was read."""
    digest: str = ""
    """A digest of their entries; empty if there are none."""
    original: str | None = None
    """The digest of the settings whose files have no suffix, if these are not the current ones."""
    previous: frozenset[str] = frozenset()
    """The file suffixes of the earlier settings that are kept for pods which have yet to restart."""
    refused: RefusedSettings | None = None
    """Set if the contents of `secrets` are not in effect. `digest` is then that of the earlier settings."""

    @property
    def revision(self) -> str:
        """The value of the pod annotation, which also determines the files' suffix."""
        return self.digest if self.original is None else f"{_EDITED_PREFIX}{self.digest or _NO_SETTINGS}"

    @property
    def suffix(self) -> str:
        """The suffix of the current settings' files."""
        return keystore_suffix(self.revision)

    def digest_of(self, suffix: str) -> str:
        """Return the digest of the earlier settings whose files have this suffix."""
        if not suffix:
            return self.original or ""
        return suffix.removeprefix(f".{_EDITED_PREFIX}").removesuffix(_NO_SETTINGS)

    def followed_by(self, new: SecureSettingsState) -> SecureSettingsState:
        """Return the state after an edit. A revert returns to the files that it had, and so restarts no other pod."""
        original = self.digest if self.original is None else self.original
        edited = replace(new, original=None if new.digest == original else original)
        return replace(edited, previous=(self.previous | {self.suffix}) - {edited.suffix})


def keystore_suffix(revision: str) -> str:
    """Return the suffix of the keystore file that a pod with this revision of the secure settings mounts."""
    return f".{revision}" if revision.startswith(_EDITED_PREFIX) else ""


class KeystoreState(Struct, frozen=True, kw_only=True):
    """The contents of a cluster's keystore. `origins` is keyed by Secret name."""

    formats: frozenset[int] = frozenset()
    origins: Mapping[str, KeyOrigin] = {}
    settings: SecureSettingsState = SecureSettingsState()

    def client(self, secret: str | None) -> str | None:
        """Return a Secret's client: empty for the nodes' own identity, None if the credentials are missing."""
        if secret is None:
            return ""
        origin = self.origins.get(secret)
        return origin.client or None if origin is not None else None

    def with_settings(self, settings: SecureSettingsState) -> KeystoreState:
        """Return the state with these secure settings. A keystore without formats has not been written yet."""
        return replace(self, settings=self.settings.followed_by(settings) if self.formats else settings)


def encode_keystore_state(keystore: KeystoreState) -> dict[str, str]:
    """Encode the state as an annotation."""
    return {KEYSTORE_ANNOTATION: msgspec.json.encode(keystore, order="sorted").decode()}


def decode_keystore_state(annotations: Mapping[str, str]) -> KeystoreState:
    """Decode the annotation. An unreadable one yields the empty state, so that the keystore is rewritten."""
    return decode_or(annotations.get(KEYSTORE_ANNOTATION, "{}"), KeystoreState())
