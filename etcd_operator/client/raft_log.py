"""Keeps requests that etcd 3.4 cannot apply out of the Raft log. docs/etcd/mixed-versions.md has every request.

The members' versions cannot decide this, because one may be down, or be rolled back after the check. The cluster
version can: etcd raises it only when every member runs the new minor version, and from then on an older one exits.
"""

from __future__ import annotations

from typing import NamedTuple

from etcd_operator.api.versions import AUTH_LOG_CHANGED_IN, MinorVersion, parse_version


class VersionProbe(NamedTuple):
    """A minor version, and whether it must be the cluster version or must not."""

    line: MinorVersion
    expected: bool


def probe_that_excludes_3_4(member_version: str) -> VersionProbe | None:
    """Return how a member of this version can show that its cluster has no 3.4 member, or None if it cannot."""
    version = parse_version(member_version)
    if version is None or version.line < AUTH_LOG_CHANGED_IN:
        return None
    if version.line == AUTH_LOG_CHANGED_IN:
        return VersionProbe(version.line, expected=True)
    # A new cluster has version 3.0 until all members have started, which need not delay one that cannot mix with 3.4.
    return VersionProbe((3, 4), expected=False)


def probe_target(line: MinorVersion) -> str:
    """Return the downgrade target that validates only at this cluster version. Validation adds no Raft entry."""
    return f"{line[0]}.{line[1] - 1}.0"


def parse_probe_error(details: str) -> tuple[bool, bool] | None:
    """Return whether the probed version is the cluster's and is being downgraded, or None for an unrelated error."""
    if "invalid downgrade target version" in details:
        return False, False
    return (True, True) if "downgrade job in progress" in details else None
