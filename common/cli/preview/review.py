"""The output of `triad plan` for a pull request: a Markdown comment, and annotations for GitHub Actions. Pure.

Source: GitHub, "Workflow commands for GitHub Actions"; the GitHub Flavored Markdown Spec, on fenced code blocks.
"""

from __future__ import annotations

import re
from bisect import bisect_right
from collections.abc import Iterable, Iterator, Sequence
from urllib.parse import quote

from msgspec.structs import replace

from common.cli.preview import render
from common.cli.preview.alike import group_alike
from common.cli.preview.result import Preview, Report, gates_of, matched_gates
from common.cli.terminal import plain, printable
from common.manifests.document import Finding
from common.manifests.read import STDIN

MARKER = "<!-- triad plan -->"
"""Lets a job find the comment that it posted earlier."""
MAX_COMMENT_LENGTH = 60_000  # GitHub refuses a comment of more than 65,536 characters
_HEADINGS = {"passed": "passed", "failed": "failed", "incomplete": "is incomplete: not everything was checked"}
_MAX_LINE_LENGTH = 2000
_MAX_SECTION_LENGTH = 15_000  # in a shortened comment, so that one section cannot displace the others
_COUNTS_LENGTH = 500  # reserved for the sentences that count what is omitted


def markdown(report: Report) -> str:
    """Return a comment. Text from the files and the cluster is in code blocks, where it cannot act as markup."""
    parts = [MARKER, f"### triad plan {_HEADINGS[report.verdict]}"]
    summary = [render.summary_text(report)] if report.previews or not report.exit_code else []
    summary = [*filter(None, [report.failure]), *summary] or ["The input is not valid."]
    parts.append(_code([*summary, *filter(None, [render.unrelated_text(report)])], "text"))
    unchecked = _first(list(map(plain, render.unchecked_lines(report))), _MAX_SECTION_LENGTH, "lines")
    previews = sorted(filter(render.is_notable, report.previews), key=lambda preview: _priority(preview, report))
    findings = sorted(report.findings, key=lambda finding: not finding.error)
    sections = [_loss_lines(previews), list(map(_finding_line, findings)), *_paragraphs(previews)]
    blocks = [_code(lines, "diff") for lines in sections if lines]
    room = MAX_COMMENT_LENGTH - _length(parts) - _length(unchecked)
    if _length(blocks) > room:
        blocks = _shortened(previews, findings, room - _COUNTS_LENGTH)
    return "\n\n".join([*parts, *blocks, *unchecked]) + "\n"


def _shortened(previews: Sequence[Preview], findings: Sequence[Finding], room: int) -> list[str]:
    """Return the data loss, the first errors, and as many other sections as fit."""
    errors = [_finding_line(finding) for finding in findings if finding.error]
    errors += (f"- error: {preview}: {f}" for preview in previews for f in _findings(preview) if f.error)
    blocks = _first(_loss_lines(previews), room - _MAX_SECTION_LENGTH, "losses of data")
    blocks += _first(errors, _MAX_SECTION_LENGTH, "errors")
    sections = _paragraphs(_without_errors(preview) for preview in previews if not preview.rejection)
    if warnings := [_finding_line(finding) for finding in findings if not finding.error]:
        sections.append(warnings)
    for index, lines in enumerate(sections):
        section = _first(lines, _MAX_SECTION_LENGTH, "lines")
        if _length(blocks) + _length(section) > room:
            return [*blocks, _omitted(len(sections) - index, "sections")]
        blocks += section
    return blocks


def _first(lines: Sequence[str], room: int, noun: str) -> list[str]:
    """Return a block of the first lines that fit, and a sentence that counts the others."""
    count = bisect_right(range(len(lines)), room, key=lambda last: len(_code(lines[: last + 1], "diff")))
    blocks = [_code(lines[:count], "diff")] if count else []
    return blocks if count == len(lines) else [*blocks, _omitted(len(lines) - count, noun)]


def _omitted(count: int, noun: str) -> str:
    return f"{count} more {noun} do not fit in a comment. `triad plan` prints them all."


def _length(blocks: Sequence[str]) -> int:
    return sum(len(block) + len("\n\n") for block in blocks)


def _priority(preview: Preview, report: Report) -> tuple[bool, bool]:
    return not matched_gates([preview], report.gates), not preview.failed


def _findings(preview: Preview) -> tuple[Finding, ...]:
    return (preview.rejection.finding, *preview.findings) if preview.rejection else preview.findings


def _without_errors(preview: Preview) -> Preview:
    return replace(preview, findings=tuple(finding for finding in preview.findings if not finding.error))


def _loss_lines(previews: Sequence[Preview]) -> list[str]:
    return [
        f"- data loss: {preview}: {loss.kind} {loss.name}: {loss.why}"
        for preview in previews
        for loss in preview.forecast.data_loss
        if not loss.replicated
    ]


def _finding_line(finding: Finding) -> str:
    return f"{'- error' if finding.error else '  warning'}: {finding}"


def _paragraphs(previews: Iterable[Preview]) -> list[list[str]]:
    groups = group_alike(previews, render.preview_lines)
    return [[_diff_line(plain(line)) for line in render.group_lines(group)] for group in groups]


def _diff_line(line: str) -> str:
    """Move the sign of a changed field to the first column, where it sets the color."""
    return re.sub(r"^  ([-+~]) ", lambda sign: f"{sign[1].replace('~', '!')}   ", line)


def _code(lines: Sequence[str], language: str) -> str:
    text = "\n".join(printable(line)[:_MAX_LINE_LENGTH] for line in lines)
    fence = "`" * max(3, max(map(len, re.findall("`+", text)), default=0) + 1)
    return f"{fence}{language}\n{text}\n{fence}"


def workflow_commands(report: Report) -> Iterator[str]:
    """Yield a workflow command for each finding and effect. Errors come first, because GitHub shows only ten."""
    found = [(_level(finding), "triad plan", finding) for finding in report.findings]
    for preview in report.previews:
        found += ((_level(finding), str(preview), finding) for finding in _findings(preview))
        if effects := [plain(line).strip() for line in render.forecast_lines(preview.forecast)]:
            gated = preview.action == "unknown" or matched_gates([preview], report.gates)
            text = "\n".join(effects)
            field = preview.changes[0].field if preview.changes else ""
            place = preview.document.finding(field, "", "", error=False) if preview.document else Finding("", 0, "", "")
            found.append(("error" if gated else "notice", str(preview), Finding(place.file, place.line, "", text)))
    for unchecked in report.coverage.unchecked:
        title = f"Not checked: {unchecked.kind} {unchecked.name}".rstrip(": ")
        finding = Finding(unchecked.file, unchecked.line, unchecked.field, unchecked.message)
        found.append(("error" if gates_of(unchecked, report.gates) else "warning", title, finding))
    if report.failure:
        found.insert(0, ("error", "triad plan", Finding("", 0, "", report.failure)))
    for level in ("error", "warning", "notice"):
        yield from (_command(*entry) for entry in found if entry[0] == level)


def _level(finding: Finding) -> str:
    return "error" if finding.error else "warning"


def _command(level: str, title: str, finding: Finding) -> str:
    in_file = finding.file not in ("", STDIN)
    place = {"file": finding.file.removeprefix("./"), "line": str(finding.line or 1)} if in_file else {}
    properties = ",".join(f"{name}={_escape(value, ':,')}" for name, value in {**place, "title": title}.items())
    message = finding.text
    return f"::{level} {properties}::{_escape(message)}"


def _escape(text: str, more: str = "") -> str:
    lines = "\n".join(map(printable, text.split("\n")))
    return re.sub(f"[%\n{more}]", lambda character: quote(character[0]), lines)
