"""What the core's backups need to know about an etcd cluster."""

from __future__ import annotations

from functools import partial

from msgspec.structs import replace

from common.sdk import SnapshotSchedule, Step
from common.sdk.backups import Backups, default_destination, drill_step, key_prefix
from common.sdk.jobs import MAX_LISTED_SNAPSHOTS
from common.sdk.recovery import BackupSearch, Origin
from etcd_operator.api.v1 import SnapshotTaken
from etcd_operator.api.v1_stream import EtcdSchedule
from etcd_operator.backup.objects import scheduled_task
from etcd_operator.backup.unprotected import endangered_restore, suspended_schedules
from etcd_operator.cluster.observation import Observation
from etcd_operator.restore.first_data import ETCD, awaits_restore, lineage_decides, origin_is_unspecified
from etcd_operator.restore.objects import drill_cron_job
from etcd_operator.restore.observation import RESTORING_MEMBERS, restore_from_id
from etcd_operator.restore.recovery import MAX_HISTORY


def etcd_backups(observed: Observation) -> Backups[EtcdSchedule, SnapshotTaken]:
    """Declare the snapshots and drills of a cluster."""
    return Backups(
        key=observed.key,
        now=observed.now,
        schedules=observed.spec.snapshots,
        snapshots=observed.snapshots,
        drills=observed.restores.drills,
        name_prefix=observed.key.name,
        snapshot_job=partial(scheduled_task, observed),
        drill_step=partial(_drill_step, observed),
        suspends=lambda schedule: endangered_restore(observed, schedule) is not None,
        is_standby=observed.is_standby,
        risks=partial(suspended_schedules, observed),
        volume_sharers=partial(_volume_sharers, observed),
        describe=lambda taken: f"revision {taken.revision}, {taken.size} bytes, etcd {taken.version}",
        application=ETCD,
        origin=partial(_origin, observed),
        search=lambda origin: _search(observed),
    )


def _drill_step(observed: Observation, schedule: EtcdSchedule, suspend: bool) -> Step | None:
    if observed.stateful_set is None:
        return None
    cron_job = drill_cron_job(observed, schedule, suspend=suspend or _awaits_first_snapshot(observed, schedule))
    why = f"Applying the drill of schedule {schedule.name}"
    return drill_step(cron_job, why, schedule.destination, observed.snapshots.secret_keys)


def _awaits_first_snapshot(observed: Observation, schedule: EtcdSchedule) -> bool:
    """Whether a drill could fail only because the schedule has not run yet."""
    snapshots = observed.snapshots
    if schedule.suspend or snapshots.last_finished_run(schedule.name) is not None:
        return False
    if observed.streams.previous_status(schedule.name).timeline:
        return False
    if len(snapshots.catalogue) >= MAX_LISTED_SNAPSHOTS:  # other schedules may have displaced its snapshots
        return False
    return not any(_is_drilled_by(observed, schedule, taken) for taken in snapshots.catalogue)


def _is_drilled_by(observed: Observation, schedule: EtcdSchedule, taken: SnapshotTaken) -> bool:
    """The status does not name the bucket of an on-demand snapshot, so it counts for the default destination."""
    if taken.schedule:
        return taken.schedule == schedule.name
    prefix = key_prefix(schedule.destination, observed.key.namespace, observed.key.name)
    is_default = schedule.destination == default_destination(observed.spec.snapshots)
    return is_default and taken.key.rpartition("/")[0] == prefix


def _volume_sharers(observed: Observation, schedule: SnapshotSchedule) -> str:
    if observed.spec.size > 1:
        return RESTORING_MEMBERS
    return "the streamer and the snapshot Jobs" if getattr(schedule, "continuous", False) else ""


def _search(observed: Observation) -> BackupSearch:
    restoring = observed.recovery_state.restoring
    ancestry = observed.history.ancestry if restoring is None else restoring.chosen.ancestry
    return replace(observed.backup_search, ancestry=ancestry, ignored_request=_ignored_request(observed))


def _ignored_request(observed: Observation) -> bool:
    """The ID of a restore depends on the UID, so the list says nothing about the start of a recreated resource."""
    requested = observed.spec.restore_from
    known = observed.recovery_state
    if requested is None or observed.backup_search.inherits_data or known.in_progress:
        return False
    return len(known.finished) < MAX_HISTORY and not known.is_finished(restore_from_id(observed.meta.uid, requested))


def _origin(observed: Observation) -> Origin:
    state = observed.recovery_state
    if observed.former:
        return "undecided"
    if origin_is_unspecified(observed):
        return "unspecified"
    if awaits_restore(observed):
        return "requested" if lineage_decides(observed) or observed.backup_search.checks_request else "undecided"
    has_unknown_members = not observed.has_quorum and (observed.record is None or observed.record.is_placeholder)
    if observed.claims and has_unknown_members and not (observed.is_standby or state.in_progress):
        return "undecided"  # the retained PVCs may be empty
    restored = state.restoring is not None or any(done.snapshot for done in state.finished)
    return "data" if restored or observed.import_state is not None else "empty"
