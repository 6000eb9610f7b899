"""Compares the variables and encrypted fields of a manifest with the live object. Pure."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Any, NamedTuple

from common.cli.features.values import value
from common.cli.preview.coverage import flux_owner
from common.cli.preview.unknown.syntax import Variables, is_encrypted, may_be_literal
from common.json_types import JsonDict
from common.resources.validate import FieldPath


class UnknownField(NamedTuple):
    """A field that the cluster does not get as it is written."""

    path: FieldPath
    text: str
    live: Any
    """The value of the live object; None if there is none."""
    is_key: bool = False
    """Whether `text` and `live` are the last step of the path."""


def unknown_fields(manifest: JsonDict, live: JsonDict | None, variables: Variables) -> Iterator[UnknownField]:
    """Yield the fields with ciphertext or variables, and those in which Flux has turned `$$` into `$`.

    Where `${NAME}` may be meant for the application, it counts only if the live object shows that Flux replaces it.
    """
    awaits_flux = flux_owner(live) is not None and flux_owner(manifest) is None

    def is_unknown(path: FieldPath, text: str, stored: object) -> bool:
        if text == stored:
            return False
        if is_encrypted(text) or (variables.names(text) and not may_be_literal(path)):
            return True
        return awaits_flux and "$" in text and variables.can_become(text, stored)

    pending: list[tuple[FieldPath, Any, Any]] = [((), manifest, live)]
    for path, node, stored in pending:
        if isinstance(node, str) and is_unknown(path, node, stored):
            yield UnknownField(path, node, stored)
        elif isinstance(node, list):
            pairs = zip(node, _counterparts(node, value(stored, list), variables), strict=True)
            pending += (((*path, index), *pair) for index, pair in enumerate(pairs))
        elif isinstance(node, dict):
            entries = value(stored, dict)
            for key, item in node.items():
                if variables.names(key) and key not in entries:
                    fitting = (other for other in entries if other not in node and variables.can_become(key, other))
                    yield UnknownField((*path, key), key, next(fitting, None), is_key=True)
                else:
                    pending.append(((*path, key), item, entries.get(key)))


def _counterparts(items: Sequence[object], stored: Sequence[object], variables: Variables) -> Iterator[object]:
    """Pair the items of a list by name, so that removing one does not give its values to the next."""
    written = {_name(item) for item in items} - {""}
    by_name = {_name(item): item for item in stored}
    spare = [item for item in stored if _name(item) not in written]
    for item in items:
        name = _name(item)
        if name and name in by_name:
            yield by_name[name]
            continue
        fitting = (index for index, other in enumerate(spare) if variables.can_become(name, _name(other)))
        index = next(fitting, None)
        yield None if index is None else spare.pop(index)


def _name(item: object) -> str:
    return value(item, str, "name") if isinstance(item, dict) else str(item)
