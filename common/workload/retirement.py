"""The declaration that retires a cluster or a team."""

from typing import Annotated

from msgspec import Struct

from common.resources.fields import Period, Timestamp, doc, duration_seconds, go_duration
from common.text import epoch, timestamp

_YEAR_9999 = epoch("9999-01-01T00:00:00Z")


class Retirement(Struct, rename="camel", frozen=True, kw_only=True, omit_defaults=True):
    """Gives up the backups of what existed at a time."""

    time: Annotated[
        Timestamp, doc("When it was decided (RFC 3339). It never applies to a cluster or namespace created later.")
    ]
    expire_after: Annotated[
        Period | None, doc("How long the backups stay once the cluster is gone, such as 90d. If unset, they all stay.")
    ] = None

    def __post_init__(self) -> None:
        try:
            is_valid = 0 < epoch(self.time) < _YEAR_9999
        except ValueError:
            is_valid = False
        if not is_valid:
            raise ValueError("time must be a time such as 2026-01-31T12:00:00Z")

    @property
    def utc_time(self) -> str:
        """`time` in the format of the API server, in which times sort as text."""
        return timestamp(epoch(self.time))

    @property
    def expiry_seconds(self) -> float | None:
        """`expire_after` in seconds."""
        return None if self.expire_after is None else duration_seconds(go_duration(self.expire_after))
