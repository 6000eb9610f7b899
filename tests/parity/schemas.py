"""The schemas of prometheus-operator's types, recorded from its CRDs, and values that they accept."""

from __future__ import annotations

import json
from collections.abc import Iterable, Iterator, Mapping
from functools import cache
from pathlib import Path
from typing import Any

import re2
import yaml

RECORDED = Path(__file__).parents[1] / "golden" / "prom" / "schemas.yaml"
CORE = frozenset({
    "affinity", "containers", "dnsConfig", "emptyDir", "ephemeral", "hostAliases", "imagePullSecrets", "initContainers",
    "resources", "securityContext", "thanos", "tolerations", "topologySpreadConstraints", "volumeClaimTemplate",
    "volumeMounts", "volumes",
})  # fmt: skip
"""Embedded Kubernetes types and fields that are covered elsewhere. Only their type is recorded."""
KINDS = ("Prometheus", "PrometheusAgent", "ServiceMonitor", "PodMonitor", "Probe", "ScrapeConfig", "PrometheusRule")
CONSTRAINTS = (
    "type",
    "format",
    "enum",
    "pattern",
    "minimum",
    "maximum",
    "minLength",
    "minItems",
    "required",
    "default",
)
TEXTS = (
    "a",
    "1m",
    "1h30m",
    "10MB",
    "1.5GiB",
    ".5KB",
    "0.5",
    "1e3",
    "0",
    "",
    "https://example.com/a",
    "/a/*.yaml",
    "a.b",
)
"""A string field is tried with each of these that its constraints allow."""

Schema = dict[str, Any]
FieldPath = tuple[str, ...]


def record(crds: Mapping[str, Iterable[Mapping[str, Any]]]) -> None:
    """Write the schemas of the specs, given the CRDs of each release."""
    shared: dict[str, Schema] = {}
    result = {
        release: {
            kind: _reduced(crd["spec"]["versions"][0]["schema"]["openAPIV3Schema"]["properties"]["spec"], shared)
            for crd in items
            if (kind := crd["spec"]["names"]["kind"]) in KINDS
        }
        for release, items in crds.items()
    }
    with RECORDED.open("w") as file:
        file.write("# Written by `make parity-record`: the fields and constraints of prometheus-operator's types.\n")
        yaml.dump(result, file, yaml.CSafeDumper, default_flow_style=None, width=120)


def _reduced(schema: Schema, shared: dict[str, Schema]) -> Schema:
    """Return the constraints of a schema. Equal schemas become one object, which YAML writes once."""
    kept = {key: schema[key] for key in CONSTRAINTS if key in schema}
    for key in ("items", "additionalProperties"):
        if isinstance(schema.get(key), dict):
            kept[key] = _reduced(schema[key], shared)
    if "properties" in schema:
        kept["properties"] = {
            name: _reduced({"type": inner["type"]} if name in CORE else inner, shared)
            for name, inner in schema["properties"].items()
        }
    return shared.setdefault(json.dumps(kept, sort_keys=True), kept)


@cache
def recorded() -> dict[str, dict[str, Schema]]:
    """Return the schemas by release, then by kind."""
    found: dict[str, dict[str, Schema]] = yaml.load(RECORDED.read_text(), yaml.CSafeLoader)
    return found


def fields(schema: Schema, path: FieldPath = ()) -> Iterator[tuple[FieldPath, Schema]]:
    """Yield every field at any depth. Lists and maps add no level."""
    for name, inner in _element(schema).get("properties", {}).items():
        yield (*path, name), _element(inner)
        yield from fields(inner, (*path, name))


def _element(schema: Schema) -> Schema:
    inner = schema.get("items") or schema.get("additionalProperties")
    return _element(inner) if inner else schema


def examples(schema: Schema, path: FieldPath = ()) -> Iterator[tuple[FieldPath, Any]]:
    """Yield valid values, the smallest first. Each of the others varies the field at its path."""
    if "properties" in schema:
        properties = schema["properties"]
        least = {name: next(examples(properties[name]))[1] for name in schema.get("required", ())}
        yield path, least
        for name, inner in properties.items():
            yield from ((at, {**least, name: value}) for at, value in examples(inner, (*path, name)))
    elif "items" in schema:
        yield from ((at, [value]) for at, value in examples(schema["items"], path))
    elif "additionalProperties" in schema:
        yield from ((at, {"a": value}) for at, value in examples(schema["additionalProperties"], path))
    else:
        yield from ((path, value) for value in _scalars(schema))


def _scalars(schema: Schema) -> list[Any]:
    if "enum" in schema:
        return list(schema["enum"])
    allowed = [t for t in TEXTS if len(t) >= schema.get("minLength", 0) and re2.search(schema.get("pattern", ""), t)]
    largest = schema.get("maximum", 2**63 - 1 if schema.get("format") == "int64" else 2**31 - 1)
    by_type: dict[str | None, list[Any]] = {
        "string": allowed,
        "integer": [schema.get("minimum", 0), largest],
        "boolean": [True, False],
        "object": [{}],
        "array": [[]],
        None: [1, *allowed],  # x-kubernetes-int-or-string
    }
    assert by_type[schema.get("type")], f"add a text that matches {schema} to TEXTS"
    return by_type[schema.get("type")]
