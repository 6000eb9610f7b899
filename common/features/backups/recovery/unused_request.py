"""Reports a `restoreFrom` with which a loss would not recover the backups of a running cluster. Pure."""

from common.control.plan import Condition, Plan
from common.control.verdict import RESTORE_FROM_PENDING
from common.features.backups.lineage.messages import how_to_choose
from common.features.backups.lineage.model import Ancestry
from common.features.backups.lineage.request import Request, may_have_restored
from common.features.backups.recovery.search import DIVERGED, NO_BACKUPS, BackupSearch, Origin
from common.workload.carried_out import CarriedOut


def report_unused_request(search: BackupSearch, origin: Origin) -> Plan:
    """Return the condition. It changes nothing, so it also applies to a paused cluster."""
    if origin not in ("empty", "data") or not search.locations or search.request.empty == "Always":
        return Plan()
    condition = _later_request(search, origin) or _unconfirmed_move(search)
    return Plan() if condition is None else Plan(conditions=(condition,))


def first_request(search: BackupSearch, origin: Origin) -> str | None:
    """Return the value for `CarriedOut.request`. The first one stays, so that a later source is known to be one."""
    if (recorded := CarriedOut.of(search.meta).request) is not None:
        return recorded
    is_in_ancestry = search.ancestry is not None and bool(search.ancestry.request)
    if is_in_ancestry or origin not in ("empty", "data") or _is_starting(search) or not _was_restored(search, origin):
        return None
    if search.request.seed is None:
        return ""
    return search.request.digest if _may_be_used(search, origin) else None


def _later_request(search: BackupSearch, origin: Origin) -> Condition | None:
    request = search.request
    if not request.is_one_time or _is_starting(search) or _may_be_used(search, origin):
        return None
    message = (
        f"This cluster did not start with the request in {search.setting}. After a loss it would {_effect(request)}, "
        "and not recover its backups. Delete the cluster and its PVCs if you want that, or else set it to "
        "{optional: true}"
    )
    return Condition(RESTORE_FROM_PENDING, "True", "RequestNotUsed", message)


def _unconfirmed_move(search: BackupSearch) -> Condition | None:
    """Ask now what a recovery would have to ask. The original of a source elsewhere is not among the branches."""
    ancestry = search.ancestry
    request = search.request
    if ancestry is None or ancestry.promoted or request.branch == search.meta.uid:
        return None
    is_source_elsewhere = request.seed is not None and not request.seed.is_own
    if not (ancestry.may_be_test or (ancestry.remote_parent and not is_source_elsewhere)):
        return None
    remedy = how_to_choose(f'branch: "{search.meta.uid}"', search.setting, request)
    message = (
        "This cluster has its data from another Kubernetes cluster, so a recovery may take it for a test, and wait for "
        f"a choice. If it has replaced the original, {remedy}"
    )
    return Condition(RESTORE_FROM_PENDING, "True", DIVERGED, message)


def _is_starting(search: BackupSearch) -> bool:
    return not search.concluded and (search.recent or search.previewed or search.reported is not None)


def _was_restored(search: BackupSearch, origin: Origin) -> bool:
    return origin == "data" or (search.ancestry is not None and bool(search.ancestry.forks))


def _may_be_used(search: BackupSearch, origin: Origin) -> bool:
    """Releases before 0.5.0 recorded no request, so a restore that fits the source counts too."""
    ancestry = search.ancestry
    if ancestry is not None and search.request.has_started(ancestry):
        return True
    if (first := CarriedOut.of(search.meta).request) is not None:
        return search.request.has_started(Ancestry(request=first))
    started_empty = search.reported is not None and search.reported.reason == NO_BACKUPS
    if started_empty or search.ignored_request or not _was_restored(search, origin):
        return False
    return may_have_restored(search.request, ancestry)


def _effect(request: Request) -> str:
    if request.predecessor:
        return f"wait until {request.predecessor} is deleted or start from its data"
    if request.clone:
        return f"start from the data of {request.clone}"
    return "start empty" if request.empty else "restore that source"
