"""JSON Schemas of the kinds, for editors and kubeconform. They are as strict as `triad plan` about unknown fields."""

from __future__ import annotations

from common.json_types import JsonDict
from common.resources.crd import object_schema
from common.resources.kind import Kind
from common.resources.patterns import with_pattern
from common.resources.schema import Schema

DRAFT = "http://json-schema.org/draft-07/schema#"


def file_name(kind: Kind) -> str:
    """Return the path of a kind's schema, in the layout that catalogs of CRD schemas use."""
    return f"{kind.resource.group}/{kind.resource.kind.lower()}_{kind.resource.version}.json"


def json_schema(kind: Kind) -> Schema:
    """Return the schema of a whole manifest."""
    schema = _converted(object_schema(kind))
    identity = {"apiVersion": {"const": kind.resource.api_version}, "kind": {"const": kind.resource.kind}}
    return {
        "$schema": DRAFT,
        **schema,
        "type": "object",
        "properties": {**schema["properties"], **identity, "status": {"type": ["object", "null"]}},
        "required": [*identity, "metadata", *schema.get("required", ())],
    }


def _converted(node: Schema, *, optional: bool = False) -> Schema:
    """Convert OpenAPI with Kubernetes' extensions. The API server drops an optional field that is null."""
    schema: JsonDict = {k: v for k, v in with_pattern(node).items() if not k.startswith("x-") and k != "nullable"}
    if node.get("x-kubernetes-int-or-string"):
        schema["type"] = ["integer", "string"]
    for bound in ("Minimum", "Maximum"):
        if schema.pop(f"exclusive{bound}", False):
            schema[f"exclusive{bound}"] = schema.pop(bound.lower())
    if "properties" in node:
        required = node.get("required", ())
        schema["properties"] = {n: _converted(s, optional=n not in required) for n, s in node["properties"].items()}
        schema["additionalProperties"] = bool(node.get("x-kubernetes-preserve-unknown-fields"))
    for name in ("items", "additionalProperties"):
        if isinstance(node.get(name), dict):
            schema[name] = _converted(node[name], optional=name != "items")
    if optional and "type" in schema:
        schema["type"] = [*([schema["type"]] if isinstance(schema["type"], str) else schema["type"]), "null"]
        schema |= {"enum": [*schema["enum"], None]} if "enum" in schema else {}
    return schema
