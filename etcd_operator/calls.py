"""Calls of etcd's own API, as steps of a plan. act.py carries them out."""

from __future__ import annotations

from common.control.plan import Call


class AddLearner(Call, frozen=True):
    """Add a member without a vote for a pod whose volume is new."""

    pod: str
    url: str


class PromoteMember(Call, frozen=True):
    """Give a learner that has caught up its vote."""

    pod: str
    id: int


class RemoveMember(Call, frozen=True):
    """Take a member out of the list for good."""

    pod: str
    id: int
    lost: bool = False
    """Only while it does not answer: it is taken out because its data is gone."""
    unstarted: bool = False
    """Only while it has not joined: somebody else added it, and it never came."""
    spoiled: bool = False
    """Only while its data or its volume cannot be used, and the others that are sound can decide."""


class MoveLeader(Call, frozen=True):
    """Hand the leadership over, so that no election interrupts the clients."""

    from_id: int
    to_id: int
    to_pod: str


class EnableDowngrade(Call, frozen=True):
    """Have the members speak a lower minor with each other, and bring their data into its form."""

    major: int
    minor: int


class CancelDowngrade(Call, frozen=True):
    """Let the members agree on the highest minor again that all of them know."""

    major: int
    minor: int
    """What the downgrade led to."""


class TurnLog(Call, frozen=True):
    """Have the raft log go on to an index, by entries that mean nothing."""

    until: int


class RestartMember(Call, frozen=True):
    """Delete a member's pod, so that it comes back from the present template."""

    pod: str
    uid: str
    id: int


class SetSecretOwner(Call, frozen=True):
    """Add or remove the resource as the owner of a Secret."""

    secret: str
    resource_version: str
    owned: bool
