"""The output of `triad plan` for a pull request: a Markdown comment, and annotations for GitHub Actions. Pure.

Source: GitHub, "Workflow commands for GitHub Actions"; the GitHub Flavored Markdown Spec, on fenced code blocks.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from urllib.parse import quote

from common.cli.preview import render
from common.cli.preview.result import Preview, Report, matched_gates
from common.cli.terminal import plain, printable
from common.manifests.document import Finding
from common.manifests.read import STDIN

MARKER = "<!-- triad plan -->"
"""Lets a job find the comment that it posted earlier."""
MAX_COMMENT_LENGTH = 60_000  # GitHub refuses a comment of more than 65,536 characters
_MAX_LINE_LENGTH = 2000


def markdown(report: Report) -> str:
    """Return a comment. Text from the files and the cluster is in code blocks, where it cannot act as markup."""
    parts = [MARKER, f"### triad plan {'failed' if report.exit_code else 'passed'}"]
    summary = [render.summary_text(report.previews)] if report.previews else []
    parts.append(_code([*filter(None, [report.failure]), *summary] or ["The input is not valid."], "text"))
    problems = [f"{'- error' if f.error else '  warning'}: {f}" for f in report.findings]
    previews = sorted(filter(render.is_notable, report.previews), key=lambda p: not _needs_attention(p, report))
    blocks = [problems] if problems else []
    blocks += ([_diff_line(plain(line)) for line in render.preview_lines(preview)] for preview in previews)
    room = MAX_COMMENT_LENGTH - sum(map(len, parts))
    for index, lines in enumerate(blocks):
        if (room := room - len(block := _code(lines, "diff")) - 2) < 0:
            parts.append(f"{len(blocks) - index} more sections do not fit in a comment. `triad plan` prints them all.")
            break
        parts.append(block)
    return "\n\n".join(parts) + "\n"


def _needs_attention(preview: Preview, report: Report) -> bool:
    return preview.failed or bool(matched_gates([preview], report.gates))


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
        rejections = [preview.rejection.finding] if preview.rejection else []
        found += ((_level(finding), str(preview), finding) for finding in (*rejections, *preview.findings))
        if effects := [plain(line).strip() for line in render.forecast_lines(preview.forecast)]:
            gated = preview.action == "unknown" or matched_gates([preview], report.gates)
            text, field = "\n".join(effects), preview.changes[0].field if preview.changes else ""
            place = preview.document.finding(field, "", "", error=False) if preview.document else Finding("", 0, "", "")
            found.append(("error" if gated else "notice", str(preview), Finding(place.file, place.line, "", text)))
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
    message = ": ".join(filter(None, (finding.field, finding.message)))
    return f"::{level} {properties}::{_escape(message)}"


def _escape(text: str, more: str = "") -> str:
    lines = "\n".join(map(printable, text.split("\n")))
    return re.sub(f"[%\n{more}]", lambda character: quote(character[0]), lines)
