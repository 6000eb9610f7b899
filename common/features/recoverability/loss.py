"""What a loss of the cluster would cost now. Pure."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Literal

from msgspec import Struct
from msgspec.structs import replace

from common.control.verdict import HIBERNATED
from common.features.recoverability.evidence import STREAM_CONDITION, Evidence
from common.features.recoverability.sources import Sources
from common.text import epoch, timestamp

LAG_STEP_SECONDS = 10
"""The status rounds the lag of a healthy stream down to a multiple of this."""


class Loss(Struct, rename="camel", frozen=True, kw_only=True):
    """An upper bound for the writes that no backup has."""

    seconds: int
    recovery_point: str
    """The backups have the data up to this time."""
    source: Literal["ContinuousBackup", "Snapshot"]
    omitted: str = ""
    """The data that would be lost entirely."""
    may_be_less: bool = False
    """Whether a continuous backup may have more than its status confirms."""


def possible_loss(evidence: Evidence, shards: Sequence[Sources], now: float, *, is_current: bool) -> Loss | None:
    """Return the loss of the shard that is worst off, or None if one has no backup.

    A lag only holds while an operator keeps it up to date, which `is_current` says. The stored times hold regardless.
    """
    if any(sources.is_empty for sources in shards):
        return None
    losses = [_of_shard(evidence, sources, now, is_current=is_current) for sources in shards]
    worst = min(losses, key=lambda loss: loss.recovery_point)
    return replace(worst, omitted="; ".join(filter(None, (sources.omitted for sources in shards))))


def _of_shard(evidence: Evidence, sources: Sources, now: float, *, is_current: bool) -> Loss:
    hibernation = evidence.condition(HIBERNATED)
    is_stopped = hibernation.status == "True"
    last_write = epoch(hibernation.last_transition_time) if is_stopped else now
    points = [schedule.recovery_point for schedule in sources.schedules]
    points += (min(taken.time, taken.samples_until or taken.time) for taken in sources.on_demand)
    # Of backups that each hold a part, the recovery needs all. Of whole ones, it needs only the newest.
    snapshot = (min if sources.omitted else max)(map(epoch, points), default=0.0)
    streamed = max((epoch(stream.last_time) for stream in sources.streams), default=0.0)
    health = evidence.condition(STREAM_CONDITION).status
    lags = [stream.lag_seconds for stream in sources.streams if stream.lag_seconds is not None]
    keeps_up = is_current and health == "True" and bool(lags)
    if keeps_up:
        streamed = max(streamed, now - min(lags) - LAG_STEP_SECONDS)
    point = max(snapshot, streamed)
    may_stream = health in ("True", "Unknown") or is_stopped
    return Loss(
        seconds=max(0, round(last_write - point)),
        recovery_point=timestamp(point),
        source="ContinuousBackup" if streamed > snapshot or keeps_up else "Snapshot",
        may_be_less=bool(sources.streams) and may_stream and not keeps_up,
    )
