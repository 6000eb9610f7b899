"""Checks a manifest or a patch against the schema of its CRD."""

from collections.abc import Iterator
from typing import Any

from jsonschema import Draft7Validator

from tests.reference.operators import Schema


def check_fields(value: Any, schema: Schema, *, patch: bool = False) -> Iterator[str]:
    """Unknown fields and invalid values. A merge patch may omit required fields, except in lists, which it replaces."""
    yield from (f"unknown field {path}" for path in _unknown(value, schema, ""))
    for error in Draft7Validator(schema).iter_errors(value):
        omitted = error.validator == "required" and not any(isinstance(step, int) for step in error.path)
        variable = isinstance(error.instance, str) and "$" in error.instance
        if not (patch and (omitted or variable or error.instance is None)):
            yield f"{error.json_path}: {error.message}"


def _unknown(value: Any, schema: Schema, path: str) -> Iterator[str]:
    """An object that lists its fields is checked even if its schema preserves unknown ones."""
    if isinstance(value, list | dict):
        for name, item in value.items() if isinstance(value, dict) else enumerate(value):
            child = child_schema(schema, name)
            yield from [f"{path}.{name}"] if child is None else _unknown(item, child, f"{path}.{name}")


def child_schema(schema: Schema, name: str | int) -> Schema | None:
    if "properties" in schema:
        return schema["properties"].get(name)
    return schema.get("items") or schema.get("additionalProperties") or {}
