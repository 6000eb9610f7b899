"""Collects what the subjects of a cluster report, in every state."""

from __future__ import annotations

from collections.abc import Iterator

from common.sdk import Plan
from common.sdk.engine import Outcome, State, combine
from common.sdk.recovery import SUPERSEDED
from common.sdk.volumes import moves_annotation, planned_moves
from etcd_operator.api import v1
from etcd_operator.cluster import status
from etcd_operator.cluster.observation import Observation
from etcd_operator.live_import.status import import_annotations
from etcd_operator.maintenance.rules import space_metrics
from etcd_operator.standby.status import report_promotion, report_standby
from etcd_operator.stream.status import report_streams
from etcd_operator.upgrade.rules import release_annotation
from etcd_operator.workload.groups import groups


def is_deployed(observed: Observation) -> bool:
    """Whether there is a cluster to describe."""
    return observed.stateful_set is not None or bool(observed.pods)


def health(observed: Observation, outcome: Outcome) -> Plan | None:
    """Report the members and the continuous backups."""
    if outcome.state is State.REJECTED and not is_deployed(observed):
        return None
    is_idle = outcome.is_stopped or observed.is_standby
    members: Plan = Plan(
        conditions=status.build_conditions(observed, outcome.work),
        status=status.build_status(observed, outcome.work),
        annotations={**import_annotations(observed), **release_annotation(observed), **_move_record(observed, outcome)},
        unready_pods=tuple(pod.name for pod in observed.pods if not pod.ready),
        metrics=space_metrics(observed),
    )
    role = report_standby(observed, outcome) if observed.is_standby else None
    return combine(members, report_streams(observed, idle=is_idle), role)


def _move_record(observed: Observation, outcome: Outcome) -> dict[str, str | None]:
    if outcome.is_halted or observed.key.kind != v1.KIND.key:
        return {}
    return moves_annotation(planned_moves(groups(observed)))


def findings(observed: Observation, health: Plan) -> Iterator[Plan | None]:
    """Report a promotion, which the search for backups or a streamer can find."""
    promotion = report_promotion(observed)
    yield promotion
    if any(condition.type == SUPERSEDED for condition in combine(health, promotion).conditions):
        yield Plan(metrics={"etcd_superseded": 1.0})
