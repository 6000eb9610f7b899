"""The site keeps the structure that GitHub gives the pages, reports broken ones, and loads nothing from other hosts."""

import os
import re
from pathlib import Path
from xml.etree import ElementTree

import pytest

from tests.reference.operators import ROOT
from tests.site.external import external_resources
from tests.site.github import convert
from tests.site.staging import collect, synchronize


@pytest.mark.parametrize(
    ("github", "expected"),
    [
        ("Steps:\n1. One\n2. Two", "Steps:\n\n1. One\n2. Two"),
        ("- One\n  wraps\n  - Inner\n- Two", "- One\n    wraps\n    - Inner\n- Two"),
        (
            "1. Run:\n   ```sh\n   a\n     b\n   ```\n2. Wait",
            "1. Run:\n\n    ```sh\n    a\n      b\n    ```\n\n2. Wait",
        ),
        ("1. Run:\n\n    ```sh\n    a\n    ```", "1. Run:\n\n    ```sh\n    a\n    ```"),
        ("10. One\n\n    More\n\nAfter", "10. One\n\n    More\n\nAfter"),
        ("It listens on port\n8080. Open it.", "It listens on port\n8080. Open it."),
        ("Values:\n| A |\n|---|\n| `a\\|b` or c\\|d |", "Values:\n\n| A |\n|---|\n| `a|b` or c\\|d |"),
        ("## `plan -f`\n\n## `plan -f`", "## `plan -f` {#plan--f}\n\n## `plan -f` {#plan--f-1}"),
        ("[`a`](a.py#x) `[b](b.py)` [c](https://c) [d](#d)", "[`a`](A.PY#x) `[b](b.py)` [c](https://c) [d](#d)"),
        ("```yaml\n# [a](a.py)\nlist:\n  - b\n```", "```yaml\n# [a](a.py)\nlist:\n  - b\n```"),
    ],
)
def test_page_is_converted(github: str, expected: str) -> None:
    assert convert(github, str.upper) == f"{expected}\n"


@pytest.mark.parametrize("image", sorted(ROOT.glob("docs/**/*.svg")), ids=lambda image: image.name)
def test_image_is_well_formed_and_self_contained(image: Path) -> None:
    ElementTree.parse(image)
    assert re.findall(r"""(?:href=|url\(|@import )["']?[^#"'].*""", image.read_text(encoding="utf-8")) == []


def checkout(root: Path, files: dict[str, str]) -> Path:
    defaults = {"mkdocs.yml": "nav: [{Start: [{Overview: README.md}]}]", "docs/README.md": "# Overview"}
    for name, text in (defaults | files).items():
        (root / name).parent.mkdir(parents=True, exist_ok=True)
        (root / name).write_text(text)
    return root


def test_linked_files_and_folders_outside_docs_become_pages(tmp_path: Path) -> None:
    files = {
        "docs/README.md": "[Guide](../GUIDE.md#setup) ![Logo](logo.svg)",
        "docs/logo.svg": "<svg/>",
        "GUIDE.md": "[CI](.ci/) [Manual](docs/README.md)",
        ".ci/run.sh": "make test",
        "unlinked.py": "",
    }
    sources = collect(checkout(tmp_path, files))
    assert sources.problems == []
    assert sources.files.pop("README.md") == b"[Guide](repository/GUIDE.md#setup) ![Logo](logo.svg)\n"
    assert sources.files.pop("logo.svg") == b"<svg/>"
    assert sources.files.pop("repository/GUIDE.md") == b"[CI](ci.md) [Manual](../README.md)\n"
    assert b"- [`run.sh`](ci/run.sh.md)" in sources.files.pop("repository/ci.md")
    assert b"````sh\nmake test\n````" in sources.files.pop("repository/ci/run.sh.md")
    assert sources.files == {}


@pytest.mark.parametrize("link", ["gone.md", "gone.svg", "../gone.py", "/docs/README.md", "../..", "../docs/"])
def test_broken_link_is_reported(tmp_path: Path, link: str) -> None:
    sources = collect(checkout(tmp_path, {"docs/README.md": f"[Link]({link})"}))
    assert sources.problems == [f"docs/README.md: the link {link} leads to no file"]


def test_page_that_the_navigation_lacks_is_reported(tmp_path: Path) -> None:
    sources = collect(checkout(tmp_path, {"docs/README.md": "[New](v2.0.md)", "docs/v2.0.md": "# New"}))
    assert sources.problems == ["docs/v2.0.md is missing from nav in mkdocs.yml"]


def test_navigation_entry_without_a_page_is_reported(tmp_path: Path) -> None:
    sources = collect(checkout(tmp_path, {"mkdocs.yml": "nav: [README.md, {Gone: gone.md}]"}))
    assert sources.problems == ["mkdocs.yml: the page gone.md does not exist"]


def test_staging_again_touches_only_what_changed(tmp_path: Path) -> None:
    synchronize({"same.md": b"same", "edited.md": b"old", "etcd/removed.md": b""}, tmp_path)
    os.utime(tmp_path / "same.md", (0, 0))
    synchronize({"same.md": b"same", "edited.md": b"new"}, tmp_path)
    assert {path.name: path.read_text() for path in tmp_path.rglob("*.md")} == {"same.md": "same", "edited.md": "new"}
    assert (tmp_path / "same.md").stat().st_mtime == 0


def test_resources_on_other_hosts_are_reported_but_links_are_not(tmp_path: Path) -> None:
    (tmp_path / "index.html").write_text(
        '<link href="https://example.com/font.css"><img src="//example.com/badge.svg">'
        '<script src="assets/bundle.js"></script><a href="https://example.com/">Example</a>'
    )
    assert external_resources(tmp_path) == [
        "index.html loads https://example.com/font.css from another host",
        "index.html loads //example.com/badge.svg from another host",
    ]
