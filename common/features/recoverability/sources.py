"""The backups of one shard that a recovery can rely on. Pure."""

from __future__ import annotations

from collections.abc import Sequence

from msgspec import Struct

from common.features.backups.api import ScheduleStatus
from common.features.backups.schedules.readability import CERTAINLY_UNREADABLE
from common.features.recoverability.evidence import Evidence, Snapshot, Stream
from common.text import epoch


class Sources(Struct, frozen=True, kw_only=True):
    """They all hold the whole shard or, if there are no such backups, all hold a part of it."""

    shard: int
    schedules: tuple[ScheduleStatus, ...]
    on_demand: tuple[Snapshot, ...]
    streams: tuple[Stream, ...]
    stores: tuple[ScheduleStatus, ...]
    """The schedules, and those that have only streamed so far."""
    listed: tuple[Snapshot, ...]
    """The on-demand snapshots, and the newest ones of the schedules."""
    omitted: str
    """What they lack; empty if they are whole."""

    @property
    def is_empty(self) -> bool:
        """Whether nothing can be restored."""
        return not (self.schedules or self.on_demand or self.streams)


def usable_sources(evidence: Evidence, shard: int) -> Sources:
    """Select the backups that count. Those that cannot be read, or would be lost with the cluster, do not."""
    own = [schedule for schedule in evidence.schedules if schedule.shard == shard]
    at_risk = {schedule.name for schedule in own if why_not_counted(schedule)}
    stored = [schedule for schedule in own if schedule.newest_time and schedule.name not in at_risk]
    on_demand = [] if at_risk else [taken for taken in evidence.on_demand if taken.shard == shard]
    streams = tuple(
        stream for stream in evidence.streams if stream.schedule not in at_risk and _is_in_location(stream, own)
    )
    schedules = [schedule for schedule in stored if not (schedule.omits or schedule.lacks)]
    whole = [taken for taken in on_demand if not taken.partial]
    omitted = ""
    if not (schedules or whole or streams):
        schedules, whole = stored, on_demand
        omitted = _omitted(stored) if stored or on_demand else ""
    names = {schedule.name for schedule in schedules}
    streaming = {stream.schedule for stream in streams}
    scheduled = (
        taken
        for taken in evidence.snapshots
        if taken.shard == shard and (taken.schedule in names or (names and taken.samples_until))
    )
    return Sources(
        shard=shard,
        schedules=tuple(schedules),
        on_demand=tuple(whole),
        streams=streams,
        stores=tuple(schedule for schedule in own if schedule in schedules or schedule.name in streaming),
        listed=tuple(dict.fromkeys((*whole, *scheduled))),
        omitted=omitted,
    )


def why_not_counted(schedule: ScheduleStatus) -> str:
    """Return the reason for which no recovery could use the backups of a schedule, or an empty string."""
    return schedule.unreadable if schedule.unreadable in CERTAINLY_UNREADABLE else schedule.risk


def _is_in_location(stream: Stream, schedules: Sequence[ScheduleStatus]) -> bool:
    """After an edit of the destination, the status has the window of the former one until the new streamer reports."""
    schedule = next((schedule for schedule in schedules if schedule.name == stream.schedule), None)
    if schedule is None or not stream.last_time:
        return False
    if not schedule.newest_time:
        return epoch(stream.first_time) >= epoch(schedule.since)
    return stream.lag_seconds is not None or epoch(stream.last_time) >= epoch(schedule.since)


def _omitted(schedules: list[ScheduleStatus]) -> str:
    described = (
        f"Schedule {schedule.name} omits {schedule.omits}"
        if schedule.omits
        else f"The newest snapshot of schedule {schedule.name} lacks data ({schedule.lacks})"
        for schedule in schedules
    )
    return "; ".join(described) or "The on-demand snapshots are limited to a part of the data"
