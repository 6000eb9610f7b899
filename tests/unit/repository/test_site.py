"""The manual's pages keep the structure that GitHub gives them, and its images load nothing from other hosts."""

import re
from pathlib import Path
from xml.etree import ElementTree

import pytest

from tests.reference.operators import ROOT
from tests.site.github import convert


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
