"""Which changes to users and roles take access away."""

from __future__ import annotations

from collections.abc import Sequence

from etcd_operator.observation import calls
from etcd_operator.observation.auth import LiveAuth


def restricts_access(live: LiveAuth, changes: Sequence[calls.AuthChange]) -> bool:
    """Whether a client can do something now that these changes may forbid."""
    return any(_restricts(live, change) for change in changes)


def _restricts(live: LiveAuth, change: calls.AuthChange) -> bool:
    if isinstance(change, calls.Allow):  # it replaces the access that the role has to the same range
        return any(grant.has_range_of(change.grant) for grant in live.roles.get(change.role, ()))
    return not isinstance(change, calls.AddRole | calls.AddUser | calls.GiveRole | calls.Disable)
