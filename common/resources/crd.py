"""CustomResourceDefinitions generated from kinds."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence

from common.json_types import JsonDict
from common.keys import core_keys
from common.kube.resource import CRD
from common.resources.class_schema import with_class_fields
from common.resources.kind import DEFAULT_STATUS, Column, Kind
from common.resources.patterns import explain_patterns
from common.resources.schema import ANYTHING, Schema, structural_schema

MANAGED_BY = "app.kubernetes.io/managed-by"
MANAGED_BY_TRIAD = "triad"
"""The operators only update CRDs whose MANAGED_BY label has this value."""
REVISION = core_keys.SCHEMA_REVISION


def build_crds(kinds: Iterable[Kind]) -> list[JsonDict]:
    """Return one CRD for each group and plural, in order of first appearance."""
    types: dict[str, list[Kind]] = {}
    for kind in kinds:
        types.setdefault(f"{kind.resource.plural}.{kind.resource.group}", []).append(kind)
    return [build_crd(versions) for versions in types.values()]


def build_crd(versions: Sequence[Kind]) -> JsonDict:
    """Return the CRD for the versions of one kind, with the names of the first version.

    The conversion strategy is None and the operator converts, so reading a resource never depends on a webhook.
    """
    first = versions[0]
    if sum(kind.storage for kind in versions) != 1:
        raise ValueError(f"{first.key}: exactly one version must be the storage version")
    resource = first.resource
    return {
        "apiVersion": CRD.api_version,
        "kind": CRD.kind,
        "metadata": {
            "name": f"{resource.plural}.{resource.group}",
            "labels": {MANAGED_BY: MANAGED_BY_TRIAD},
            "annotations": {REVISION: str(max(kind.revision for kind in versions))},
        },
        "spec": {
            "group": resource.group,
            "scope": "Namespaced" if resource.namespaced else "Cluster",
            "names": {
                "kind": resource.kind,
                "listKind": f"{resource.kind}List",
                "plural": resource.plural,
                "singular": first.singular,
                **_if_set(shortNames=list(first.short_names), categories=list(first.categories)),
            },
            "conversion": {"strategy": "None"},
            "versions": [_version(kind) for kind in versions],
        },
    }


def _version(kind: Kind) -> JsonDict:
    subresources: dict[str, object] = {"status": {}}
    if scale := kind.scale:
        paths = {"specReplicasPath": scale.spec_path, "statusReplicasPath": scale.status_path}
        subresources["scale"] = {**paths, **_if_set(labelSelectorPath=scale.selector_path)}
    return {
        "name": kind.resource.version,
        "served": kind.served,
        "storage": kind.storage,
        "schema": {"openAPIV3Schema": object_schema(kind)},
        "subresources": subresources,
        **_if_set(additionalPrinterColumns=[_column(column) for column in kind.columns]),
    }


def object_schema(kind: Kind) -> Schema:
    """Return the OpenAPI schema of a whole resource."""
    spec = structural_schema(kind.spec, preserve_unknown=kind.preserve_unknown)
    for name in kind.descriptions.keys() & spec.get("properties", {}).keys():
        spec["properties"][name] = {"description": kind.descriptions[name], **spec["properties"][name]}
    if not kind.preserve_unknown:
        spec = explain_patterns(spec)
    if kind.spec_rules:
        spec["x-kubernetes-validations"] = [{"rule": r.rule, "message": r.message} for r in kind.spec_rules]
    rules: list[JsonDict] = []
    if kind.classes is not None:
        spec, rules = with_class_fields(kind.classes, spec)
    # A newer operator may have written the status, so its unknown fields are preserved.
    status = structural_schema(kind.status, preserve_unknown=True) if kind.status else {"type": "object", **ANYTHING}
    return {
        "description": kind.doc or spec.get("description", f"{kind.resource.kind} of {kind.resource.group}."),
        "type": "object",
        **({"required": ["spec"]} if "required" in spec else {}),
        **({"x-kubernetes-validations": rules} if rules else {}),
        "properties": {
            "apiVersion": {"type": "string"},
            "kind": {"type": "string"},
            "metadata": {"type": "object"},
            "spec": spec if kind.legacy is None else _lenient(spec),
            "status": status if kind.readiness is None else {**status, "default": dict(DEFAULT_STATUS)},
        },
    }


def _lenient(schema: Schema) -> Schema:
    """Accept what the decoding of a legacy kind does: a required key in another case, and "" for an unset field."""
    lenient = {key: value for key, value in schema.items() if key != "required"}
    if "properties" in schema:
        lenient["properties"] = {name: _lenient(inner) for name, inner in schema["properties"].items()}
    if "enum" in schema:
        lenient["enum"] = [*schema["enum"], ""]
    if "pattern" in schema and not re.match(schema["pattern"], ""):
        lenient["anyOf"] = [{"pattern": lenient.pop("pattern")}, {"maxLength": 0}]
    return lenient


def _column(column: Column) -> dict[str, object]:
    optional = _if_set(description=column.description, format=column.format, priority=column.priority)
    return {"name": column.name, "jsonPath": column.path, "type": column.type, **optional}


def _if_set(**fields: object) -> dict[str, object]:
    return {name: value for name, value in fields.items() if value}
