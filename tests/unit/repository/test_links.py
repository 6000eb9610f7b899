"""The links, paths, make targets and test names in the documentation exist."""

import re
import subprocess
from collections import Counter
from functools import cache
from pathlib import Path

import pytest

from tests.reference.markdown import anchor

ROOT = Path(__file__).resolve().parents[3]
PAGES = sorted([*ROOT.glob("*.md"), *ROOT.glob("docs/**/*.md"), *ROOT.glob("deploy/**/*.md")])
EXTERNAL_PATHS = {"docs/web-configuration.md"}  # in prometheus/exporter-toolkit

each_page = pytest.mark.parametrize("page", PAGES, ids=lambda page: str(page.relative_to(ROOT)))


def prose(page: Path) -> str:
    return re.sub(r"^( *)```.*?^\1```", "", page.read_text(), flags=re.M | re.S)


def links(page: Path) -> list[tuple[Path, str]]:
    """The file and the anchor of each relative link."""
    found = re.findall(r"\]\((?!https?:|mailto:)([^)#\s]*)#?([^)\s]*)", re.sub(r"`[^`\n]*`", "", prose(page)))
    return [((page.parent / path).resolve() if path else page, fragment) for path, fragment in found]


@cache
def anchors(page: Path) -> set[str]:
    """GitHub numbers repeated headings."""
    counts = Counter(map(anchor, re.findall(r"^#+ +(.*?) *$", prose(page), re.M)))
    return {f"{name}-{i}" if i else name for name, count in counts.items() for i in range(count)}


def broken_anchor(file: Path, fragment: str) -> bool:
    return bool(fragment) and file in PAGES and fragment not in anchors(file)


@each_page
def test_relative_links_lead_somewhere(page: Path) -> None:
    assert [str(file) for file, _ in links(page) if not file.exists()] == []


@each_page
def test_anchors_name_a_heading(page: Path) -> None:
    assert [f"{file.name}#{fragment}" for file, fragment in links(page) if broken_anchor(file, fragment)] == []


def test_every_page_is_reachable_from_the_readme_or_the_navigation() -> None:
    navigation = re.findall(r"^ *- .*: (\S+\.md)$", (ROOT / "mkdocs.yml").read_text(), re.M)
    reached = {ROOT / "README.md", *(ROOT / "docs" / name for name in navigation if (ROOT / "docs" / name).exists())}
    while more := {file for page in reached for file, _ in links(page) if file in PAGES} - reached:
        reached |= more
    assert [str(page.relative_to(ROOT)) for page in PAGES if page not in reached] == []


def test_pages_that_any_file_mentions_exist() -> None:
    tracked = subprocess.check_output(["git", "ls-files", "-z"], cwd=ROOT, text=True).split("\0")
    missing = [
        f"{name}: {path}#{fragment}".rstrip("#")
        for name in tracked
        if (ROOT / name).is_file()
        for path, fragment in re.findall(
            r"(?<![\w/-])(docs/[\w/-]+\.md)(?:#([\w-]+))?", (ROOT / name).read_text(errors="replace")
        )
        if path not in EXTERNAL_PATHS and (not (ROOT / path).exists() or broken_anchor(ROOT / path, fragment))
    ]
    assert missing == []


def test_the_targets_that_the_documents_name_are_there() -> None:
    targets = set(re.findall(r"^([a-z][a-z0-9-]*):", (ROOT / "Makefile").read_text(), re.M))
    targets |= set(re.findall(r"^([a-z][a-z0-9-]*):", (ROOT / "deploy/local/local.mk").read_text(), re.M))
    named = {
        target for page in PAGES for target in re.findall(r"(?:`|^)make ([a-z][a-z0-9-]*)", page.read_text(), re.M)
    }  # fmt: skip
    assert named - targets == set()


def test_the_tests_that_the_documents_name_are_there() -> None:
    tests = {
        name for file in ROOT.glob("tests/**/test_*.py") for name in re.findall(r"def (test_\w+)", file.read_text())
    }
    named = {name for page in PAGES for name in re.findall(r"`(test_\w+)`", page.read_text())}
    assert named - tests == set()


@each_page
def test_only_development_pages_name_test_functions(page: Path) -> None:
    named = re.findall(r"\btest_\w+\b(?!\.py)", page.read_text())
    assert page.is_relative_to(ROOT / "docs/development") or page == ROOT / "docs/sdk/testing.md" or named == []
