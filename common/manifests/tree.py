"""Builds values and their positions from a parser's events, without recursion and within the limits.

PyYAML's own composer overflows the C stack on deep nesting, and expands merge keys before they can be counted.
"""

from __future__ import annotations

from copy import deepcopy
from dataclasses import dataclass, field
from typing import Any

from common.json_types import JsonDict
from common.manifests.document import Position
from common.manifests.limits import Usage, check_depth
from common.manifests.scalars import key_text


@dataclass(slots=True)
class _Node:
    value: Any
    position: Position
    values: int = 1
    characters: int = 0
    depth: int = 0
    key: _Node | None = None
    """In an unfinished mapping: the key that waits for its value."""
    written: dict[str, int] | None = None
    """In a mapping: the lines of its own keys, as opposed to merged ones."""
    is_merge_key: bool = False


@dataclass
class TreeBuilder:
    """Receives the events of one file. Its methods raise ValueError or LimitExceeded."""

    usage: Usage
    documents: list[tuple[object, Position]] = field(default_factory=list)
    _open: list[_Node] = field(default_factory=list)
    _anchors: dict[str, _Node] = field(default_factory=dict)

    @property
    def depth(self) -> int:
        """The number of unfinished lists and mappings."""
        return len(self._open)

    def start(self, empty: JsonDict | list[object], line: int, anchor: str | None = None) -> None:
        """Start a mapping or a list."""
        check_depth(self.depth + 1)
        self._open.append(self._anchored(_Node(empty, Position(line, {}), depth=1, written={}), anchor))

    def end(self) -> None:
        """Finish the innermost mapping or list."""
        if not self._open:
            raise ValueError("There is nothing to close")
        self._add(self._open.pop())

    def scalar(self, value: object, line: int, anchor: str | None = None, *, merge: bool = False) -> None:
        """Add a key or a value. `merge` marks the key `<<`."""
        characters = len(value) if isinstance(value, str) else 0
        self._add(self._anchored(_Node(value, Position(line), characters=characters, is_merge_key=merge), anchor))

    def alias(self, anchor: str, line: int) -> None:
        """Add a copy of an anchored value."""
        node = self._anchors.get(anchor)
        if node is None:
            raise ValueError("The alias has no anchor in this document. If * starts a string, put it in quotes")
        if any(node is parent for parent in self._open):
            raise ValueError("The alias is inside its own anchor, so it would expand forever. Remove it")
        check_depth(self.depth + node.depth)
        self.usage.add_alias(node.values, node.characters)
        position = Position(line, node.position.children)
        self._add(_Node(deepcopy(node.value), position, node.values, node.characters, node.depth))

    def _anchored(self, node: _Node, anchor: str | None) -> _Node:
        if anchor is not None:
            self._anchors[anchor] = node
        return node

    def _add(self, node: _Node) -> None:
        parent = self._open[-1] if self._open else None
        if parent is not None and isinstance(parent.value, dict) and parent.key is None:
            key_text(node.value)
            parent.key = node
            return
        self.usage.add_value()
        if parent is None:
            self.documents.append((node.value, node.position))
            self._anchors.clear()
            return
        parent.values += node.values
        parent.characters += node.characters
        parent.depth = max(parent.depth, node.depth + 1)
        key = parent.key
        parent.key = None
        if key is None:
            _children(parent.position)[len(parent.value)] = node.position
            parent.value.append(node.value)
        elif key.is_merge_key:
            _merge(parent, node, key.position.line)
        else:
            parent.characters += key.characters
            _set(parent, key_text(key.value), node.value, node.position._replace(line=key.position.line), own=True)


def _set(mapping: _Node, key: str, value: object, position: Position, *, own: bool) -> None:
    written = mapping.written
    assert written is not None  # noqa: S101 - only called for mappings
    if key in written:
        conflicts = mapping.value[key] != value or _children(mapping.position)[key].conflicts
        position = Position(position.line, position.children, written[key], conflicts)
    if own:
        written[key] = position.line
    mapping.value[key] = value
    _children(mapping.position)[key] = position


def _merge(mapping: _Node, node: _Node, line: int) -> None:
    """The first of several mappings wins. Unlike the YAML specification, kubectl lets them replace earlier keys."""
    sources = [(node.value, node.position)]
    if isinstance(node.value, list):
        sources = list(zip(node.value, _children(node.position).values(), strict=True))
    for source, position in reversed(sources):
        if not isinstance(source, dict):
            raise ValueError("The merge key << needs a mapping or a list of mappings, such as <<: *defaults")
        for key, value in source.items():
            at = _children(position)[key]
            _set(mapping, key, value, at._replace(line=line) if key in (mapping.written or ()) else at, own=False)


def _children(position: Position) -> dict[str | int, Position]:
    assert position.children is not None  # noqa: S101 - only called for lists and mappings
    return position.children
