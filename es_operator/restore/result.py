"""What a Job that restores tells the operator in its termination message."""

from __future__ import annotations

from common.snapshot.message import Ended, understood


class Result(Ended, frozen=True, kw_only=True):
    """One restore."""

    key: str = ""
    """The snapshot that was chosen."""
    indices: int = 0
    safety_snapshot: str = ""
    """The snapshot of what the restore overwrote."""
    unprotected: bool = False
    """It may have overwritten data, and took no safety snapshot."""


def read(message: str) -> Result | None:
    """The message of a container that has ended; None for one that was killed before it could say anything."""
    return understood(message, Result)
