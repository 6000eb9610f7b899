"""The result of a check, and how results are printed."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import Literal

import msgspec

from common.cli.terminal import Line, Part, Styled, table
from common.text import format_names

Result = Literal["ok", "warning", "failed", "not checked"]
_STYLES: dict[Result, str] = {"ok": "green", "warning": "yellow", "failed": "bold red", "not checked": "dim"}


class Finding(msgspec.Struct, frozen=True):
    """One result. `namespace` is empty for what concerns the whole Kubernetes cluster."""

    check: str
    result: Result
    message: str
    remedy: str = ""
    namespace: str = ""


@dataclass(frozen=True)
class Check:
    """Creates the findings of one check. Every result but `ok` needs a remedy."""

    name: str

    def ok(self, message: str) -> Finding:
        """There is evidence that it works."""
        return Finding(self.name, "ok", message)

    def warning(self, message: str, remedy: str) -> Finding:
        """Nothing is broken yet, or only an optional feature."""
        return Finding(self.name, "warning", message, remedy)

    def failed(self, message: str, remedy: str) -> Finding:
        """There is evidence that it does not work."""
        return Finding(self.name, "failed", message, remedy)

    def not_checked(self, reason: str, remedy: str = "Ask an administrator to run triad doctor.") -> Finding:
        """There is no evidence either way."""
        return Finding(self.name, "not checked", reason, remedy)


def count(number: int, noun: str) -> str:
    """Return such as `1 PVC` or `3 PVCs`."""
    return f"1 {noun}" if number == 1 else f"{number} {noun}s"


def join_first(names: Iterable[str], limit: int = 4) -> str:
    """Join the first few distinct names."""
    return format_names(list(dict.fromkeys(names)), limit)


def as_data(findings: Sequence[Finding]) -> dict[str, object]:
    """Return what -o prints."""
    return {"findings": msgspec.to_builtins(findings)}


def as_text(findings: Sequence[Finding], *, namespaces: bool) -> list[Line]:
    """Return a table with each remedy below its finding, and the totals."""
    rows: list[list[Part]] = []
    for finding in findings:
        rows.append(
            [finding.namespace, finding.check, Styled(finding.result, _STYLES[finding.result]), finding.message]
        )
        if finding.remedy:
            rows.append(["", "", "", Styled(finding.remedy, "dim")])
    first = 0 if namespaces else 1
    totals = Counter(finding.result for finding in findings)
    summary = [count(totals[r], r) if r == "warning" else f"{totals[r]} {r}" for r in _STYLES if totals[r]]
    header = ("NAMESPACE", "CHECK", "RESULT", "DETAILS")
    return [*table(header[first:], (row[first:] for row in rows), prose=True), [], [", ".join(summary)]]
