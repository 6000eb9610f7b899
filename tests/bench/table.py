"""Writes measured rows into the tables of docs/benchmarks.md.

`python -m tests.bench.table` writes the results that end-to-end tests saved in .out/figures, and prints the ranking of
all ratios. `python -m tests.bench --write` writes its own results.
"""

from __future__ import annotations

import json
import operator
import re
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from tests.bench import ratios
from tests.bench.ratios import APPLICATIONS, LARGE, WITH_USERS

ROOT = Path(__file__).resolve().parents[2]
PAGE = ROOT / "docs" / "benchmarks.md"
FIGURES = ROOT / ".out" / "figures"
_GOAL = re.compile(r"(?:([<≤≥]) )?([0-9.]+)(?:%| [A-Za-z]+)?")
_COMPARISONS = {"<": operator.lt, "≤": operator.le, "≥": operator.ge, None: operator.eq}
UNITS = {"ms": "ms", "s": "s", "kb": "KB", "mb": "MB", "percent": "%"}
CLUSTERS = (
    "bare_create_p50_ms", "create_p50_ms", "bare_burst_s", "burst_s", "touch_p50_ms", "rss_end_mb", "idle_cpu_percent",
    "idle_writes",
)  # fmt: skip
GROWTH = ("all_objects_s", "burst_cpu_s", "rss_peak_mb")
BLOCKS = ("blocks_mb", "first_s", "second_s", "memory_mb", "tenfold_memory_mb")
STANDBY = ("database_mb", "writes_per_s", "lag_p50_s", "lag_max_s", "promotion_s", "restore_s")
KEYS = ("database_mb", "keys_s", "preview_s", "manual_s", "rss_mb", "tenfold_s", "tenfold_rss_mb")
RECOVERY = ("creation_s", "restore_s", "outage_s", "restarts", "few_s", "many_s", "list_some_s", "list_many_s")
OUTAGE = ("database_mb", "restore_s", "outage_s", "stalls_s", "restarts", "manual_s")
LIFECYCLE = (
    "creation_s", "recovery_s", "restart_s", "manual_restart_s", "hibernation_s", "manual_hibernation_s", "backup_s",
    "backups_s", "empty_job_s",
)  # fmt: skip
COMMANDS = ("status_s", "why_s", "get_s", "plan_s", "diff_s", "doctor_s", "survey_s")
CHANGES = ("scaling_s", "one_pod_s", "move_s", "all_pods_s", "rehearsal_s", "manual_rehearsal_s")
TRANSFERS = ("stored_mb", "backup_s", "upload_s", "recovery_s", "download_s")
USERS = ("few_s", "many_s", "few_mb", "many_mb")
INDICES = tuple(f"{size}_{name}" for name in ("status_s", "backup_s", "recovery_s", "mb") for size in ("few", "many"))
MONITORS = (
    "ready_s",
    "all_configured_s",
    "burst_cpu_s",
    "touch_p50_ms",
    "touch_max_ms",
    "rss_end_mb",
    "idle_cpu_percent",
)
MANY = ("bare_s", "all_objects_s", "burst_cpu_s", "rss_peak_mb", "rss_end_mb", "idle_cpu_percent", "idle_writes")
RULES = ("rules", "all_configured_s", "start_s", "start_cpu_s", "rss_mb")
STALL = ("expression_kb", "rules_configured_s", "quiet_p50_ms", "busy_p50_ms", "busy_max_ms")
READY = ("by_hand_s", "by_operator_s")
CLIENTS = (
    "took_s", "writes_per_s", "requests", "retried", "failed_after_retry", "longest_gap_s", "outage_s",
    "p50_ms", "p99_ms",
)  # fmt: skip
RESTART = (
    "took_s", "own_s", "documents_per_s", "lost", "longest_gap_s", "requests", "retried", "failed_after_retry",
    "p50_ms", "p99_ms",
)  # fmt: skip
RESIZE = ("resize_s", "restart_s", "restarts", "failed_requests")
SHRINK = (*READY, "gone_s")
STATUS = ("kubectl_s", "piped_s", "terminal_s", "help_s", "help_operator_modules")
REPORT = ("kubectl_s", "table_s", "json_s", "html_s", "jobs")
DOCTOR = ("few_s", "many_s", "kubectl_s")
CLASS_EDIT = ("few_s", "many_s", "few_cpu_s", "many_cpu_s")
WHY = ("healthy_fetch_s", "healthy_s", "broken_fetch_s", "broken_s")
CONTINUOUS = (
    "lost_p50_s", "lost_max_s", "alone_writes_per_s", "streamed_writes_per_s", "cost_percent", "memory_mb",
    "memory_tenfold_mb", "idle_uploads", "restore_s", "replay_ratio",
)  # fmt: skip
UNRELATED = ("etcd_alone_mb", "elasticsearch_alone_mb", "prometheus_alone_mb")
PLAN = ("etcd_one_s", "elasticsearch_one_s", "prometheus_one_s")
CATCH_UP = ("alone_p99_ms", "recovering_p99_ms", "recovering_max_ms", "recovery_s", "etcd_growth_mb")
SNAPSHOTS = ("snapshot_s", "memory_mb")
COPY = ("files", "rclone_s", "copy_s", "rerun_s", "rerun_reads", "memory_mb")
ASKED = ("requests_per_minute", "largest_kb")


@dataclass(frozen=True)
class Row:
    """The section, row label and columns of one result."""

    heading: str
    title: str
    columns: tuple[str, ...]
    judged: bool = True
    """Whether the goals of its table apply to it."""


ROWS = {
    **{f"lifecycle-{name}": Row("## Life cycle", f"**{title}**", LIFECYCLE) for name, title in APPLICATIONS.items()},
    **{f"commands-{name}": Row("## Commands", f"**{title}**", COMMANDS) for name, title in APPLICATIONS.items()},
    **{f"changes-{name}": Row("## Changes", f"**{title}**", CHANGES) for name, title in APPLICATIONS.items()},
    **{f"large-{name}": Row("## Large databases", f"**{APPLICATIONS[name]}**", TRANSFERS) for name in LARGE},
    **{f"users-{name}": Row("## Many users", f"**{APPLICATIONS[name]}**", USERS) for name in WITH_USERS},
    "indices": Row("## Many indices", "**50 and 500 indices**", INDICES),
    "etcd": Row("## etcd and Elasticsearch", "**triad: etcd**", CLUSTERS),
    "elasticsearch": Row("## etcd and Elasticsearch", "**triad: Elasticsearch**", CLUSTERS),
    "etcd-many": Row("## Many clusters", "**triad: 1,000 etcd clusters**", MANY),
    "etcd-growth": Row("### Ten times as many", "**triad: 10,000 etcd clusters**", GROWTH),
    "elasticsearch-many": Row("## Many clusters", "**triad: 500 Elasticsearch clusters**", MANY),
    "unrelated": Row("## Unrelated objects", "**triad: 10,000 objects**", UNRELATED),
    "status": Row("## The status command", "**triad: 1,000 clusters**", STATUS),
    "report": Row("## The report command", "**triad: 1,000 clusters**", REPORT),
    "doctor": Row("## The doctor command", "**triad: 20 and 200 clusters**", DOCTOR),
    "class-edit": Row("## An edit of a class", "**triad: 100 and 1,000 clusters**", CLASS_EDIT),
    "why": Row("## The why command", "**triad: 500 monitors**", WHY),
    "plan": Row("## The plan command", "**triad: 1,000 resources**", PLAN),
    "prometheus": Row("## Prometheus", "**triad: Prometheus**", MONITORS),
    "prometheus-operator": Row("## Prometheus", "**prometheus-operator v0.95.2**", MONITORS, judged=False),
    "prometheus-tenfold": Row("## Prometheus", "**triad: ten times the monitors**", MONITORS),
    "prometheus-stall": Row("## Large expressions", "**triad: Prometheus**", STALL),
    "prometheus-rules": Row("## Many PrometheusRules", "**triad: Prometheus**", RULES),
    "prometheus-one": Row("## Prometheus", "**triad: one server with 1,000 monitors**", MONITORS),
    "prometheus-loaded": Row("## Prometheus reload latency", "**triad: Prometheus**", ("p50_s", "max_s")),
    "prometheus-snapshots": Row("## Prometheus snapshots", "**S3: versitygw**", BLOCKS),
    "etcd-catch-up": Row("## etcd catch-up", "**triad: etcd**", CATCH_UP),
    "etcd-snapshots-s3": Row("## etcd snapshots", "**S3: versitygw**", SNAPSHOTS),
    "etcd-snapshots-azure": Row("## etcd snapshots", "**Azure: Azurite**", SNAPSHOTS),
    "etcd-snapshots-volume": Row("## etcd snapshots", "**Volume**", SNAPSHOTS),
    "copy": Row("## Second copy", "**S3: versitygw**", COPY),
    "etcd-startup": Row("## etcd startup", "**triad: etcd**", READY),
    "etcd-upgrade": Row("## etcd under load", "**upgrade 3.5.35 to 3.6.16**", CLIENTS),
    "etcd-resize": Row("## etcd under load", "**resize 3 to 5 to 3**", CLIENTS),
    "etcd-standby": Row("## etcd standby", "**triad: etcd**", STANDBY),
    "etcd-keys": Row("## etcd restore of keys", "**triad: etcd**", KEYS),
    "etcd-recovery": Row("## etcd restore and recovery", "**triad: etcd**", RECOVERY),
    "etcd-outage": Row("## etcd restore of a large database", "**triad: etcd**", OUTAGE),
    "etcd-continuous": Row("## etcd continuous backup", "**triad: etcd**", CONTINUOUS),
    "elasticsearch-restart": Row("## Elasticsearch rolling restart", "**rolling restart of 3 nodes**", RESTART),
    "elasticsearch-resize": Row("## Elasticsearch in-place resize", "**CPU limit of 3 nodes**", RESIZE),
    "elasticsearch-shrink": Row("## Elasticsearch drain", "**triad: Elasticsearch**", SHRINK),
    "elasticsearch-asked": Row("## Elasticsearch polling", "**triad: Elasticsearch**", ASKED),
}


def row(name: str, figures: Mapping[str, Any]) -> str:
    """One line of a table."""
    place = ROWS[name]
    judged = verdicts(name, figures)
    cells = (_with_unit(c, figures[c]) + " (missed)" * judged.get(c, "").startswith("missed") for c in place.columns)
    return f"| {place.title} | {' | '.join(cells)} |"


def verdicts(name: str, figures: Mapping[str, Any]) -> dict[str, str]:
    """Say for each goal in the goal row of the result's table whether it is met or missed."""
    place = ROWS[name]
    lines = PAGE.read_text().splitlines()
    goals = lines[_first_row(lines, place)]
    if not goals.startswith("| goal |"):
        return {}
    found = {}
    cells = goals.split("|")[2:-1]
    for column, cell in zip(place.columns, map(str.strip, cells), strict=True):
        if cell and place.judged:
            sign, limit = _GOAL.fullmatch(cell).groups()
            met = _COMPARISONS[sign](figures[column], float(limit))
            found[column] = f"{'met' if met else 'missed'}: {figures[column]}, goal {cell}"
    return found


def _first_row(lines: list[str], place: Row) -> int:
    return next(i for i in range(lines.index(place.heading), len(lines)) if lines[i].startswith("|---")) + 1


def ranking(values: Mapping[str, float]) -> list[str]:
    """Return the lines of the table of ratios."""
    headings = {name: place.heading for name, place in ROWS.items()} | {"prometheus-compared": "## Prometheus"}
    anchors = {name: heading.lstrip("# ").lower().replace(" ", "-") for name, heading in headings.items()}
    return ratios.ranked(values, anchors)


def _with_unit(column: str, value: float) -> str:
    unit = "" if column.endswith("_per_s") else UNITS.get(column.rpartition("_")[2])
    return f"{value:,} {unit}" if unit else f"{value:,}"


def updated(page: str, results: Mapping[str, Mapping[str, Any]]) -> str:
    """Return the page with each result's row replaced, or added to its table, and with its ratios in the ranking."""
    lines = page.splitlines()
    begin = lines.index(ratios.HEADER[0])
    end = lines.index("", begin)
    lines[begin:end] = ranking(ratios.published(lines[begin:end]) | ratios.measured(results))
    for name, figures in results.items():
        if (place := ROWS.get(name)) is None:
            continue
        at = _first_row(lines, place)
        while at < len(lines) and lines[at].startswith("|") and not lines[at].startswith(f"| {place.title} |"):
            at += 1
        if at < len(lines) and lines[at].startswith(f"| {place.title} |"):
            del lines[at]
        lines.insert(at, row(name, figures))
    return "\n".join(lines) + "\n"


def write(results: Mapping[str, Mapping[str, Any]]) -> None:
    """Update docs/benchmarks.md in place."""
    PAGE.write_text(updated(PAGE.read_text(), results))


def keep(name: str, figures: Mapping[str, Any]) -> None:
    """Save a test's results for `python -m tests.bench.table`, and print whether they meet their goals."""
    print(f"{name}: {verdicts(name, figures)} {ratios.measured({name: figures})}")
    FIGURES.mkdir(parents=True, exist_ok=True)
    (FIGURES / f"{name}.json").write_text(json.dumps(figures, indent=2) + "\n")


if __name__ == "__main__":
    write({name: json.loads(file.read_text()) for name in ROWS if (file := FIGURES / f"{name}.json").exists()})
    print(*ranking(ratios.published(PAGE.read_text().splitlines())), sep="\n")
