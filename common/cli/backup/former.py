"""Finds data in whichever location of a cluster's history has it."""

from collections.abc import Sequence

from common.cli import terminal
from common.cli.api import Api
from common.cli.backup.bucket import read_bucket
from common.cli.backup.flags import DestinationFlags
from common.cli.backup.most_recent import Found
from common.cli.backup.places import continuous_place, find_places, url_of, with_former_places
from common.cli.errors import CommandError
from common.cli.features.backup import Place, Subject
from common.features.backups.one_time.target import RecoveryTarget
from common.text import epoch


def find_snapshot(api: Api, subject: Subject, places: Sequence[Place], name: str, image: str) -> Found:
    """Return the snapshot from the first place that has it. Raises CommandError."""
    failures = []
    for place in places:
        terminal.note(f"Reading {url_of(subject, place)} (from {place.origin})")
        try:
            listing = read_bucket(api, subject, place, select=name, image=image)
        except CommandError as error:
            failures.append(error)
            continue
        if listing.snapshots:
            return Found(place, listing)
    urls = " or ".join(url_of(subject, place) for place in places)
    advice = f"`triad backups {subject.argument}` lists the snapshots."
    raise failures[0] if failures else CommandError(f"There is no snapshot {name} in {urls}. {advice}")


def continuous_places(api: Api, subject: Subject, flags: DestinationFlags, point: RecoveryTarget) -> list[Place]:
    """Return the destination of the continuous backup, and then the former ones that may have this point."""
    places = find_places(api, subject, former=True)
    first, *former = with_former_places(subject, continuous_place(subject, places, flags), places, flags)
    return [first, *(place for place in former if place.continuous and _may_reach(place, point))]


def _may_reach(place: Place, point: RecoveryTarget) -> bool:
    """Whether a place still got backups at that point. Otherwise, an error elsewhere would lead to older data."""
    if not place.end_time or point.revision or point.timeline:
        return True
    return point.time is not None and epoch(point.time) <= epoch(place.end_time)


def find_point(api: Api, subject: Subject, places: Sequence[Place], to: RecoveryTarget, image: str) -> Found:
    """Return the point from the first place that has it exactly, or else the nearest one. Raises CommandError."""
    failures = []
    inexact = []
    for place in places:
        terminal.note(f"Reading {url_of(subject, place)} (from {place.origin})")
        try:
            found = Found(place, read_bucket(api, subject, place, target=to, image=image))
        except CommandError as error:
            failures.append(error)
            continue
        if not found.warning:
            return found
        inexact.append(found)
    if inexact:
        return max(inexact, key=lambda one: one.end.taken)
    raise combined_failure(failures)


def combined_failure(failures: Sequence[CommandError]) -> CommandError:
    """Return one error that says why each place does not have the data."""
    return failures[0] if len(failures) == 1 else CommandError("\n".join(map(str, failures)))
