"""A table in the manual holds short facts. A procedure or an explanation belongs under a heading."""

import re
from pathlib import Path

import pytest

from tests.reference.markdown import MAX_CELL_WORDS
from tests.reference.operators import ROOT

PAGES = sorted([*ROOT.glob("*.md"), *ROOT.glob("docs/**/*.md"), *ROOT.glob("deploy/**/*.md")])


def long_cells(page: str) -> list[str]:
    found = []
    is_code = False
    for number, line in enumerate(page.splitlines(), start=1):
        content = line.lstrip("> ")
        if content.startswith("```"):
            is_code = not is_code
        elif content.startswith("|") and not is_code:
            lengths = (len(cell.split()) for cell in re.split(r"(?<!\\)\|", content))
            found += [f"line {number}: {length} words" for length in lengths if length > MAX_CELL_WORDS]
    return found


@pytest.mark.parametrize("page", PAGES, ids=lambda page: str(page.relative_to(ROOT)))
def test_table_cells_are_short(page: Path) -> None:
    assert long_cells(page.read_text(encoding="utf-8")) == [], "Shorten the cell, or move its text below the table."


@pytest.mark.parametrize(
    ("page", "expected"),
    [
        (f"| {'word ' * 29}| {'word ' * 29}|", []),
        (f"| A |\n|---|\n| {'word ' * 30}|", ["line 3: 30 words"]),
        (f"1. Step\n\n   | {'word ' * 15}a\\|b {'word ' * 15}|", ["line 3: 31 words"]),
        (f"```sh\n| {'word ' * 30}\n```\n| {'word ' * 30}|", ["line 4: 30 words"]),
    ],
)
def test_long_cell_is_found(page: str, expected: list[str]) -> None:
    assert long_cells(page) == expected
