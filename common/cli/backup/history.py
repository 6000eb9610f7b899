"""The flags of `triad history`, and the permission that it needs."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Literal

from common.cli.api import Api
from common.cli.backup.point_in_time import has_continuous_backups, parse_target
from common.cli.backup.run import one_shot, validate
from common.cli.errors import USAGE, CommandError
from common.cli.features.backup import Subject
from common.features.backups.formats.listing import LATEST
from common.features.backups.one_time.target import RecoveryTarget
from common.kube.errors import Forbidden
from common.text import epoch

DEFAULT_SINCE = "-24h"
DEFAULT_ROWS = 50


@dataclass(frozen=True)
class HistoryFlags:
    """What the user asked for."""

    view: Literal["changes", "keys", "diff"]
    prefixes: Sequence[str]
    keys: Sequence[str]
    since: RecoveryTarget
    until: RecoveryTarget
    limit: int
    values: bool


def history_flags(
    now: Callable[[], float],
    output: str | None,
    *,
    prefixes: Sequence[str],
    keys: Sequence[str],
    since: str | None,
    until: str | None,
    at: str | None,
    diff: bool,
    timeline: str | None,
    values: bool,
    limit: int | None,
) -> HistoryFlags:
    """Check and resolve the flags. Raises CommandError."""
    if at is not None and (since is not None or until is not None or diff):
        raise CommandError("--at names one point. Remove it, or --since, --until and --diff.", USAGE)
    if diff and since is None:
        raise CommandError("--diff needs --since, such as --since -10m.", USAGE)
    if since == LATEST:
        raise CommandError("--since: Nothing follows latest. Give a revision, a time or an age such as -10m.", USAGE)
    if at is not None:
        end = parse_target(at, timeline, now(), "--at")
    else:
        end = parse_target(LATEST if until is None else until, timeline, now(), "--until")
    if since is None and not end.is_latest:
        start = RecoveryTarget()
    else:
        start = parse_target(DEFAULT_SINCE if since is None else since, timeline, now(), "--since")
    if _is_reversed(start, end):
        raise CommandError("--since is after --until. Swap them.", USAGE)
    view: Literal["changes", "keys", "diff"] = "keys" if at is not None else "diff" if diff else "changes"
    if limit is None:
        limit = 0 if output else DEFAULT_ROWS
    return HistoryFlags(view, prefixes, keys, start, end, limit, values)


def _is_reversed(start: RecoveryTarget, end: RecoveryTarget) -> bool:
    if start.time and end.time:
        return epoch(start.time) > epoch(end.time)
    return bool(start.revision and end.revision and start.revision > end.revision)


def require_permission(api: Api, subject: Subject) -> None:
    """Raise CommandError unless the cluster has a history, and the user may restore it. Both give its data."""
    if not has_continuous_backups(subject):
        raise CommandError(f"triad history applies only to etcd, and not to {subject}.", USAGE)
    kind = subject.application.restore
    spec = {"keys": {subject.application.cluster_field: subject.name, "allKeys": True, "preview": True}}
    try:
        validate(api, kind, one_shot(kind, subject.namespace, subject.name, spec | {"source": {"toLatest": True}}))
    except Forbidden as error:
        raise CommandError(f"The history has the data, so you need permission to restore it: {error.message}") from None
