"""Builders of clusters with a continuous backup, and of their streamers' reports."""

from __future__ import annotations

from typing import Any

from msgspec.structs import replace

from common.features.backups.workloads.jobs import stream_name
from common.text import timestamp
from etcd_operator.cluster.observation import Observation
from etcd_operator.stream.observation import ObservedStreamer, ObservedStreams
from etcd_operator.stream.report import RecoverableWindow, StreamReport
from tests.support.etcd.observations import cluster

START = 1_795_600_000.0


def schedule(name: str = "hourly", prefix: str | None = None, **fields: Any) -> dict[str, Any]:
    """A continuous schedule as a user would write it."""
    destination = {"bucket": "snaps", "secretName": "s3", **({"prefix": prefix} if prefix else {})}
    return {"name": name, "schedule": "@hourly", "destination": destination, "continuous": True, **fields}


def report(revision: int = 10, at: float = START, timeline: str = "t1", **fields: Any) -> StreamReport:
    """The report of a streamer that has stored `revision` by the time `at`; a healthy one, unless `fields` differ."""
    window = RecoverableWindow(
        timeline=timeline,
        first_revision=2,
        first_time=timestamp(START - 3600),
        last_revision=revision,
        last_time=timestamp(at),
    )
    defaults = {"streaming": "reason" not in fields, "windows": (window,)}
    return StreamReport(timeline=timeline, stored_revision=revision, **defaults | fields)


def streamer(name: str = "hourly", **fields: Any) -> ObservedStreamer:
    """The Deployment of a schedule."""
    return ObservedStreamer(name=stream_name("db", name), uid=f"uid-{name}", schedule=name, **fields)


def streaming(*schedules: dict[str, Any], running: tuple[str, ...] | None = None, **fields: Any) -> Observation:
    """A cluster with healthy streamers for all its schedules, or for those that `running` names."""
    schedules = schedules or (schedule(),)
    names = [s["name"] for s in schedules] if running is None else running
    streams = ObservedStreams(streamers=tuple(streamer(name, report=report()) for name in names))
    return replace(cluster("abc", snapshots=list(schedules), **fields), streams=streams, now=START)
