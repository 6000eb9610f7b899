from common.cli import terminal
from common.cli.backup.catalog import snapshot_table, window_table
from common.features.backups.formats.listing import COMPLETE, PARTIAL, RecoverableWindow, StoredSnapshot


def test_the_newest_snapshot_is_last_and_names_stay_text():
    newest = StoredSnapshot(name="[bold]\x1b[2J", prefix="b", time="1970-01-01T00:01:00Z", state=PARTIAL, index_count=0)
    oldest = StoredSnapshot(name="first", prefix="a", time="1970-01-01T00:00:00Z", state=COMPLETE, index_count=2)
    assert terminal.rich_text(snapshot_table([newest, oldest], 90)).plain.splitlines() == [
        "NAME            TAKEN                  AGE   STATE      INDICES   PATH",
        "first           1970-01-01T00:00:00Z   90s   Complete   2         a",
        "[bold]\\x1b[2J   1970-01-01T00:01:00Z   30s   Partial    0         b",
    ]


def test_the_newest_window_is_last():
    windows = [
        RecoverableWindow(timeline=name, first_revision=5, first_time="a", last_revision=9, last_time="b")
        for name in ("2-cd", "1-ab")
    ]
    assert terminal.rich_text(window_table(windows)).plain.splitlines() == [
        "TIMELINE   REVISIONS   FROM   UNTIL",
        "1-ab       5-9         a      b",
        "2-cd       5-9         a      b",
    ]
