"""Reads whether the backups of a cluster have worked with the revision in its record. Pure."""

from collections.abc import Sequence

from common.control.verdict import STANDBY
from common.features.backups.schedules.copy_names import COPIES_CONDITION
from common.features.backups.schedules.observation import SNAPSHOTS_CONDITION
from common.features.classes.schedules import EffectiveSchedule
from common.features.classes.waves.summary import Trial
from common.text import epoch

_CONDITIONS = (SNAPSHOTS_CONDITION, COPIES_CONDITION, "Possible")


def read_trial(schedules: Sequence[EffectiveSchedule], since: str) -> Trial:
    """Return the state of the least advanced schedule. A snapshot counts if it was taken at `since` or later."""
    tried = [one.evidence for one in _tried(schedules)]
    if not tried:
        return Trial.IMPOSSIBLE
    for evidence in tried:
        times = [stored.newest_time for stored in evidence.schedules]
        if not times or not all(time and epoch(time) >= epoch(since) for time in times):
            return Trial.AWAITS_SNAPSHOT
    if any(evidence.condition(COPIES_CONDITION).reason == "NoneYet" for evidence in tried):
        return Trial.AWAITS_COPY
    return Trial.SUCCEEDED


def read_backup_failures(schedules: Sequence[EffectiveSchedule]) -> dict[str, float]:
    """Return when each failure of these schedules began, by reason."""
    conditions = (one.evidence.condition(type_) for one in _tried(schedules) for type_ in _CONDITIONS)
    return {one.reason: epoch(one.last_transition_time) for one in conditions if one.status == "False"}


def _tried(schedules: Sequence[EffectiveSchedule]) -> list[EffectiveSchedule]:
    active = (one for one in schedules if not (one.spec.suspend or one.is_independent))
    return [one for one in active if one.evidence.condition(STANDBY).status != "True"]
