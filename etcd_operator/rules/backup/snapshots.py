"""Snapshot schedules, drills, and the search for earlier backups."""

from __future__ import annotations

from functools import partial

from msgspec.structs import replace

from common.sdk import Apply, Condition, Gate, Operation, OperationType, Plan, SnapshotSchedule, Step
from common.snapshot.copies.rules import copy_steps
from common.snapshot.formats.result import MAX_LISTED_SNAPSHOTS
from common.snapshot.recovery.search import Origin
from common.snapshot.recovery.search_rules import report_search
from common.snapshot.schedules.drill_isolation import drill_step
from common.snapshot.schedules.risks import with_risks
from common.snapshot.schedules.rules import (
    delete_obsolete_cron_jobs,
    delete_obsolete_drills,
    schedules_with_drills,
    snapshot_condition,
)
from common.snapshot.workloads.arguments import default_destination, key_prefix
from common.snapshot.workloads.jobs import cron_job_name
from common.workload.schedule import schedule_error
from etcd_operator.api.v1 import SnapshotTaken
from etcd_operator.api.v1_stream import EtcdSchedule
from etcd_operator.objects.backup import snapshot_cron_job
from etcd_operator.objects.restore import drill_cron_job
from etcd_operator.observation.cluster import Observation
from etcd_operator.observation.restore import RESTORING_MEMBERS
from etcd_operator.rules.backup.unprotected import endangered_restore, suspended_schedules
from etcd_operator.rules.state.first_data import ETCD, awaits_restore, lineage_decides, origin_is_unspecified

_SCHEDULED = Operation(OperationType.SNAPSHOT, "a scheduled snapshot")


def snapshot_steps(observed: Observation, gate: Gate) -> tuple[Step, ...]:
    """Apply a CronJob for each schedule, and delete those of removed schedules.

    An invalid schedule does not block the cluster, and its existing CronJob keeps running.
    """
    schedules = [replace(s, suspend=True) if endangered_restore(observed, s) else s for s in observed.spec.snapshots]
    if schedules and _suspends_schedules(gate):
        schedules = [replace(schedule, suspend=True) for schedule in schedules]
    applied = tuple(
        Step(Apply(snapshot_cron_job(observed, s)), f"Applying snapshot schedule {s.name}")
        for s in schedules
        if not schedule_error(s.schedule, s.time_zone)
    )
    applied += copy_steps(observed.snapshots, suspend=bool(schedules) and _suspends_schedules(gate))
    return applied + delete_obsolete_cron_jobs(
        observed.snapshots, observed.key.namespace, {cron_job_name(observed.key.name, s.name) for s in schedules}
    )


def _suspends_schedules(gate: Gate) -> bool:
    """A snapshot that started after a safety snapshot would delay the restore, and the writes meanwhile are lost."""
    restore = gate.find(OperationType.RESTORE)
    return gate.suspends_schedules or (restore is not None and gate.admits(restore))


def schedules_condition(observed: Observation, gate: Gate, *, idle: bool) -> Condition | None:
    """Say what the schedules wait for. A hibernated or standby cluster is `idle`, and reports only their problems."""
    sharers = partial(volume_sharers, observed)
    found = snapshot_condition(observed.snapshots, observed.spec.snapshots, observed.now, sharers=sharers)
    if found is None:
        return None
    found = with_risks(found, suspended_schedules(observed))
    rests_on_purpose = idle and all(finding.reason == "ScheduleSuspended" for finding in found.findings)
    if found.status == "False" and not rests_on_purpose:
        return found
    if idle:
        return None
    if (blocker := gate.blocker(_SCHEDULED)) is None:
        return found
    return replace(found, message=f"{found.message}. The schedules wait for {blocker.description}")


def describe_snapshot(taken: SnapshotTaken) -> str:
    """Describe a snapshot for an event."""
    return f"revision {taken.revision}, {taken.size} bytes, etcd {taken.version}"


def drill_steps(observed: Observation, gate: Gate) -> tuple[Step, ...]:
    """Apply a CronJob for each schedule that has drills, and delete the others.

    They wait with the snapshots: a new or standby cluster has none to test.
    """
    if observed.stateful_set is None:
        return ()
    blocked = not gate.admits(_SCHEDULED)
    return (
        *(
            drill_step(
                drill_cron_job(observed, s, suspend=blocked or _awaits_first_snapshot(observed, s)),
                f"Applying the drill of schedule {s.name}",
                s.destination,
                observed.snapshots.secret_keys,
            )
            for s in schedules_with_drills(observed.spec.snapshots)
        ),
        *delete_obsolete_drills(
            observed.restores.drills, observed.key.namespace, observed.key.name, observed.spec.snapshots
        ),
    )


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


def volume_sharers(observed: Observation, schedule: SnapshotSchedule) -> str:
    """Name the pods that mount a schedule's PVC at the same time, if any do."""
    if observed.spec.size > 1:
        return RESTORING_MEMBERS
    return "the streamer and the snapshot Jobs" if getattr(schedule, "continuous", False) else ""


def report_backup_search(observed: Observation, *, advances: bool) -> Plan:
    """Return the search for earlier backups, which depends on where the cluster's data comes from."""
    restoring = observed.recovery_state.restoring
    ancestry = observed.history.ancestry if restoring is None else restoring.chosen.ancestry
    search = replace(observed.backup_search, ancestry=ancestry)
    return report_search(search, ETCD, _origin(observed) if advances else "undecided")


def _origin(observed: Observation) -> Origin:
    state = observed.recovery_state
    if observed.former:
        return "undecided"
    if origin_is_unspecified(observed):
        return "unspecified"
    if awaits_restore(observed):
        return "optional" if lineage_decides(observed) else "undecided"
    has_unknown_members = not observed.has_quorum and (observed.record is None or observed.record.is_placeholder)
    if observed.claims and has_unknown_members and not (observed.is_standby or state.in_progress):
        return "undecided"  # the retained PVCs may be empty
    restored = state.restoring is not None or any(done.snapshot for done in state.finished)
    return "data" if restored or observed.import_state is not None else "empty"
