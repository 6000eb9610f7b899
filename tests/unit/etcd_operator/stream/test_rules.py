"""When the Deployment of a continuous backup is applied and deleted, and which specs are rejected."""

from __future__ import annotations

import pytest
from msgspec.structs import replace

from common.control.reporting.events import step_object, step_reason
from etcd_operator.analyze import analyze
from etcd_operator.cluster.observation import Observation
from etcd_operator.restore.recovery import RecoveryState
from etcd_operator.stream.rules import stream_steps
from tests.support.etcd.observations import applied, new
from tests.support.etcd.operations import hibernated, hibernating
from tests.support.etcd.streams import schedule, streaming
from tests.unit.etcd_operator.restore.test_stages import under_way

APPLIED = "Applied Deployment/db-stream-hourly"
DELETED = "Deleted Deployment/db-stream-hourly"


def steps(observed: Observation, kind: str = "Deployment") -> list[str]:
    return [f"{step_reason(s)} {step_object(s)}" for s in analyze(observed).steps if step_object(s).startswith(kind)]


def test_a_continuous_schedule_gets_a_deployment_and_keeps_its_cron_job():
    observed = streaming(running=())
    assert steps(observed) == [APPLIED]
    assert steps(observed, "CronJob") == ["Applied CronJob/db-snapshot-hourly"]


def test_the_streamer_waits_until_the_members_serve_their_data():
    assert steps(new(snapshots=[schedule()])) == []
    assert steps(streaming(running=(), known=False, down="abc")) == []
    observed = streaming(running=())
    restoring = replace(observed, record=replace(observed.record, recovery=RecoveryState(awaits=True)))
    assert list(stream_steps(restoring)) == []


def test_a_restore_replaces_the_streamer_only_when_the_members_serve():
    observed = streaming(known=False)
    assert list(stream_steps(under_way(observed, "Restoring"))) == []
    assert list(stream_steps(under_way(observed, "Restoring", served_since=1.0)))


def test_the_streamer_outlasts_an_outage():
    assert steps(streaming(known=False, down="abc")) == [APPLIED]


@pytest.mark.parametrize("change", [{"continuous": False}, {"suspend": True}])
def test_turning_it_off_deletes_the_deployment(change):
    assert steps(streaming(schedule(**change))) == [DELETED]


def test_a_renamed_schedule_gets_its_new_streamer_first():
    assert steps(streaming(schedule("new"), running=("hourly",))) == ["Applied Deployment/db-stream-new", DELETED]


def test_hibernation_stops_the_streamer_after_the_members():
    assert steps(hibernating(streaming())) == []
    stopped = replace(hibernated(streaming()), pods=())
    assert applied(stopped, "Deployment", ["db-stream-hourly"])["spec"]["replicas"] == 0


def test_a_paused_cluster_keeps_its_streamer():
    assert steps(streaming(schedule(continuous=False), paused=True)) == []


def test_an_invalid_cron_expression_does_not_stop_the_stream():
    assert steps(streaming(schedule(schedule="often"))) == [APPLIED]


def test_two_streams_cannot_share_a_prefix():
    plan = analyze(streaming(schedule(), schedule("daily", prefix="default/db/")))
    assert plan.rejects_spec
    assert plan.reasons[0].message.startswith(
        "spec.snapshots[1].continuous: schedule hourly already streams to s3://snaps/default/db;"
    )
    assert not analyze(streaming(schedule(), schedule("daily", continuous=False))).rejects_spec
    assert not analyze(streaming(schedule(), schedule("daily", prefix="elsewhere"))).rejects_spec


def test_an_old_etcd_is_rejected():
    plan = analyze(streaming(version="3.3.27", made="3.3.27"))
    assert plan.rejects_spec
    assert "requires etcd 3.4.0 or later; upgrade from 3.3.27 first" in plan.reasons[0].message
