"""Predicts where a cluster without data gets it. Pure."""

from __future__ import annotations

from collections.abc import Iterator

from common.sdk.forecast import Forecast
from common.sdk.recovery import Action, await_choice, await_search
from etcd_operator.cluster.observation import Observation
from etcd_operator.restore.first_data import awaits_restore, lineage_decides, origin_is_unspecified


def forecast_decision(observed: Observation) -> Forecast | None:
    """Return the forecast of a cluster that waits for its lineage, unless it starts like any new cluster."""
    decision = observed.backup_search.decision
    if origin_is_unspecified(observed):
        return Forecast(blocked=await_choice(observed.backup_search).reasons[0])
    if not awaits_restore(observed) or not lineage_decides(observed):
        return None
    if decision.action is Action.WAIT and (decision.sources or decision.left_out):
        return Forecast(blocked=await_search(observed.backup_search).reasons[0])
    if observed.spec.standby is None and not observed.claims:
        return None
    pods = tuple(map(observed.pod_name, range(observed.spec.size)))
    return Forecast(added=pods, messages=tuple(first_data_messages(observed)))


def first_data_messages(observed: Observation) -> Iterator[str]:
    """Describe the start of a cluster that awaits its data. Until its Jobs have read the backups, give each outcome."""
    if not lineage_decides(observed):
        yield "The members start from a snapshot, once a Job has selected and verified it."
        yield from observed.backup_search.notes
        return
    search = observed.backup_search
    standby = observed.spec.standby
    if search.decision.action is Action.RESTORE and (found := search.newest) is not None:
        yield f"It starts from the backup of {found.backup.time} in {found.location.url}."
        return
    if standby is None:
        yield search.recovery_note
        yield "It waits instead if a standby has been promoted in its place, or if the backups have diverged."
        return
    if standby.promote:
        yield "It reads the primary's backup to its end and is then promoted, which cannot be undone."
    else:
        yield "The pods follow the primary's backup, and serve no clients until spec.standby.promote is set."
    if search.decision.action is not Action.FOLLOW:
        yield "If it was promoted before, it instead starts from its own newer data, and serves clients."
