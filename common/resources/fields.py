"""Building blocks for API fields: descriptions, constraints and common Kubernetes types.

Put a constraint inside a union, as in `Annotated[int, Meta(ge=1)] | None`. A constraint of an alias cannot be
overridden, so repeat its pattern: `Annotated[str, Meta(pattern=LABEL_PATTERN, max_length=30)]`.
"""

from __future__ import annotations

import re
from decimal import Decimal
from typing import Annotated

import msgspec
from msgspec import Meta, Struct

from common.json_types import JsonDict, JsonMapping

DEFAULTED = "defaulted"


PORT_REMEDY = "port_remedy"
SCHEMALESS = Meta(extra={"unlisted": True})
"""Leaves a Struct's fields out of the schema, so that they are only validated on decoding.

This keeps a CRD small when a type occurs in it many times. The API server holds several copies of each in memory.
"""


def doc(text: str, *, defaulted: bool = False) -> Meta:
    """Describe a field. With `defaulted`, its default goes into the schema and the API server stores it.

    A stored default does not change with the operator. Use it where a change would disrupt a running cluster.
    """
    return Meta(description=text, extra={DEFAULTED: True} if defaulted else None)


def matching(regex: str, expected: str = "") -> Meta:
    """Require the whole string to match `regex`, which must be valid in Python and RE2.

    Decode errors show `expected` instead of the pattern, so it should give an example.
    """
    pattern = rf"^(?:{regex})\Z"  # unlike Go's, Python's $ also matches before a trailing newline
    if expected:
        PATTERN_DESCRIPTIONS.setdefault(pattern, expected)
    return Meta(pattern=pattern)


def port_name(remedy: str) -> Meta:
    """Mark a field whose text is taken as the name of a port. `remedy` says what to write instead of a number."""
    return Meta(extra={PORT_REMEDY: remedy})


def keyed(*names: str) -> Meta:
    """Make a list a map with these keys: the API server rejects duplicates and merges items by key."""
    return Meta(extra_json_schema={"x-kubernetes-list-type": "map", "x-kubernetes-list-map-keys": list(names)})


def rule(cel: str, message: str) -> Meta:
    """A CEL rule on one field."""
    return Meta(extra_json_schema={"x-kubernetes-validations": [{"rule": cel, "message": message}]})


PRESERVE_UNKNOWN = Meta(extra_json_schema={"x-kubernetes-preserve-unknown-fields": True})
"""Preserves the unknown fields of a Struct."""

QUANTITY_PATTERN = r"^(?:[+-]?(?:[0-9]+|[0-9]+\.[0-9]*|\.[0-9]+)(?:[KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]+)?)\Z"
PROMETHEUS_DURATION_PATTERN = (
    r"^(?:0|(?:[0-9]+y)?(?:[0-9]+w)?(?:[0-9]+d)?(?:[0-9]+h)?(?:[0-9]+m)?(?:[0-9]+s)?(?:[0-9]+ms)?)\Z"
)
GO_DURATION_PATTERN = r"^(?:0|(?:[0-9]+(?:\.[0-9]*)?(?:ns|us|µs|ms|s|m|h))+)\Z"
PERIOD_PATTERN = r"^(?:0|(?:[0-9]+(?:\.[0-9]*)?(?:ns|us|µs|ms|s|m|h|d|w))+)\Z"
LABEL_PATTERN = r"^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)\Z"
SUBDOMAIN_PATTERN = r"^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)\Z"
IMAGE_PATTERN = r"^(?:[A-Za-z0-9][-A-Za-z0-9._/:@]*)\Z"
TIME_PATTERN = r"[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]{1,9})?(Z|[+-][0-9]{2}:[0-9]{2})"

PATTERN_DESCRIPTIONS = {
    QUANTITY_PATTERN: "a quantity such as 10Gi, or 500m for CPU",
    PROMETHEUS_DURATION_PATTERN: "a duration such as 30s or 1h30m",
    GO_DURATION_PATTERN: "a duration such as 30s or 1h30m",
    PERIOD_PATTERN: "a duration such as 12h, 30d or 2w",
    LABEL_PATTERN: "lower-case letters, digits and '-', such as my-name",
    SUBDOMAIN_PATTERN: "a lower-case DNS name such as my-name or example.com",
    IMAGE_PATTERN: "an image reference such as registry.example.com/app:1.0",
}
"""What decode errors show instead of each pattern. `matching` adds to it."""


def describe_pattern(pattern: str) -> str:
    """Return what a pattern accepts, in words."""
    return PATTERN_DESCRIPTIONS.get(pattern, "a string in the format that the field's description gives")


_EMBEDDED = {"type": "object", "x-kubernetes-preserve-unknown-fields": True}
_INT_OR_STRING = {"x-kubernetes-int-or-string": True}

Embedded = Annotated[JsonDict, Meta(extra_json_schema=_EMBEDDED)]
"""Part of a core object, such as an affinity. The API server validates it when the operator applies that object."""
EmbeddedList = list[Embedded]
IntOrString = Annotated[int | Annotated[str, Meta(max_length=255)], Meta(extra_json_schema=_INT_OR_STRING)]
"""A port number or name, or a count or percentage."""
IntOrText = Annotated[int | str, Meta(extra_json_schema=_INT_OR_STRING)]
"""Unbounded text that may be a bare number, such as a PromQL expression."""
Quantity = Annotated[
    int | Annotated[str, Meta(pattern=QUANTITY_PATTERN, max_length=64)], Meta(extra_json_schema=_INT_OR_STRING)
]
"""An amount of CPU, memory or storage. Parse it with common.kube.quantity."""
Duration = Annotated[str, Meta(pattern=PROMETHEUS_DURATION_PATTERN, max_length=64)]
"""A Prometheus duration: units up to years, no fractions."""
GoDuration = Annotated[str, Meta(pattern=GO_DURATION_PATTERN, max_length=64)]
"""A Go duration: units up to hours, fractions allowed."""
Period = Annotated[str, Meta(pattern=PERIOD_PATTERN, max_length=64)]
"""A Go duration that may also have days and weeks. Convert it with `go_duration`."""
Label = Annotated[str, Meta(pattern=LABEL_PATTERN, max_length=63)]
"""A DNS label, such as the name of a Service."""
ObjectName = Annotated[str, Meta(pattern=SUBDOMAIN_PATTERN, max_length=253)]
Image = Annotated[str, Meta(pattern=IMAGE_PATTERN, max_length=512)]
Timestamp = Annotated[str, matching(TIME_PATTERN, "an RFC 3339 time such as 2026-01-31T12:00:00Z"), Meta(max_length=35)]
Text = Annotated[str, Meta(max_length=4096)]
"""Free text. It is bounded because it is copied into objects, messages and logs."""
CronSchedule = Annotated[str, Meta(min_length=1, max_length=128)]
ZoneName = Annotated[
    str, matching(r"[A-Za-z][A-Za-z0-9_+/-]{0,63}", "a time zone such as Europe/Berlin"), Meta(max_length=64)
]
TimeZone = Annotated[
    ZoneName | None,
    doc("IANA time zone of the schedule, such as Europe/Berlin. Defaults to UTC."),
]


class Resources(Struct, frozen=True, omit_defaults=True):
    """Compute resources of a container."""

    requests: Annotated[dict[str, Quantity], doc("Resource requests of the container."), Meta(max_length=32)] = {}
    limits: Annotated[dict[str, Quantity], doc("Resource limits of the container."), Meta(max_length=32)] = {}


class PasswordSource(Struct, rename="camel", frozen=True, kw_only=True):
    """Reference to the Secret key that contains a password."""

    name: Annotated[ObjectName, doc("Name of a Secret in the same namespace.")]
    key: Annotated[str, doc("Key in the Secret. Defaults to password."), Meta(min_length=1, max_length=253)] = (
        "password"
    )


class StatusCondition(Struct, rename="camel", frozen=True, kw_only=True):
    """One aspect of the current state of the resource."""

    type: Annotated[str, doc("Type of the condition, in CamelCase."), Meta(max_length=316)]
    status: Annotated[str, doc("Status of the condition: True, False or Unknown.")]
    reason: Annotated[str, doc("Machine-readable reason for the status, in CamelCase.")] = ""
    message: Annotated[str, doc("Human-readable details.")] = ""
    last_transition_time: Annotated[str | None, doc("Time of the last status change (RFC 3339).")] = None
    observed_generation: Annotated[int | None, doc("Generation that the condition is based on.")] = None


Conditions = Annotated[list[StatusCondition], doc("Latest observations of the resource's state."), keyed("type")]
ObservedGeneration = Annotated[int, doc("Generation of the resource that this status is based on.")]
StartTime = Annotated[str, doc("Time when the operation started (RFC 3339).")]
CompletionTime = Annotated[str, doc("Time when the operation succeeded or failed (RFC 3339).")]
StatusMessage = Annotated[str, doc("Details of the phase, such as what the operation is waiting for or why it failed.")]
CertificatesExpire = Annotated[str, doc("Earliest expiry time of the cluster's certificates (RFC 3339).")]


_DURATION_PART = re.compile(r"([0-9]+(?:\.[0-9]*)?|\.[0-9]+)(ns|us|µs|ms|s|m|h)")
_UNIT_SECONDS = {"ns": 1e-9, "us": 1e-6, "µs": 1e-6, "ms": 1e-3, "s": 1.0, "m": 60.0, "h": 3600.0}
_DAYS_OR_WEEKS = re.compile(r"(?<![0-9.])([0-9]{1,64}(?:\.[0-9]{0,64})?)([dw])")
_UNIT_HOURS = {"d": 24, "w": 168}


def go_duration(duration: str) -> str:
    """Rewrite days and weeks as hours, which is the largest unit that Go knows. Other text stays as it is."""
    return _DAYS_OR_WEEKS.sub(lambda part: f"{Decimal(part[1]) * _UNIT_HOURS[part[2]]:f}h", duration)


def duration_seconds(duration: str) -> float | None:
    """Convert a Go duration such as `1h30m` to seconds, or return None if it is invalid."""
    if duration == "0":
        return 0.0
    if not duration or _DURATION_PART.sub("", duration):
        return None
    return sum(float(number) * _UNIT_SECONDS[unit] for number, unit in _DURATION_PART.findall(duration))


# Embedded core objects are stored unchanged, so that fields of newer Kubernetes versions survive. The parts that an
# operator reads are checked here: otherwise a typo would make every reconcile fail.

Amount = str | int | float


class _Resources(Struct):
    requests: dict[str, Amount | None] | None = None


class _PVCSpec(Struct, rename="camel"):
    access_modes: list[str] | None = None
    resources: _Resources | None = None
    storage_class_name: str | None = None


class _PVC(Struct):
    metadata: JsonDict | None = None
    spec: _PVCSpec | None = None


def check_pvc(pvc: JsonMapping | None, field: str) -> None:
    """Raise ValueError if an embedded PVC is malformed. Call it from `__post_init__`, so that decoding reports it."""
    _check_shape(pvc, _PVC, field)


def check_pvc_spec(spec: JsonMapping | None, field: str) -> None:
    """Raise ValueError if an embedded PVC spec is malformed."""
    _check_shape(spec, _PVCSpec, field)


def _check_shape(given: JsonMapping | None, shape: type[Struct], field: str) -> None:
    if given is None:
        return
    try:
        msgspec.convert(given, shape)
    except msgspec.ValidationError as error:
        what, _, path = str(error).partition(" - at ")
        raise ValueError(f"{field}{path.strip('`').removeprefix('$')}: {in_plain_words(what)}") from None


_TYPE_NAMES = re.compile(r"`((?:str|int|float|bool|array|object|null)(?: \| \w+)*)`")
_PLAIN_WORDS = {
    "str": "a string",
    "int": "an integer",
    "float": "a number",
    "bool": "a boolean",
    "array": "a list",
    "object": "a mapping",
}


def in_plain_words(error: str) -> str:
    """Replace Python's names of types in a msgspec error."""

    def words(names: re.Match[str]) -> str:
        return " or ".join(_PLAIN_WORDS[name] for name in names[1].split(" | ") if name in _PLAIN_WORDS) or "null"

    plain = (
        _TYPE_NAMES.sub(words, error)
        .replace("Invalid enum value", "Unsupported value")
        .replace(", got ", ", but got ")
        .replace("`", "")
    )
    return (
        plain.replace(" of length", " with a length").replace(" >= ", " of at least ").replace(" <= ", " of at most ")
    )
