"""The fields of prometheus-operator's CRDs that affect the Alertmanager configuration."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

RECORDED = Path(__file__).parents[2] / "golden" / "prom" / "alertmanager-fields.txt"
_OF_ALERTMANAGER = ("alertmanagerConfig", "configSecret")
"""How the relevant fields of an Alertmanager begin."""
_SHARED = frozenset({"httpConfig", "tlsConfig", "oauth2"})
"""Types that occur in many places. Their fields are listed once."""
_SELECTORS = frozenset({"alertmanagerConfigSelector", "alertmanagerConfigNamespaceSelector"})


def _below(path: str, name: str) -> str:
    return name if name in _SHARED and not path.endswith(".global") else f"{path}.{name}"


def declared(crds: list[dict[str, Any]]) -> list[str]:
    """Return the paths of the fields in the CRDs."""
    found = set()
    for crd in crds:
        kind = crd["spec"]["names"]["kind"]
        spec = crd["spec"]["versions"][0]["schema"]["openAPIV3Schema"]["properties"]["spec"]
        if kind == "Alertmanager":
            spec = {"properties": {k: v for k, v in spec["properties"].items() if k.startswith(_OF_ALERTMANAGER)}}
        if kind.startswith("Alertmanager"):
            found |= set(_declared(spec, kind))
    return sorted(found)


def _declared(schema: Mapping[str, Any], path: str) -> Iterator[str]:
    properties = schema.get("items", schema).get("properties", {})
    if "optional" in properties or "configMap" in properties:
        return  # a reference to a key of a Secret or ConfigMap
    for name, inner in properties.items():
        yield f"{path}.{name}"
        if name not in _SELECTORS:
            yield from _declared(inner, _below(path, name))


def used(value: Any, path: str) -> Iterator[str]:
    """Yield the paths of the fields that a spec sets. `path` is its kind."""
    if isinstance(value, list):
        for item in value:
            yield from used(item, path)
    elif isinstance(value, dict):
        for name, inner in value.items():
            yield f"{path}.{name}"
            yield from used(inner, _below(path, name))
