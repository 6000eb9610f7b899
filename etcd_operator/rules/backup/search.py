"""Tells the search for earlier backups where the cluster's data comes from."""

from __future__ import annotations

from common.control.plan import Plan
from common.snapshot.search import Application, Origin, with_search
from etcd_operator.observation.cluster import Observation
from etcd_operator.rules.state.recovery_progress import awaits_restore

ETCD = Application(package="etcd_operator", reference="etcd")


def with_backup_search(observed: Observation, plan: Plan) -> Plan:
    """Add the search to the plan."""
    return with_search(plan, observed.backup_search, ETCD, _origin(observed))


def _origin(observed: Observation) -> Origin:
    requested, state = observed.spec.restore_from, observed.recovery_state
    if observed.spec.paused or observed.former:
        return "undecided"
    if requested is not None and awaits_restore(observed):
        return "optional" if requested.optional else "undecided"
    restored = state.restoring is not None or any(done.snapshot for done in state.finished)
    return "data" if restored or observed.is_standby or observed.import_state is not None else "empty"
