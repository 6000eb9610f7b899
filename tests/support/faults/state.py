"""The objects of a namespace, normalized so that two equivalent runs compare equal."""

from __future__ import annotations

import asyncio
import re
from collections.abc import Mapping, Sequence
from typing import Any

import msgspec
from msgspec import field

from common.keys.core_keys import START_SECONDS
from common.kube.client import Client
from common.kube.compare import APPLIED_HASH
from common.kube.objects import Object
from common.kube.resource import Resource
from tests.support.faults.audit import ROOT_CA_CONFIG_MAP

State = dict[str, Any]
"""Objects by kind and name."""
_VOLATILE_FIELDS = frozenset(
    {
        "uid", "resourceVersion", "generation", "observedGeneration", "creationTimestamp", "managedFields",
        "lastTransitionTime", "lastUpdateTime", "startTime", "clusterIP", "clusterIPs", "hostIP", "hostIPs", "podIP",
        "podIPs", "nodeName", "restartCount", "lastState", "imageID", "controller-revision-hash", "currentRevision",
        "updateRevision", "collisionCount", "dbSize", "dbSizeInUse", APPLIED_HASH, START_SECONDS,
    }
)  # fmt: skip
_REPLACEMENTS = (
    (re.compile(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}"), "<uid>"),
    (re.compile(r"\b[0-9a-f]{11,16}\b"), "<id>"),
    (re.compile(r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?Z"), "<time>"),
    (re.compile(r"\b127\.\d+\.\d+\.\d+\b"), "<address>"),
)


class FullObject(Object, kw_only=True):
    """An object with all fields that are compared."""

    spec: dict[str, Any] = field(default_factory=dict)
    status: dict[str, Any] = field(default_factory=dict)
    data: dict[str, str] = field(default_factory=dict)


async def state(
    client: Client, namespace: str, resources: Sequence[Resource], replacements: Mapping[str, str] | None = None
) -> State:
    """Return the current objects. `replacements` maps further regular expressions to their placeholders."""
    words = [
        (re.compile(re.escape(namespace)), "<namespace>"),
        *_REPLACEMENTS,
        *((re.compile(pattern), word) for pattern, word in (replacements or {}).items()),
    ]
    lists = await asyncio.gather(*(client.list_(resource, namespace, FullObject) for resource in resources))
    found = {}
    for resource, (objects, _) in zip(resources, lists, strict=True):
        for seen in objects:
            whole = msgspec.to_builtins(seen)
            if resource.kind == "PodDisruptionBudget":
                del whole["status"]  # another controller updates the pod counts with a delay
            if resource.kind == "Secret":
                whole["data"] = sorted(whole["data"])
            found[f"{resource.kind}/{_normalize(seen.metadata.name, words)}"] = _normalize(whole, words)
    found.pop(f"ConfigMap/{ROOT_CA_CONFIG_MAP}", None)
    return found


def differences(one: Any, other: Any, at: str = "") -> list[str]:
    """Return one line for each difference between two states."""
    if isinstance(one, dict) and isinstance(other, dict):
        lines = []
        for key in sorted(one.keys() | other.keys()):
            lines += differences(one.get(key), other.get(key), f"{at}.{key}" if at else str(key))
        return lines
    if isinstance(one, list) and isinstance(other, list) and len(one) == len(other):
        return [
            line
            for number, pair in enumerate(zip(one, other, strict=True))
            for line in differences(*pair, f"{at}[{number}]")
        ]
    return [] if one == other else [f"{at}: {one!r} != {other!r}"]


def _normalize(value: Any, words: Sequence[tuple[re.Pattern[str], str]]) -> Any:
    if isinstance(value, dict):
        return {_normalize(k, words): _normalize(v, words) for k, v in value.items() if k not in _VOLATILE_FIELDS}
    if isinstance(value, list | tuple):
        return [_normalize(v, words) for v in value]
    if isinstance(value, str):
        for pattern, word in words:
            value = pattern.sub(word, value)
    return value
