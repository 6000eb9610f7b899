"""Collects what the subjects of a cluster report, in every state."""

from __future__ import annotations

from collections.abc import Iterator

from common.control.combine import combine
from common.engine.application import Outcome, State
from common.features.volumes.moves import planned_moves
from common.sdk import Plan
from common.snapshot.copies.rules import copies_status, report_copies
from common.snapshot.lineage.messages import SUPERSEDED
from common.snapshot.schedules.rules import snapshot_events, snapshot_metrics
from common.snapshot.schedules.schedule_metrics import drill_metrics, schedule_metrics
from common.workload.move_record import moves_annotation
from etcd_operator.api import v1
from etcd_operator.observation.cluster import Observation
from etcd_operator.observation.groups import groups
from etcd_operator.rules import status
from etcd_operator.rules.backup.snapshots import describe_snapshot, report_backup_search, schedules_condition
from etcd_operator.rules.backup.stream_status import report_streams
from etcd_operator.rules.live_import.status import import_annotations
from etcd_operator.rules.rollout.upgrade import release_annotation
from etcd_operator.rules.security.tls import report_tls
from etcd_operator.rules.standby.status import report_promotion, report_standby
from etcd_operator.rules.storage.maintenance import space_metrics


def is_deployed(observed: Observation) -> bool:
    """Whether there is a cluster to describe."""
    return observed.stateful_set is not None or bool(observed.pods)


def health(observed: Observation, outcome: Outcome) -> Plan | None:
    """Report the members and the backups."""
    if outcome.state is State.REJECTED and not is_deployed(observed):
        return None
    is_idle = outcome.is_stopped or observed.is_standby
    schedules = schedules_condition(observed, outcome.gate, idle=is_idle)
    members: Plan = Plan(
        conditions=status.build_conditions(observed, outcome.work, schedules),
        status={**status.build_status(observed, outcome.work), **copies_status(observed.snapshots)},
        annotations={**import_annotations(observed), **release_annotation(observed), **_move_record(observed)},
        unready_pods=tuple(pod.name for pod in observed.pods if not pod.ready),
        events=snapshot_events(observed.snapshots, describe_snapshot),
        metrics={**snapshot_metrics(observed.snapshots), **space_metrics(observed)},
    )
    role = report_standby(observed, outcome) if observed.is_standby else _schedule_metrics(observed)
    return combine(members, report_streams(observed, idle=is_idle), role)


def _move_record(observed: Observation) -> dict[str, str | None]:
    if observed.spec.paused or observed.key.kind != v1.KIND.key:
        return {}
    return moves_annotation(planned_moves(groups(observed)))


def _schedule_metrics(observed: Observation) -> Plan:
    snapshots = schedule_metrics(observed.snapshots, observed.spec.snapshots, observed.now)
    drills = drill_metrics(observed.restores.drills.cron_jobs, observed.spec.snapshots)
    return Plan(metrics={**snapshots, **drills})


def findings(observed: Observation, outcome: Outcome) -> Iterator[Plan | None]:
    """Report the copies of the backups, the certificates, and where the data comes from."""
    yield report_copies(observed.snapshots, idle=outcome.is_stopped or observed.is_standby)
    yield report_tls(observed)
    lineage = combine(report_promotion(observed), report_backup_search(observed, advances=outcome.is_accepted))
    yield lineage
    if any(condition.type == SUPERSEDED for condition in lineage.conditions):  # found by the search or by a streamer
        yield Plan(metrics={"etcd_superseded": 1.0})
