"""Compare two StatefulSets fact by fact: flags, variables, ports, probes, mounts and pod fields."""

from __future__ import annotations

import json
from collections import defaultdict
from collections.abc import Iterator
from typing import Any

Manifest = dict[str, Any]
ABSENT = "-"


def differences(theirs: Manifest, ours: Manifest) -> Iterator[str]:
    """Yield `<fact>: <their value> -> <our value>` for each fact that differs."""
    left = _facts(theirs)
    right = _facts(ours)
    for name in sorted(left.keys() | right.keys()):
        if left.get(name) != right.get(name):
            yield f"{name}: {left.get(name, ABSENT)} -> {right.get(name, ABSENT)}"


def _facts(stateful_set: Manifest) -> dict[str, str]:
    """Return the facts of a StatefulSet. The order of a repeated flag's values, or of features, does not count."""
    values: dict[str, list[str]] = defaultdict(list)
    spec = dict(stateful_set["spec"])
    template = spec.pop("template")
    pod = dict(template["spec"])
    containers = [*pod.pop("initContainers", ()), *pod.pop("containers")]
    volumes = {volume["name"]: volume for volume in pod.pop("volumes", ())}
    facts = [*_leaves("spec", spec), *_leaves("metadata", template["metadata"]), *_leaves("pod", pod)]
    for container in containers:
        facts += ((f"{container['name']} {name}", value) for name, value in _container(dict(container), volumes))
    for name, value in facts:
        values[name].append(value)
    return {name: " ".join(sorted(found)) for name, found in values.items()}


def _container(container: Manifest, volumes: dict[str, Manifest]) -> Iterator[tuple[str, str]]:
    for argument in container.pop("args", ()):
        flag, _, value = argument.partition("=")
        if flag == "--enable-feature":
            yield from ((f"feature {feature}", "set") for feature in value.split(","))
        else:
            yield flag, value or "set"
    for variable in container.pop("env", ()):
        yield f"env {variable['name']}", variable.get("value") or _text(variable.get("valueFrom"))
    for port in container.pop("ports", ()):
        yield f"port {port['name']}", f"{port['containerPort']}/{port['protocol']}"
    for mount in container.pop("volumeMounts", ()):
        source = next((field for field in volumes.get(mount["name"], ()) if field != "name"), "claim")
        details = (mount["name"], source, mount.get("subPath"), mount.get("readOnly") and "readOnly")
        yield f"mount {mount['mountPath']}", ",".join(filter(None, details))
    for name, value in container.items():
        yield from _leaves(name, value)


def _leaves(path: str, value: Any) -> Iterator[tuple[str, str]]:
    if isinstance(value, dict):
        for name, inner in value.items():
            yield from _leaves(f"{path}.{name}", inner)
    elif value:
        yield path, _text(value)
    elif value is not None and path.rpartition(".")[2] != "shareProcessNamespace":
        yield path, json.dumps(value)


def _text(value: Any) -> str:
    return value if isinstance(value, str) else json.dumps(value, sort_keys=True)
