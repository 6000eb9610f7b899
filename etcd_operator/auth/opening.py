"""Keeps clients away from members that start on existing data, until that data has no revoked access left.

The closed client Service is the only record of this wait. It is closed only while no member serves, so neither a
change of users nor a new operator process can close a running cluster.
"""

from __future__ import annotations

from common.sdk.control import ServiceState
from etcd_operator.auth.revocation import restricts_access
from etcd_operator.auth.rules import auth_blocker, pending_update
from etcd_operator.cluster.observation import Observation
from etcd_operator.users.rules import auth_goal


def awaits_revocation(observed: Observation) -> bool:
    """Whether the client Service must be closed, because the members may grant more access than the spec does."""
    if not _manages_access(observed):
        return False
    if _is_stopped(observed):
        return True
    return _has_not_opened(observed) and not _is_revocation_complete(observed)


def _manages_access(observed: Observation) -> bool:
    if observed.importing or observed.is_standby or auth_blocker(observed):
        return False
    goal = auth_goal(observed)
    return goal.enabled or goal.stays_enabled(observed.auth.managed)


def _is_stopped(observed: Observation) -> bool:
    """Whether the operator has to start the members. After any other outage, they must serve without it."""
    if observed.has_quorum:
        return False
    has_no_workload = observed.stateful_set is None and not observed.pods
    return has_no_workload or observed.operations.hibernation.stopped or observed.recovery_state.rebuild is not None


def _has_not_opened(observed: Observation) -> bool:
    if observed.client_service is ServiceState.MISSING:
        return not observed.has_quorum and not any(pod.ready for pod in observed.pods)
    return observed.client_service is ServiceState.CLOSED


def _is_revocation_complete(observed: Observation) -> bool:
    """Users that are only added can follow later, so that one that etcd keeps rejecting causes no outage."""
    live = observed.auth.live
    if live is None:
        return False
    if observed.auth.settled:
        return True
    update = pending_update(observed, live)
    return update.complete and not restricts_access(live, update.changes)
