"""Checks the `kubectl patch` commands of a page."""

import re
import shlex
from collections.abc import Iterator
from functools import partial
from typing import Any

import yaml

from tests.reference.examples.fields import check_fields, child_schema
from tests.reference.operators import Schema, all_resources

PATCH = re.compile(r"kubectl (?:[^\n`|;]* )?patch (?:'[^']*'|\\\n|[^\n`])*")
_VALUE_FLAGS = {"-n", "--namespace", "--context", "--type", "-p", "--patch", "--patch-file", "--subresource", "-o"}


def check_patch(command: str) -> list[str]:
    words = iter(shlex.split(command.replace("\\\n", " "), comments=True))
    flags = {}
    positional = []
    for word in words:
        flag, equals, value = word.partition("=")
        if flag in _VALUE_FLAGS:
            flags[flag] = value if equals else next(words, "")
        elif not word.startswith("-"):
            positional.append(word)
    text = flags.get("-p") or flags.get("--patch")
    if text is None:
        return []
    target = positional[positional.index("patch") + 1].partition("/")[0]
    name, _, group = target.lower().partition(".")
    candidates = [
        r
        for r in all_resources()
        if name in (r.names["plural"], r.names["singular"], *r.names.get("shortNames", ()))
        and group in ("", r.group, f"{r.version}.{r.group}")
    ]
    if not candidates:
        return [f"no operator serves {target}"] if any(group == r.group for r in all_resources()) else []
    if flags.get("--type") not in ("merge", "json"):
        return [f"patching {target} needs --type=merge or --type=json"]
    try:
        patch = yaml.safe_load(text)
    except yaml.YAMLError as error:
        return [f"the patch is not JSON: {error}"]
    check = _check_json_patch if flags["--type"] == "json" else partial(check_fields, patch=True)
    return min(([f"patch of {r.kind}: {p}" for p in check(patch, r.schema)] for r in candidates), key=len)


def _check_json_patch(operations: list[dict[str, Any]], schema: Schema) -> Iterator[str]:
    for operation in operations:
        field: Schema | None = schema
        for step in operation["path"].split("/")[1:]:
            field = None if field is None else child_schema(field, step)
        if field is None:
            yield f"unknown field {operation['path']}"
        elif "value" in operation:
            yield from check_fields(operation["value"], field, patch=True)
