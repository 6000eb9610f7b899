"""Reads all destinations of a cluster, and finds the one with its most recent data."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from msgspec.structs import replace

from common.cli import terminal
from common.cli.api import Api
from common.cli.backup.bucket import read_bucket
from common.cli.backup.flags import DestinationFlags
from common.cli.backup.places import find_places, places_to_search, snapshot_resources, url_of
from common.cli.backup.point_in_time import has_continuous_backups
from common.cli.errors import CommandError
from common.cli.features.backup import Place, Subject
from common.features.backups.coverage import Coverage, Part, assemble
from common.features.backups.formats.listing import LATEST, Listing, RecoveryPoint, StoredSnapshot, newest_first
from common.features.backups.one_time.most_recent import is_passed_over, most_recent
from common.text import epoch, format_names


@dataclass(frozen=True)
class Found:
    """The data that was selected in one destination."""

    place: Place
    listing: Listing

    @property
    def point(self) -> RecoveryPoint | None:
        """The revision to replay to, unless a snapshot has the data."""
        target = self.listing.target
        return target if target is not None and target.timeline else None

    @property
    def end(self) -> StoredSnapshot:
        """The newest part of the data: the snapshot of one shard, or the end of the continuous backup."""
        snapshot = newest_first(self.listing.snapshots)[0]
        point = self.point
        if point is None:
            return snapshot
        return replace(snapshot, time=point.time, revision=point.revision, timeline=point.timeline)

    @property
    def warning(self) -> str:
        """How the data differs from what was asked for."""
        return self.listing.target.warning if self.listing.target is not None else ""


def find_most_recent(api: Api, subject: Subject, flags: DestinationFlags, image: str, *, snapshot_only: bool) -> Found:
    """Return the most recent data, with what it leaves out. Raises CommandError if an unread place may have newer."""
    places = places_to_search(subject, find_places(api, subject, former=True), flags)
    replays = has_continuous_backups(subject) and not snapshot_only
    found: list[Found] = []
    unread: list[tuple[Place, CommandError]] = []
    for place in places:
        terminal.note(f"Reading {url_of(subject, place)} (from {place.origin})")
        try:
            listing = read_bucket(api, subject, place, select=LATEST, most_recent=replays, image=image)
        except CommandError as error:
            unread.append((place, error))
            continue
        if listing.snapshots:
            found.append(Found(place, listing))
    if not found:
        urls = " or ".join(url_of(subject, place) for place in places)
        advice = f"`triad backups {subject.argument}` lists the snapshots."
        raise unread[0][1] if unread else CommandError(f"There is no complete snapshot in {urls}. {advice}")
    best = found.pop(most_recent([one.end for one in found], subject.uid))
    left_out = [*best.listing.left_out, *_only_elsewhere(subject, best, found)]
    for place, failure in unread:
        if _may_be_newer(api, subject, place, best):
            raise _undecided(subject, place, failure, best)
        left_out.append(f"whatever is only in {url_of(subject, place)}, from the earlier {place.origin}: {failure}")
    return Found(best.place, replace(best.listing, left_out=tuple(left_out)))


def _may_be_newer(api: Api, subject: Subject, place: Place, best: Found) -> bool:
    """A destination that only an old snapshot resource names may have been given up, and must not block a restore."""
    if place.end_time:
        return best.place.former and epoch(place.end_time) > best.end.taken
    if place.schedule or not place.created:
        return True
    statuses = {one["metadata"]["name"]: one.get("status") or {} for one in snapshot_resources(api, subject)}
    last_write = statuses.get(place.resource_name, {}).get("completionTime") or place.created
    return epoch(last_write) > best.end.taken


def _undecided(subject: Subject, place: Place, failure: CommandError, best: Found) -> CommandError:
    return CommandError(
        f"{str(failure).removesuffix('.')}. So it is unknown whether {url_of(subject, place)} has more recent data "
        f"than {url_of(subject, best.place)}, which reaches {best.end.time}. To use that, add {_flag(best.place)}."
    )


def _flag(place: Place) -> str:
    """Return the flag that selects a place."""
    if place.schedule:
        return f"--schedule {place.schedule}"
    if place.writable:
        return f"--from {place.resource_name}"
    return f"--destination {place.destination.url(place.destination.prefix or '')}"


def _only_elsewhere(subject: Subject, best: Found, others: Sequence[Found]) -> Iterator[str]:
    """Describe what the other destinations have, or may have, beyond the selected data."""
    for other in others:
        where = f"{url_of(subject, other.place)} ({_flag(other.place)})"
        if is_passed_over(other.end, best.end):
            yield f"the data of another cluster up to {other.end.time}, in {where}"
        elif parts := _missing_parts(best.listing.snapshots, other.listing.snapshots):
            yield f"{format_names(parts, 10)} of {other.end.time}, in {where}"
        yield from (f"in {where}: {data}" for data in other.listing.left_out if data not in best.listing.left_out)
        if other.warning not in ("", best.warning):
            yield f"possibly writes in {where}: {other.warning}"


def _missing_parts(selected: Sequence[StoredSnapshot], others: Sequence[StoredSnapshot]) -> list[str]:
    """Return the indices or time ranges that only the other snapshots have, and that nobody has deleted since."""
    own = list(map(_with_part_names, selected))
    pieces = assemble([*own, *map(_with_part_names, others)])
    return [str(part) for piece in pieces if piece.backup not in own for part in piece.parts]


def _with_part_names(snapshot: StoredSnapshot) -> StoredSnapshot:
    """A listing has the names of the indices only once, and not in the coverage."""
    if not snapshot.indices:
        return snapshot
    parts = tuple(Part(name) for name in snapshot.indices if not name.startswith(".") or name.startswith(".ds-"))
    return replace(snapshot, coverage=replace(snapshot.coverage or Coverage(scope=("*",)), parts=parts))
