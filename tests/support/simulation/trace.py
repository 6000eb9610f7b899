"""A readable trace of a simulation, recorded only on request."""

from __future__ import annotations


class Trace:
    """The lines of one run."""

    def __init__(self, enabled: bool) -> None:
        self.enabled = enabled
        self.lines: list[str] = []
        self.now = 0.0
        self._last = ""

    def log(self, text: str, *values: object) -> None:
        """Add a line. `text` is formatted only if tracing is enabled.

        A reconcile with the same result as the previous one is omitted.
        """
        if not self.enabled:
            return
        line = text.format(*values) if values else text
        if line == self._last:
            return
        if line.startswith("reconcile: "):
            self._last = line
        self.lines.append(f"{self.now:8.1f}s  {line}")
