"""Finds the YAML in a Markdown page, and what looks like a manifest but is in a place that is not checked."""

import re
import textwrap
from collections.abc import Iterator
from typing import NamedTuple

import yaml

from tests.reference.examples.patches import PATCH
from tests.reference.operators import all_resources

SAMPLE = "sample"
"""The value of a shell variable that the page does not set."""

_FENCE = re.compile(
    r"^(?P<indent> *)(?P<fence>```+|~~~+) *(?P<language>\w*)[^\n]*\n(?P<text>.*?)^ *(?P=fence)", re.M | re.S
)
_HERE_DOCUMENT = re.compile(
    r"^(?P<command>[^\n]*<<-? *(?P<quote>['\"]?)(?P<end>\w+)(?P=quote)[^\n]*)\n(?P<body>.*?)^\t*(?P=end)$", re.M | re.S
)
_READS_YAML = re.compile(r"(-f|--filename)[ =]-|--patch-file|\.ya?ml\b")
_ASSIGNMENT = re.compile(r"^(?:export )?(\w+)=(\"[^\"`]*\"|[^\s\"'`]+)$", re.M)
_MANIFEST = re.compile(
    r"""^[\s>]*(apiVersion:|kind: *[A-Z]|spec: *($|\{)|# values\.yaml)"""  # the start of a line
    r"""|apiVersion\\?"?: *\\?"?[\w.]+\.(triad\.dev|coreos\.com|upmc\.com)/""",  # anywhere, also in JSON
    re.M,
)


class Block(NamedTuple):
    offset: int
    text: str


def yaml_blocks(page: str) -> Iterator[Block]:
    """Yield each YAML block, and each here-document with YAML after the shell has expanded it."""
    variables: dict[str, str] = {}

    def expand(text: str) -> str:
        text = re.sub(r"(?<!\\)\$\([^)]*\)", SAMPLE, text)
        return re.sub(r"(?<!\\)\$(?:(\w+)|\{(\w+)\})", lambda m: variables.get(m[1] or m[2], SAMPLE), text)

    for fence in _FENCE.finditer(page):
        text = textwrap.dedent(fence["text"])
        if _is_yaml(fence):
            yield Block(fence.start(), text)
            continue
        for name, value in _ASSIGNMENT.findall(text):
            variables[name] = expand(value.strip('"'))
        for document in _yaml_here_documents(text):
            body = textwrap.dedent(document["body"])
            yield Block(fence.start(), body if document["quote"] else expand(body).replace(r"\$", "$"))


def unchecked_manifests(page: str) -> Iterator[int]:
    """Yield the offset of each block, and of the first other line, with a manifest that `yaml_blocks` misses."""
    for fence in _FENCE.finditer(page):
        if _is_yaml(fence) or fence["language"] == "python":
            continue
        text = textwrap.dedent(fence["text"])
        for document in _yaml_here_documents(text):
            text = text.replace(document[0], "")
        if _MANIFEST.search(PATCH.sub("", text)) or _is_part_of_a_spec(text):
            yield fence.start()
    prose = _FENCE.sub(lambda fence: "." * len(fence[0]), page)
    prose = re.sub(r"`[^`\n]+`", lambda span: "." * len(span[0]), prose)
    if found := _MANIFEST.search(prose):
        yield found.end() - 1


def _is_yaml(fence: re.Match[str]) -> bool:
    return fence["language"].lower() in ("yaml", "yml")


def _yaml_here_documents(script: str) -> list[re.Match[str]]:
    documents = _HERE_DOCUMENT.finditer(script)
    return [found for found in documents if _READS_YAML.search(found["command"]) or _MANIFEST.search(found["body"])]


def _is_part_of_a_spec(text: str) -> bool:
    try:
        value = yaml.safe_load(text)
    except yaml.YAMLError:
        return False
    specs = (resource.schema["properties"]["spec"].get("properties", {}) for resource in all_resources())
    return isinstance(value, dict) and not value.keys().isdisjoint({"spec"}.union(*specs))
