"""A resource type that uses every schema construct. Integration tests also register its CRD with a real API server."""

from __future__ import annotations

import enum
from typing import Annotated, Any, Literal

from msgspec import Meta, Struct, field

from common.kube.resource import Resource
from common.resources.fields import (
    PRESERVE_UNKNOWN,
    Conditions,
    Duration,
    Embedded,
    EmbeddedList,
    GoDuration,
    Image,
    IntOrString,
    Label,
    ObjectName,
    Quantity,
    Resources,
    Text,
    doc,
    keyed,
    matching,
    rule,
)
from common.resources.kind import AGE_COLUMN, Column, Kind, Scale, ValidationRule


class Mode(enum.Enum):
    FAST = "Fast"
    SAFE = "Safe"


class Storage(Struct, rename="camel", frozen=True):
    """Storage settings."""

    size: Annotated[Quantity, doc("Size of each volume.", defaulted=True)] = "1Gi"
    storage_class_name: Annotated[ObjectName | None, doc("The StorageClass, if not the default.")] = None


class Set(Struct, rename="camel", frozen=True):
    """A group of members."""

    name: Label
    count: Annotated[int, doc("Number of members in the set.", defaulted=True), Meta(ge=0, le=100)] = 1
    settings: Annotated[dict[str, Any], doc("Anything.")] = field(default_factory=dict)


class Section(Struct, rename="camel", frozen=True):
    """A section that allows unknown fields."""

    known: str = ""


class Spec(Struct, rename="camel", frozen=True, kw_only=True):
    """Desired state.

    This paragraph is for programmers.
    """

    size: Annotated[int, doc("Number of members.", defaulted=True), Meta(ge=1, le=7)] = 3
    version: Annotated[
        str,
        doc("The version, such as 3.6.1."),
        matching(r"v?[0-9]+\.[0-9]+\.[0-9]+", "a version such as 3.6.1"),
        Meta(max_length=32),
    ]
    paused: bool = False
    ratio: Annotated[float, Meta(gt=0, lt=1)] | None = None
    mode: Annotated[Mode, doc("The update mode.", defaulted=True)] = Mode.SAFE
    storage_type: Literal["S3", "PersistentVolume"] | None = None
    storage: Annotated[Storage, doc("Volume settings.", defaulted=True)] = Storage()
    sets: Annotated[tuple[Set, ...], doc("Groups of members."), Meta(max_length=10), keyed("name")] = ()
    labels: Annotated[dict[str, Annotated[str, Meta(max_length=63)]], Meta(max_length=16)] = field(default_factory=dict)
    port: IntOrString | None = None
    interval: Duration = "30s"
    timeout: GoDuration | None = None
    image: Image | None = None
    notes: Text | None = None
    resources: Resources = Resources()
    affinity: Embedded | None = None
    tolerations: EmbeddedList = field(default_factory=list)
    section: Annotated[Section, PRESERVE_UNKNOWN] = Section()
    max_size: Annotated[int | None, rule("self % 2 == 1", "maxSize must be odd")] = None
    client_node_replicas: Annotated[int | None, doc("A name with dashes.")] = field(
        default=None, name="client-node-replicas"
    )


class Status(Struct, rename="camel"):
    """Observed state."""

    size: int = 0
    phase: str = ""
    conditions: Conditions = field(default_factory=list)


V1 = Resource("sample.triad.dev", "v1", "Sample", "samples")
KIND = Kind(
    resource=V1,
    spec=Spec,
    status=Status,
    singular="sample",
    short_names=("smp",),
    categories=("triad",),
    columns=(
        Column("Size", ".spec.size", "integer", "Desired number of members."),
        Column("Phase", ".status.phase"),
        Column("Mode", ".spec.mode", priority=1),
        AGE_COLUMN,
    ),
    scale=Scale(),
    spec_rules=(ValidationRule("!has(self.maxSize) || self.size <= self.maxSize", "size must not exceed maxSize"),),
    doc="A sample of everything.",
)


class OldSpec(Struct, frozen=True, kw_only=True):
    """The spec of a legacy type that had no schema."""

    size: int = 0
    data_volume_size: Annotated[str | None, doc("Kebab case.")] = field(default=None, name="data-volume-size")
    zones: tuple[str, ...] = ()
    snapshot: Section | None = None


OLD_KIND = Kind(
    resource=Resource("sample.triad.dev", "v1beta1", "Sample", "samples"),
    spec=OldSpec,
    status=None,
    singular="sample",
    storage=False,
    preserve_unknown=True,
)


WRONG: tuple[tuple[dict[str, Any], str], ...] = (
    ({"size": "3"}, "spec.size: Expected an integer of at least 1 and at most 7, but got a string. Remove the quotes"),
    ({"size": 0}, "spec.size: Expected an integer of at least 1 and at most 7"),
    ({"size": 8}, "spec.size: Expected an integer of at least 1 and at most 7"),
    ({"size": True}, "spec.size: Expected an integer of at least 1 and at most 7, but got a boolean"),
    ({"ratio": 0}, "spec.ratio: Expected a number of more than 0 and less than 1"),
    ({"version": None}, "spec.version: Required, but missing"),
    ({"version": "3.6.1\n"}, "spec.version: Expected a version such as 3.6.1"),
    ({"version": "x3.6.1"}, "spec.version: Expected a version such as 3.6.1"),
    ({"mode": "Slow"}, "spec.mode: Expected Fast or Safe, but got 'Slow'"),
    ({"storageType": "ABS"}, "spec.storageType: Expected PersistentVolume or S3, but got 'ABS'"),
    ({"sets": [{"name": "a"}, {}]}, "spec.sets[1].name: Required, but missing"),
    ({"sets": [{"name": "A b"}]}, "spec.sets[0].name: Expected lower-case letters, digits and '-'"),
    ({"storage": {"size": "ten"}}, "spec.storage.size: Expected a quantity such as 10Gi, or 500m for CPU"),
    (
        {"storage": {"size": 1.5}},
        "spec.storage.size: Expected a quantity such as 10Gi, or 500m for CPU, but got a number. Did you mean 1.5Gi?",
    ),
    ({"storage": []}, "spec.storage: Expected a mapping with fields such as size, but got a list"),
    ({"storage": {"storageClassName": "A B"}}, "spec.storage.storageClassName: Expected a lower-case DNS name"),
    ({"labels": {"a": 1}}, "spec.labels.a: Expected a string, but got a number. Put the value in quotes"),
    ({"interval": "1 day"}, "spec.interval: Expected a duration such as 30s or 1h30m"),
    ({"timeout": "1w"}, "spec.timeout: Expected a duration such as 30s or 1h30m"),
    ({"image": "a b"}, "spec.image: Expected an image reference"),
    ({"client-node-replicas": "x"}, "spec.client-node-replicas: Expected an integer, but got a string"),
    ({"notes": "x" * 5000}, "spec.notes: Expected at most 4096 characters, but got 5000"),
    ({"tolerations": "all"}, "spec.tolerations: Expected a list, but got a string"),
    ({"resources": {"limits": {"cpu": "fast"}}}, "spec.resources.limits.cpu: Expected a quantity"),
    ({"affinity": ["a"]}, "spec.affinity: Expected a mapping, but got a list"),
)
"""Invalid fields to merge into a valid spec, each with the message from decode. The API server rejects them too."""

RIGHT: tuple[dict[str, Any], ...] = (
    {},
    {"size": 7, "mode": "Fast", "paused": True, "ratio": 0.5, "storageType": "S3"},
    {"version": "v3.5.0"},
    {"storage": {"size": 1073741824}},
    {"storage": {"size": "1.5Gi", "storageClassName": "fast.example.com"}},
    {"sets": [{"name": "a", "count": 0, "settings": {"x": {"y": [1, None, "z"]}}}, {"name": "b"}]},
    {"labels": {"a": "b"}, "port": 80, "interval": "1d12h", "timeout": "1.5h"},
    {"port": "http", "image": "quay.io:443/coreos/etcd:v3.5.0@sha256:abc"},
    {"resources": {"requests": {"cpu": "100m", "memory": "1Gi"}, "limits": {"cpu": 2}}},
    {"affinity": {"nodeAffinity": {"anything": [{}]}}, "tolerations": [{"operator": "Exists"}, {}]},
    {"section": {"known": "a", "unknown": {"b": 1}}, "maxSize": 5, "client-node-replicas": 3},
)
