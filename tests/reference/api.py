"""The API pages: the fields of every CRD of one operator."""

import json
from collections import defaultdict
from collections.abc import Iterator
from copy import deepcopy
from importlib import import_module
from typing import Any

from msgspec import inspect

from tests.reference.markdown import codes, escape, link, table, table_with_details
from tests.reference.operators import OPERATORS, Resource, Schema, element, resources

COLUMNS = ("Field", "Type", "Default", "Allowed values", "Description")
INTRODUCTION = """\
This page lists the fields of every resource that the {name} operator registers. `python -m {package} crds` prints the
full schemas, including string patterns and length limits, and `kubectl explain` shows them in a cluster.

In a field path, `[]` stands for a list item and `*` for a map key. A nested field that is marked as required is
required only if its parent is set. An object that occurs in several places is described once and linked.
[Conditions and events](conditions.md) explains `status.conditions`."""


def page(name: str) -> Iterator[str]:
    package = OPERATORS[name]
    kinds = [_annotated(resource) for resource in resources(package)]
    kinds.sort(key=lambda resource: resource.group != "data.triad.dev" and name != "Prometheus")
    sections = {
        f"{_title(resource, kinds)} {part}": schema
        for resource in kinds
        for part, schema in resource.schema["properties"].items()
        if "properties" in schema
    }
    shared = _shared(sections)
    homes = {_shape(schema): heading for heading, schema in reversed((sections | shared).items())}

    yield f"# {name} API reference"
    yield INTRODUCTION.format(name=name, package=package)
    yield table(
        ("Kind", "API version", "Resource", "Short names"),
        (
            (link(r.kind, _title(r, kinds)), codes([r.api_version]), codes([f"{r.names['plural']}.{r.group}"]),
             codes(r.names.get("shortNames", ())))
            for r in kinds
        ),
    )  # fmt: skip
    for resource in kinds:
        title = _title(resource, kinds)
        yield f"## {title}"
        yield f"API version `{resource.api_version}`. {escape(resource.schema.get('description', ''))}".strip()
        for heading in (f"{title} spec", f"{title} status"):
            if heading in sections:
                yield from _section(heading, sections[heading], homes)
    yield "## Shared objects"
    for heading in sorted(shared, key=str.lower):
        yield from _section(heading, shared[heading], homes)


def _title(resource: Resource, kinds: list[Resource]) -> str:
    """The kind, with the API version if an earlier resource has the same kind."""
    first = next(other for other in kinds if other.kind == resource.kind)
    return resource.kind if first is resource else f"{resource.kind} ({resource.api_version})"


def _shape(schema: Schema) -> str:
    """Equal for objects whose tables are equal."""
    return json.dumps([schema.get("properties"), schema.get("required")])


def _shared(sections: dict[str, Schema]) -> dict[str, Schema]:
    """The objects that occur more than once, each under the name of its type."""
    roots = {_shape(schema): schema for schema in sections.values()}
    objects: dict[str, Schema] = {}
    names: dict[str, list[str]] = defaultdict(list)

    def visit(parent: Schema) -> None:
        for name, field in parent["properties"].items():
            inner, _ = element(field)
            if "properties" in inner and (shape := _shape(inner)) not in roots:
                names[shape].append(inner.get("title", name))
                if shape not in objects:
                    objects[shape] = inner
                    visit(inner)

    for root in roots.values():
        visit(root)
    shared: dict[str, Schema] = {}
    for shape, uses in names.items():
        if len(uses) > 1:
            heading = uses[0]
            number = 1
            while heading.lower() in map(str.lower, shared):
                number += 1
                heading = f"{uses[0]} ({number})"
            shared[heading] = objects[shape]
    return {f"{heading} object": schema for heading, schema in shared.items()}


def _section(heading: str, schema: Schema, homes: dict[str, str]) -> Iterator[str]:
    yield f"### {heading}"
    if (home := homes[_shape(schema)]) != heading:
        yield f"The fields are those of {link(home, home)}."
        return
    fields, *details = table_with_details(heading, COLUMNS, _rows(schema, "", homes))
    yield fields
    if rules := schema.get("x-kubernetes-validations"):
        yield "The API server also enforces these rules:"
        yield "\n".join(f"- {escape(rule['message'])}" for rule in rules)
    yield from details


def _rows(parent: Schema, prefix: str, homes: dict[str, str]) -> Iterator[tuple[str, ...]]:
    for name, field in parent["properties"].items():
        inner, suffix = element(field)
        home = homes.get(_shape(inner))
        default = "required" if name in parent.get("required", ()) else _default(field)
        description = escape(field.get("description") or inner.get("description", ""))
        yield f"`{prefix}{name}`", _type(field, home), default, _allowed(field), description
        if "properties" in inner and home is None:
            yield from _rows(inner, f"{prefix}{name}{suffix}.", homes)


def _type(field: Schema, home: str | None) -> str:
    if "items" in field:
        return f"list of {_type(field['items'], home)}"
    if "additionalProperties" in field:
        return f"map of {_type(field['additionalProperties'], home)}"
    if field.get("x-kubernetes-int-or-string"):
        return "integer or string"
    return link(home, home) if home else field.get("type", "any")


def _default(field: Schema) -> str:
    value = field.get("default", {})
    return "" if value == {} else codes([value if isinstance(value, str) else json.dumps(value)])


def _allowed(field: Schema) -> str:
    inner, _ = element(field)
    count = _range(field.get("minItems"), field.get("maxItems", field.get("maxProperties")))
    values = codes(inner.get("enum", ())) or _range(inner.get("minimum"), inner.get("maximum"))
    if inner.get("exclusiveMinimum"):
        values += f", not {inner['minimum']}"
    if inner.get("exclusiveMaximum"):
        values += f", not {inner['maximum']}"
    return "; ".join(filter(None, (values, count and f"{count} items")))


def _range(low: float | None, high: float | None) -> str:
    if low is None:
        return "" if high is None else f"at most {high}"
    return f"at least {low}" if high is None else f"{low} to {high}"


def _annotated(resource: Resource) -> Resource:
    """Add what the CRDs mostly omit: the names of the types, and the defaults that apply when a spec is decoded."""
    operator = import_module(f"{resource.package}.operator").OPERATOR
    types = {(k.resource.api_version, k.resource.kind): k.spec for k in (*operator.kinds, *operator.dependents)}
    schema = deepcopy(resource.schema)
    _annotate(schema["properties"]["spec"], inspect.type_info(types[resource.api_version, resource.kind]))
    return resource._replace(schema=schema)


def _annotate(schema: Schema, type_: Any) -> None:
    match type_:
        case inspect.Metadata(type=inner) | inspect.CollectionType(item_type=inner):
            _annotate(schema, inner)
        case inspect.DictType(value_type=inner):
            _annotate(schema, inner)
        case inspect.UnionType(types=members):
            for member in members:
                _annotate(schema, member)
        case inspect.StructType(cls=cls, fields=fields):
            inner, _ = element(schema)
            inner["title"] = cls.__name__
            properties = inner.get("properties", {})
            for field in (field for field in fields if field.encode_name in properties):
                if isinstance(field.default, str | int | float) and field.default:
                    properties[field.encode_name].setdefault("default", field.default)
                _annotate(properties[field.encode_name], field.type)
