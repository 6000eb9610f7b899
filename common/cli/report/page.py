"""The report as one HTML page that loads nothing and runs no script."""

from __future__ import annotations

from importlib.resources import files
from typing import NamedTuple

import jinja2

from common.cli.backup import gone
from common.cli.features.values import seconds
from common.cli.report import wording
from common.cli.report.entries import Entry, Report, totals
from common.cli.terminal import printable
from common.features.backups.api import TimeSpan
from common.features.recoverability.timeline import Timeline

MIN_BAR_PERCENT = 0.6
"""A short gap must stay visible on a long axis."""


class Bar(NamedTuple):
    """A period on the axis, in percent of its width."""

    x: float
    width: float


class Lane(NamedTuple):
    """What is drawn for one shard."""

    shard: int
    scheduled: list[Bar]
    continuous: list[Bar]
    snapshots: list[float]
    gaps: list[Bar]
    unsaved: Bar


class Chart(NamedTuple):
    """The lanes of a cluster on an axis from its oldest backup to the time of the report."""

    start: str
    lanes: list[Lane]


def render_page(report: Report) -> str:
    """Return the page. Every value is escaped, and control characters are shown as in the terminal."""
    environment = jinja2.Environment(
        autoescape=True,
        undefined=jinja2.StrictUndefined,
        trim_blocks=True,
        lstrip_blocks=True,
        finalize=lambda value: printable(value) if type(value) is str else value,
    )
    environment.filters["time"] = lambda time: f"{time[:10]} {time[11:16]}"
    template = environment.from_string(files(__package__).joinpath("page.html").read_text(encoding="utf-8"))
    return template.render(
        report=report,
        totals=totals(report.clusters),
        now=seconds(report.time),
        wording=wording,
        gone=gone,
        chart_of=build_chart,
    )


def build_chart(entry: Entry, now: float) -> Chart | None:
    """Return the chart of a cluster, or None if nothing can be restored."""
    start = min(filter(None, (timeline.oldest_time for timeline in entry.timelines)), default="")
    if not start:
        return None
    axis = _Axis(seconds(start), now)
    return Chart(start, [_lane(timeline, axis) for timeline in entry.timelines])


class _Axis(NamedTuple):
    start: float
    end: float

    def x(self, time: str) -> float:
        share = (seconds(time) - self.start) / max(1.0, self.end - self.start)
        return round(100 * min(1.0, max(0.0, share)), 2)

    def bar(self, span: TimeSpan) -> Bar:
        width = max(MIN_BAR_PERCENT, self.x(span.end) - self.x(span.start))
        return Bar(round(min(self.x(span.start), 100 - width), 2), round(width, 2))


def _lane(timeline: Timeline, axis: _Axis) -> Lane:
    newest = max((*timeline.snapshots, *(span.end for span in timeline.continuous)), default="")
    return Lane(
        shard=timeline.shard,
        scheduled=[axis.bar(span) for span in timeline.scheduled],
        continuous=[axis.bar(span) for span in timeline.continuous],
        snapshots=sorted({axis.x(time) for time in timeline.snapshots}),
        gaps=[axis.bar(span) for span in timeline.gaps],
        unsaved=Bar(axis.x(newest), round(100 - axis.x(newest), 2)),
    )
