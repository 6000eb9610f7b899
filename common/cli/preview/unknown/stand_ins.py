"""Finds valid values for the fields that neither the files nor the cluster show, so that the others are checked."""

from __future__ import annotations

import dataclasses
import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import suppress
from typing import Any

from common.cli.features.values import value
from common.cli.preview.unknown.syntax import STAND_IN, Variables, is_encrypted
from common.json_types import JsonDict
from common.manifests.document import Document, Finding, Position
from common.manifests.scalars import resolve
from common.resources.fields import describe_pattern
from common.resources.validate import FieldPath, format_path
from common.workload.mounts import field_name, walk

OMITTED = object()
MAX_ATTEMPTS = 300
_FILLERS = (
    STAND_IN,
    "1",
    "3",
    "not_substituted",
    f"https://{STAND_IN}.invalid",
    f"{STAND_IN}.invalid:443",
    "4Gi",
    "1h",
    "1s",
    "0 0 * * *",
    "00:00",
    "2026-01-01T00:00:00Z",
    "true",
    "false",
)
_REQUIRED_IN_PODS = re.compile(r"name|secretName|claimName|key|topologyKey|image|path|mountPath|port|containerPort")
"""No schema covers the parts of core objects that a spec embeds."""
_CROSS_REFERENCES = ("name", "receiver", "roles", "muteTimeIntervals", "activeTimeIntervals")
_EXAMPLE = re.compile(r"such as ([^\s,]*[^\s,.])")

Choices = Mapping[FieldPath, object]


def candidates(
    path: FieldPath, text: str, variables: Variables, schema: JsonDict, names: Sequence[str]
) -> list[object]:
    """Return the values to try for a field, the most likely one first."""
    for step in path:
        schema = value(schema, dict, "items") if isinstance(step, int) else value(schema, dict, "properties", step)
    name = path[-1]
    expected = describe_pattern(schema.get("pattern", "").removesuffix("$") + r"\Z")
    examples = _EXAMPLE.findall(f"{schema.get('description', '')} {expected}")
    fillers = [*map(str, schema.get("enum", ())), *examples, *_FILLERS]
    if field_name(path) in _CROSS_REFERENCES:
        fillers += names
    if name in ("port", "containerPort"):
        fillers.insert(0, "1")
    elif _REQUIRED_IN_PODS.fullmatch(str(name)) or re.search(schema.get("pattern", "^$"), STAND_IN):
        fillers.insert(0, STAND_IN)
    filled = [] if is_encrypted(text) else [variables.fill(text, filler, defaults=True) for filler in fillers]
    found = list(dict.fromkeys(map(_typed, (*filled, *fillers))))
    if isinstance(name, int):
        return [*found, OMITTED]
    has_defaults = len(set(filled)) == 1
    found.insert(1 if has_defaults or _REQUIRED_IN_PODS.fullmatch(name) else 0, OMITTED)
    return [*found, *examples, "1", {}]  # an example such as 17.10 may have to stay a string


def inner_names(document: Document) -> list[str]:
    """Return the names by which the parts of a spec refer to each other, which an unknown one may have to match."""
    found = (item for path, item in walk(document.object.get("spec")) if field_name(path) in _CROSS_REFERENCES)
    return [name for name in found if isinstance(name, str) and "$" not in name and not is_encrypted(name)]


def choose(
    document: Document, options: Mapping[FieldPath, Sequence[object]], errors: Callable[[Document], Sequence[Finding]]
) -> Document:
    """Return the document with the candidates that give the fewest errors. Those that remain are not their fault."""
    chosen = {path: values[0] for path, values in options.items()}
    found = errors(edited(document, chosen)) if options else ()
    tried: set[tuple[FieldPath, int]] = set()
    while found and len(tried) < MAX_ATTEMPTS:
        suspects = sorted(options, key=lambda path: _blame(found, path), reverse=True)
        attempts = ((path, index) for path in suspects for index in range(1, len(options[path])))
        if (attempt := next((attempt for attempt in attempts if attempt not in tried), None)) is None:
            break
        tried.add(attempt)
        path, index = attempt
        trial = {**chosen, path: options[path][index]}
        result = errors(edited(document, trial))
        if _cost(result, path) < _cost(found, path):
            chosen = trial
            found = result
    return edited(document, chosen)


def is_about(finding: Finding, path: FieldPath) -> bool:
    """Whether a finding is about the stand-in of this field."""
    field = format_path(path)
    return finding.field == field or finding.field.startswith(f"{field}.") or f"{field}: " in finding.message


def _blame(errors: Sequence[Finding], path: FieldPath) -> int:
    """Rate how likely it is that a field causes the errors. A rule about several fields only mentions their names."""
    name = field_name(path)
    return sum(2 * is_about(error, path) + (name in f"{error.field} {error.message}") for error in errors)


def _cost(errors: Sequence[Finding], path: FieldPath) -> tuple[int, ...]:
    """An error without a reason comes from the schema, and keeps the operator's rules from running."""
    return sum(not error.reason for error in errors), _blame(errors, path), len(errors)


def _typed(text: str) -> object:
    """Flux substitutes in YAML, so `${SIZE}` can become a number."""
    with suppress(ValueError):
        return OMITTED if (typed := resolve(text, None, plain=True)) is None else typed
    return text


def edited(document: Document, choices: Choices) -> Document:
    """Return the document with these fields set or omitted. The others keep their lines."""
    parents = {path[:length] for path in choices for length in range(len(path))}

    def children(node: Any, position: Position, path: FieldPath) -> Iterator[tuple[Any, Any, Position]]:
        items = dict(enumerate(node)) if isinstance(node, list) else node
        added = [chosen[-1] for chosen in choices if chosen[:-1] == path and chosen[-1] not in items]
        for step in (*items, *added):
            place = (position.children or {}).get(step, Position(position.line))
            if (*path, step) not in choices:
                yield step, *rebuilt(items[step], place, (*path, step))
            elif choices[*path, step] is not OMITTED:
                yield step, choices[*path, step], place._replace(children=None)

    def rebuilt(node: Any, position: Position, path: FieldPath) -> tuple[Any, Position]:
        if path not in parents:
            return node, position
        kept = list(children(node, position, path))
        if isinstance(node, list):
            kept = [(index, item, place) for index, (_, item, place) in enumerate(kept)]
        items = {step: item for step, item, _ in kept}
        places = {step: place for step, _, place in kept}
        return list(items.values()) if isinstance(node, list) else items, position._replace(children=places)

    manifest, position = rebuilt(document.object, document.position, ())
    return dataclasses.replace(document, object=manifest, position=position)
