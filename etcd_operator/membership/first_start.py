"""Whether the client Service is closed because the members could still get their first data a second time."""

from __future__ import annotations

from common.sdk.control import must_be_closed
from etcd_operator.cluster.observation import Observation
from etcd_operator.cluster.state import ClusterRecord


def is_closed(observed: Observation, record: ClusterRecord) -> bool:
    """Whether clients must wait, because this record lets empty members form a cluster or load a snapshot.

    Members that deny the operator access can never be recorded. They serve, and the status reports OperatorDenied.
    A restore closes the Service before it stops the members, so that they keep serving if that write is rejected.
    """
    restore = record.recovery.restoring
    if restore is not None and restore.stage == "Stopping":
        return True
    if observed.denying:
        return False
    recorded = record.existing and not record.recovery.restored_but_not_serving
    return must_be_closed(observed.client_service, start_recorded=recorded, may_be_serving=_may_be_serving(observed))


def _may_be_serving(observed: Observation) -> bool:
    """Members that are only down may come back with their data, unless they are about to get their first."""
    state = observed.recovery_state
    gets_first_data = observed.is_new or state.awaits or state.restored_but_not_serving
    return not gets_first_data or any(pod.ready and not pod.follows for pod in observed.pods)
