"""Why a recovery from the current manifests may fail, wait or start empty, although there are backups. Pure.

A recovery reads every destination of the spec before it restores, so one good schedule does not make up for another.
"""

from collections.abc import Iterator, Sequence

from common.control.verdict import (
    CLASS_APPLIED,
    CLASS_LIMIT_EXCEEDED,
    DESTINATION_DIFFERS,
    RESTORE_FROM_PENDING,
    RETIRED,
    UPGRADE_REHEARSED,
    WITHIN_CLASS_LIMITS,
)
from common.features.backups.recovery.search import BACKUPS_EXIST, DIVERGED, EARLIER_BACKUPS_IGNORED
from common.features.backups.schedules.readability import POSSIBLY_UNREADABLE
from common.features.recoverability.evidence import BACKUP_ACCESS, STREAM_CONDITION, Evidence, StoredCondition
from common.features.recoverability.proof import failed_drill
from common.features.recoverability.sources import Sources

_NOT_IN_EFFECT = "The backups follow an earlier spec, and a new cluster may not start from this one"
_UNREADABLE = "The backups may be unreadable"
_CONSEQUENCES = {
    ("Accepted", "False"): _NOT_IN_EFFECT,
    (UPGRADE_REHEARSED, "False"): _NOT_IN_EFFECT,
    (UPGRADE_REHEARSED, "Unknown"): _NOT_IN_EFFECT,
    (CLASS_APPLIED, "False"): "A recovered cluster would not get its class",
    (BACKUP_ACCESS, "False"): "A recovered cluster may not get its credentials or keys",
    (RESTORE_FROM_PENDING, "True"): "A new cluster would follow restoreFrom, and not recover these backups",
    (RETIRED, "True"): "These backups are retired, so a recovery after a loss would not get them",
    ("Superseded", "True"): "A recovery would wait, because a standby has replaced the cluster",
}
_CONSEQUENCES_BY_REASON = {
    (RESTORE_FROM_PENDING, DIVERGED): "A recovery may wait until restoreFrom.branch says that this cluster is no test",
    (WITHIN_CLASS_LIMITS, CLASS_LIMIT_EXCEEDED): "A recovered cluster would be rejected by the limits of its class",
    (CLASS_APPLIED, DESTINATION_DIFFERS): "In a new Kubernetes cluster, it would get other destinations from its class",
    (EARLIER_BACKUPS_IGNORED, BACKUPS_EXIST): (
        "The cluster lacks the data of an earlier one. A recovery takes that instead while this cluster's backups are "
        "empty, and may leave it out afterwards"
    ),
}
_STORAGE_CONDITIONS = ("SnapshotsSucceed", "CopiesSucceed", STREAM_CONDITION)


def first_doubt(evidence: Evidence, shards: Sequence[Sources]) -> str:
    """Return the most important doubt, or an empty string if there is none."""
    return next(_doubts(evidence, shards), "")


def _doubts(evidence: Evidence, shards: Sequence[Sources]) -> Iterator[str]:
    if evidence.has_pending_edit:
        yield "The operator has not reconciled the last edit, which may have changed where a recovery looks"
    if evidence.starts_empty:
        yield "A recovery would start empty, because restoreFrom has `empty: Always`"
    for condition in evidence.conditions:
        if consequence := _consequence(condition):
            yield f"{consequence} ({condition.type} is {condition.status}: {condition.reason})"
    for schedule in evidence.schedules:
        if schedule.unreadable:
            yield f"The backups of schedule {schedule.name} may be unreadable ({schedule.unreadable})"
    for copy in evidence.copies:
        if copy.reason in POSSIBLY_UNREADABLE:
            yield f"A recovery also reads the copy in {copy.destination}, which may be unreadable ({copy.reason})"
    if failure := failed_drill(evidence):
        yield failure
    tried = {schedule.location or schedule.name for sources in shards for schedule in sources.stores}
    for schedule in evidence.schedules:
        if not (schedule.newest_time or schedule.suspended or (schedule.location or schedule.name) in tried):
            yield f"A recovery also reads the destination of schedule {schedule.name}, which has no snapshot yet"


def _consequence(condition: StoredCondition) -> str:
    is_failing = condition.type in _STORAGE_CONDITIONS and condition.status == "False"
    if is_failing and condition.reason in POSSIBLY_UNREADABLE:
        return _UNREADABLE
    by_reason = _CONSEQUENCES_BY_REASON.get((condition.type, condition.reason), "")
    return by_reason or _CONSEQUENCES.get((condition.type, condition.status), "")
