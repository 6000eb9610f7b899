"""The fields that differ between two objects, without credentials. Pure."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Any

import msgspec

from common.json_types import JsonDict

HIDDEN = "(hidden)"
_WORDS = "passw|passphrase|token|secret|credential|authorization|authentication|(access|api|private)[-_.]?key"
_CREDENTIAL = re.compile(f"{_WORDS}|last-accepted-spec", re.IGNORECASE)
_REFERENCE = re.compile(
    r"(\.name|\.key|\.secretName|\.secrets|(config|peer|server|operator|aws|Pull)Secrets?|SecretName|File)$"
)
"""The fields that only name a Secret, a key or a file."""
_INLINE = re.compile(rf"({_WORDS})[\w.-]{{0,64}}['\"]?\s?[=:]|://[^/\s@]{{1,512}}@|Bearer ", re.IGNORECASE)
_PLAIN_KEY = re.compile(r"[\w-]+")


class Change(msgspec.Struct, frozen=True):
    """One field. It is None on the side where it is absent."""

    field: str
    before: object
    after: object


def changes(before: Any, after: Any, path: str = "", *, hide: bool = False) -> Iterator[Change]:
    """Yield the scalars and lists of scalars that differ. With `hide`, no value is shown."""
    if before == after and type(before) is type(after):
        return
    old = _children(before, path)
    new = _children(after, path)
    if (old or new) and (old is not None or before is None) and (new is not None or after is None):
        old = old or {}
        new = new or {}
        if old == new:
            yield Change(f"{path} (order)", *([_name(item) for item in items] for items in (before, after)))
        for field in {**old, **new}:
            yield from changes(old.get(field), new.get(field), field, hide=hide)
    else:
        yield Change(path, _shown(before, path, hide), _shown(after, path, hide))


def _children(value: object, path: str) -> JsonDict | None:
    """Return the parts of a mapping or of a list of mappings by their paths. Items go by name if all have one."""
    if isinstance(value, dict):
        paths = (f"{path}.{key}".removeprefix(".") if _PLAIN_KEY.fullmatch(key) else f"{path}[{key}]" for key in value)
        return dict(zip(paths, value.values(), strict=True))
    if not isinstance(value, list) or not all(isinstance(item, dict) for item in value):
        return None
    names = [_name(item) for item in value]
    if all(names) and len(set(names)) == len(names):
        return {
            f"{path}[{name}]": {k: v for k, v in item.items() if k != "name"}
            for name, item in zip(names, value, strict=True)
        }
    return {f"{path}[{index}]": item for index, item in enumerate(value)}


def _name(item: JsonDict) -> str:
    name = item.get("name")
    return name if isinstance(name, str) else ""


def _shown(value: object, path: str, hide: bool) -> object:
    if value is None or (isinstance(value, bool) and not hide):
        return value
    if hide or (_CREDENTIAL.search(path) and not _REFERENCE.search(path)) or _INLINE.search(str(value)):
        return HIDDEN
    items = value if isinstance(value, list) else [value]
    return HIDDEN if any(isinstance(item, dict) for item in items) and _CREDENTIAL.search(str(value)) else value
