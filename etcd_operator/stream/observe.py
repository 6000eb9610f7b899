"""Observes the Deployments of a cluster's continuous backups, and asks their pods for a report."""

from __future__ import annotations

import asyncio
from collections.abc import Mapping

import msgspec

from common.sdk import POD, JsonMapping, Key, Pod, ResponseTooLarge, TimeSpan, World
from common.sdk.backups import SCHEDULE_LABEL
from common.sdk.kube import DEPLOYMENT, Deployment
from common.sdk.resources import epoch
from common.sdk.workload import APPLICATION_LABEL, start_error
from etcd_operator.api.v1 import EtcdClusterSpec
from etcd_operator.api.v1_stream import ContinuousBackupStatus
from etcd_operator.stream.objects import STREAM_APPLICATION
from etcd_operator.stream.observation import STREAM_CONDITION, ObservedStreamer, ObservedStreams
from etcd_operator.stream.observe_reports import StreamerPoller

_POLLER = StreamerPoller()
_NONE = ObservedStreams()


async def observe_streams(key: Key, spec: EtcdClusterSpec, status: JsonMapping, world: World) -> ObservedStreams:
    """Observe the streamers. A cluster without any costs one lookup in a cache."""
    deployments = [
        d for d in world.owned(key, DEPLOYMENT) if d.metadata.labels.get(APPLICATION_LABEL) == STREAM_APPLICATION
    ]
    if not deployments and not any(schedule.continuous for schedule in spec.snapshots):
        return _NONE
    condition: JsonMapping = next((c for c in status.get("conditions") or () if c.get("type") == STREAM_CONDITION), {})
    return ObservedStreams(
        streamers=tuple(await asyncio.gather(*(_observe_streamer(key, d, world) for d in deployments))),
        previous=_previous_status(status),
        previous_reason=condition.get("reason", ""),
        unknown_since=epoch(condition.get("lastTransitionTime")) if condition.get("status") == "Unknown" else 0.0,
    )


async def _observe_streamer(key: Key, deployment: Deployment, world: World) -> ObservedStreamer:
    """Only the newest pod counts: during an update, an older one still streams with the previous settings."""
    meta = deployment.metadata
    schedule = meta.labels.get(SCHEDULE_LABEL, "")
    pods = (pod for pod in world.owned(key, POD) if _is_streamer_of(pod, schedule))
    pod = max(pods, key=lambda pod: pod.metadata.creation_timestamp, default=None)
    rejected = (c.message for c in deployment.status.conditions if (c.type, c.status) == ("ReplicaFailure", "True"))
    failure = next(rejected, "")[:300] or ("" if pod is None else start_error(pod))
    report = None
    # `triad plan` has a route, and predicts nothing from a report.
    if pod is not None and pod.ready and not failure and not world.offline and world.route is None:
        report = await _POLLER.report(pod.metadata.uid, pod.status.pod_ip)
    if isinstance(report, ResponseTooLarge):
        return ObservedStreamer(name=meta.name, uid=meta.uid, schedule=schedule, size_error=str(report))
    return ObservedStreamer(name=meta.name, uid=meta.uid, schedule=schedule, start_error=failure, report=report)


def _is_streamer_of(pod: Pod, schedule: str) -> bool:
    labels = pod.metadata.labels
    ended = pod.metadata.deletion_timestamp is not None or pod.status.phase in ("Succeeded", "Failed")
    return labels.get(APPLICATION_LABEL) == STREAM_APPLICATION and labels.get(SCHEDULE_LABEL) == schedule and not ended


def reported_windows(status: JsonMapping) -> dict[str, TimeSpan]:
    """Return the last known window of each continuous backup, by the name of its schedule."""
    return {one.schedule: TimeSpan(one.first_time, one.last_time) for one in _previous_status(status) if one.timeline}


def _previous_status(status: Mapping[str, object]) -> tuple[ContinuousBackupStatus, ...]:
    try:
        return msgspec.convert(status.get("continuousBackup") or (), tuple[ContinuousBackupStatus, ...])
    except msgspec.ValidationError:
        return ()  # not written by this operator
