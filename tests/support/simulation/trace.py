"""What happened, for a person to read. Nothing is written down unless somebody wants to read it."""

from __future__ import annotations


class Story:
    """The lines of one run."""

    def __init__(self, told: bool) -> None:
        self.told = told
        self.lines: list[str] = []
        self.now = 0.0
        self._last = ""

    def say(self, text: str, *values: object) -> None:
        """Add a line; `text` is filled in only where the story is told. A look that finds what the last one found has
        no news.
        """
        if not self.told:
            return
        line = text.format(*values) if values else text
        if line == self._last:
            return
        if line.startswith("looks: "):
            self._last = line
        self.lines.append(f"{self.now:8.1f}s  {line}")
