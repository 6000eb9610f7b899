"""The files that Zensical reads: docs/ in its Markdown, and a page for each outside path that a page links to."""

import os
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import yaml

from tests.site.github import convert

CONFIG = "mkdocs.yml"
OUTSIDE = "repository"
LANGUAGES = {".py": "python", ".yaml": "yaml", ".json": "json", ".toml": "toml", ".sh": "sh", ".lua": "lua"}


@dataclass
class Sources:
    files: dict[str, bytes]
    """By path in the site."""
    inputs: set[Path]
    """The paths in the checkout that were read."""
    problems: list[str]
    """The errors that Zensical does not report."""


def collect(root: Path) -> Sources:
    """Read the manual of a checkout."""
    sources = Sources(files={}, inputs=set(), problems=[])
    pending = sorted(path for path in (root / "docs").rglob("*") if path.is_file() and not path.name.startswith("."))
    pages = [_uri(root, path) for path in pending if path.suffix == ".md"]
    while pending:
        path = pending.pop()
        if path in sources.inputs:
            continue
        sources.inputs.add(path)
        uri = _uri(root, path)
        if not uri.endswith(".md"):
            sources.files[uri] = path.read_bytes()
            continue
        text, targets, broken = _page(root, path)
        sources.files[uri] = text.encode()
        sources.problems += [f"{path.relative_to(root)}: the link {link} leads to no file" for link in broken]
        pending += targets

    sources.inputs.add(root / CONFIG)
    navigation = list(_entries(yaml.safe_load((root / CONFIG).read_text(encoding="utf-8"))["nav"]))
    sources.problems += [f"docs/{uri} is missing from nav in {CONFIG}" for uri in pages if uri not in navigation]
    sources.problems += [f"{CONFIG}: the page {uri} does not exist" for uri in navigation if uri not in sources.files]
    return sources


def synchronize(files: dict[str, bytes], folder: Path) -> None:
    """Make a folder hold exactly these files."""
    for uri, content in files.items():
        write_if_changed(folder / uri, content)
    for path in list(folder.rglob("*")):
        if path.is_file() and path.relative_to(folder).as_posix() not in files:
            path.unlink()


def write_if_changed(path: Path, content: bytes) -> None:
    """Each write makes `zensical serve` rebuild."""
    if not path.exists() or path.read_bytes() != content:
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(content)


def _page(root: Path, source: Path) -> tuple[str, list[Path], list[str]]:
    """Return the page of a path, the paths that it links to, and its broken links."""
    folder = source if source.is_dir() else source.parent
    targets = []
    broken = []

    def relink(link: str) -> str:
        path = (folder / link).resolve()
        is_folder_of_pages = path.is_dir() and path.is_relative_to(root / "docs")
        if link.startswith("/") or not path.is_relative_to(root) or not path.exists() or is_folder_of_pages:
            broken.append(link)
            return link
        targets.append(path)
        return Path(os.path.relpath(_uri(root, path), Path(_uri(root, source)).parent)).as_posix()

    return convert(_markdown(root, source), relink), targets, broken


def _uri(root: Path, path: Path) -> str:
    if path.is_relative_to(root / "docs"):
        return path.relative_to(root / "docs").as_posix()
    # Zensical skips paths that start with a dot.
    name = path.relative_to(root).as_posix().removesuffix(".md").replace("/.", "/_").lstrip(".")
    return f"{OUTSIDE}/{name}.md"


def _markdown(root: Path, path: Path) -> str:
    if path.suffix == ".md":
        return path.read_text(encoding="utf-8")
    if path.is_dir():
        names = sorted(child.name for child in path.iterdir() if not child.name.startswith((".", "__pycache__")))
        body = "\n".join(f"- [`{name}`]({name})" for name in names)
    else:
        body = f"````{LANGUAGES.get(path.suffix, 'text')}\n{path.read_text(encoding='utf-8').rstrip()}\n````"
    return f"---\nsearch: {{exclude: true}}\n---\n\n# `{path.relative_to(root).as_posix()}`\n\n{body}"


def _entries(navigation: Any) -> Iterator[str]:
    if isinstance(navigation, str):
        yield navigation
        return
    for child in navigation.values() if isinstance(navigation, dict) else navigation:
        yield from _entries(child)
