"""Results are written to the benchmarks page, and a second measurement replaces the first."""

from collections import defaultdict

from tests.bench import ratios
from tests.bench.table import PAGE, ROWS, row, updated, verdicts


def sevens():
    return defaultdict(lambda: 7)


def test_rows_are_written_to_their_own_table_and_are_replaced() -> None:
    measured = {name: sevens() for name in ROWS}
    measured["etcd"]["create_p50_ms"] = 1234
    once = updated(PAGE.read_text(), measured)
    lines = once.splitlines()
    for name, place in ROWS.items():
        begin = lines.index(place.heading)
        found = next(i for i in range(begin, len(lines)) if lines[i].startswith(f"| {place.title} |"))
        assert not any(line.startswith("## ") for line in lines[begin + 1 : found]), name
        head = next(line for line in lines[begin:] if line.startswith("|"))
        assert lines[found].count("|") == head.count("|"), name
    assert any(line.startswith("| **triad: etcd** | 7 ms | 1,234 ms | 7 s |") for line in lines)
    assert updated(once, measured) == once
    twice = updated(once, {"etcd-upgrade": defaultdict(lambda: 8)})
    assert len(twice.splitlines()) == len(lines)


def test_each_goal_is_reported_as_met_or_missed() -> None:
    figures = dict.fromkeys(ROWS["etcd-many"].columns, 0) | {"rss_end_mb": 129, "rss_peak_mb": 130, "idle_writes": 1}
    found = {column: verdict.partition(":")[0] for column, verdict in verdicts("etcd-many", figures).items()}
    assert [found[column] for column in ("rss_end_mb", "rss_peak_mb", "idle_writes")] == ["met", "missed", "missed"]
    assert row("etcd-many", figures).count("(missed)") == 2


def test_page_has_every_ratio_in_order() -> None:
    page = PAGE.read_text()
    assert sorted(ratios.published(page.splitlines())) == sorted(ratio.work for ratio in ratios.RATIOS)
    assert updated(page, {}) == page


def test_new_ratio_replaces_its_row_and_takes_its_rank() -> None:
    page = PAGE.read_text()
    lines = updated(page, {"etcd-outage": sevens() | {"outage_s": 700}}).splitlines()
    worst = lines[lines.index(ratios.HEADER[0]) + len(ratios.HEADER)]
    assert worst.startswith("| [etcd: outage in a restore of 1 GB](")
    assert worst.endswith("| 100 (missed) | 0.5 |")
    assert len(lines) == len(page.splitlines())
