"""`triad backups`: lists the snapshots at a cluster's destination."""

from __future__ import annotations

from collections.abc import Callable, Sequence

import msgspec

from common.cli import terminal, units
from common.cli.api import Api, Object
from common.cli.backup.bucket import DEFAULT_TIMEOUT_SECONDS, read_bucket
from common.cli.backup.flags import DestinationFlags
from common.cli.backup.places import choose_place, find_places, url_of, with_former_places
from common.cli.errors import CommandError
from common.cli.features.backup import Subject, destination_fields
from common.cli.terminal import Line, Part, Styled
from common.features.backups.formats.listing import COMPLETE, Listing, RecoverableWindow, RecoveredParts, StoredSnapshot
from common.features.backups.workloads.arguments import without_empty
from common.text import epoch, format_names


def _scope(snapshot: StoredSnapshot) -> str | None:
    """Return the patterns of the indices that a snapshot was asked for. A shard's name already says what it covers."""
    if snapshot.coverage is None or snapshot.shard is not None:
        return None
    return ",".join(snapshot.coverage.scope) or None


_DETAILS: dict[str, Callable[[StoredSnapshot], object]] = {
    "SIZE": lambda s: None if s.size is None else units.format_size(s.size),
    "REVISION": lambda s: s.revision,
    "INDICES": lambda s: s.index_count,
    "COVERS": _scope,
    "SAMPLES FROM": lambda s: s.samples_from or None,
    "VERSION": lambda s: s.version or None,
    "SCHEDULE": lambda s: s.schedule or None,
}
"""The columns that are shown if any snapshot has a value."""


def list_snapshots(
    api: Api, subject: Subject, flags: DestinationFlags, *, image: str, timeout: float, output: str | None
) -> None:
    """Print the snapshots and recoverable windows, also of former locations, and name the other destinations.

    Raises CommandError afterwards if the current destination cannot be read.
    """
    places = find_places(api, subject, former=True)
    chosen = with_former_places(subject, choose_place(subject, places, flags), places, flags)
    entries: list[Object] = []
    failure = None
    for place in chosen:
        terminal.note(f"Reading {url_of(subject, place)} (from {place.origin})")
        entry: Object = {"destination": destination_fields(place.destination)}
        try:
            listing = read_bucket(api, subject, place, image=image, timeout=timeout or DEFAULT_TIMEOUT_SECONDS)
        except CommandError as error:
            if len(chosen) == 1:
                raise
            entry["error"] = str(error)
            if place is chosen[0]:
                failure = error
            else:
                terminal.warn(str(error))
        else:
            entry |= _data(listing)
            if not output:
                _show(subject, listing, api.now(), is_current=place is chosen[0])
        entries.append(entry)
    if output:
        terminal.write_data(entries[0] | without_empty({"formerLocations": entries[1:]}), output)
    listed = {url_of(subject, place) for place in chosen}
    others = {url_of(subject, other): other.origin for other in reversed(places)}
    for other, origin in others.items():
        if other not in listed:
            terminal.note(f"Not listed: {other} (from {origin})")
    if failure is not None:
        raise failure


def _data(listing: Listing) -> Object:
    optional = {"windows": listing.windows, "recovery": listing.recovery, "leftOut": listing.left_out}
    data: Object = msgspec.to_builtins({"snapshots": listing.snapshots} | without_empty(optional))
    return data


def _show(subject: Subject, listing: Listing, now: float, *, is_current: bool) -> None:
    """A recovery reads only the current destination."""
    if not listing.snapshots:
        terminal.note(f"No snapshots of {subject} found.")
        return
    terminal.show(snapshot_table(listing.snapshots, now))
    if listing.windows:
        heading = f"Recoverable with `triad restore {subject.argument} --to`:"
        terminal.show([[""], [heading], *window_table(listing.windows)])
    if is_current and len(listing.recovery) > 1:
        terminal.show([[""], ["A recovery takes:"], *recovery_table(listing.recovery)])
    for left_out in listing.left_out if is_current else ():
        terminal.note(f"A recovery leaves out {left_out}")


def snapshot_table(snapshots: Sequence[StoredSnapshot], now: float) -> list[Line]:
    """Return a table with the newest snapshot last, where a terminal shows it."""
    columns = {name: read for name, read in _DETAILS.items() if any(read(s) is not None for s in snapshots)}
    if len({snapshot.prefix for snapshot in snapshots}) > 1:
        columns["PATH"] = lambda s: s.prefix

    def row(one: StoredSnapshot) -> list[Part]:
        state = one.state if one.state == COMPLETE else Styled(one.state, "red")
        details = ("-" if (value := read(one)) is None else str(value) for read in columns.values())
        return [one.name, one.time, units.format_duration(now - epoch(one.time)), state, *details]

    optional = ("TAKEN", "VERSION", "SAMPLES FROM", "COVERS", "SCHEDULE", "INDICES", "SIZE")
    return terminal.table(("NAME", "TAKEN", "AGE", "STATE", *columns), map(row, reversed(snapshots)), optional=optional)


def recovery_table(recovery: Sequence[RecoveredParts]) -> list[Line]:
    """Return a table of the parts that a recovery takes from each snapshot, with the newest last."""
    rows = ([one.snapshot, one.time, format_names(one.parts)] for one in reversed(recovery))
    return terminal.table(("SNAPSHOT", "TAKEN", "DATA"), rows, optional=("TAKEN",))


def window_table(windows: Sequence[RecoverableWindow]) -> list[Line]:
    """Return a table of a continuous backup's unbroken ranges, with the newest last."""
    rows = ([w.timeline, f"{w.first_revision}-{w.last_revision}", w.first_time, w.last_time] for w in reversed(windows))
    return terminal.table(("TIMELINE", "REVISIONS", "FROM", "UNTIL"), rows, optional=("REVISIONS",))
