"""The flags that name a point of a continuous backup."""

from __future__ import annotations

import re
from datetime import UTC, datetime

from common.cli.errors import USAGE, CommandError
from common.cli.features.backup import Subject
from common.features.backups.formats.listing import LATEST
from common.features.backups.one_time.target import RecoveryTarget
from common.resources.fields import TIME_PATTERN, duration_seconds, go_duration

_EXPECTED = "Expected a revision such as 48211, a time such as 2026-01-31T12:00:00Z, an age such as -10m, or latest"
_AGE = re.compile(r"-(?P<age>([0-9]{1,5}(\.[0-9]{1,3})?[smhd]){1,4})")


def has_continuous_backups(subject: Subject) -> bool:
    """Whether the application can store every write, and not only snapshots."""
    return subject.application.title == "etcd"


def parse_target(to: str, timeline: str | None, now: float, flag: str = "--to") -> RecoveryTarget:
    """Return the target that the value of a flag names. An age counts back from `now`. Raises CommandError."""
    if to == LATEST:
        return RecoveryTarget(timeline=timeline)
    if re.fullmatch(r"[1-9][0-9]{0,17}", to):
        return RecoveryTarget(revision=int(to), timeline=timeline)
    age = _AGE.fullmatch(to) or (flag == "--since" and _AGE.fullmatch(f"-{to}"))  # as in kubectl logs --since 2h
    if age and (seconds := duration_seconds(go_duration(age["age"]))) is not None:
        time = datetime.fromtimestamp(now - seconds, UTC).isoformat(timespec="milliseconds")
        return RecoveryTarget(time=time.replace("+00:00", "Z"), timeline=timeline)
    if "://" in to:
        raise CommandError(f"{flag}: {_EXPECTED}. Give the bucket with --destination.", USAGE)
    time = to.upper().replace(" ", "T", 1)
    try:
        has_zone = datetime.fromisoformat(time).tzinfo is not None
    except ValueError:
        raise CommandError(f"{flag}: {_EXPECTED}", USAGE) from None
    if not has_zone or not re.fullmatch(TIME_PATTERN, time):
        example = "2026-01-31T12:00:00Z or 2026-01-31T13:00:00.250+01:00"
        raise CommandError(f"{flag}: Expected a time with seconds and a time zone, such as {example}", USAGE)
    return RecoveryTarget(time=time, timeline=timeline)
