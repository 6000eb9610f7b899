"""Renders Kubernetes objects from Jinja2 templates of YAML.

`{{ value }}` writes a numbered placeholder, and the values are inserted after the text is parsed. They therefore need
no quoting and cannot change the structure. Parsing costs a hundred times as much as inserting, so it is cached by text.

    name: {{ name }}                 a whole value of any JSON type ("3" stays a string)
    host: {{ name }}-client          part of a string, as is anything inside quotes or a block scalar
    {{ key }}: true                  a key
"""

from __future__ import annotations

import re
from collections.abc import Hashable
from functools import cache, lru_cache
from importlib.resources import files
from typing import Any, NamedTuple

import jinja2
import yaml

from common.json_types import JsonDict
from common.workload.manifests import to_unstructured

SUFFIX = ".yaml.j2"
MAX_CACHED_SKELETONS = 512  # a template has one text for each combination of branches and loop lengths
_VALUES = "_values"
_PLACEHOLDER = re.compile(r"hole_(\d+)_eloh")


class Placeholder(NamedTuple):
    """A placeholder for a whole value."""

    number: int


class Interpolation(NamedTuple):
    """A string that contains placeholders, as alternating literals and value indexes."""

    parts: tuple[str | int, ...]


class TemplateError(Exception):
    """A template is invalid or was given an unsuitable value. This is a bug in the operator, not a user error."""


class Templates:
    """The templates in the `templates` folder of a package. Each is compiled on first use."""

    def __init__(self, package: str) -> None:
        self._package = package
        folder = files(package).joinpath("templates")
        sources = {f.name: f.read_text("utf-8") for f in folder.iterdir() if f.name.endswith(".j2")}
        environment = jinja2.Environment(
            loader=jinja2.DictLoader(sources),
            undefined=jinja2.StrictUndefined,
            finalize=_placeholder,
            autoescape=False,  # noqa: S701 - values are inserted after parsing, never as text
            trim_blocks=True,
            lstrip_blocks=True,
            auto_reload=False,
        )
        self._names = frozenset(sources)
        self._compile = cache(environment.get_template)

    def render(self, name: str, /, **values: object) -> JsonDict:
        """Render the single object of `<name>.yaml.j2`."""
        documents = self.render_all(name, **values)
        if len(documents) != 1:
            raise TemplateError(f"{self._package}: template {name} contains {len(documents)} objects instead of one")
        return documents[0]

    def render_all(self, name: str, /, **values: object) -> list[JsonDict]:
        """Render the objects of a multi-document template, skipping empty documents."""
        file = name if name.endswith(".j2") else name + SUFFIX
        if file not in self._names:
            raise TemplateError(f"{self._package} has no template {name}")
        given: list[object] = []
        text = self._compile(file).render({**values, _VALUES: given})
        try:
            return [_substitute(document, given) for document in _skeletons(text)]
        except (yaml.YAMLError, TypeError) as error:
            raise TemplateError(f"{self._package}: template {name}: {error}") from error


@jinja2.pass_context
def _placeholder(context: jinja2.runtime.Context, value: object) -> str:
    """Store the value of a `{{ value }}` expression as plain JSON types, and return its placeholder."""
    if isinstance(value, jinja2.Undefined):
        str(value)  # StrictUndefined raises an error that names the variable
    given: list[object] = context[_VALUES]
    given.append(to_unstructured(value))
    return f"hole_{len(given) - 1}_eloh"


class _Loader(yaml.CSafeLoader):
    """A safe loader that parses an unquoted placeholder as a Placeholder and rejects duplicate keys."""

    def construct_mapping(self, node: yaml.MappingNode, deep: bool = False) -> dict[Hashable, object]:
        keys = [self.construct_object(key, deep=True) for key, _ in node.value]
        if duplicates := ", ".join(sorted({str(key) for key in keys if keys.count(key) > 1})):
            raise yaml.constructor.ConstructorError(None, None, f"duplicate key: {duplicates}", node.start_mark)
        return super().construct_mapping(node, deep=deep)


def _construct_placeholder(loader: _Loader, node: yaml.ScalarNode) -> Placeholder:
    found = _PLACEHOLDER.fullmatch(node.value)
    if found is None:
        raise yaml.constructor.ConstructorError(None, None, "invalid placeholder", node.start_mark)
    return Placeholder(int(found[1]))


_Loader.add_implicit_resolver("!hole", re.compile(rf"^{_PLACEHOLDER.pattern}$"), ["h"])
_Loader.add_constructor("!hole", _construct_placeholder)


@lru_cache(maxsize=MAX_CACHED_SKELETONS)
def _skeletons(text: str) -> tuple[object, ...]:
    documents = tuple(_split_strings(d) for d in yaml.load_all(text, _Loader) if d is not None)
    for document in documents:
        if not isinstance(document, dict):
            raise TypeError(f"a document must be a mapping, not {type(document).__name__}")
    return documents


def _split_strings(node: object) -> object:
    """Replace each string that contains placeholders with an Interpolation."""
    if isinstance(node, dict):
        return {_split_strings(key): _split_strings(value) for key, value in node.items()}
    if isinstance(node, list):
        return [_split_strings(value) for value in node]
    if isinstance(node, str) and _PLACEHOLDER.search(node):
        literal_or_number = _PLACEHOLDER.split(node)
        return Interpolation(tuple(int(p) if i % 2 else p for i, p in enumerate(literal_or_number)))
    return node


def _substitute(node: Any, given: list[object]) -> Any:
    kind = type(node)
    if kind is dict:
        return {
            key if type(key) is str else _key(key, given): _substitute(value, given)
            if type(value) in _WITH_PLACEHOLDERS
            else value
            for key, value in node.items()
        }
    if kind is list:
        return [_substitute(value, given) for value in node]
    if kind is Placeholder:
        return given[node.number]
    if kind is Interpolation:
        return "".join(part if type(part) is str else _text(given[part]) for part in node.parts)
    return node


_WITH_PLACEHOLDERS = frozenset({dict, list, Placeholder, Interpolation})


def _key(key: object, given: list[object]) -> str:
    name = _substitute(key, given)
    if not isinstance(name, str):
        raise TypeError(f"a key must be a string, not {type(name).__name__}")
    return name


def _text(value: object) -> str:
    """Format a value inside a string. Lists, mappings, booleans and None have no obvious text form."""
    if isinstance(value, str):
        return value
    if isinstance(value, int | float) and not isinstance(value, bool):
        return str(value)
    raise TypeError(f"a value inside a string must be a string or a number, not {type(value).__name__}")
