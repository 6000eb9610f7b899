"""Validates continuous backups, and runs a Deployment for each."""

from __future__ import annotations

from collections.abc import Iterator

from msgspec.structs import replace

from common.sdk import Apply, Delete, Refused, Step
from common.sdk.backups import key_prefix, outgoing_schedule
from common.sdk.kube import DEPLOYMENT
from etcd_operator.api.v1_stream import EtcdSchedule, streaming_schedules
from etcd_operator.api.versions import Version, parse_version
from etcd_operator.cluster.observation import Observation
from etcd_operator.operations.gate import is_resuming
from etcd_operator.stream.objects import stream_deployment, stream_pod_monitor

STREAMING_SINCE = Version(3, 4, 0)
"""Older versions cannot be asked for the progress of a watch, or split a large revision into fragments."""


def validate_streams(observed: Observation) -> None:
    """Reject an etcd version that cannot be streamed, and two streams that would write the same objects."""
    version = parse_version(observed.spec.version)
    places: dict[tuple[str, str], str] = {}
    for index, schedule in enumerate(observed.spec.snapshots):
        if not schedule.continuous:
            continue
        field = f"spec.snapshots[{index}].continuous"
        to = schedule.destination
        if version is not None and version < STREAMING_SINCE:
            raise Refused.at(
                "InvalidSpec",
                field,
                f"continuous backup requires etcd {STREAMING_SINCE} or later; upgrade from {version} first",
            )
        prefix = key_prefix(to, observed.key.namespace, observed.key.name)
        other = places.setdefault(to.address(prefix), schedule.name)
        if other != schedule.name:
            raise Refused.at(
                "InvalidSpec",
                field,
                f"schedule {other} already streams to {to.url(prefix)}; keep continuous on one of "
                "them, or choose another bucket or prefix",
            )


def is_due(observed: Observation, schedule: EtcdSchedule) -> bool:
    """Whether a schedule's streamer should exist by now.

    It starts once the members serve their data, after any import or initial restore. From then on it outlasts outages
    and restores, and so stores every write up to the last one before them. After hibernation it waits for the members
    again, because it would report their start as a failure.
    """
    streamer = observed.streams.streamer(schedule.name)
    if streamer is not None:
        return streamer.report is not None or not is_resuming(observed)
    serving = not observed.importing and any(member.alive and member.pod for member in observed.voters)
    return serving and not observed.recovery_state.in_progress and not observed.spec.paused


def stream_steps(observed: Observation) -> Iterator[Step]:
    """Apply the Deployment of each continuous backup, and delete those of the others.

    Deletions come last, so that a renamed schedule keeps its streamer if the new one is rejected. A restore replaces
    a streamer only once, when the new cluster ID is known.
    """
    active = {schedule.name: schedule for schedule in streaming_schedules(observed.spec.snapshots)}
    outgoing = _outgoing_streams(observed)
    for alias, schedule in outgoing.items():
        if is_due(observed, replace(schedule, name=alias)) and not observed.recovery_state.restored_but_not_serving:
            why = f"Continuing the continuous backup of schedule {schedule.name} in its former location"
            yield Step(Apply(stream_deployment(observed, schedule, alias)), why)
    for name, schedule in active.items():
        why = f"Applying the continuous backup of schedule {name}"
        if is_due(observed, schedule) and not observed.recovery_state.restored_but_not_serving:
            yield Step(Apply(stream_deployment(observed, schedule)), why)
        if observed.monitored and (streamer := observed.streams.streamer(name)) is not None:
            yield Step(Apply(stream_pod_monitor(observed, schedule, streamer)), why)
    for old in observed.streams.streamers:
        if old.schedule not in active and old.schedule not in outgoing:
            delete = Delete(DEPLOYMENT.api_version, DEPLOYMENT.kind, observed.key.namespace, old.name, old.uid)
            yield Step(delete, f"Stopping the continuous backup of schedule {old.schedule}")


def _outgoing_streams(observed: Observation) -> dict[str, EtcdSchedule]:
    """Return the streams that go on until their successors have a snapshot, unless the spec streams to that prefix."""
    streams = {}
    for location in observed.snapshots.locations.outgoing:
        schedule = outgoing_schedule(location, EtcdSchedule)
        is_taken = any(one in location.sharers for one in streaming_schedules(observed.spec.snapshots))
        if schedule.continuous and not schedule.suspend and not is_taken:
            streams[location.alias] = schedule
    return streams
