"""What each condition type and reason means, and its remedy. `triad why` and the conditions reference share them.

Each `cli` package has a reasons.yaml with a list of sections. An entry is `Name: meaning` or `Name: meaning | remedy`.
The `remedy` of a section applies to its entries that have none. In a command of a remedy, `{cluster}` and `{namespace}`
stand for the arguments that select them.
"""

from __future__ import annotations

import re
from functools import cache
from importlib.resources import files
from posixpath import normpath
from typing import Any, NamedTuple

import yaml

from common.cli.applications import applications

_LINK = re.compile(r"\[([^\]]+)\]\(([^)]+)\)")


class Explanation(NamedTuple):
    """An entry in plain text. Either part can be empty."""

    meaning: str
    remedy: str


class Arguments(NamedTuple):
    """What completes the commands of a remedy. The reference page leaves them out."""

    cluster: str = ""
    """Such as `-n shop etcd/db`."""
    namespace: str = ""
    """Such as `-n shop`."""

    def fill(self, template: str) -> str:
        """Replace the placeholders."""
        for name, argument in self._asdict().items():
            template = template.replace(f" {{{name}}}", f" {argument}".rstrip())
        return template


NO_ARGUMENTS = Arguments()


@cache
def sections(package: str) -> list[dict[str, Any]]:
    """Return the sections of `common` or of an application's package. One without a `cli` package has none."""
    with_cli = {application.package for application in applications() if application.registered is None}
    if package != "common" and package not in with_cli:
        return []
    text = files(f"{package}.cli").joinpath("reasons.yaml").read_text(encoding="utf-8")
    return list(yaml.load(text, getattr(yaml, "CSafeLoader", yaml.SafeLoader)))  # noqa: S506


def explain(
    package: str,
    reason: str,
    arguments: Arguments = NO_ARGUMENTS,
    *,
    of_run: bool = False,
    of_user: bool = False,
    of_rehearsal: bool = False,
    of_configuration: bool = False,
) -> Explanation:
    """Return the entry of a reason of an operator. It is empty for a reason that this release does not know.

    Some names have several entries: for a cluster, for a snapshot or restore (`of_run`), for a user, for a
    rehearsal, for a configuration object, and as a type or step.
    """

    def rank(section: dict[str, Any]) -> tuple[bool, ...]:
        title = section["title"].lower()
        subjects = {
            "rehearsal": of_rehearsal,
            "user": of_user,
            "snapshot": of_run,
            "configuration object": of_configuration,
        }
        return "column" in section, *((subject in title) != desired for subject, desired in subjects.items())

    for section in sorted((*sections(package), *sections("common")), key=rank):
        if reason in section["entries"]:
            meaning, _, remedy = _LINK.sub(_plain_link, section["entries"][reason]).partition(" | ")
            return Explanation(meaning, arguments.fill(remedy or section.get("remedy", "")))
    return Explanation("", "")


def _plain_link(link: re.Match[str]) -> str:
    return f"{link[1]} ({normpath(f'docs/reference/{link[2]}')})"
