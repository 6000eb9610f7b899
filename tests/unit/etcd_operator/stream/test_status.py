"""The condition, status and events of continuous backups."""

from __future__ import annotations

from typing import Any

import msgspec
import pytest
from msgspec.structs import replace

from common.control.plan import Condition, Plan
from common.text import timestamp
from etcd_operator.analyze import analyze
from etcd_operator.api.v1_stream import ContinuousBackupStatus
from etcd_operator.stream.observation import STREAM_CONDITION, ObservedStreams
from etcd_operator.stream.report import StreamGap, StreamReport
from etcd_operator.stream.status import report_streams
from tests.support.etcd.imports import importing
from tests.support.etcd.observations import cluster
from tests.support.etcd.streams import START, report, schedule, streamer, streaming

GAP = StreamGap(time=timestamp(START + 5), message="revisions 11 to 90 were compacted")


def plan(reported: StreamReport | None, after: Plan | None = None, now: float = START, **fields: Any) -> Plan:
    """Reconcile a cluster whose status was written by the plan `after`."""
    if after is not None:
        fields["previous"] = msgspec.convert(after.status["continuousBackup"], tuple[ContinuousBackupStatus, ...])
        fields["previous_reason"] = condition(after).reason
    fields.setdefault("streamers", (streamer(report=reported),))
    return analyze(replace(streaming(), streams=ObservedStreams(**fields), now=now))


def condition(result: Plan) -> Condition:
    return next(c for c in result.conditions if c.type == STREAM_CONDITION)


def state(result: Plan) -> tuple[str, str]:
    return condition(result).status, condition(result).reason


def entry(result: Plan) -> dict[str, Any]:
    (only,) = result.status["continuousBackup"]
    return only


def test_no_streamer_is_expected_until_an_import_has_completed():
    observed = importing("abc", learner="c", snapshots=[schedule()])
    result = analyze(replace(observed, streams=ObservedStreams(unknown_since=START), now=START + 3600))
    assert result.status["import"]["phase"] == "ReadyForCutover"
    assert STREAM_CONDITION not in [c.type for c in result.conditions]


def test_a_cluster_without_it_gets_nothing():
    result = analyze(cluster("abc", snapshots=[schedule(continuous=False)]))
    assert "continuousBackup" not in result.status
    assert STREAM_CONDITION not in [c.type for c in result.conditions]


def test_the_status_has_the_window():
    assert entry(plan(report(lag_seconds=1.2))) == {
        "schedule": "hourly",
        "timeline": "t1",
        "firstRevision": 2,
        "firstTime": timestamp(START - 3600),
        "lastRevision": 10,
        "lastTime": timestamp(START),
        "lagSeconds": 0,
    }


def test_an_idle_cluster_changes_nothing():
    first = plan(report())
    later = plan(report(at=START + 900, lag_seconds=4.0), first, START + 904)
    assert (later.status, later.conditions, later.events) == (first.status, first.conditions, ())


@pytest.mark.parametrize(
    ("reported", "most"), [(lambda s: report(10 + s, START + s), 6), (lambda s: report(lag_seconds=s), 11)]
)
def test_a_busy_or_stalled_stream_changes_the_status_a_few_times_a_minute(reported, most):
    last = plan(report())
    writes = 0
    for second in range(1, 121):
        result = plan(reported(second), last, START + second)
        writes += (result.status, result.conditions) != (last.status, last.conditions)
        last = result
    assert 4 <= writes <= most


def test_an_idle_window_is_brought_up_to_date_when_the_stream_falls_behind_or_stops():
    first = plan(report())
    behind = plan(report(at=START + 900, lag_seconds=12.0), first, START + 912)
    previous = msgspec.convert(first.status["continuousBackup"], tuple[ContinuousBackupStatus, ...])
    streams = ObservedStreams(streamers=(streamer(report=report(at=START + 900)),), previous=previous)
    stopping = report_streams(replace(streaming(), streams=streams, now=START + 901), idle=True)
    assert entry(behind)["lastTime"] == entry(stopping)["lastTime"] == timestamp(START + 900)


def test_the_windows_before_a_gap_are_listed():
    (ended,) = report(at=START - 1800).windows
    shown = entry(plan(report(windows=(ended, *report(timeline="t2").windows))))
    assert shown["earlierWindows"] == [{"start": ended.first_time, "end": ended.last_time}]


def test_the_last_write_before_a_pause_reaches_the_status():
    throttled = plan(report(11, START + 1), plan(report()), START + 2)
    assert entry(throttled)["lastRevision"] == 10
    assert entry(plan(report(11, START + 30), throttled, START + 32))["lastRevision"] == 11


def test_a_new_timeline_is_shown_at_once():
    shown = entry(plan(report(5, START + 1, timeline="t2"), plan(report()), START + 1))
    assert (shown["timeline"], shown["lastRevision"]) == ("t2", 5)


def test_the_window_outlives_the_streamer():
    first = plan(report())
    expected = {name: value for name, value in entry(first).items() if name != "lagSeconds"}
    assert entry(plan(None, first, START + 600)) == expected
    assert entry(plan(StreamReport(reason="Starting"), first))["lastRevision"] == 10


@pytest.mark.parametrize(
    ("reported", "expected"),
    [
        (report(), ("True", "Streaming")),
        (report(reason="NoQuorum", lag_seconds=3), ("True", "Streaming")),
        (report(reason="NoQuorum", lag_seconds=31), ("False", "NoQuorum")),
        (report(reason="AccessDenied", lag_seconds=3), ("False", "AccessDenied")),
        (StreamReport(reason="EndpointUnreachable", lag_seconds=31), ("False", "EndpointUnreachable")),
        (report(reason="EtcdUnreachable", timeline=""), ("Unknown", "StreamerStarting")),
        (report(lag_seconds=31), ("False", "StreamStalled")),
        (StreamReport(reason="TakingSnapshot"), ("Unknown", "StreamerStarting")),
        (report(reason="TakingSnapshot", last_gap=GAP), ("False", "StreamOvertaken")),
        (report(at=START + 60, reason="TakingSnapshot", last_gap=GAP), ("Unknown", "StreamerStarting")),
        (report(at=START + 60, last_gap=GAP), ("True", "Streaming")),
        (report(warning="cannot delete"), ("True", "StreamCleanupFailed")),
    ],
)
def test_the_condition_follows_the_report(reported, expected):
    result = plan(reported)
    assert state(result) == expected
    assert result.reasons == (), "a backup never blocks the cluster"


@pytest.mark.parametrize(
    ("streamers", "reason", "text"),
    [
        ((), "StreamerDoesNotStart", "cannot be created"),
        ((streamer(start_error="ImagePullBackOff: no"),), "StreamerDoesNotStart", "ImagePullBackOff: no"),
        ((streamer(),), "StreamerNotResponding", "db-stream-hourly does not respond"),
    ],
)
def test_a_streamer_without_a_report_fails_after_two_minutes(streamers, reason, text):
    assert state(plan(None, streamers=streamers, unknown_since=START - 100)) == ("Unknown", "StreamerStarting")
    late = plan(None, streamers=streamers, unknown_since=START - 121)
    assert state(late) == state(plan(None, late, streamers=streamers)) == ("False", reason)
    assert text in condition(late).message


def test_a_missing_secret_is_named():
    observed = streaming()
    result = analyze(replace(observed, snapshots=replace(observed.snapshots, missing_secrets=("s3",))))
    assert condition(result).message == "Schedule hourly: Secret s3 does not exist; create it"


def test_the_condition_names_the_schedule_that_fails():
    streams = ObservedStreams(streamers=(streamer(report=report()), streamer("far", report=report(lag_seconds=99))))
    result = analyze(replace(streaming(schedule(), schedule("far", prefix="far")), streams=streams))
    assert condition(result).message == "Schedule far: the backup is more than 30 seconds behind"
    assert [e["lagSeconds"] for e in result.status["continuousBackup"]] == [0, 90]


@pytest.mark.parametrize(
    ("fields", "reason"), [({"last_gap": GAP}, "BackupGap"), ({"warning": "denied"}, "StreamCleanupFailed")]
)
def test_a_warning_is_one_event(fields, reason):
    first = plan(report(**fields), plan(report()))
    assert [(event.level, event.reason) for event in first.events] == [("Warning", reason)]
    assert plan(report(**fields), plan(None, first) if "last_gap" in fields else first).events == ()


def test_an_oversized_report_is_named_at_once():
    oversized = streamer(report=None, size_error="The response exceeds the limit")
    assert state(plan(None, streamers=(oversized,))) == ("False", "ResponseTooLarge")
