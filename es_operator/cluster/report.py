"""Collects what the subjects of a cluster report, in every state."""

from __future__ import annotations

from collections.abc import Iterator

from common.sdk import Plan
from common.sdk.engine import Outcome, State
from common.sdk.recovery import IGNORED_METRIC
from es_operator.cluster import status, validation
from es_operator.cluster.conditions import unmigrated_eck_data
from es_operator.cluster.observation import Observation
from es_operator.companions.rules import report_missing_key
from es_operator.restore.refresh_rules import refresh_clone
from es_operator.rollout import hibernation
from es_operator.users.revocation import report_user_problems
from es_operator.volumes import move_progress


def health(observed: Observation, outcome: Outcome) -> Plan | None:
    """Report the nodes. Raises Refused for a paused cluster with an unusable version."""
    if outcome.state is State.REJECTED and outcome.rejection is not None:
        return status.health_despite_rejection(observed, outcome.rejection.reason)
    validation.check_version(observed)
    return Plan(
        conditions=tuple(status.cluster_conditions(observed, outcome.work)),
        status=status.cluster_status(observed, outcome.work),
        unready_pods=tuple(pod.name for pod in observed.pods if not pod.ready),
        metrics={IGNORED_METRIC: 1.0} if unmigrated_eck_data(observed) is not None else {},
        annotations={} if outcome.is_halted else move_progress.move_annotations(observed),
    )


def findings(observed: Observation, outcome: Outcome, health: Plan) -> Iterator[Plan | None]:
    """Report the inventory of a stopped cluster, the users, a missing key of Kibana, and the refresh of a clone."""
    if outcome.is_stopped:
        yield hibernation.complete_inventory(observed)
    yield report_user_problems(observed, outcome, health.conditions)
    yield report_missing_key(observed, outcome.work)
    yield refresh_clone(observed, outcome)
