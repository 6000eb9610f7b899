"""How a label or an annotation is declared."""

from __future__ import annotations

from dataclasses import dataclass
from enum import StrEnum

PREFIX = "triad.dev/"


class On(StrEnum):
    """Groups of kinds. A single kind is given by its name."""

    RESOURCES = "custom resources"
    GENERATED = "generated objects"
    CLUSTERS = "etcd, Elasticsearch and SDK clusters"
    SERVERS = "Prometheus, PrometheusAgent, Alertmanager, ThanosRuler"
    WITH_WINDOWS = "kinds with maintenance windows"
    SNAPSHOTS = "snapshots"
    RESTORES = "restores"
    USERS = "users"


class ValueType(StrEnum):
    """The type of an annotation's value, unless that is one of a few words."""

    TEXT = "text"
    JSON = "JSON"
    DIGEST = "digest"
    NUMBER = "number"
    SIZE = "size"
    TIME = "time"
    DATE = "date or time"
    UID = "UID"
    NAMESPACES = "namespaces, separated by commas"
    WINDOWS = "list of windows"
    METADATA = "labels and annotations"
    OBJECTIVES = "recovery objectives"
    RETIREMENT = "`time` and `expireAfter`"
    RESTORE_FROM = "`optional`, or fields of restoreFrom"


Value = ValueType | tuple[str, ...]
BOOLEAN = ("false", "true")


@dataclass(frozen=True)
class MetadataKey:
    """A label or an annotation. List an application's own in `Kind.metadata_keys` to have them checked."""

    key: str
    value: ValueType | tuple[str, ...]
    """A type, or the valid words."""
    doc: str
    on: tuple[str, ...] = (On.RESOURCES,)
    """The kinds on which it has an effect."""
    is_label: bool = False
    set_by_user: bool = True
    fields: tuple[str, ...] = ()
    """The fields of the spec that do the same in other kinds."""
    is_removed: bool = False
    """Whether only earlier releases read it. `doc` then says what has taken its place."""


DECLARED: dict[str, MetadataKey] = {}


def setting(name: str, on: list[str], value: Value, doc: str, *, fields: tuple[str, ...] = ()) -> str:
    """Declare an annotation that users set, and return its key."""
    return declare(MetadataKey(PREFIX + name, value, doc, tuple(on), fields=fields))


def removed(name: str, on: list[str], replacement: str) -> str:
    """Declare an annotation that users had set for earlier releases, and return its key."""
    doc = f"No longer has an effect. Remove it; a new cluster takes {replacement} instead."
    return declare(MetadataKey(PREFIX + name, ValueType.TEXT, doc, tuple(on), is_removed=True))


def record(name: str, on: list[str], value: Value, doc: str) -> str:
    """Declare an annotation that triad sets, and return its key."""
    return declare(MetadataKey(PREFIX + name, value, doc, tuple(on), set_by_user=False))


def label(name: str, on: list[str], value: Value, doc: str) -> str:
    """Declare a label that triad sets, and return its key."""
    return declare(MetadataKey(PREFIX + name, value, doc, tuple(on), is_label=True, set_by_user=False))


def declare(declared: MetadataKey) -> str:
    """Add a declaration, and return its key. The name `*` stands for any name under a prefix."""
    if DECLARED.setdefault(declared.key, declared) != declared:
        raise ValueError(f"{declared.key} is declared twice")
    return declared.key
