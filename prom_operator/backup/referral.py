"""The result of a snapshot Job whose replica does not have the fullest history of its shard."""

from __future__ import annotations

from common.sdk import BaseResult

FULLER_REPLICA = "FullerReplica"


class Referral(BaseResult, frozen=True, kw_only=True):
    """Names the replica to take the snapshot of."""

    fuller: int | None = None
    """Its ordinal."""
