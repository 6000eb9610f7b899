"""Results are written to the benchmarks page, and a second measurement replaces the first."""

from tests.bench.table import PAGE, ROWS, row, updated, verdicts


def test_rows_are_written_to_their_own_table_and_are_replaced() -> None:
    measured = {name: dict.fromkeys(place.columns, 7) for name, place in ROWS.items()}
    measured["etcd"]["create_p50_ms"] = 1234
    once = updated(PAGE.read_text(), measured)
    lines = once.splitlines()
    for name, place in ROWS.items():
        begin = lines.index(place.heading)
        found = next(i for i in range(begin, len(lines)) if lines[i].startswith(f"| {place.title} |"))
        assert not any(line.startswith("## ") for line in lines[begin + 1 : found]), name
        head = next(line for line in lines[begin:] if line.startswith("|"))
        assert lines[found].count("|") == head.count("|"), name
    assert any(line.startswith("| **triad: etcd** | 7 ms | 1,234 ms | 7 (missed) |") for line in lines)
    assert updated(once, measured) == once
    twice = updated(once, {"etcd-upgrade": dict.fromkeys(ROWS["etcd-upgrade"].columns, 8)})
    assert len(twice.splitlines()) == len(lines)


def test_each_goal_is_reported_as_met_or_missed() -> None:
    figures = dict.fromkeys(ROWS["etcd-many"].columns, 0) | {"ratio": 1.3, "rss_peak_mb": 130, "idle_writes": 1}
    found = {column: verdict.partition(":")[0] for column, verdict in verdicts("etcd-many", figures).items()}
    assert [found[column] for column in ("ratio", "rss_peak_mb", "idle_writes")] == ["met", "missed", "missed"]
    assert row("etcd-many", figures).count("(missed)") == 2
