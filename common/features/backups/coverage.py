"""What a backup holds, and which backups a complete recovery needs. Pure.

A newer backup replaces an older one only for what it covers. Recovery, retention and pruning all ask `assemble`.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from functools import cache
from typing import Protocol

from msgspec import Struct
from msgspec.structs import replace

from common.keys import user_keys
from common.text import format_names, timestamp

COVERAGE_SHRANK = "CoverageShrank"
LOG_DAMAGED = "LogDamaged"
RELEASE_ANNOTATION = user_keys.RELEASE_BACKUPS_UNTIL
"""Its value is a time. Backups up to that time expire normally, even if no newer one has their data."""
TimeRange = tuple[int, int]
"""The start and the exclusive end, in milliseconds since the epoch."""


class Part(Struct, frozen=True, rename="camel", omit_defaults=True):
    """A unit that can be restored on its own, such as an index, the cluster state or a shard."""

    name: str
    ranges: tuple[TimeRange, ...] = ()
    """The times for which a time series has data. Without any, the part is replaced as a whole."""
    horizon: int = 0
    """The application's own retention has deleted the data before this time, in milliseconds since the epoch."""
    resolution: int = 0
    """The edge of a range does not count as missing up to this many milliseconds, because replicas differ."""

    def __str__(self) -> str:
        if not self.ranges:
            return self.name
        return f"{self.name} from {timestamp(self.ranges[0][0] / 1000)} to {timestamp(self.ranges[-1][1] / 1000)}"


class Coverage(Struct, frozen=True, rename="camel", kw_only=True, omit_defaults=True):
    """The contents of one backup."""

    parts: tuple[Part, ...] = ()
    scope: tuple[str, ...] = ()
    """Patterns of the names that it would hold if they existed. `*` is a wildcard, and a leading `-` excludes."""
    missing: tuple[str, ...] = ()
    """The names in the scope that it lacks although nobody deleted them."""
    uncertain: tuple[str, ...] = ()
    """Only in the listing of a partial backup: the names that it may have in full, and that later runs lack."""


WHOLE = Coverage(parts=(Part("data"),))
"""The coverage of a backup that always holds the entire database."""


class Covering(Protocol):
    """A backup with a coverage."""

    @property
    def covers(self) -> Coverage:
        """Its recorded or derived coverage."""

    @property
    def taken(self) -> float:
        """Seconds since the epoch."""


class Piece[B: Covering](Struct, frozen=True):
    """What a recovery takes from one backup."""

    backup: B
    parts: tuple[Part, ...]


def assemble[B: Covering](newest_first: Iterable[B]) -> list[Piece[B]]:
    """Return each part from the newest backup that has it, except what a later backup shows to be deleted."""
    pieces: list[Piece[B]] = []
    scopes: set[tuple[tuple[str, ...], tuple[str, ...]]] = set()
    settled: set[str] = set()
    series: dict[str, Part] = {}
    for backup in newest_first:
        coverage = backup.covers
        needed: list[Part] = []
        for part in coverage.parts:
            if part.name in settled:
                continue
            if part.name not in series and any(_expects(part.name, *scope) for scope in scopes):
                settled.add(part.name)
            elif not part.ranges:
                settled.add(part.name)
                needed.append(part)
            elif part.name not in series:
                series[part.name] = part
                needed.append(part)
            else:
                known = series[part.name]
                if gaps := _uncovered(part.ranges, known):
                    needed.append(replace(part, ranges=gaps))
                horizon = max(known.horizon, part.horizon)
                series[part.name] = replace(known, ranges=merge_ranges((*known.ranges, *gaps)), horizon=horizon)
        if needed:
            pieces.append(Piece(backup, tuple(needed)))
        scopes.add((coverage.scope, coverage.missing))
        absent = series.keys() - {part.name for part in coverage.parts}
        settled.update(name for name in absent if _expects(name, coverage.scope, coverage.missing))
    return pieces


def _expects(name: str, scope: Iterable[str], missing: Iterable[str]) -> bool:
    """Whether a backup that lacks a part proves that it was deleted."""
    return in_scope(name, scope) and name not in missing


def irreplaceable[B: Covering](newest_first: Sequence[B], released_until: float = 0.0) -> list[Piece[B]]:
    """Return the older backups of one schedule that hold data which its newest one lacks. Retention keeps them."""
    pieces = assemble(newest_first)
    return [piece for piece in pieces if piece.backup is not newest_first[0] and piece.backup.taken > released_until]


def never_received[B: Covering](newest_first: Sequence[B], later: Sequence[Covering]) -> list[Piece[B]]:
    """Return what a recovery would take from one cluster's backups, and no backup of its successors has.

    A successor cannot have deleted what it never got, so neither its scope nor a shorter retention proves a deletion.
    """
    received: dict[str, list[Part]] = {}
    for backup in later:
        for part in backup.covers.parts:
            received.setdefault(part.name, []).append(part)
    now = max((backup.taken for backup in later), default=0.0)
    pieces = []
    for piece in assemble(newest_first):
        age_ms = round(max(0.0, now - piece.backup.taken) * 1000)
        rest = (_not_among(part, received.get(part.name, ()), age_ms) for part in piece.parts)
        if parts := tuple(filter(None, rest)):
            pieces.append(Piece(piece.backup, parts))
    return pieces


def _not_among(part: Part, received: Sequence[Part], age_ms: int) -> Part | None:
    """Samples count as expired once the retention of both clusters would have deleted them."""
    if not part.ranges:
        return None if received else part
    own_horizon = part.horizon + age_ms if part.horizon else 0
    horizon = min(own_horizon, max((one.horizon for one in received), default=own_horizon))
    known = replace(part, ranges=tuple(span for one in received for span in one.ranges), horizon=horizon)
    gaps = _uncovered(part.ranges, known)
    return replace(part, ranges=gaps) if gaps else None


def shrinkage_warning[B: Covering](kept: Sequence[Piece[B]]) -> str:
    """Return a snapshot Job's warning for the result of `irreplaceable`, or an empty string."""
    if not kept:
        return ""
    lacking = format_names([str(part) for piece in kept for part in piece.parts])
    times = [timestamp(piece.backup.taken) for piece in kept]
    return (
        f"{COVERAGE_SHRANK}: The newest snapshot lacks {lacking}. Retention keeps the snapshot of "
        f"{format_names(times)}, which has that data. To let it expire, set the annotation "
        f"{RELEASE_ANNOTATION}={max(times)}"
    )


def merge_ranges(ranges: Iterable[TimeRange]) -> tuple[TimeRange, ...]:
    """Sort ranges, and join those that touch or overlap."""
    merged: list[TimeRange] = []
    for start, end in sorted(ranges):
        if merged and start <= merged[-1][1]:
            merged[-1] = (merged[-1][0], max(end, merged[-1][1]))
        else:
            merged.append((start, end))
    return tuple(merged)


def in_scope(name: str, patterns: Iterable[str]) -> bool:
    """Whether the last pattern that matches a name includes it."""
    included = False
    for pattern in patterns:
        if _compile(pattern.removeprefix("-")).fullmatch(name):
            included = not pattern.startswith("-")
    return included


@cache
def _compile(pattern: str) -> re.Pattern[str]:
    return re.compile(".*".join(map(re.escape, pattern.split("*"))))


def _uncovered(ranges: Iterable[TimeRange], known: Part) -> tuple[TimeRange, ...]:
    gaps: list[TimeRange] = []
    whole = merge_ranges(ranges)
    covered = merge_ranges(known.ranges)
    for first, end in whole:
        start = max(first, known.horizon)
        for known_start, known_end in covered:
            gaps.append((start, min(end, known_start)))
            start = max(start, known_end)
        gaps.append((start, end))
    return tuple((start, end) for start, end in gaps if end - start > known.resolution or (start, end) in whole)
