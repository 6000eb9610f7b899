"""Results are written to the benchmarks page, and a second measurement replaces the first."""

from tests.bench.table import PAGE, ROWS, updated


def test_rows_are_written_to_their_own_table_and_are_replaced() -> None:
    measured = {name: dict.fromkeys(row.columns, 7) for name, row in ROWS.items()}
    measured["etcd"]["create_p50_ms"] = 1234
    once = updated(PAGE.read_text(), measured)
    lines = once.splitlines()
    for name, row in ROWS.items():
        begin = lines.index(row.heading)
        found = next(i for i in range(begin, len(lines)) if lines[i].startswith(f"| {row.title} |"))
        assert not any(line.startswith("## ") for line in lines[begin + 1 : found]), name
        head = next(line for line in lines[begin:] if line.startswith("|"))
        assert lines[found].count("|") == head.count("|"), name
    assert any(line.startswith("| **triad: etcd** | 1,234 ms | 7 s |") for line in lines)
    assert updated(once, measured) == once
    twice = updated(once, {"etcd-upgrade": dict.fromkeys(ROWS["etcd-upgrade"].columns, 8)})
    assert len(twice.splitlines()) == len(lines)
