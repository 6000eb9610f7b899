"""A Markdown extension that lets a nested field's name wrap after its dots, or it would take a table's whole width."""

import re

from markdown import Extension, Markdown
from markdown.postprocessors import Postprocessor

LONG_NAME = re.compile(r"(?<=<td><code>)[\w.\[\]]{24,}(?=</code>)")


class _BreakAfterDots(Postprocessor):
    def run(self, text: str) -> str:
        return LONG_NAME.sub(lambda name: name[0].replace(".", ".<wbr>"), text)


class FieldNames(Extension):
    def extendMarkdown(self, md: Markdown) -> None:
        md.postprocessors.register(_BreakAfterDots(md), "field_names", priority=0)
