"""Reads and writes the list of mutations, which has one YAML file for each area."""

from collections.abc import Iterable
from pathlib import Path

import msgspec
import yaml

LIST = Path("tests/mutations/list")


class NotApplicable(Exception):
    """A mutation no longer fits the source."""


class Edit(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """Replaces a text that occurs exactly once in a file."""

    file: str
    before: str
    after: str


class Mutation(msgspec.Struct, forbid_unknown_fields=True):
    """A wrong safety decision, named after its harm."""

    name: str
    edits: list[Edit]
    caught_by: str = ""
    """The ID of the test that last caught it."""

    def sources(self, root: Path) -> dict[Path, str]:
        """Return the mutated text of each file that it changes. Raises NotApplicable."""
        sources = {}
        for edit in self.edits:
            path = root / edit.file
            if not path.is_file():
                raise NotApplicable(f"{edit.file} does not exist")
            text = sources.get(path) or path.read_text(encoding="utf-8")
            if (count := text.count(edit.before)) != 1:
                raise NotApplicable(f"{edit.file} has {count} occurrences of {edit.before!r}")
            sources[path] = text.replace(edit.before, edit.after)
        for path, text in sources.items():
            try:
                compile(text, path, "exec", dont_inherit=True)
            except SyntaxError as error:
                raise NotApplicable(f"the mutated source does not compile: {error}") from error
        return sources


def load(root: Path) -> dict[str, list[Mutation]]:
    """Return the mutations by area."""
    files = sorted((root / LIST).glob("*.yaml"))
    return {file.stem: msgspec.yaml.decode(file.read_bytes(), type=list[Mutation]) for file in files}


def save(root: Path, area: str, mutations: Iterable[Mutation]) -> None:
    """Rewrite the file of an area, with a blank line between the entries."""
    entries = (msgspec.to_builtins([mutation]) for mutation in mutations)
    texts = (yaml.dump(entry, Dumper=_BlockDumper, sort_keys=False, width=1000) for entry in entries)
    (root / LIST / f"{area}.yaml").write_text("\n".join(texts), encoding="utf-8")


class _BlockDumper(yaml.SafeDumper):
    """Writes a text of several lines as a literal block."""

    def represent_scalar(self, tag, value, style=None):
        return super().represent_scalar(tag, value, "|" if "\n" in value else style)
