"""Says how well one cluster is protected. Pure."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Literal

from msgspec import Struct

from common.control.verdict import STANDBY, reports_problem
from common.features.backups.recovery.search import EARLIER_BACKUPS_IGNORED, LEFT_OUT, SELECTED
from common.features.backups.schedules.storage_checks import MAX_UNREAD_SECONDS, decisive
from common.features.recoverability.doubts import first_doubt
from common.features.recoverability.evidence import STREAM_CONDITION, Evidence, Proof
from common.features.recoverability.loss import Loss, possible_loss
from common.features.recoverability.proof import failed_drill, last_proof
from common.features.recoverability.sources import Sources, usable_sources, why_not_counted
from common.features.recoverability.timeline import Timeline, build_timeline
from common.text import epoch, format_names

Protection = Literal["Continuous", "Scheduled", "Unscheduled", "Pending", "None", "Unknown", "Standby", "Copy"]
WITHOUT_OWN_DATA = ("Standby", "Copy")
NO_SCHEDULE = "No schedule takes snapshots"
_AWAITS_CHOICE = (
    "After a loss, the same manifest would wait for you to choose a restore. Set restoreFrom to {optional: true}, "
    "or for a Prometheus the annotation triad.dev/restore-from to optional"
)
_LEAVES_OUT = (
    "A recovery would bring back this cluster's data, but not what the cluster has left out. It would wait for your "
    "choice if another branch still stores backups"
)
MAX_CLOCK_SKEW_SECONDS = 300
_BACKUP_CONDITIONS = frozenset(
    {"SnapshotsSucceed", STREAM_CONDITION, "DrillFailed", "CopiesSucceed", "Possible", "Superseded"}
)
_ENCRYPTION_WEAKEST_FIRST = ("", "Server", "Client")


class SecondCopy(Struct, rename="camel", frozen=True):
    """Backups in another bucket, container or PVC."""

    destination: str
    newest_time: str


class Assessment(Struct, rename="camel", frozen=True, kw_only=True):
    """What the statuses prove about one cluster. None means that there is nothing, or that it is not known."""

    protection: Protection
    loss: Loss | None = None
    oldest_time: str | None = None
    """How far back all shards can be restored."""
    timelines: tuple[Timeline, ...] = ()
    proof: Proof | None = None
    failed_drill: str = ""
    doubt: str = ""
    """Why a recovery may not get the backups that the figures describe."""
    read_time: str | None = None
    """When a Job last found the backups in the storage. Of several locations, the one that was read first counts."""
    size_bytes: int | None = None
    """That of the newest snapshot."""
    second_copy: SecondCopy | None = None
    encryption: str | None = None
    problems: tuple[str, ...] = ()


def assess(evidence: Evidence, now: float, *, is_current: bool) -> Assessment:
    """Return the assessment. `is_current` says that an operator keeps the statuses up to date."""
    if evidence.is_copy:
        return Assessment(protection="Copy")
    if evidence.condition(STANDBY).status == "True":
        return Assessment(protection="Standby")
    try:
        shards = [usable_sources(evidence, shard) for shard in range(evidence.shards)]
        loss = possible_loss(evidence, shards, now, is_current=is_current)
        proof = last_proof(evidence)
        read_time = min((schedule.read_time for schedule in decisive(evidence.schedules)), default=None)
        is_unread = read_time is not None and now > epoch(read_time) + MAX_UNREAD_SECONDS
    except ValueError, OverflowError:
        return Assessment(protection="Unknown", problems=("The status has a time that cannot be read",))
    if loss is not None and epoch(loss.recovery_point) > now + MAX_CLOCK_SKEW_SECONDS:
        return Assessment(
            protection="Unknown", problems=("The newest backup is dated in the future; check the clocks",)
        )
    streamed_until = loss.recovery_point if loss is not None and loss.source == "ContinuousBackup" else ""
    timelines = tuple(build_timeline(sources, streamed_until) for sources in shards)
    protection = _protection(evidence, loss)
    problems = list(_problems(evidence, shards, protection))
    if is_unread and loss is not None:
        problems.append(f"No Job has found the backups since {read_time}, so they may be gone. Run `triad backups`")
    return Assessment(
        protection=protection,
        loss=loss,
        oldest_time=None if loss is None else max(timeline.oldest_time for timeline in timelines),
        timelines=timelines,
        proof=proof,
        failed_drill=failed_drill(evidence),
        doubt="" if loss is None else first_doubt(evidence, shards),
        read_time=read_time,
        size_bytes=None if loss is None else sum(map(_newest_size, shards)) or None,
        second_copy=None if loss is None else _second_copy(evidence, shards),
        encryption=_encryption(shards),
        problems=tuple(dict.fromkeys(problems)),
    )


def _protection(evidence: Evidence, loss: Loss | None) -> Protection:
    active = [schedule for schedule in evidence.schedules if not (schedule.suspended or why_not_counted(schedule))]
    if loss is not None and loss.source == "ContinuousBackup" and active:
        return "Continuous"
    if loss is not None and active:
        return "Scheduled"
    if not evidence.knows_schedules:
        return "Unknown"
    if loss is not None:
        return "Unscheduled"
    return "Pending" if active and evidence.condition("SnapshotsSucceed").status != "False" else "None"


def _newest_size(sources: Sources) -> int:
    sizes = [(schedule.newest_time, schedule.size) for schedule in sources.schedules]
    return max((*sizes, *((taken.time, taken.size) for taken in sources.on_demand)), default=("", 0))[1]


def _second_copy(evidence: Evidence, shards: Sequence[Sources]) -> SecondCopy | None:
    """A schedule with another destination is as good as a scheduled copy. Another prefix of one bucket is not."""
    schedules = sorted(shards[0].stores, key=lambda schedule: schedule.newest_time)
    if not schedules:
        return None
    first = f"{schedules[-1].destination}/"
    found = [SecondCopy(copy.destination, copy.newest_snapshot_time) for copy in evidence.copies]
    found += (SecondCopy(schedule.destination, schedule.newest_time) for schedule in schedules)
    elsewhere = (copy for copy in found if copy.newest_time and not f"{copy.destination}/".startswith(first))
    return max(elsewhere, key=lambda copy: copy.newest_time, default=None)


def _encryption(shards: Sequence[Sources]) -> str | None:
    used = {schedule.encryption for sources in shards for schedule in sources.stores}
    return next((kind for kind in _ENCRYPTION_WEAKEST_FIRST if kind in used), "") or None


def _problems(evidence: Evidence, shards: Sequence[Sources], protection: Protection) -> Iterator[str]:
    empty = [str(sources.shard) for sources in shards if sources.is_empty]
    if protection == "Unknown":
        yield "The status does not describe the schedules: the kind is a legacy one, or its operator is older or down"
    elif empty and len(empty) < len(shards):
        yield f"These shards have no backup: {format_names(empty)}"
    elif protection == "Pending":
        yield "The cluster has no backup of its own in its current destination yet"
    elif not evidence.schedules:
        yield NO_SCHEDULE
    if evidence.awaits_choice and evidence.schedules:
        yield _AWAITS_CHOICE
    search = evidence.condition(EARLIER_BACKUPS_IGNORED)
    if search.status == "True" and search.reason in (LEFT_OUT, SELECTED):
        yield f"{_LEAVES_OUT}. {search.reason}: {search.message}"
    yield from filter(None, (sources.omitted for sources in shards))
    for schedule in evidence.schedules:
        if reason := why_not_counted(schedule):
            yield f"The backups of schedule {schedule.name} do not count ({reason})"
        elif schedule.suspended:
            yield f"Schedule {schedule.name} is suspended"
    for condition in evidence.conditions:
        if condition.type in _BACKUP_CONDITIONS and reports_problem(condition.type, condition.status, condition.reason):
            yield f"{condition.reason}: {condition.message}"
