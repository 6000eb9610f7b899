"""A document of a manifest file, with the line of each field, and what can be wrong with it."""

from __future__ import annotations

import re
from dataclasses import dataclass
from typing import Any, NamedTuple

from common.json_types import JsonDict
from common.resources.validate import FieldPath

_FIELD_IN_MESSAGE = re.compile(r"^spec(?=: )|(?<![\w./-])(?:spec|metadata)(?:\.[\w-]+|\[[^\]]+\])+")
_SEGMENT = re.compile(r"\[(\d+)\]|\[['\"]?([^\]]*?)['\"]?\]|([^.\[]+)")


class Position(NamedTuple):
    """Where a value is written. The line of a field is that of its key."""

    line: int
    children: dict[str | int, Position] | None = None
    replaces: int = 0
    """The line of an earlier value of the same key, if there is one."""
    conflicts: bool = False
    """Whether that value is a different one."""


@dataclass(frozen=True)
class Finding:
    """Something wrong in a file. Its text can quote the file, so escape it for a terminal."""

    file: str
    line: int
    """0 if it is about the whole file."""
    field: str
    """Such as `spec.snapshots[0].name`; empty if it is not about one field."""
    message: str
    error: bool = True
    """False for a warning: the resource can be applied, but part of it has no effect."""
    reason: str = ""
    """The reason in the operator's condition; empty if an operator would not report the finding."""

    @property
    def text(self) -> str:
        """The field and the message, unless the field is the first word of that anyway."""
        if not self.field or self.message.startswith(f"{self.field} "):
            return self.message
        return ": ".join(filter(None, (self.field, self.message)))

    def __str__(self) -> str:
        place = f"{self.file}:{self.line}" if self.line else self.file
        return ": ".join(part for part in (place, self.text) if part)


class InputError(Exception):
    """A file is invalid or exceeds a limit. `str()` gives `file:line: message`."""

    def __init__(self, file: str, line: int, message: str) -> None:
        self.finding = Finding(file, line, "", message)
        super().__init__(str(self.finding))


class Unreadable(InputError):
    """A file cannot be opened."""


@dataclass(frozen=True, eq=False)
class Document:
    """A mapping at the top of a file or in a List. It need not be a Kubernetes object."""

    object: JsonDict
    """The JSON that kubectl would send."""
    file: str
    position: Position

    @property
    def api_version(self) -> str:
        """The apiVersion, or "" if there is none."""
        return _text(self.object, "apiVersion")

    @property
    def kind(self) -> str:
        """The kind, or "" if there is none."""
        return _text(self.object, "kind")

    @property
    def name(self) -> str:
        """The name, or "" if there is none."""
        return _text(self.object, "metadata", "name")

    @property
    def namespace(self) -> str:
        """The namespace, or "" if there is none."""
        return _text(self.object, "metadata", "namespace")

    def texts(self, *path: str) -> dict[str, str]:
        """Return the string entries of the mapping at a path of keys."""
        found = value_at(self.object, *path)
        return {key: text for key, text in found.items() if isinstance(text, str)} if isinstance(found, dict) else {}

    def at(self, path: FieldPath | str) -> Position:
        """Return the position of a field such as `spec.nodes[0].size`, or of its nearest parent if it is absent."""
        position = self.position
        for step in _parse_path(path) if isinstance(path, str) else path:
            children = position.children or {}
            if step not in children:  # the keys of legacy kinds match in any case
                step = next((key for key in children if str(key).lower() == str(step).lower()), step)
            if step not in children:
                break
            position = children[step]
        return position

    def line(self, path: FieldPath | str = ()) -> int:
        """Return the line of a field, or of its nearest parent if it is absent."""
        return self.at(path).line

    def nearest(self, path: FieldPath | str) -> tuple[FieldPath, Any]:
        """Return the path and the value of a field, or of its nearest parent if it is absent."""
        steps = _parse_path(path) if isinstance(path, str) else path
        value: Any = self.object
        for index, step in enumerate(steps):
            try:
                value = (value if isinstance(value, dict | list) else {})[step]  # type: ignore[index]
            except LookupError, TypeError:
                return steps[:index], value
        return steps, value

    def finding(self, path: FieldPath | str, field: str, message: str, *, error: bool, reason: str = "") -> Finding:
        """Return a finding at the line of `path`."""
        return Finding(self.file, self.line(path), field, message, error, reason)

    def locate(self, message: str, field: str = "", *, error: bool = True, reason: str = "") -> Finding:
        """Place a message at its field, without repeating that in the text."""
        is_in_text = bool(field) and message.startswith(f"{field}: ")
        if not is_in_text and len(self.nearest(field)[0]) < 2:
            return self._locate_by_text(message, error=error, reason=reason)
        for prefix in (field, field.removeprefix("spec.")):
            message = message.removeprefix(f"{prefix}: ")
        return self.finding(field, field, message, error=error, reason=reason)

    def _locate_by_text(self, message: str, *, error: bool, reason: str) -> Finding:
        """Place a message at the first field that it names, else at the start of the document.

        The API server and a registered application may name a field only there. A legacy kind does not have the
        field of a rule, which is that of the current version.
        """
        named = _FIELD_IN_MESSAGE.search(message)
        if named and message.startswith(f"{named[0]}: "):
            return self.locate(message, named[0], error=error, reason=reason)
        return self.finding(named[0] if named else "", "", message, error=error, reason=reason)


def value_at(node: object, *path: str) -> object:
    """Return the value at a path of keys, or None if one is missing or its parent is no mapping."""
    for key in path:
        node = node.get(key) if isinstance(node, dict) else None
    return node


def _text(node: object, *path: str) -> str:
    return value if isinstance(value := value_at(node, *path), str) else ""


def _parse_path(path: str) -> FieldPath:
    return tuple(int(index) if index else key or name for index, key, name in _SEGMENT.findall(path))
