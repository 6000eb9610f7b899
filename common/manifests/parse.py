"""Parses the content of one file as kubectl does: it is split at `---`, and each part is JSON or else YAML."""

from __future__ import annotations

import codecs
import json
import re
from collections.abc import Iterator
from contextlib import suppress
from itertools import islice
from typing import Any

import msgspec
import yaml

from common.manifests.document import InputError, Position
from common.manifests.limits import MAX_DEPTH, TOO_DEEP, TOO_MANY_VALUES, LimitExceeded, Usage
from common.manifests.scalars import number, resolve
from common.manifests.tree import TreeBuilder

_SEPARATOR = re.compile(r"^\ufeff?(?:%YAML .*\n)?---[ \t]*(?:#.*)?$", re.MULTILINE)
_JSON_START = re.compile(r'\s*\{\s*"')
_JSON_TOKEN = re.compile(r'([ \t\n,:]*+)("(?:[^"\\\n]++|\\.)*+"|[{}\[\]]|true|false|null|-?[0-9][-+.0-9eE]*+)')
_JSON_WORDS = {"true": True, "false": False, "null": None}
_CONTROL = re.compile("[\x00-\x08\x0b\x0c\x0e-\x1f\x7f-\x84\x86-\x9f\ufffe\uffff]")
_CONTEXT_LENGTH = 400
_HINTS = (
    (re.compile(r"(?m)(?:^ *|[:-] +)\{\{"), "If this is a template, render it first"),
    (re.compile(r"(?m)^ *\t"), "Indent with spaces, not tabs"),
    (re.compile("\xa0"), "Replace the non-breaking space (U+00A0) with an ordinary one"),
    (re.compile(r"(?m)^```"), "Remove the Markdown code fence"),
    (re.compile(r"(?m)^\s*//"), "Comments start with # in YAML, and JSON has none"),
    (re.compile(r"(?m)^(?:<{7}|={7}|>{7})"), "Resolve the merge conflict"),
    (re.compile(r"[:\[,-] +[@*`%]"), "Put a value that starts with @, *, % or ` in quotes"),
)


def parse(content: bytes, file: str, usage: Usage) -> list[tuple[object, Position]]:
    """Return the value and the position of each document. Raises InputError, which never quotes a value."""
    decoded = _decode(content)
    _refuse_too_many_values(decoded, file, usage)
    documents = []
    for text, first_line in _parts(decoded):
        part = _Part(text, first_line, TreeBuilder(usage))
        try:
            documents += part.parse()
        except yaml.MarkedYAMLError as error:
            raise InputError(file, *_syntax_error(error, text, first_line)) from None
        except (ValueError, LimitExceeded) as error:
            raise InputError(file, part.line, str(error)) from None
    return documents


def _decode(content: bytes) -> str:
    """PowerShell redirects output as UTF-16. Like kubectl, this replaces invalid bytes, as in a Latin-1 comment."""
    encoding = "utf-16" if content.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)) else "utf-8"
    return content.decode(encoding, errors="replace").replace("\r\n", "\n").replace("\r", "\n")


def _refuse_too_many_values(text: str, file: str, usage: Usage) -> None:
    """Count the values of a large file first, which takes a fraction of the time and memory of building them."""
    if len(text) > usage.values_left and (excess := next(islice(_value_events(text), usage.values_left, None), None)):
        raise InputError(file, excess.start_mark.line + 1, TOO_MANY_VALUES)


def _value_events(text: str) -> Iterator[Any]:
    """Yield an event for each document and value, up to the first error, which the actual parsing reports."""
    expects_key: list[bool | None] = [None]  # for each open collection; None unless it is a mapping
    with suppress(yaml.YAMLError):
        for event in iter(yaml.CSafeLoader(text).get_event, None):
            if isinstance(event, yaml.CollectionEndEvent):
                expects_key.pop()
            elif isinstance(event, yaml.DocumentStartEvent):
                yield event
            elif isinstance(event, yaml.NodeEvent):
                if not (is_key := expects_key[-1]):
                    yield event
                if is_key is not None:
                    expects_key[-1] = not is_key
                if isinstance(event, yaml.CollectionStartEvent):
                    expects_key.append(isinstance(event, yaml.MappingStartEvent) or None)
                    if len(expects_key) > MAX_DEPTH:
                        return


def _parts(text: str) -> Iterator[tuple[str, int]]:
    start = 0
    line = 1
    for separator in _SEPARATOR.finditer(text):
        yield text[start : separator.start()].removeprefix("\ufeff"), line
        end = separator.end() + 1
        line += text.count("\n", start, end)
        start = end
    yield text[start:].removeprefix("\ufeff"), line


class _Part:
    def __init__(self, text: str, first_line: int, tree: TreeBuilder) -> None:
        self._text = text
        self._first_line = self.line = first_line
        self._tree = tree

    def parse(self) -> list[tuple[object, Position]]:
        usage = self._tree.usage
        usage.add_value()  # so that empty parts are limited too
        if _JSON_START.match(self._text):
            values = usage.values
            if self._parse_json():
                return self._tree.documents
            self._tree = TreeBuilder(usage)
            usage.values = values
        self._parse_yaml()
        return self._tree.documents

    def _parse_json(self) -> bool:
        """Return False if the text may be YAML instead. libyaml rejects streams, surrogate pairs and long keys."""
        start = offset = complete = 0
        try:
            while token := _JSON_TOKEN.match(self._text, offset):
                self.line += token[1].count("\n")
                offset = token.end()
                self._add_token(token[2])
                if not self._tree.depth:
                    msgspec.json.decode(self._text[start:offset], type=msgspec.Raw)  # checks commas and colons
                    start = offset
                    complete += 1
        except ValueError, msgspec.DecodeError:
            pass
        if complete and _JSON_START.match(self._text, start):
            raise ValueError("Invalid JSON in the object that reaches this line. Check its commas and brackets")
        return not self._text[start:].strip()

    def _add_token(self, token: str) -> None:
        if token in ("{", "["):
            self._tree.start([] if token.startswith("[") else {}, self.line)
        elif token in ("}", "]"):
            self._tree.end()
        elif token.startswith('"'):
            self._tree.scalar(json.loads(token), self.line)
        else:
            self._tree.scalar(_JSON_WORDS[token] if token in _JSON_WORDS else number(token), self.line)

    def _parse_yaml(self) -> None:
        if control := _CONTROL.search(self._text):
            self.line = self._first_line + self._text.count("\n", 0, control.start())
            raise ValueError(f"YAML does not allow the character U+{ord(control[0]):04X}. Save the file as UTF-8 text")
        events: Iterator[Any] = yaml.parse(self._text, yaml.CSafeLoader)
        for event in events:
            self.line = self._first_line + event.start_mark.line
            match event:
                case yaml.ScalarEvent(value=text):
                    plain = not event.style
                    value = resolve(text, event.tag, plain=plain)
                    self._tree.scalar(value, self.line, event.anchor, merge=plain and text == "<<")
                case yaml.MappingStartEvent():
                    self._tree.start({}, self.line, event.anchor)
                case yaml.SequenceStartEvent():
                    self._tree.start([], self.line, event.anchor)
                case yaml.CollectionEndEvent():
                    self._tree.end()
                case yaml.AliasEvent(anchor=str(anchor)):
                    self._tree.alias(anchor, self.line)


def _syntax_error(error: yaml.MarkedYAMLError, text: str, first_line: int) -> tuple[int, str]:
    """Return the line and the message. libyaml's descriptions are constants, so they cannot contain a secret."""
    context = error.context_mark
    mark = context if error.context == "while scanning a simple key" else error.problem_mark
    assert mark is not None  # noqa: S101 - libyaml marks every error
    index = min(mark.index, len(text.rstrip()))
    line = first_line + text.count("\n", 0, index)
    if error.problem == "exceeded maximum nesting depth":  # recent versions of libyaml notice it first
        return line, TOO_DEEP
    before = text[max(0, index - _CONTEXT_LENGTH) : index]
    after = text[index : index + _CONTEXT_LENGTH]
    written = "\n".join(before.split("\n")[-2:]) + after.partition("\n")[0]  # the cause is often a line earlier
    message = f"Invalid YAML: {error.problem}"
    if context is not None and first_line + context.line != line:
        message += f" {error.context} that starts on line {first_line + context.line}"
    hint = next((hint for pattern, hint in _HINTS if pattern.search(written)), "Check the indentation and the quotes")
    return line, f"{message}. {hint}"
