"""Makes the API server reject a value with a sentence, since its own messages quote the schema."""

from __future__ import annotations

from collections.abc import Sequence

from common.json_types import JsonDict, JsonMapping
from common.resources.fields import PATTERN_DESCRIPTIONS

RULES = "x-kubernetes-validations"
_PREFIX = 'self.matches(r"'
_SUFFIX = '")'
_MAX_OCCURRENCES = 4096
"""The API server refuses a CRD if a rule's worst case, all items at their full length, exceeds its cost budget."""


def explain_patterns(schema: JsonMapping, occurrences: int = 1) -> JsonDict:
    """Replace the described patterns of bounded strings with CEL rules that accept the same values."""
    result = dict(schema)
    if "properties" in schema:
        result["properties"] = {name: explain_patterns(s, occurrences) for name, s in schema["properties"].items()}
    for inner, bound in (("items", "maxItems"), ("additionalProperties", "maxProperties")):
        if inner in schema and bound in schema and occurrences * schema[bound] <= _MAX_OCCURRENCES:
            result[inner] = explain_patterns(schema[inner], occurrences * schema[bound])
    pattern = schema.get("pattern", "")
    expected = PATTERN_DESCRIPTIONS.get(pattern.removesuffix("$") + r"\Z")
    if expected and schema.get("type") == "string" and "maxLength" in schema and '"' not in pattern:
        rule = {"rule": _PREFIX + result.pop("pattern") + _SUFFIX, "message": f"expected {expected}"}
        result[RULES] = [rule, *schema.get(RULES, ())]
    return result


def exactly_one_rule(names: Sequence[str]) -> dict[str, str]:
    """Return the CEL rule that an object has exactly one of these fields."""
    rule = " + ".join(f"(has(self.{name}) ? 1 : 0)" for name in names) + " == 1"
    return {"rule": rule, "message": f"set exactly one of {', '.join(names[:-1])} and {names[-1]}"}


def with_pattern(node: JsonMapping) -> JsonMapping:
    """Undo `explain_patterns` for one node of a schema."""
    rules = node.get(RULES) or [{"rule": ""}]
    first = rules[0]["rule"]
    if "pattern" in node or not (first.startswith(_PREFIX) and first.endswith(_SUFFIX)):
        return node
    return {**node, "pattern": first.removeprefix(_PREFIX).removesuffix(_SUFFIX), RULES: rules[1:]}
