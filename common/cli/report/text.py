"""The report as a table, followed by the findings of each cluster."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from common.cli.features.values import seconds
from common.cli.report import wording
from common.cli.report.entries import Entry, Report, totals
from common.cli.terminal import Line, Part, Styled, table

_HEADER = (
    "NAME",
    "RESULT",
    "BACKUP",
    "LOSS",
    "BACK TO",
    "GAPS",
    "READ",
    "PROVEN",
    "RESTORE",
    "SIZE",
    "COPY",
    "ENCRYPTION",
)
_FIRST_TO_DROP = ("BACKUP", "SIZE", "ENCRYPTION", "COPY", "GAPS", "READ")
_STYLES = {"Unprotected": "bold red", "Missed": "bold red", "Unknown": "yellow", "Warning": "yellow", "Met": "green"}


def report_lines(report: Report) -> Iterator[Line]:
    """Yield the lines of a report that has clusters."""
    for section in wording.sections(report):
        if section.title:
            yield (Styled(section.title, "bold"), f" ({_counts(section.totals)})")
        yield from _section_lines(report, section)
        yield ()
    yield (_counts(totals(report.clusters)),)


def _counts(counts: Mapping[str, int]) -> str:
    return ", ".join(f"{wording.RESULT_LABELS[result]}: {count}" for result, count in counts.items())


def _section_lines(report: Report, section: wording.Section) -> Iterator[Line]:
    now = seconds(report.time)
    first = 0 if report.namespace is None and report.group_by != "namespace" else 1
    rows = ((entry.namespace, *_row(entry, now))[first:] for entry in section.clusters)
    yield from table(("NAMESPACE", *_HEADER)[first:], rows, optional=_FIRST_TO_DROP)
    for entry in section.clusters:
        if found := wording.findings(entry):
            yield ()
            yield (Styled(f"{entry.reference} in namespace {entry.namespace}", "bold"),)
            yield from (("  ", text) for text in found)


def _row(entry: Entry, now: float) -> tuple[Part, ...]:
    figures = wording.figures(entry, now)
    return (
        entry.reference,
        Styled(wording.RESULT_LABELS[entry.result], _STYLES.get(entry.result, "")),
        entry.protection,
        figures.loss,
        figures.back_to,
        str(len(wording.gaps(entry))) if entry.oldest_time else "-",
        figures.read,
        figures.proven,
        figures.restore_time,
        figures.size,
        figures.second_copy,
        figures.encryption,
    )
