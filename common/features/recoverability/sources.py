"""The backups of one shard that a recovery can rely on. Pure."""

from __future__ import annotations

from msgspec import Struct

from common.features.backups.api import ScheduleStatus
from common.features.recoverability.evidence import Evidence, Snapshot, Stream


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
    """Select the backups that count. Those that would be lost together with the cluster do not."""
    own = [schedule for schedule in evidence.schedules if schedule.shard == shard]
    at_risk = {schedule.name for schedule in own if schedule.risk}
    stored = [schedule for schedule in own if schedule.newest_time and not schedule.risk]
    # The status does not say where an on-demand snapshot is. By default, it is in the destination of a schedule.
    on_demand = [] if at_risk else [taken for taken in evidence.on_demand if taken.shard == shard]
    streams = tuple(stream for stream in evidence.streams if stream.last_time and stream.schedule not in at_risk)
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


def _omitted(schedules: list[ScheduleStatus]) -> str:
    described = (
        f"Schedule {schedule.name} omits {schedule.omits}"
        if schedule.omits
        else f"The newest snapshot of schedule {schedule.name} lacks data ({schedule.lacks})"
        for schedule in schedules
    )
    return "; ".join(described) or "The on-demand snapshots are limited to a part of the data"
