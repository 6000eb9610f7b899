"""The target of a point-in-time restore, and the command-line options that name it."""

from __future__ import annotations

import argparse
import time
from datetime import UTC, datetime

from msgspec import Struct

from common.sdk import Failure
from etcd_operator.restore.result import TARGET_NOT_RECOVERABLE


class Target(Struct, frozen=True, kw_only=True):
    """How far to replay. With neither a revision nor a time, it is the end of the continuous backup."""

    revision: int | None = None
    time: int | None = None
    """Milliseconds since the epoch."""
    timeline: str = ""
    base_key: str = ""
    """The only snapshot from which the replay may start. It decides the users and roles."""
    excluded: frozenset[str] = frozenset()
    """The IDs of the clusters whose backups the lineage has ruled out."""

    @property
    def latest(self) -> bool:
        """Whether the target is the end."""
        return self.revision is None and self.time is None


def add_target_options(command: argparse.ArgumentParser) -> None:
    """Add `--to-revision`, `--to-time`, `--to-latest` and `--timeline`."""
    to = command.add_mutually_exclusive_group()
    to.add_argument("--to-revision", type=int, metavar="N", help="replay the continuous backup up to this revision")
    to.add_argument("--to-time", default="", metavar="TIME", help="replay it up to this RFC 3339 time")
    to.add_argument("--to-latest", action="store_true", help="replay it to its end")
    command.add_argument("--timeline", default="", help="timeline to replay, if several contain the target")


def target_from(options: argparse.Namespace, base_key: str = "") -> Target | None:
    """Return the target that the options name, or None if they name a full snapshot. Raises Failure."""
    if options.to_revision is None and not options.to_time and not options.to_latest:
        if options.timeline:
            raise Failure(TARGET_NOT_RECOVERABLE, "A timeline needs a target; add toRevision, toTime or toLatest")
        return None
    moment = past_time(options.to_time) if options.to_time else None
    return Target(revision=options.to_revision, time=moment, timeline=options.timeline, base_key=base_key)


def past_time(text: str) -> int:
    """Return an RFC 3339 time in milliseconds since the epoch. Raises Failure, also for one in the future."""
    try:
        moment = datetime.fromisoformat(text.upper())
    except ValueError:
        moment = None
    if moment is None or moment.tzinfo is None:
        raise Failure(TARGET_NOT_RECOVERABLE, f"toTime {text!r} is not an RFC 3339 time, such as 2026-01-31T14:05:00Z")
    if moment.timestamp() > time.time():
        raise Failure(TARGET_NOT_RECOVERABLE, f"toTime {text} is in the future; check its time zone, or use toLatest")
    return int(moment.replace(microsecond=0).timestamp()) * 1000 + moment.microsecond // 1000


def format_time(milliseconds: int) -> str:
    """Format a time in RFC 3339. It keeps the milliseconds, so that it selects the same revision as a target."""
    return f"{datetime.fromtimestamp(milliseconds // 1000, UTC):%Y-%m-%dT%H:%M:%S}.{milliseconds % 1000:03}Z"
