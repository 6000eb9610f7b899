"""Finds values that pass the schema but cannot be what their author meant, such as 512m of memory. Pure."""

from __future__ import annotations

import re
from collections.abc import Iterator
from functools import lru_cache
from typing import NamedTuple

import msgspec

from common.json_types import JsonDict
from common.kube import quantity
from common.resources.corrections import did_you_mean
from common.resources.fields import QUANTITY_PATTERN, describe_pattern
from common.resources.validate import FieldPath, format_path

MEBIBYTE = 1 << 20
MAX_CORES = 250
_MAX_SUGGESTED_AMOUNT = 65536
_AMOUNT = re.compile(r"(?P<number>[0-9]{1,18}(?:\.[0-9]{1,18})?)(?P<unit>m|Mi?|)")
_TAG_OR_DIGEST = re.compile(r"(?::[^:/@]*)?(?:@.*)?\Z", re.DOTALL)
_COMPUTE_RESOURCES = ("cpu", "memory", "ephemeral-storage")
_RESOURCES = (*_COMPUTE_RESOURCES, "storage")
_SIZES = {
    **dict.fromkeys(_RESOURCES[1:], ("requests", "limits")),
    **dict.fromkeys(("size", "maxsize"), ("storage",)),
    **dict.fromkeys(("quotabackend", "maxrequest"), ("etcd",)),
    "sizelimit": ("emptydir",),
    "data-volume-size": ("spec",),
}
"""The fields that hold a number of bytes, with their parents. Legacy kinds match keys in any case."""
_VOLUME_SIZES = (("storage", "size"), ("storage", "maxsize"), ("requests", "storage"))


class Mistake(NamedTuple):
    """One such value."""

    path: FieldPath
    value: str
    message: str
    fatal: bool
    """Whether pods cannot work with it. A request that is too low only misleads the scheduler."""
    malformed: bool = False
    """Whether it is no quantity at all. No schema covers the parts of core objects that a spec embeds."""

    @property
    def field(self) -> str:
        """The path as text."""
        return format_path(self.path)


@lru_cache(maxsize=256)
def mistakes(spec_json: bytes) -> tuple[Mistake, ...]:
    """Return the mistakes in a spec."""
    return tuple(_search(msgspec.json.decode(spec_json), ("spec",))) if spec_json else ()


def size_mistake(value: str) -> str:
    """Return why a quantity is too small to be the size of a volume, or an empty string."""
    found = _mistake(("storage", "size"), value, {})
    return found.message if found else ""


def _search(spec: object, root: FieldPath) -> Iterator[Mistake]:
    pending = [(root, spec)]
    for path, value in pending:
        if isinstance(value, list):
            pending += (((*path, index), item) for index, item in enumerate(value))
        elif isinstance(value, dict):
            yield from _requests_above_limits(path, value)
            for name, item in value.items():
                if isinstance(item, dict | list):
                    pending.append(((*path, name), item))
                elif item is not None and (found := _mistake((*path, name), str(item), value)) is not None:
                    yield found


def _requests_above_limits(path: FieldPath, resources: JsonDict) -> Iterator[Mistake]:
    """Kubernetes rejects these too, but only names the field of the pod. A wrong unit is the better explanation."""
    requests = resources.get("requests")
    limits = resources.get("limits")
    if not isinstance(requests, dict) or not isinstance(limits, dict):
        return
    for name in _COMPUTE_RESOURCES:
        request = str(requests.get(name))
        limit = str(limits.get(name))
        if not _exceeds(request, limit):
            continue
        if _mistake(("requests", name), request, {}) is None and _mistake(("limits", name), limit, {}) is None:
            message = f"{request} is more than the limit of {limit}. Lower the request, or raise the limit."
            yield Mistake((*path, "requests", name), request, message, fatal=True)


def _exceeds(request: str, limit: str) -> bool:
    try:
        return quantity.parse_quantity(request) > quantity.parse_quantity(limit)
    except quantity.QuantityError:
        return False


def _is_zero_or_less(value: str) -> bool:
    try:
        return quantity.parse_quantity(value) <= 0
    except quantity.QuantityError:
        return False


def _mistake(path: FieldPath, value: str, siblings: JsonDict) -> Mistake | None:
    parent, name = (str(step).lower() for step in path[-2:])
    if name in ("repository", "baseimage") and parent in ("spec", "template", "thanos") and not siblings.get("image"):
        return _tagged_repository(path, value)
    if parent in ("requests", "limits") and name in _RESOURCES and not re.match(QUANTITY_PATTERN, value.strip()):
        message = f"Expected {describe_pattern(QUANTITY_PATTERN)}. {did_you_mean(value, QUANTITY_PATTERN, name)}"
        return Mistake(path, value, message.rstrip(), fatal=True, malformed=True)
    if (parent, name) in _VOLUME_SIZES and _is_zero_or_less(value):
        return Mistake(path, value, f"A volume cannot have a size of {value}; use a size such as 200Gi.", fatal=True)
    amount = _AMOUNT.fullmatch(value)
    if amount is None or not (number := float(amount["number"])):
        return None
    if parent in _SIZES.get(name, ()):
        return _too_few_bytes(path, amount, fatal=parent != "requests" or name == "storage")
    millions = amount["unit"].startswith("M")
    requested = parent == "requests"
    too_many = millions or (requested and not amount["unit"] and number >= MAX_CORES)
    if name == "cpu" and parent in ("requests", "limits") and too_many:
        message = f"{value} is {'millions of' if millions else value} cores. Did you mean {amount['number']}m?"
        return Mistake(path, value, message, fatal=requested)
    return None


def _too_few_bytes(path: FieldPath, amount: re.Match[str], *, fatal: bool) -> Mistake | None:
    number = float(amount["number"])
    milli = amount["unit"] == "m"
    size = number / 1000 if milli else number
    if amount["unit"].startswith("M") or size >= MEBIBYTE:
        return None
    in_mebibytes = milli or path[-1] == "maxRequest" or (number >= 64 and path[-1] in ("memory", "quotaBackend"))
    why = "m means thousandths" if milli else "it has no unit"
    meant = f"{amount['number']}{'Mi' if in_mebibytes else 'Gi'}"
    remedy = f"Did you mean {meant}?" if number <= _MAX_SUGGESTED_AMOUNT else "Use a unit such as Mi or Gi."
    message = f"{amount[0]} is {size:g} bytes, because {why}. {remedy}"
    return Mistake(path, amount[0], message, fatal)


def _tagged_repository(path: FieldPath, value: str) -> Mistake | None:
    repository = _TAG_OR_DIGEST.sub("", value, count=1)
    if repository == value:
        return None
    version = format_path((*path[:-1], "version"))
    message = f"Has a tag or digest, but the tag comes from {version}. Did you mean {repository[:200]}?"
    return Mistake(path, value, message, fatal=True)
