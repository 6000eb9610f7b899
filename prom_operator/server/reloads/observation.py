"""Whether a pod's last reload succeeded, judged from successive readings of its config reloader's metrics.

One reading cannot show a failure. The reloader also counts the attempts that it made while the server was starting, and
it has no gauge for files that it cannot unpack. But it retries, so a real failure makes its counters keep growing.
"""

from __future__ import annotations

from enum import Enum
from typing import NamedTuple

from msgspec import Struct
from msgspec.structs import replace

RELOADED = "ReloadSucceeded"
MAX_MISSES = 3  # consecutive checks without an answer, after which the last outcome is no longer reported


class Outcome(Enum):
    """What is known about the last reload of a pod."""

    PENDING = "pending"
    SUCCEEDED = "succeeded"
    REJECTED = "rejected"
    """The server did not accept the files."""
    UNREADABLE = "unreadable"
    """The reloader could not read or unpack the files."""
    UNREACHABLE = "unreachable"
    NOT_EXPOSED = "not exposed"
    """The reloader does not serve its metrics on the pod's address."""


FAILED_OUTCOMES = (Outcome.REJECTED, Outcome.UNREADABLE)


class Reading(NamedTuple):
    """The metrics of a config reloader. A pass reads the files, and reloads the server if they have changed."""

    last_reload_succeeded: bool
    failed_reloads: float
    passes: float
    failed_passes: float


class PodReload(Struct, frozen=True):
    """The result of checking one pod."""

    name: str
    outcome: Outcome = Outcome.PENDING
    detail: str = ""
    """Why the pod is unreachable."""


class ReloadHistory(Struct, frozen=True):
    """The checks of one pod so far."""

    result: PodReload
    reading: Reading | None = None
    """The reading that the next one is compared with."""
    misses: int = 0
    undecided: bool = False
    """Whether the last check needs another one to confirm it."""

    def answered(self, reading: Reading) -> ReloadHistory:
        """Return the history after a reading of a ready pod."""
        outcome = _outcome(self.reading, reading)
        result = self.result if outcome is None else PodReload(self.result.name, outcome)
        return ReloadHistory(result, reading, undecided=outcome is None)

    def missed(self, why: str) -> ReloadHistory:
        """Return the history after a check without a usable answer."""
        if self.misses + 1 < MAX_MISSES:
            return replace(self, misses=self.misses + 1, undecided=True)
        return ReloadHistory(PodReload(self.result.name, Outcome.UNREACHABLE, why), misses=MAX_MISSES)


def _outcome(before: Reading | None, now: Reading) -> Outcome | None:
    """Return None if the readings do not tell yet."""
    if before is not None and (now.passes < before.passes or now.failed_reloads < before.failed_reloads):
        before = None  # the reloader has restarted
    if now.failed_passes:
        if before is None:
            return None
        passes = now.passes - before.passes
        failed = now.failed_passes - before.failed_passes
        if failed or not passes:
            return Outcome.UNREADABLE if 0 < passes <= failed else None
    if now.last_reload_succeeded or not now.failed_reloads:
        return Outcome.SUCCEEDED
    if before is None or before.last_reload_succeeded or now.failed_reloads == before.failed_reloads:
        return None
    return Outcome.REJECTED
