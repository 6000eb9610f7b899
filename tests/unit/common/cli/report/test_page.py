"""What the page needs no browser for. tests/browser has the rest."""

from common.cli.report.page import Bar, build_chart, render_page
from tests.support.cli.fleet import cluster, report_of
from tests.support.recoverability import NOW, schedule, span


def test_the_axis_runs_from_the_oldest_backup_to_now_and_a_short_gap_stays_visible():
    stored = schedule("1d", "10d", gaps=[span("5d1m", "5d")])
    (entry,) = report_of([cluster("etcd", "shop/db", backupSchedules=[stored])]).clusters
    (lane,) = build_chart(entry, NOW).lanes
    assert (lane.snapshots, lane.unsaved, lane.gaps) == ([0, 90], Bar(90, 10), [Bar(49.99, 0.6)])


def test_messages_are_text():
    found = cluster("etcd", "shop/db", 'SnapshotsSucceed=False Failed <b a="\u202e">{{ 7 * 7 }}', backupSchedules=[])
    assert r"&lt;b a=&#34;\u202e&#34;&gt;{{ 7 * 7 }}" in render_page(report_of([found]))
