"""The Jobs that select the data of a restore, one for each destination, and what their results add up to."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from msgspec.structs import replace

from common.sdk.backups import is_passed_over, most_recent
from common.sdk.jobs import COMPLETE, StoredSnapshot
from common.sdk.resources import epoch
from etcd_operator.restore.observation import (
    Alternative,
    ObservedRestoreJob,
    RestoreRequest,
    RestoreSource,
    destination_digest,
    make_restore_id,
)
from etcd_operator.restore.result import SNAPSHOT_MISSING, SelectedSnapshot

OTHER_DESTINATION_REMEDY = "To restore without reading it, name another destination as the source"


class Search(NamedTuple):
    """The selection in one destination."""

    id: str
    source: RestoreSource
    run: ObservedRestoreJob | None

    @property
    def url(self) -> str:
        """The location, for messages."""
        return self.source.destination.url(self.source.key or self.source.prefix)

    @property
    def is_outdated(self) -> bool:
        """Whether its Job has read another destination than the present one."""
        return self.run is not None and not self.run.reads(self.source.destination)

    @property
    def chosen(self) -> SelectedSnapshot | None:
        """What its Job has verified."""
        return None if self.run is None or self.is_outdated else self.run.outcome.chosen

    @property
    def has_failed(self) -> bool:
        """Whether its Job has ended without a selection."""
        return self.run is not None and self.run.ended and not self.run.succeeded

    @property
    def found_nothing(self) -> bool:
        """Whether the destination was read, and has no backup."""
        is_missing = self.run is not None and self.run.outcome.reason == SNAPSHOT_MISSING
        return self.has_failed and is_missing and not self.is_outdated


class Selection(NamedTuple):
    """The state of all searches, as that of a single one."""

    source: RestoreSource
    """Where `run` reads. It has alternatives only while the searches have not decided."""
    run: ObservedRestoreJob | None
    """The Job that has the most recent data, or else one that has failed or is still awaited."""
    searches: Sequence[Search]


def select(request: RestoreRequest, runs: Sequence[ObservedRestoreJob]) -> Selection:
    """Combine the searches of a request that has a source. A destination that was not read never counts as empty."""
    assert request.source is not None  # noqa: S101
    source = request.source
    by_id = {run.id: run for run in runs if run.part == "choose"}
    first = Search(request.id, replace(source, alternatives=()), by_id.get(request.id))
    if not source.alternatives:
        return Selection(source, first.run, [first])
    searches = [first]
    for alternative in source.alternatives:
        if not alternative.time or _may_be_newer(alternative, searches, request):
            id_ = make_restore_id(request.id, destination_digest(alternative.destination), alternative.key)
            searches.append(Search(id_, _source_at(alternative, first.source), by_id.get(id_)))
    if undecided := [search for search in searches if not _is_settled(search, request)]:
        blocking = min(undecided, key=_urgency)
        return Selection(replace(blocking.source, alternatives=source.alternatives), _explained(blocking), searches)
    return _decide(request, searches)


def _is_settled(search: Search, request: RestoreRequest) -> bool:
    return search.chosen is not None or search.found_nothing or search.id in request.abandoned


def _may_be_newer(snapshot: Alternative, searches: Sequence[Search], request: RestoreRequest) -> bool:
    """An on-demand snapshot is read last, and only if it matters: its destination may have been given up long ago."""
    if not all(_is_settled(search, request) for search in searches):
        return False
    return all(epoch(search.chosen.restored_time) < epoch(snapshot.time) for search in searches if search.chosen)


def _source_at(alternative: Alternative, first: RestoreSource) -> RestoreSource:
    return replace(
        first,
        destination=alternative.destination,
        prefix=alternative.prefix,
        key=alternative.key,
        target=None,
        best_effort=False,
        successor=first.successor if alternative.is_schedule else None,
    )


def _urgency(search: Search) -> tuple[bool, ...]:
    """Order first what the operator or the user has to act on."""
    return not search.is_outdated, not search.has_failed, not (search.run and search.run.stall_reason)


def _explained(search: Search) -> ObservedRestoreJob | None:
    """Return the Job, with a failure or a delay that says why the other destinations are not enough."""
    run = search.run
    if run is None:
        return None
    problem = f"Cannot tell whether {search.url} has the most recent data"
    if search.has_failed:
        message = f"{problem}: {run.why.removesuffix('.')}. {OTHER_DESTINATION_REMEDY}"
        return replace(run, outcome=replace(run.outcome, message=message))
    return (
        replace(run, stall_reason=f"{problem}: {run.stall_reason}. {OTHER_DESTINATION_REMEDY}")
        if run.stall_reason
        else run
    )


def _decide(request: RestoreRequest, searches: Sequence[Search]) -> Selection:
    found = [(search, search.chosen) for search in searches if search.chosen is not None]
    if not found:
        return Selection(searches[0].source, searches[0].run, searches)
    own_uid = searches[0].source.backups_of
    backups = [_as_backup(chosen, own_uid) for _, chosen in found]
    index = most_recent(backups, own_uid)
    winner, chosen = found[index]
    warnings = [chosen.warning]
    for (search, other), backup in zip(found, backups, strict=True):
        if is_passed_over(backup, backups[index]):
            warnings.append(f"The data of another cluster in {search.url}, up to {backup.time}, is not restored")
        elif search is not winner and other.warning:
            warnings.append(f"In {search.url}: {other.warning}")
    unread = (search for search in searches if search.id in request.abandoned and not search.found_nothing)
    warnings += (f"{search.url} could not be read, and may have later writes" for search in unread)
    run = winner.run
    assert run is not None  # noqa: S101 - it has a result
    chosen = replace(chosen, warning=". ".join(filter(None, warnings)))
    return Selection(winner.source, replace(run, outcome=replace(run.outcome, chosen=chosen)), searches)


def _as_backup(chosen: SelectedSnapshot, own_uid: str) -> StoredSnapshot:
    uids = chosen.ancestry.forks[0].ids if chosen.ancestry is not None and chosen.ancestry.forks else ()
    return StoredSnapshot(
        name=chosen.key,
        prefix="",
        state=COMPLETE,
        time=chosen.restored_time,
        revision=chosen.restored_revision,
        owner_uid=own_uid if own_uid in uids else next(iter(uids), ""),
        cluster_id=(chosen.replay or chosen).cluster_id,
        timeline=chosen.replay.timeline if chosen.replay is not None else "",
    )
