"""The records of Elasticsearch's node shutdown API."""

from __future__ import annotations

from typing import Literal

from msgspec import Struct

ShutdownType = Literal["restart", "remove"]
OWNER = "triad.dev"
"""The first word in the reason of the operator's records. The pod's name and UID follow."""


def shutdown_reason(pod: str, uid: str) -> str:
    """Return the reason that marks a record as the operator's, for this pod."""
    return f"{OWNER} {pod} {uid}"


class ShutdownRecord(Struct, frozen=True):
    """A node that Elasticsearch prepares to shut down. The record stays until it is deleted."""

    node_id: str
    type: str
    """`restart`, or one of the types that move all shards away: `remove`, `replace` and `sigterm`."""
    reason: str = ""
    status: str = "COMPLETE"
    """NOT_STARTED, IN_PROGRESS, STALLED or COMPLETE, for the shards, persistent tasks and plugins together."""
    explanation: str = ""
    """Elasticsearch's explanation of the status of the shards."""

    @property
    def removes(self) -> bool:
        """Whether no shard may stay on the node."""
        return self.type != "restart"

    @property
    def pod(self) -> str:
        """The pod that the operator made this record for; empty if someone else made it."""
        words = self.reason.split(" ")
        return words[1] if len(words) == 3 and words[0] == OWNER else ""
