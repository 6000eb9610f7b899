"""Fills the code blocks of docs/sdk from tested files.

A block follows a comment `<!-- path -->` for a whole file, or `<!-- path: name ... -->` for top-level definitions.
"""

import ast
import re

from tests.reference.operators import ROOT
from tests.reference.sdk import definitions

PAGES = sorted((ROOT / "docs/sdk").glob("*.md"))
BLOCK = re.compile(r"(<!-- (\S+?)(?:: ([\w ]+))? -->\n```\w+\n).*?^```$", re.DOTALL | re.MULTILINE)


def excerpt(path, names):
    source = (ROOT / path).read_text()
    if not names:
        return source
    found = dict(definitions(ast.parse(source)))
    lines = source.splitlines(keepends=True)
    text = ""
    previous = None
    for node, _ in (found[name] for name in names.split()):
        first = min(part.lineno for part in (node, *getattr(node, "decorator_list", ())))
        adjacent = previous is None or previous.end_lineno + 1 == first
        text += "\n\n" * (not adjacent) + "".join(lines[first - 1 : node.end_lineno])
        previous = node
    return text


def render(page):
    return BLOCK.sub(lambda block: f"{block[1]}{excerpt(block[2], block[3])}```", page.read_text())
