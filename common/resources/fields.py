r"""Building blocks for API fields: descriptions, constraints, Kubernetes types, and checks of their values.

    size: Annotated[int, doc("Number of members.", defaulted=True), Meta(ge=1, le=7)] = 3

Limits stand beside the type that they limit: `Annotated[int, Meta(ge=1)] | None`, not around the union. An alias with
a limit takes no second one of the same sort: write `Annotated[str, Meta(pattern=LABEL_PATTERN, max_length=30)]`.
Write patterns with `matching`: Python's `$` also matches before a trailing newline, Go's does not.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Annotated, Any

import msgspec
from msgspec import Meta, Struct

DEFAULTED = "defaulted"


SCHEMALESS = Meta(extra={"unlisted": True})
"""On a field whose type is a Struct: the schema names none of its fields, and keeps whatever stands there.

For what stands in many places of one type, so that its CRD stays small: the API server keeps each in memory, several
times. What is wrong there is found when the resource is decoded.
"""


def doc(text: str, *, defaulted: bool = False) -> Meta:
    """Describe a field. With `defaulted` its default also goes into the schema, so that the API server stores it.

    A stored default stays with the resource when a later release chooses another: right for a version or a size, where
    a change would disturb a running cluster; wrong for what should follow the operator.
    """
    return Meta(description=text, extra={DEFAULTED: True} if defaulted else None)


def matching(regex: str) -> Meta:
    """The whole string matches; the syntax must be common to Python and RE2."""
    return Meta(pattern=rf"^(?:{regex})\Z")


def keyed(*names: str) -> Meta:
    """A list whose items are told apart by these fields: the API server refuses duplicates, appliers may share it."""
    return Meta(extra_json_schema={"x-kubernetes-list-type": "map", "x-kubernetes-list-map-keys": list(names)})


def rule(cel: str, message: str) -> Meta:
    """A CEL rule on one field."""
    return Meta(extra_json_schema={"x-kubernetes-validations": [{"rule": cel, "message": message}]})


PRESERVE_UNKNOWN = Meta(extra_json_schema={"x-kubernetes-preserve-unknown-fields": True})
"""On a field whose type is a Struct: fields that the Struct does not name are kept."""

QUANTITY_PATTERN = r"^(?:[+-]?(?:[0-9]+|[0-9]+\.[0-9]*|\.[0-9]+)(?:[KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]+)?)\Z"
PROMETHEUS_DURATION_PATTERN = (
    r"^(?:0|(?:[0-9]+y)?(?:[0-9]+w)?(?:[0-9]+d)?(?:[0-9]+h)?(?:[0-9]+m)?(?:[0-9]+s)?(?:[0-9]+ms)?)\Z"
)
GO_DURATION_PATTERN = r"^(?:0|(?:[0-9]+(?:\.[0-9]*)?(?:ns|us|µs|ms|s|m|h))+)\Z"
LABEL_PATTERN = r"^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)\Z"
SUBDOMAIN_PATTERN = r"^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)\Z"
IMAGE_PATTERN = r"^(?:[A-Za-z0-9][-A-Za-z0-9._/:@]*)\Z"

PATTERN_DESCRIPTIONS = {
    QUANTITY_PATTERN: "a quantity such as 500m, 2 or 10Gi",
    PROMETHEUS_DURATION_PATTERN: "a duration such as 30s or 1h30m",
    GO_DURATION_PATTERN: "a duration such as 30s or 1h30m",
    LABEL_PATTERN: "lower-case letters, digits and '-', with a letter or digit at both ends",
    SUBDOMAIN_PATTERN: "the name of an object: lower-case letters, digits, '-' and '.'",
    IMAGE_PATTERN: "the name of an image",
}
"""What a pattern means, for messages that people read."""

_EMBEDDED = {"type": "object", "x-kubernetes-preserve-unknown-fields": True}
_INT_OR_STRING = {"x-kubernetes-int-or-string": True}

Embedded = Annotated[dict[str, Any], Meta(extra_json_schema=_EMBEDDED)]
"""A piece of a core object (affinity, a pod template): anything goes; the API server checks it when it is applied."""
EmbeddedList = list[Embedded]
"""Such as tolerations or volumes."""
IntOrString = Annotated[int | Annotated[str, Meta(max_length=255)], Meta(extra_json_schema=_INT_OR_STRING)]
"""A port by number or name, a number or a percentage."""
IntOrText = Annotated[int | str, Meta(extra_json_schema=_INT_OR_STRING)]
"""Text of any length that may be a mere number, such as an expression."""
Quantity = Annotated[
    int | Annotated[str, Meta(pattern=QUANTITY_PATTERN, max_length=64)], Meta(extra_json_schema=_INT_OR_STRING)
]
"""An amount of cpu, memory or storage. Read it with common.kube.quantity."""
Duration = Annotated[str, Meta(pattern=PROMETHEUS_DURATION_PATTERN, max_length=64)]
"""As Prometheus writes durations: days and weeks, no fractions."""
GoDuration = Annotated[str, Meta(pattern=GO_DURATION_PATTERN, max_length=64)]
"""As Go writes durations: fractions, hours at most."""
Label = Annotated[str, Meta(pattern=LABEL_PATTERN, max_length=63)]
"""A DNS label: what pods, Services and zones are named with."""
ObjectName = Annotated[str, Meta(pattern=SUBDOMAIN_PATTERN, max_length=253)]
"""The name of a Secret, ConfigMap, StorageClass, …"""
Image = Annotated[str, Meta(pattern=IMAGE_PATTERN, max_length=512)]
"""An image with or without its tag and digest."""
Text = Annotated[str, Meta(max_length=4096)]
"""Free text; bounded, since it comes back in objects, messages and logs."""


class Resources(Struct, frozen=True, omit_defaults=True):
    """What a container asks for and may use at most."""

    requests: Annotated[dict[str, Quantity], doc("Least that is set aside for it."), Meta(max_length=32)] = {}
    limits: Annotated[dict[str, Quantity], doc("Most that it may use."), Meta(max_length=32)] = {}


class PasswordSource(Struct, rename="camel", frozen=True, kw_only=True):
    """A key of a Secret."""

    name: ObjectName
    key: Annotated[str, Meta(min_length=1, max_length=253)] = "password"


class StatusCondition(Struct, rename="camel", frozen=True, kw_only=True):
    """A condition as the API conventions write it."""

    type: Annotated[str, Meta(max_length=316)]
    status: Annotated[str, doc("True, False or Unknown.")]
    reason: Annotated[str, doc("One word for machines.")] = ""
    message: Annotated[str, doc("A sentence for people.")] = ""
    last_transition_time: Annotated[str | None, doc("When the status last changed.")] = None
    observed_generation: Annotated[int | None, doc("The generation that this was seen at.")] = None


Conditions = Annotated[list[StatusCondition], doc("How it is, and why."), keyed("type")]


_DURATION_PART = re.compile(r"([0-9]+(?:\.[0-9]*)?|\.[0-9]+)(ns|us|µs|ms|s|m|h)")
_UNIT_SECONDS = {"ns": 1e-9, "us": 1e-6, "µs": 1e-6, "ms": 1e-3, "s": 1.0, "m": 60.0, "h": 3600.0}


def duration_seconds(duration: str) -> float | None:
    """Seconds of `1h30m`; None for what is no duration."""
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
    metadata: dict[str, Any] | None = None
    spec: _PVCSpec | None = None


def check_pvc(pvc: Mapping[str, Any] | None, field: str) -> None:
    """Raises ValueError where a PersistentVolumeClaim is not shaped like one; as a part of a Struct's making it becomes
    the resource's problem, with its place.
    """
    _check_shape(pvc, _PVC, field)


def check_pvc_spec(spec: Mapping[str, Any] | None, field: str) -> None:
    """The same for the spec of one alone."""
    _check_shape(spec, _PVCSpec, field)


def _check_shape(given: Mapping[str, Any] | None, shape: type[Struct], field: str) -> None:
    if given is None:
        return
    try:
        msgspec.convert(given, shape)
    except msgspec.ValidationError as error:
        what, _, path = str(error).partition(" - at ")
        raise ValueError(f"{field}{path.strip('`').removeprefix('$')}: {what}") from None
