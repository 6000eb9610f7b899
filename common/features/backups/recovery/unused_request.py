"""Reports a `restoreFrom` that a running cluster got later: a loss would carry it out, and recover nothing. Pure."""

from common.control.plan import Condition, Plan
from common.control.verdict import RESTORE_FROM_PENDING
from common.features.backups.lineage.request import Request, may_have_restored
from common.features.backups.recovery.search import NO_BACKUPS, BackupSearch, Origin


def report_unused_request(search: BackupSearch, origin: Origin) -> Plan:
    """Return the condition. It changes nothing, so it also applies to a paused cluster."""
    request = search.request
    if origin not in ("empty", "data") or not search.locations or not request.is_one_time or request.empty == "Always":
        return Plan()
    is_starting = not search.concluded and (search.recent or search.previewed or search.reported is not None)
    if is_starting or _may_be_used(search, origin):
        return Plan()
    message = (
        f"This cluster did not start with the request in {search.setting}. After a loss it would {_effect(request)}, "
        "and not recover its backups. Delete the cluster and its PVCs if you want that, or else set it to "
        "{optional: true}"
    )
    return Plan(conditions=(Condition(RESTORE_FROM_PENDING, "True", "RequestNotUsed", message),))


def _may_be_used(search: BackupSearch, origin: Origin) -> bool:
    """Releases before 0.5.0 recorded no request, so a restore that fits the source counts too."""
    ancestry = search.ancestry
    if ancestry is not None and search.request.has_started(ancestry):
        return True
    started_empty = search.reported is not None and search.reported.reason == NO_BACKUPS
    was_restored = origin == "data" or (ancestry is not None and bool(ancestry.forks))
    if started_empty or search.ignored_request or not was_restored:
        return False
    return may_have_restored(search.request, ancestry)


def _effect(request: Request) -> str:
    if request.predecessor:
        return f"wait until {request.predecessor} is deleted or start from its data"
    if request.clone:
        return f"start from the data of {request.clone}"
    return "start empty" if request.empty else "restore that source"
