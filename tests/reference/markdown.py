"""Markdown as GitHub renders it."""

import re
from collections.abc import Iterable, Sequence


def table(header: Sequence[str], rows: Iterable[Sequence[str]]) -> str:
    """A table without the columns that are empty in every row."""
    rows = list(rows)
    used = [i for i in range(len(header)) if any(row[i] for row in rows)]
    lines = ["| " + " | ".join(row[i].replace("|", r"\|") for i in used) + " |" for row in (header, *rows)]
    return "\n".join([lines[0], "|" + "---|" * len(used), *lines[1:]]) if rows else ""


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
