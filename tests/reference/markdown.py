"""Markdown as GitHub renders it."""

import re
from collections.abc import Iterable, Iterator, Sequence

MAX_CELL_WORDS = 29


def table(header: Sequence[str], rows: Iterable[Sequence[str]]) -> str:
    """A table without the columns that are empty in every row."""
    rows = list(rows)
    used = [i for i in range(len(header)) if any(row[i] for row in rows)]
    lines = ["| " + " | ".join(row[i].replace("|", r"\|") for i in used) + " |" for row in (header, *rows)]
    return "\n".join([lines[0], "|" + "---|" * len(used), *lines[1:]]) if rows else ""


def table_with_details(subject: str, header: Sequence[str], rows: Iterable[Sequence[str]]) -> Iterator[str]:
    """A table in which a long cell has only its first sentence, and links to the full text below the table.

    The first cell of a row starts with a name in a code span. With `subject`, it is unique in the page.
    """
    short_rows = []
    details: dict[str, list[str]] = {}
    for row in rows:
        name = re.match(r"`(?:async )?([^`:(]+)", row[0])[1]
        heading = f"{subject}: `{name}`"
        cells = [row[0]]
        for cell in row[1:]:
            if len(cell.split()) <= MAX_CELL_WORDS:
                cells.append(cell)
                continue
            details.setdefault(heading, []).append(cell)
            first_sentence = re.split(r"(?<=\.) ", cell)[0]
            cells.append(f"{first_sentence} See the {link('details', heading)}.")
        short_rows.append(cells)
    yield table(header, short_rows)
    for heading, paragraphs in details.items():
        yield f"#### {heading}"
        yield from paragraphs


def escape(text: str) -> str:
    """Plain text on one line. Code spans are kept."""
    return re.sub(r"(`[^`]*`)|([<*\[$]|\b_)", lambda m: m[1] or f"\\{m[2]}", " ".join(text.split()))


def codes(values: Iterable[object]) -> str:
    return ", ".join(f"`{value}`" if value != "" else '`""`' for value in values)


def anchor(heading: str) -> str:
    """The fragment that links to a heading."""
    return re.sub(r"[^\w\- ]", "", re.sub(r"\[(.*?)\]\(.*?\)", r"\1", heading).lower()).replace(" ", "-")


def link(text: str, heading: str) -> str:
    return f"[{text}](#{anchor(heading)})"
