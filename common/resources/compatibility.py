"""Detection of breaking CRD changes: a new schema must accept and preserve everything that the old one did."""

from __future__ import annotations

import operator
import re
from collections.abc import Mapping
from typing import Final

from common.json_types import JsonMapping
from common.resources.class_meta import CLASS_NAME
from common.resources.patterns import RULES, exactly_one_rule, with_pattern

Node = JsonMapping

PRESERVE_UNKNOWN_FIELDS: Final = "x-kubernetes-preserve-unknown-fields"
INT_OR_STRING: Final = "x-kubernetes-int-or-string"
_LOWER: Final = ("minimum", "minLength", "minItems", "minProperties")
_UPPER: Final = ("maximum", "maxLength", "maxItems", "maxProperties")


def breaking_changes(old_crd: Node, new_crd: Node) -> list[str]:
    """List the ways in which the new CRD accepts less than the old one.

    A changed pattern or CEL rule is listed unless it adds alternatives: in general, it cannot be compared.
    """
    old = old_crd["spec"]
    new = new_crd["spec"]
    changes = [f"{part} changed" for part in ("group", "scope") if old[part] != new[part]]
    changes += [f"names.{n} changed" for n in ("kind", "plural") if old["names"][n] != new["names"][n]]
    changes += [f"short name {name} removed" for name in _only_in(old["names"], new["names"], "shortNames")]
    versions = {v["name"]: v for v in new["versions"]}
    for before in old["versions"]:
        after = versions.get(before["name"])
        changes += _version(before, after) if after else [f"version {before['name']} removed"]
    return changes


def _only_in(one: Node, other: Node, field: str) -> list[object]:
    return [item for item in one.get(field, ()) if item not in other.get(field, ())]


def _version(old: Node, new: Node) -> list[str]:
    name = old["name"]
    changes = [f"{name}: no longer served"] if old["served"] and not new["served"] else []
    changes += [f"{name}: subresource {sub} removed" for sub in _only_in(old, new, "subresources")]
    before, after = (version.get("schema", {}).get("openAPIV3Schema", {}) for version in (old, new))
    return changes + _schema(_before_classes(before, after), after, name)


def _before_classes(old: Node, new: Node) -> Node:
    """A kind that gains classes leaves defaults to the operator, and its rules restate what was required."""
    old_spec, new_spec = (schema.get("properties", {}).get("spec", {}) for schema in (old, new))
    if CLASS_NAME in old_spec.get("properties", {}) or CLASS_NAME not in new_spec.get("properties", {}):
        return old
    properties = {**old.get("properties", {}), "spec": _without_dropped_defaults(old_spec, new_spec)}
    return {**old, "properties": properties, RULES: new.get(RULES, ())}


def _without_dropped_defaults(old: Node, new: Node) -> Node:
    fields = old.get("properties", {}).items()
    inner = {name: _without_dropped_defaults(field, new.get("properties", {}).get(name, {})) for name, field in fields}
    return {**{key: value for key, value in old.items() if key != "default" or key in new}, "properties": inner}


def _schema(old: Node, new: Node, path: str) -> list[str]:
    changes = [text for check in (_type, _permissiveness, _enum, _limits, _changed) for text in check(old, new, path)]
    fields = new.get("properties", {})
    for name, before in old.get("properties", {}).items():
        place = f"{path}.{name}"
        if name in fields:
            changes += _schema(before, fields[name], place)
        elif not new.get(PRESERVE_UNKNOWN_FIELDS):
            changes.append(f"{place} removed")
    changes += [f"{path}.{name} is required now" for name in _only_in(new, old, "required")]
    for inner, mark in (("items", "[]"), ("additionalProperties", "{}")):
        before = old.get(inner)
        after = new.get(inner)
        if isinstance(before, Mapping) and isinstance(after, Mapping):
            changes += _schema(before, after, path + mark)
        elif isinstance(before, Mapping) and not new.get(PRESERVE_UNKNOWN_FIELDS):
            changes.append(f"{path}{mark} removed")
    return changes


def _type(old: Node, new: Node, path: str) -> list[str]:
    was = old.get("type")
    now = new.get("type")
    if was == now:
        widened = not old.get(INT_OR_STRING) or new.get(INT_OR_STRING) or (now is None and _accepts_anything(new))
    elif now is None:
        widened = _accepts_anything(new) or (bool(new.get(INT_OR_STRING)) and was in ("integer", "string"))
    else:
        widened = (was, now) == ("integer", "number")
    return [] if widened else [f"{path}: type {_type_name(old)} became {_type_name(new)}"]


def _accepts_anything(node: Node) -> bool:
    return bool(node.get(PRESERVE_UNKNOWN_FIELDS)) and "type" not in node


def _type_name(node: Node) -> str:
    return "int-or-string" if node.get(INT_OR_STRING) else str(node.get("type", "anything"))


def _permissiveness(old: Node, new: Node, path: str) -> list[str]:
    changes = []
    if old.get(PRESERVE_UNKNOWN_FIELDS) and not new.get(PRESERVE_UNKNOWN_FIELDS):
        changes.append(f"{path}: unknown fields are dropped now")
    if old.get("nullable") and not new.get("nullable"):
        changes.append(f"{path}: null is refused now")
    return changes


def _enum(old: Node, new: Node, path: str) -> list[str]:
    if "enum" not in new:
        return []
    if "enum" not in old:
        return [f"{path}: only {', '.join(map(str, new['enum']))} allowed now"]
    return [f"{path}: value {value} removed" for value in _only_in(old, new, "enum")]


def _limits(old: Node, new: Node, path: str) -> list[str]:
    changes = []
    for names, tighter in ((_LOWER, operator.gt), (_UPPER, operator.lt)):
        for name in names:
            if name in new and (name not in old or tighter(new[name], old[name])):
                changes.append(f"{path}: {name} {old.get(name, 'unlimited')} became {new[name]}")
    for name in ("exclusiveMinimum", "exclusiveMaximum", "multipleOf"):
        if new.get(name) and new[name] != old.get(name):
            changes.append(f"{path}: {name} {new[name]} is new")
    return changes


def _extends(old: str, new: str) -> bool:
    """Whether an anchored pattern has become the first of several alternatives."""
    return old.startswith("^(?:") and old.endswith(")$") and new.startswith(f"^(?:{old[1:-1]}|") and new.endswith(")$")


def _changed(old: Node, new: Node, path: str) -> list[str]:
    old = with_pattern(old)
    new = with_pattern(new)
    changes = []
    for name in ("pattern", "format"):
        if name in new and new[name] != old.get(name) and not _extends(old.get(name, ""), new[name]):
            changes.append(f"{path}: {name} changed from {old.get(name)} to {new[name]}")
    known = [rule["rule"] for rule in old.get("x-kubernetes-validations", ())]
    changes += [
        f"{path}: rule {r['rule']} is new"
        for r in new.get("x-kubernetes-validations", ())
        if r["rule"] not in known and not _adds_alternatives(old, r["rule"])
    ]
    if "default" in old and old["default"] != new.get("default"):
        changes.append(f"{path}: default {old['default']} became {new.get('default', 'nothing')}")
    keys = "x-kubernetes-list-map-keys"
    if new.get(keys) and new[keys] != old.get(keys):
        changes.append(f"{path}: list map keys changed to {', '.join(new[keys])}")
    return changes


def _adds_alternatives(old: Node, rule: str) -> bool:
    """Whether a rule asks for exactly one of a field that was required and others that did not exist."""
    names = re.findall(r"has\(self\.(\w+)\)", rule)
    if not names or exactly_one_rule(names)["rule"] != rule:
        return False
    return names[0] in old.get("required", ()) and not old.get("properties", {}).keys() & names[1:]
