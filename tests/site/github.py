"""Rewrite GitHub's Markdown so that Python-Markdown gives it the same structure and anchors."""

import re
from collections import Counter
from collections.abc import Callable, Iterator

from tests.reference.markdown import anchor

ITEM = re.compile(r"([-*+]|\d+\.) +")
FENCE = re.compile(r"`{3,}")
CODE_SPAN = r"(?<!`)(?P<ticks>`+)(?!`).+?(?<!`)(?P=ticks)(?!`)"
LINK = re.compile(rf"{CODE_SPAN}|\]\((?![a-z]+:)(?P<path>[^)#\s]+)")


def convert(text: str, relink: Callable[[str], str]) -> str:
    """Return the page for Python-Markdown. `relink` gives the new path of each relative link."""
    lines: list[str] = []
    headings: Counter[str] = Counter()
    for line, is_code in _blocks(text):
        if not is_code:
            line = LINK.sub(lambda match: f"]({relink(match['path'])}" if match["path"] else match[0], line)
            if line.lstrip().startswith("|"):
                line = re.sub(CODE_SPAN, lambda match: match[0].replace(r"\|", "|"), line)
            elif heading := re.match(r"#+ +(.*)", line):
                name = anchor(heading[1])
                line += f" {{#{name}-{headings[name]}}}" if headings[name] else f" {{#{name}}}"
                headings[name] += 1
        lines.append(line)
    return "\n".join(lines) + "\n"


def _blocks(text: str) -> Iterator[tuple[str, bool]]:
    """Yield each line, and whether it is fenced code.

    GitHub aligns the content of a list item with its text. Python-Markdown needs four spaces for each level, a blank
    line before a list or table, and one after an item that has several blocks.
    """
    margins: list[int] = []  # where the text of each open list item starts
    fence = ""
    fence_indent = 0
    previous = ""
    has_blocks = False
    for line in text.splitlines():
        content = line.lstrip()
        indent = len(line) - len(content)
        if not content:
            yield "", bool(fence)
        elif fence:
            yield "    " * len(margins) + line[min(indent, fence_indent) :], True
            fence = "" if content.startswith(fence) and not content.strip("` ") else fence
        else:
            item = ITEM.match(content)
            opening = FENCE.match(content)
            depth = len(margins)
            if item and previous and not margins and item[1] not in ("-", "*", "+", "1."):
                item = None  # a wrapped sentence that ends with a number
            if item or opening or not previous:
                margins = [margin for margin in margins if margin <= indent]
            starts_table = content.startswith("|") and not previous.startswith("|")
            if previous and (starts_table or opening or (item and (not depth or has_blocks))):
                yield "", False
            yield "    " * len(margins) + content, bool(opening)
            has_blocks = not item and (has_blocks or bool(opening) or starts_table or not previous)
            margins += [indent + item.end()] if item else []
            fence = opening[0] if opening else ""
            fence_indent = indent
        previous = content
