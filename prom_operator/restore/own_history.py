"""Lets the history of a Prometheus win over the PrometheusRestore that began it. Pure.

A restore that stays in Git is applied again after the namespace is lost, and would bring back the samples of its day.
"""

from common.sdk import JsonDict, Reason, Step
from common.sdk.recovery import DIVERGED, SearchDriver, await_search, report_search
from common.sdk.resources import user_keys
from common.sdk.workload import as_mapping
from prom_operator.restore.observation import RestoreObservation

_SEARCH = SearchDriver(package="prom_operator", reference="prometheus", takes_over_prefix=False)
_OPTIONAL = {user_keys.RESTORE_FROM: "optional"}


def await_own_history(observed: RestoreObservation) -> tuple[Reason, tuple[Step, ...]] | None:
    """Return the reason and the steps while it is not known whether the restore has been carried out before."""
    search = observed.own_history
    decision = search.decision
    if not _is_overruled(observed) or not (decision.unreadable or decision.doubts_seed):
        return None
    (reason,) = await_search(search).reasons
    if reason.code == DIVERGED:
        name = observed.spec.prometheus_name
        message = (
            f"The schedules of Prometheus {name} have backups up to {decision.sources[0].newest.time}, which do not "
            "record whether they began with this restore. To recover them, delete it, and create the Prometheus with "
            f"the annotation {user_keys.RESTORE_FROM}=optional. To restore the source instead, use another "
            "spec.prometheusName"
        )
        reason = Reason(DIVERGED, message)
    return reason, report_search(search, _SEARCH, "requested").steps


def has_own_history(observed: RestoreObservation) -> bool:
    """Whether the Prometheus is to recover from its own schedules, and gets nothing from the source."""
    return _is_overruled(observed) and await_own_history(observed) is None


def _is_overruled(observed: RestoreObservation) -> bool:
    has_started = bool(observed.runs) or observed.status.get("phase") == "Restoring"
    return observed.own_history.overrules_source and not has_started


def server_metadata(observed: RestoreObservation) -> JsonDict:
    """Return the metadata of the new Prometheus."""
    metadata: JsonDict = dict(observed.assignment)
    if has_own_history(observed):
        metadata["annotations"] = {**as_mapping(metadata.get("annotations")), **_OPTIONAL}
    return metadata
