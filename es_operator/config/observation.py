"""The items of an ElasticsearchConfig: what the spec asks for, what the cluster has, and what the operator wrote."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Literal, NamedTuple

import msgspec
from msgspec import Struct

from common.sdk import Key, Reason
from common.sdk.forecast import InertCall
from common.sdk.resources import es_keys
from common.sdk.workload import decode_or, decode_or_none, json_digest
from es_operator.api.v1_config import ElasticsearchConfigSpec
from es_operator.settings.observation import (
    ALLOCATION_SETTING,
    EXCLUDE_SETTING,
    MINIMUM_MASTERS_SETTING,
    flatten_settings,
)
from es_operator.settings.restrictions import READ_ONLY_SETTINGS

SETTING, REMOTE, POLICY, PIPELINE, COMPONENT, TEMPLATE, ROLE_MAPPING = TYPES = (
    "clusterSettings", "remoteClusters", "lifecyclePolicies", "ingestPipelines", "componentTemplates",
    "indexTemplates", "roleMappings",
)  # fmt: skip
"""The fields of the spec. An item can depend on those of its own or an earlier type."""
LEDGER_ANNOTATION = es_keys.ITEMS
RECORD_PREFIX = "cluster.metadata.triad.items."
"""The cluster accepts any setting below `cluster.metadata`."""
MAX_ITEMS = 400  # their ledger has to fit in an annotation, also if each has an error
MAX_ERROR_LENGTH = 250
OPERATOR_SETTINGS = (ALLOCATION_SETTING, EXCLUDE_SETTING, MINIMUM_MASTERS_SETTING)
_NAME = re.compile(r"(?!_|\.+\Z)[^\s*?,/\\#\x00-\x1f]{1,200}")


class Item(NamedTuple):
    """Identifies something inside a cluster."""

    type: str
    name: str

    def __str__(self) -> str:
        return f"spec.{self.type}[{self.name}]"

    @property
    def is_read_only_block(self) -> bool:
        """Whether it is a setting that, while it is true, keeps every other item from being written."""
        return self.type == SETTING and self.name in READ_ONLY_SETTINGS

    @property
    def problem(self) -> str:
        """Why no request may be made for it. A wildcard in a path or a setting would delete other items."""
        if self.type not in TYPES or not _NAME.fullmatch(self.name) or (self.type == REMOTE and "." in self.name):
            return "the name has a wildcard, comma, slash or space, or is reserved. Use one such as logs-app"
        if self.type == SETTING and self.name in OPERATOR_SETTINGS:
            return "the operator changes this setting during restarts and drains. Remove it"
        if self.type == SETTING and self.name.startswith(RECORD_PREFIX):
            return "the operator records its items in this setting. Remove it"
        if self.type == SETTING and self.name.startswith("cluster.remote."):
            return "move it to spec.remoteClusters"
        return ""


class Entry(Struct, frozen=True, omit_defaults=True):
    """What the operator last did to an item."""

    origin: Literal["", "created", "adopted"] = ""
    """Empty unless the item belongs to this resource. It is recorded before the first write."""
    desired: str = ""
    """The digest of the body that was sent; empty for a deletion."""
    stored: str = ""
    """The digest of what the cluster then returned. It adds defaults, so the body itself cannot be compared."""
    error: str = ""
    blocked: bool = False
    """Whether the error is that of another item."""


class Ledger(Struct, frozen=True, omit_defaults=True):
    """The annotation. A copy of the resource, or the same one with another cluster, starts without entries."""

    owner: str = ""
    """The name of the resource and the UUID of the cluster."""
    entries: dict[str, dict[str, Entry]] = {}
    """By type and name."""
    record_error: str = ""
    """Why the cluster rejected the last write of the ownership record."""


def read_ledger(annotations: Mapping[str, str], owner: str) -> dict[Item, Entry]:
    """Return the entries that were written for this owner."""
    ledger = decode_or(annotations.get(LEDGER_ANNOTATION, ""), Ledger())
    entries = {Item(type_, name): entry for type_, named in ledger.entries.items() for name, entry in named.items()}
    return {item: entry for item, entry in entries.items() if ledger.owner == owner and not item.problem}


def read_record_error(annotations: Mapping[str, str], owner: str) -> str:
    """Return why this owner's ownership record was last rejected, if it was."""
    ledger = decode_or(annotations.get(LEDGER_ANNOTATION, ""), Ledger())
    return ledger.record_error if ledger.owner == owner else ""


class Recorded(Struct, frozen=True, array_like=True):
    """An entry of the ownership record, which is the part of the ledger that is also stored in the cluster."""

    origin: Literal["created", "adopted", "deleted"]
    stored: str = ""
    """The digest of the item in the cluster."""


def record_setting(resource: str) -> str:
    """Return the name of the persistent setting with a resource's ownership record. A dot would nest it in another."""
    return RECORD_PREFIX + resource.replace(".", "_")


def encode_record(record: Mapping[Item, Recorded]) -> str | None:
    """Return the value of the setting, or None to reset it."""
    named = {f"{item.type}/{item.name}": recorded for item, recorded in record.items()}
    return msgspec.json.encode(named).decode() if named else None


def decode_record(text: str) -> dict[Item, Recorded]:
    """Decode the setting. An invalid one has no entries."""
    named = decode_or_none(text, dict[str, Recorded]) or {}
    record = {Item(*key.split("/", 1)): recorded for key, recorded in named.items() if "/" in key}
    return {item: recorded for item, recorded in record.items() if not item.problem}


def desired_items(spec: ElasticsearchConfigSpec) -> dict[Item, object]:
    """Return the body of each item. That of a setting is its value."""
    flat = {name: value for name, value in flatten_settings(spec.cluster_settings).items() if value is not None}
    remotes = {name: flatten_settings(body) for name, body in spec.remote_clusters.items()}
    bodies: tuple[Mapping[str, object], ...] = (
        flat,
        remotes,
        spec.lifecycle_policies,
        spec.ingest_pipelines,
        spec.component_templates,
        spec.index_templates,
        spec.role_mappings,
    )
    return {Item(type_, name): body for type_, named in zip(TYPES, bodies, strict=True) for name, body in named.items()}


class Stored(Struct, frozen=True):
    """An item as the cluster returns it."""

    body: object = None
    """None if it does not exist."""
    error: str = ""
    """Why it cannot be read."""
    condition: str = ""
    """The query parameters that an update needs."""
    transient: Mapping[str, object] = {}
    """The transient values of its settings, by their full names."""

    @property
    def digest(self) -> str:
        """The digest of the body."""
        return json_digest(self.body)


class ConfigObservation(Struct, frozen=True, kw_only=True):
    """The observed state of one ElasticsearchConfig."""

    key: Key
    desired: Mapping[Item, object]
    adopt: bool = False
    unavailable: Reason | None = None
    """Why the cluster was not read. The fields below are then empty."""
    owner: str = ""
    ledger: Mapping[Item, Entry] = {}
    stored: Mapping[Item, Stored] = {}
    claimed: Mapping[Item, str] = {}
    """The items that belong to another resource, with its name."""
    shared: frozenset[Item] = frozenset()
    """The items that the spec of another resource has."""
    record: Mapping[Item, Recorded] = {}
    record_error: str = ""


class SyncItems(InertCall, frozen=True):
    """Write and delete these items, if a new read still calls for it. A rejected item does not stop the others."""

    items: tuple[str, ...]
