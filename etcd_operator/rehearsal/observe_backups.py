"""Finds the newest backup of the original, and the one that the copy has restored."""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple

from msgspec.structs import replace

from common.sdk import CustomResource, Destination, Reason, World
from common.sdk.backups import default_destination, key_prefix
from common.sdk.recovery import EARLIER_BACKUPS_IGNORED
from common.sdk.rehearsal import NO_BACKUP, RestoredBackup
from common.sdk.resources import epoch
from etcd_operator.api import v1_snapshot
from etcd_operator.api.coreos_v1beta2_backup import PERIODIC
from etcd_operator.api.v1 import InitialRestore
from etcd_operator.api.v1_stream import streaming_schedules
from etcd_operator.auth.observe import root_login
from etcd_operator.backup.observe_requests import legacy_backups
from etcd_operator.cluster.observation import Observation
from etcd_operator.cluster.observe import observe_cached
from etcd_operator.rehearsal.objects import CopySource
from etcd_operator.restore.observation import RESTORE_FROM_FIELD, s3_destination
from etcd_operator.restore.recovery import describe_data
from etcd_operator.restore.result import SNAPSHOT_MISSING
from etcd_operator.tls.observation import TlsObservation

_REMEDY = "Take one with `triad backup`, and rehearse again"


class _Backup(NamedTuple):
    time: str
    restore: InitialRestore


async def find_source(original: CustomResource, world: World) -> CopySource | Reason:
    """Return the newest backup that a status reports. Without one, the first schedule's destination is searched."""
    observed = observe_cached(original, world)
    on_demand = [*_on_demand_snapshots(observed, world), *_legacy_backups(observed, world)]
    created = epoch(observed.meta.creation_timestamp)
    reported = [
        *_continuous_backups(original, observed),
        *(backup for backup in on_demand if epoch(backup.time) >= created),  # not of an earlier cluster
        *_scheduled_snapshots(observed, {backup.restore.key for backup in on_demand}),
    ]
    if reported:
        restore = _with_later_writes(observed, max(reported, key=lambda backup: epoch(backup.time)).restore)
    elif observed.spec.snapshots and original.condition(EARLIER_BACKUPS_IGNORED).get("status") != "True":
        restore = InitialRestore(destination=_with_prefix(observed, observed.spec.snapshots[0].destination))
    else:
        problem = f"Cluster {observed.key.name} reports no backup since its resource was created"
        return Reason(NO_BACKUP, f"{problem}. {_REMEDY}")
    source = CopySource(restore=restore, is_reported=bool(reported))
    if observed.stateful_set is None:
        return source
    tls = observed.stateful_set.tls_config
    login = root_login(observed.key, observed.spec, TlsObservation(config=tls), world)
    return replace(source, lacks_tls=tls.target.mode == "Off", logs_in=login is not None)


def _with_prefix(observed: Observation, destination: Destination) -> Destination:
    """The default prefix would be that of the copy's name."""
    return replace(destination, prefix=key_prefix(destination, observed.key.namespace, observed.key.name))


def _with_later_writes(observed: Observation, restore: InitialRestore) -> InitialRestore:
    """Let the restore compare a snapshot with the continuous backup next to it, whose status lags behind."""
    if restore.key is None or restore.destination is None:
        return restore
    address = restore.destination.address(restore.key.rpartition("/")[0])
    streams = (_with_prefix(observed, one.destination) for one in streaming_schedules(observed.spec.snapshots))
    return next((InitialRestore(destination=to) for to in streams if to.address(to.prefix or "") == address), restore)


def _continuous_backups(original: CustomResource, observed: Observation) -> Iterator[_Backup]:
    """A standby's data is that of the backup that it follows."""
    destinations = {schedule.name: schedule.destination for schedule in observed.spec.snapshots}
    streams = [
        (destinations.get(stream["schedule"]), stream.get("timeline"), stream.get("lastTime"))
        for stream in original.status.get("continuousBackup", ())
    ]
    if observed.is_standby and observed.spec.standby is not None:
        followed = original.status.get("standby") or {}
        streams = [(observed.spec.standby.destination, followed.get("timeline"), followed.get("time"))]
    for destination, timeline, time in streams:
        if destination is not None and timeline and time:
            location = _with_prefix(observed, destination)
            yield _Backup(time, InitialRestore(destination=location, to_latest=True, timeline=timeline))


def _scheduled_snapshots(observed: Observation, on_demand_keys: set[str | None]) -> Iterator[_Backup]:
    """The restore selects the key, because retention may delete this one first."""
    schedules = observed.spec.snapshots
    for schedule in schedules:
        location = _with_prefix(observed, schedule.destination)
        for taken in observed.snapshots.catalogue:
            is_there = taken.key.rpartition("/")[0] == location.prefix and taken.key not in on_demand_keys
            if is_there and (taken.schedule or schedules[0].name) == schedule.name:
                yield _Backup(taken.time, InitialRestore(destination=location))


def _on_demand_snapshots(observed: Observation, world: World) -> Iterator[_Backup]:
    for snapshot in world.runs(v1_snapshot.KIND, observed.key.namespace, observed.key.name):
        status = snapshot.status
        destination = snapshot.spec.destination or default_destination(observed.spec.snapshots)
        if destination is not None and status.get("phase") == "Succeeded" and status.get("key"):
            yield _Backup(status.get("completionTime", ""), InitialRestore(destination=destination, key=status["key"]))


def _legacy_backups(observed: Observation, world: World) -> Iterator[_Backup]:
    for _, backup in legacy_backups(world, observed.key.namespace, observed.key.name):
        status = backup.status
        if backup.spec.s3 is None or not status.get("lastSuccessDate"):
            continue
        bucket, _, path = backup.spec.s3.path.partition("/")
        if key := status.get("key", "" if status.get(PERIODIC) else path):
            destination = s3_destination(backup.spec.s3, bucket)
            yield _Backup(status["lastSuccessDate"], InitialRestore(destination=destination, key=key))


def restored_backup(copy: CustomResource, world: World) -> RestoredBackup | Reason | None:
    """Return the backup that the copy's members have started from, or why none can be selected."""
    observed = observe_cached(copy, world)
    for done in observed.recovery_state.finished:
        if done.asked_by == RESTORE_FROM_FIELD:
            name = describe_data(done.source, done.snapshot, done.timeline)
            unchecked = (done.warning,) if done.warning else ()
            return RestoredBackup(name, done.revision_time or done.snapshot_time, unchecked)
    for run in observed.restores.runs:
        if run.part == "choose" and run.ended and not run.succeeded:
            if run.outcome.reason == SNAPSHOT_MISSING:
                return Reason(NO_BACKUP, f"{run.why}. {_REMEDY}")
            return Reason("RestoreFailed", run.why)
    return None
