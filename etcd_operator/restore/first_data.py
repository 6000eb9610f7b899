"""Whether a cluster that has not started must wait for its data, and whether the lineage says where that is."""

from __future__ import annotations

from common.sdk.recovery import SearchDriver
from etcd_operator.api import v1
from etcd_operator.cluster.observation import Observation

ETCD = SearchDriver(package="etcd_operator", reference="etcd")


def lineage_decides(observed: Observation) -> bool:
    """Whether the search of the backups, and not a source in the spec, says where the first data comes from.

    Retained PVCs show that there was an earlier cluster, so one that starts over on them does not ignore its backups.
    """
    spec = observed.spec
    if spec.restore_from is not None:
        return spec.restore_from.optional or observed.backup_search.overrules_source
    state = observed.recovery_state
    if spec.standby is not None:
        return state.awaits
    return bool(state.empty_volumes and spec.snapshots)


def volumes_are_empty(observed: Observation) -> bool:
    """Whether no PVC can have data. One that appears before the first pod was imported or created manually."""
    return all(pvc.uid in observed.recovery_state.empty_volumes for pvc in observed.claims)


def awaits_restore(observed: Observation) -> bool:
    """Whether a new cluster must wait for its initial snapshot, or for the decision to follow or to start empty."""
    is_unstarted = observed.is_new or observed.is_new_standby or observed.recovery_state.awaits
    if observed.is_standby or not is_unstarted:
        return False
    if not lineage_decides(observed):
        needs_data = observed.spec.restore_from is not None or _may_not_start_empty(observed)
        return needs_data and volumes_are_empty(observed)
    if observed.spec.standby is not None:
        return True
    return volumes_are_empty(observed) and not observed.backup_search.found_nothing


def _may_not_start_empty(observed: Observation) -> bool:
    spec = observed.spec
    return spec.standby is None and spec.import_from is None and not observed.backup_search.allows_empty_start


def origin_is_unspecified(observed: Observation) -> bool:
    """Whether a cluster waits only because its destinations have earlier backups, or may have some."""
    return awaits_restore(observed) and observed.spec.restore_from is None and not lineage_decides(observed)


def starts_over_empty(observed: Observation) -> bool:
    """Whether the members may now form a new cluster on retained PVCs, because there is nothing to restore."""
    state = observed.recovery_state
    return state.awaits and bool(state.empty_volumes) and volumes_are_empty(observed) and not awaits_restore(observed)


def may_start_over(observed: Observation) -> bool:
    """Whether no import or EtcdRestore provides the data. The backups of the legacy kinds cannot be searched."""
    return observed.key.kind == v1.KIND.key and observed.spec.import_from is None and not observed.restores.requests
