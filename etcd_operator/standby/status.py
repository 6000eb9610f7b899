"""Reports a standby's lag, and a promotion on both the promoted cluster and its former primary."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

import msgspec

from common.sdk import Condition, Plan, Reason
from common.sdk.control import HIBERNATED, STANDBY
from common.sdk.engine import Outcome
from etcd_operator.api.v1_standby import StandbyStatus
from etcd_operator.cluster.observation import Observation
from etcd_operator.restore.lineage import superseded_condition
from etcd_operator.standby.observation import MAX_LAG_SECONDS, STANDBY_FIELD
from etcd_operator.standby.promotion import common_point, pending_notice

STANDBY_METRIC_HELP = {
    "etcd_standby_lag_seconds": "Seconds since a majority of a standby's members had everything in the backup.",
    "etcd_standby_healthy": "1 while all members of a standby are current.",
    "etcd_superseded": "1 if a standby of this cluster was promoted.",
}


def report_standby(observed: Observation, outcome: Outcome) -> Plan:
    """Report the health of a standby, whose followers go on even if the rules are halted."""
    if outcome.is_stopped:
        resting = Condition(STANDBY, "False", HIBERNATED, "The standby follows the backup again once it is resumed")
        return Plan(conditions=(resting,))
    status = _standby_status(observed)
    state, code, message = _state(observed, () if outcome.is_halted else outcome.work.reasons, status)
    conditions = [
        Condition("Available", "False", STANDBY, "A standby serves no clients until it is promoted"),
        Condition("Degraded", "True" if state == "Degraded" else "False", code, message),
        Condition(STANDBY, "True" if state == STANDBY else "False", code, message),
    ]
    if state == "Progressing":
        conditions.append(Condition(state, "True", code, message))
    fields = {} if status is None else {k: v for k, v in msgspec.to_builtins(status).items() if v is not None}
    seconds = _majority_lag((report.lag_seconds for report in observed.followers.values()), observed.spec.size)
    lag = {} if status is None or seconds is None else {"etcd_standby_lag_seconds": seconds}
    metrics = {**lag, "etcd_standby_healthy": float(state == STANDBY)}
    return Plan(conditions=tuple(conditions), status={"standby": fields}, metrics=metrics)


def _standby_status(observed: Observation) -> StandbyStatus | None:
    reports = list(observed.followers.values())
    size = observed.spec.size
    shared = common_point(reports, size)
    if shared is None or shared.replay is None:
        return None
    # Rounded down to whole polls, or an idle standby would have a new status at every reconcile.
    lags = (r.lag_seconds - r.lag_seconds % r.poll_seconds for r in reports if r.lag_seconds is not None)
    end = shared.replay
    return StandbyStatus(
        timeline=end.timeline, revision=end.revision, time=end.time, lag_seconds=_majority_lag(lags, size)
    )


def _majority_lag(lags: Iterable[float | None], size: int) -> int | None:
    known = sorted(lag for lag in lags if lag is not None)
    return int(known[size // 2]) if len(known) > size // 2 else None


def _state(observed: Observation, reasons: Sequence[Reason], status: StandbyStatus | None) -> tuple[str, str, str]:
    """Return the type of the condition that is True, with its reason and message."""
    if reasons:
        return "Progressing", reasons[0].code, reasons[0].message
    reports = {pod: observed.followers.get(pod) for pod in map(observed.pod_name, range(observed.spec.size))}
    for pod, report in reports.items():
        if report is not None and report.failing:
            return "Degraded", report.reason, f"{pod} cannot follow the backup: {report.message}"
    for pod, report in reports.items():
        if report is None:
            state = "Degraded" if observed.pod_problems else "Progressing"
            return state, "FollowerNotResponding", f"No report from {pod}{observed.pod_problems}"
        if report.lag_seconds is None or report.lag_seconds >= MAX_LAG_SECONDS:
            if report.stalled_seconds >= MAX_LAG_SECONDS:
                return "Degraded", "StandbyBehind", f"{pod} has read nothing from the backup for {MAX_LAG_SECONDS} s"
            return (
                "Progressing",
                "StandbyCatchingUp",
                f"{pod} is {'loading a snapshot' if report.loading else 'catching up'}",
            )
    if status is None:
        return "Progressing", "StandbyCatchingUp", "The members are switching to another snapshot"
    return STANDBY, "Following", f"Following timeline {status.timeline}. To promote it, set {STANDBY_FIELD}.promote"


def report_promotion(observed: Observation) -> Plan:
    """Report a primary that could not be notified, or that a standby of this cluster was promoted."""
    return Plan(conditions=tuple(filter(None, (_not_notified(observed), superseded_condition(observed)))))


def _not_notified(observed: Observation) -> Condition | None:
    failed = next((run for run in observed.restores.runs if run.part == "notify" and not run.succeeded), None)
    if failed is None or pending_notice(observed) is None:
        return None
    cause = failed.why or failed.stall_reason or "The Job is running"
    message = f"The former primary is not told of the promotion yet, so make sure that no client uses it. {cause}"
    return Condition("PrimaryNotified", "False", "NotNotified", message)
