"""Collects what the subjects of a cluster report, in every state."""

from __future__ import annotations

from collections.abc import Iterator

from msgspec.structs import replace

from common.engine.application import Outcome, State
from common.sdk import Plan
from common.snapshot.copies.rules import copies_status, report_copies
from common.snapshot.recovery.search import IGNORED_METRIC
from common.snapshot.recovery.search_rules import report_search
from common.snapshot.schedules.rules import snapshot_events
from es_operator.observation.cluster import Observation
from es_operator.observation.initial_restore import restored_ancestry
from es_operator.rules import backup, hibernation, move_progress, restore, status, tls, validation
from es_operator.rules.conditions import unmigrated_eck_data
from es_operator.rules.user_revocation import report_user_problems


def health(observed: Observation, outcome: Outcome) -> Plan | None:
    """Report the nodes and the backups. Raises Refused for a paused cluster with an unusable version."""
    if outcome.state is State.REJECTED and outcome.rejection is not None:
        return status.health_despite_rejection(observed, outcome.rejection.reason)
    validation.check_version(observed)
    ignored_data = {IGNORED_METRIC: 1.0} if unmigrated_eck_data(observed) is not None else {}
    return Plan(
        conditions=tuple(status.cluster_conditions(observed, outcome.work)),
        status={**status.cluster_status(observed, outcome.work), **copies_status(observed.snapshots)},
        unready_pods=tuple(pod.name for pod in observed.pods if not pod.ready),
        events=snapshot_events(observed.snapshots, backup.describe_snapshot),
        metrics={**status.backup_metrics(observed), **ignored_data},
        annotations={} if outcome.is_halted else move_progress.move_annotations(observed),
    )


def findings(observed: Observation, outcome: Outcome, health: Plan) -> Iterator[Plan | None]:
    """Report the certificates, the copies of the backups, where the data comes from, and the users."""
    yield tls.report_tls(observed)
    if outcome.state is not State.REJECTED:
        yield report_copies(observed.snapshots, idle=outcome.is_stopped)
    if outcome.is_stopped:
        yield hibernation.complete_inventory(observed)
    search = replace(observed.backup_search, ancestry=restored_ancestry(observed))
    origin = restore.data_origin(observed) if outcome.is_accepted else "undecided"
    yield report_search(search, restore.ELASTICSEARCH, origin)
    yield report_user_problems(observed, outcome, health.conditions)
