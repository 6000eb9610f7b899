"""The target of a point-in-time restore, as the operator and the `triad` command request it. Pure."""

from __future__ import annotations

from msgspec import Struct


class RecoveryTarget(Struct, frozen=True, kw_only=True):
    """A revision or a time in a continuous backup. With neither, it is the end of the backup."""

    revision: int | None = None
    time: str | None = None
    """An RFC 3339 time."""
    timeline: str | None = None

    @property
    def is_latest(self) -> bool:
        """Whether the target is the end of the backup."""
        return self.revision is None and self.time is None

    def options(self) -> dict[str, object]:
        """Return the options of the Job programs that resolve the target."""
        return {
            "to-revision": self.revision,
            "to-time": self.time,
            "to-latest": self.is_latest,
            "timeline": self.timeline,
        }
