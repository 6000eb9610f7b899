"""All output goes through this module, so that text from a cluster is never taken for markup or escape sequences."""

from __future__ import annotations

import json
import os
import re
import shutil
import sys
import textwrap
from collections.abc import Iterable, Sequence
from typing import TYPE_CHECKING, NamedTuple

from common.cli.errors import CommandError

if TYPE_CHECKING:
    from rich.console import Console
    from rich.text import Text

COLUMN_GAP = 3  # as in kubectl
MIN_PROSE_WIDTH = 32


class Styled(NamedTuple):
    """Text with a rich style, such as `bold red`."""

    text: str
    style: str


Part = str | Styled
Line = Sequence[Part]
"""The parts of one line, which are joined without a separator."""


def printable(text: str) -> str:
    """Return one line, with control and bidirectional formatting characters written as escapes."""
    if text.isprintable():
        return text
    flat = re.sub(r"[^\S\x1c-\x1f]", " ", text)
    return "".join(c if c.isprintable() else c.encode("unicode_escape").decode() for c in flat)


def plain(line: Line) -> str:
    """Return a line without its styles."""
    return "".join(printable(_text(part)) for part in line).rstrip()


def rich_text(lines: Iterable[Line]) -> Text:
    """Return the lines for a rich Live or Progress display."""
    from rich.text import Text

    def assemble(line: Line) -> Text:
        text = Text.assemble(*((printable(_text(part)), "" if isinstance(part, str) else part.style) for part in line))
        text.rstrip()
        return text

    return Text("\n").join(map(assemble, lines))


def console(*, stderr: bool = False) -> Console:
    """Return a rich console that interprets nothing in strings."""
    from rich.console import Console

    return Console(stderr=stderr, markup=False, emoji=False, highlight=False, soft_wrap=True)


def show(lines: Iterable[Line], *, stderr: bool = False) -> None:
    """Print lines. They have styles only on a terminal, and not with NO_COLOR."""
    stream = sys.stderr if stderr else sys.stdout
    lines = list(lines)
    if lines and (stream.isatty() or os.environ.get("FORCE_COLOR")) and not os.environ.get("NO_COLOR"):
        console(stderr=stderr).print(rich_text(lines))
    else:
        stream.write("".join(f"{plain(line)}\n" for line in lines))
    stream.flush()


def say(*parts: Part) -> None:
    """Print one line of a command's result."""
    show([parts])


def note(*parts: Part) -> None:
    """Print one line of progress or advice to stderr."""
    show([parts], stderr=True)


def warn(message: str) -> None:
    """Print a warning to stderr."""
    note(Styled("Warning: ", "yellow"), message)


def terminal_width() -> int | None:
    """Return the number of columns, or None if the output goes to a pipe or a file."""
    return shutil.get_terminal_size().columns if sys.stdout.isatty() else None


def table(
    header: Sequence[str],
    rows: Iterable[Sequence[Part]],
    indent: str = "",
    *,
    optional: Sequence[str] = (),
    prose: bool = False,
    width: int | None = None,
) -> list[Line]:
    """Return aligned columns, as kubectl prints them. `header` may be empty.

    A table that is wider than the terminal gets narrower gaps, and then loses the `optional` columns in that order.
    With `prose`, the last column is wrapped, or moves below its row if there is little room for it.
    """
    cells: list[Sequence[Part]] = [[Styled(name, "bold") for name in header]] if header else []
    cells += rows
    sizes = [[_width(cell) for cell in row] for row in cells]
    widths = dict(enumerate(max(column) for column in zip(*sizes, strict=True)))
    text_width = widths.popitem()[1] if prose and widths else 0
    width = (width or terminal_width() or sys.maxsize) - len(indent)
    gap = COLUMN_GAP
    gaps = len(widths) if prose else len(widths) - 1
    if sum(widths.values()) + gap * gaps + min(text_width, MIN_PROSE_WIDTH) > width:
        gap -= 1
        for name in (name for name in optional if name in header):
            if sum(widths.values()) + gap * (len(widths) - 1) > width:
                del widths[header.index(name)]
    used = sum(widths.values()) + gap * len(widths)
    below = width - used < min(text_width, MIN_PROSE_WIDTH)
    lines: list[Line] = []
    for number, (row, size) in enumerate(zip(cells, sizes, strict=True)):
        line = [indent, *(part for i, total in widths.items() for part in (row[i], " " * (total + gap - size[i])))]
        margin = 2 if below else used
        texts = _wrapped(row[-1], width - margin) if prose and not (below and header and not number) else []
        if not below and texts:
            line.append(texts.pop(0))
        lines += [line] if plain(line) else []
        lines += ([indent, " " * margin, text] for text in texts)
    return lines


def _wrapped(part: Part, width: int) -> list[Part]:
    """A word is never broken, so that names and URLs can be copied."""
    text = printable(_text(part))
    texts = [text] if len(text) <= width else textwrap.wrap(text, width, break_long_words=False, break_on_hyphens=False)
    return [text if isinstance(part, str) else Styled(text, part.style) for text in texts if text]


def write_data(data: object, form: str) -> None:
    """Print plain data as `json` or `yaml`. Both escape all control characters."""
    if form == "json":
        sys.stdout.write(json.dumps(data, indent=2).replace("\x7f", "\\u007f") + "\n")
    else:
        import yaml

        yaml.dump(
            json.loads(json.dumps(data)), sys.stdout, getattr(yaml, "CSafeDumper", yaml.SafeDumper), sort_keys=False
        )
    sys.stdout.flush()


def confirm(question: str, expected: str) -> None:
    """Ask the user to type `expected`. Raises CommandError for any other answer, or if there is no terminal."""
    if not sys.stdin.isatty():
        raise CommandError("Confirmation is required, but standard input is not a terminal. Use --yes to proceed.")
    sys.stderr.write(printable(f"{question} Type {expected} to continue: "))
    sys.stderr.flush()
    if sys.stdin.readline().strip() != expected:
        raise CommandError("Cancelled. Nothing was changed.")


def _text(part: Part) -> str:
    return part if isinstance(part, str) else part.text


def _width(part: Part) -> int:
    text = printable(_text(part))
    if text.isascii():
        return len(text)
    from rich.cells import cell_len

    return cell_len(text)
