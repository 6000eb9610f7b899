"""Describes the members that the quorum cannot rely on."""

from __future__ import annotations

from collections.abc import Sequence

from common.sdk.control import join_names
from etcd_operator.membership.observation import Member


def describe_down(members: Sequence[Member]) -> str:
    """Say which of these members do not respond, and which respond but are cut off from the leader."""
    parts = []
    if silent := [member.label for member in members if not member.cut_off]:
        parts.append(f"No response from {join_names(silent)}")
    if cut_off := [member.label for member in members if member.cut_off]:
        parts.append(
            f"{join_names(cut_off)} cannot complete a linearizable read. If this lasts, check the member's disk, and "
            "its peer traffic to and from the leader"
        )
    return "; ".join(parts)
