"""The text form of a finished rehearsal. Pure."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from common.cli import units
from common.cli.api import Object
from common.cli.features.values import seconds
from common.cli.terminal import Line, Part, Styled, table
from common.features.rehearsal.api import FAILED, SUCCEEDED

_STYLES = {SUCCEEDED: "green", FAILED: "red"}


def result_lines(cluster: str, status: Object, not_rehearsed: Sequence[str], now: float) -> list[Line]:
    """Return the verdict, the steps, and all that the verdict does not cover."""
    verdict = "passed" if status["phase"] == SUCCEEDED else "failed"
    lines: list[Line] = [[f"The rehearsal of {cluster} ", Styled(verdict, f"bold {_STYLES[status['phase']]}"), "."]]
    lines += table((), _summary_rows(status, now), indent="  ", prose=True)
    if steps := status.get("steps"):
        lines += [[], *table(("STEP", "RESULT", "DURATION", "MESSAGE"), map(_step_row, steps), prose=True)]
    sections = {
        "Not checked": status.get("unchecked"),
        "Not rehearsed": not_rehearsed,
        "Delete these PersistentVolumes and their disks, which still hold the copy's data": status.get(
            "retainedVolumes"
        ),
    }
    for title, items in sections.items():
        if items:
            lines += [[], [Styled(f"{title}:", "bold yellow")], *([f"  {item}"] for item in items)]
    return lines


def _summary_rows(status: Object, now: float) -> Iterator[tuple[str, str]]:
    versions = dict.fromkeys(status[field] for field in ("fromVersion", "toVersion") if status.get(field))
    if versions:
        yield "Version:", " -> ".join(versions)
    if backup := status.get("backup"):
        taken = seconds(status.get("backupTime", ""))
        age = f"{units.format_duration(now - taken)} old" if taken else "of unknown age"
        yield "Backup:", f"{backup}, {age}"


def _step_row(step: Object) -> Sequence[Part]:
    result = Styled(step["result"], _STYLES.get(step["result"], "yellow"))
    return step["name"], result, _duration(step.get("durationSeconds")), step.get("message", "")


def _duration(total: int | None) -> str:
    """Unlike an age, it is not rounded down, because users size maintenance windows by it."""
    if total is None:
        return "-"
    return f"{total // 60}m{total % 60}s" if total >= 60 else f"{total}s"
