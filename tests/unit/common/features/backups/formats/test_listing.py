from common.features.backups.formats.listing import COMPLETE, Listing, StoredSnapshot, from_log, to_log

MANY = Listing(
    snapshots=tuple(
        StoredSnapshot(name=f"{n * 7919:x}.db", prefix="a/db", time="2026-01-01T00:00:00Z", state=COMPLETE, size=n)
        for n in range(10_000)
    )
)


def test_thousands_of_snapshots_survive_other_lines_in_the_log():
    lines = to_log(MANY).splitlines()
    assert max(map(len, lines)) < 4096
    assert from_log(b'\n{"level": "info"}\n'.join(lines)) == MANY


def test_an_incomplete_log_is_no_listing():
    lines = to_log(MANY).splitlines()
    assert [from_log(b"\n".join(part)) for part in (lines[1:], lines[:-1], [])] == [None, None, None]
