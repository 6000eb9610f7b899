"""Checks the value of an annotation, and parses those that hold YAML. Pure."""

from __future__ import annotations

import re
from collections.abc import Callable
from contextlib import suppress
from functools import lru_cache

import msgspec
import yaml

from common.keys.declaration import Value, ValueType
from common.kube.quantity import QuantityError, to_bytes
from common.resources.corrections import did_you_mean
from common.resources.fields import LABEL_PATTERN, QUANTITY_PATTERN, Timestamp, in_plain_words
from common.resources.plausibility import size_mistake
from common.resources.typos import corrected
from common.resources.validate import find_faults
from common.text import epoch, timestamp
from common.workload.common_metadata import CommonMetadata
from common.workload.maintenance_window import MaintenanceWindow
from common.workload.objectives import RecoveryObjectives
from common.workload.restore_from import OPTIONAL, RestoreAnnotation
from common.workload.retirement import Retirement
from common.workload.yaml_loader import Loader

MAX_WINDOWS_LENGTH = 4096
_MAX_PROBLEM_LENGTH = 300
_WINDOWS_EXAMPLE = '[{schedule: "0 2 * * sat", duration: 4h, timeZone: Europe/Berlin}]'
_RETIREMENT_EXAMPLE = "{time: 2026-01-31T12:00:00Z, expireAfter: 90d}"
_TIME_EXAMPLE = "a time such as 2026-01-31T12:00:00Z"
_YEAR_9999 = epoch("9999-01-01T00:00:00Z")
"""A later time may be in year 10000 in UTC, which cannot be formatted."""
_FORMATS: dict[ValueType, tuple[Callable[[str], object], str]] = {
    ValueType.NUMBER: (re.compile("0|[1-9][0-9]*").fullmatch, "a whole number such as 42"),
    ValueType.UID: (re.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}").fullmatch, "the resource's metadata.uid"),
    ValueType.NAMESPACES: (lambda text: not text.strip() or parse_namespaces(text), "names such as staging,preview"),
    ValueType.TIME: (lambda text: epoch(msgspec.convert(text, Timestamp)) < _YEAR_9999, _TIME_EXAMPLE),
    ValueType.DATE: (lambda text: timestamp(epoch(text)), _TIME_EXAMPLE),
    ValueType.JSON: (lambda text: msgspec.json.decode(text, type=msgspec.Raw), "valid JSON"),
}
"""A test that raises or returns a false value for invalid text, and what is expected."""


def value_problem(value: Value, text: str) -> str:
    """Return what is wrong with the text and how to fix it, or an empty string."""
    if isinstance(value, tuple):
        meant = corrected(text, value)
        return "" if text in value else _ignored(text, " or ".join(value), f"Did you mean {meant}?" if meant else "")
    if value is ValueType.SIZE:
        return _size_problem(text)
    if value is ValueType.WINDOWS and isinstance(windows := parse_windows(text), str):
        return f"{windows} Maintenance waits until it is a list such as {_WINDOWS_EXAMPLE}"
    if value is ValueType.METADATA and isinstance(metadata := parse_metadata(text), str):
        return (
            f"{metadata} The generated objects keep their labels and annotations "
            "until it has a value such as {labels: {team: shop}}"
        )
    if value is ValueType.OBJECTIVES and isinstance(objectives := parse_objectives(text), str):
        return f"{objectives} No objective is checked until it has a value such as {{maxDataLoss: 7h}}"
    if value is ValueType.RESTORE_FROM and isinstance(request := parse_restore_from(text), str):
        return request
    if value is ValueType.RETIREMENT and isinstance(retirement := parse_retirement(text), str):
        return f"{retirement} Nothing is retired until it has a value such as {_RETIREMENT_EXAMPLE}"
    if value not in _FORMATS:
        return ""
    is_valid, expected = _FORMATS[value]
    with suppress(ValueError, OverflowError, RecursionError):
        if is_valid(text):
            return ""
    return _ignored(text, expected)


def _size_problem(text: str) -> str:
    with suppress(QuantityError):
        if to_bytes(text) > 0:
            return size_mistake(text)
    return _ignored(text, "a size such as 200Gi", did_you_mean(text, QUANTITY_PATTERN))


def _ignored(text: str, expected: str, suggestion: str = "") -> str:
    problem = f"{text[:40]!r} is ignored; use {expected}"
    return f"{problem}. {suggestion}" if suggestion else problem


class _StrictWindow(MaintenanceWindow, forbid_unknown_fields=True, frozen=True):
    """No schema rejects a misspelled field in an annotation."""


class _StrictMetadata(CommonMetadata, forbid_unknown_fields=True, frozen=True):
    """No schema rejects a misspelled field in an annotation."""


class _StrictObjectives(RecoveryObjectives, forbid_unknown_fields=True, frozen=True):
    """No schema rejects a misspelled field in an annotation."""


class _StrictRetirement(Retirement, forbid_unknown_fields=True, frozen=True):
    """No schema rejects a misspelled field in an annotation."""


@lru_cache(maxsize=256)
def parse_windows(text: str) -> tuple[MaintenanceWindow, ...] | str:
    """Return the windows, or a sentence about what is wrong with them."""
    if len(text) > MAX_WINDOWS_LENGTH:
        return f"It is longer than {MAX_WINDOWS_LENGTH} characters."
    return parse_yaml(text, tuple[_StrictWindow, ...])


@lru_cache(maxsize=256)
def parse_metadata(text: str) -> CommonMetadata | str:
    """Return the entries, or a sentence about what is wrong with them."""
    return parse_yaml(text, _StrictMetadata) if text else CommonMetadata()


@lru_cache(maxsize=256)
def parse_objectives(text: str) -> RecoveryObjectives | str:
    """Return the objectives, or a sentence about what is wrong with them."""
    return parse_yaml(text, _StrictObjectives) if text else RecoveryObjectives()


@lru_cache(maxsize=256)
def parse_restore_from(text: str) -> RestoreAnnotation | str:
    """Return the request, or what is wrong with it and how to fix it."""
    if text == OPTIONAL:
        return RestoreAnnotation(optional=True)
    expected = f"{OPTIONAL}, or a value such as {{empty: Once}}"
    if ":" not in text:
        return _ignored(text, expected, f"Did you mean {OPTIONAL}?" if corrected(text, (OPTIONAL,)) else "")
    request = parse_yaml(text, RestoreAnnotation)
    return f"{request} Use {expected}" if isinstance(request, str) else request


def parse_namespaces(text: str) -> tuple[str, ...]:
    """Return the names in a list, or none if one of them is not valid."""
    names = set(text.replace(",", " ").split())
    return tuple(sorted(names)) if all(re.fullmatch(LABEL_PATTERN, name) for name in names) else ()


@lru_cache(maxsize=256)
def parse_retirement(text: str) -> Retirement | str:
    """Return the declaration, or a sentence about what is wrong with it."""
    return parse_yaml(text, _StrictRetirement)


def parse_yaml[T](text: str, type_: type[T]) -> T | str:
    """Return the value of an annotation, or a sentence about what is wrong with it."""
    try:
        raw = yaml.load(text, Loader)  # noqa: S506 - a safe loader
    except yaml.YAMLError, RecursionError, ValueError:
        return "It is not valid YAML or JSON."
    try:
        return msgspec.convert(raw, type_)
    except msgspec.ValidationError as error:
        problem = (_first_fault(raw, type_) or in_plain_words(str(error).replace("`$", "`")))[:_MAX_PROBLEM_LENGTH]
        return problem if problem.endswith("?") else f"{problem}."


def _first_fault(raw: object, type_: object) -> str:
    with suppress(TypeError, AttributeError):  # unlike JSON, YAML allows keys that are not strings
        if (fault := next(find_faults(raw, type_, ()), None)) is not None:
            return f"{fault.field}: {fault.message}" if fault.path else fault.message
    return ""
