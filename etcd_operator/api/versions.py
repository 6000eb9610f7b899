"""Versions of etcd: how they are written, and which one may follow which."""

from __future__ import annotations

import re
from functools import lru_cache
from typing import NamedTuple

from etcd_operator.api.v1 import VERSION_PATTERN

_VERSION_REGEX = re.compile(VERSION_PATTERN)
_MAX_LENGTH = 64  # characters
MinorVersion = tuple[int, int]
"""Major and minor."""


class Version(NamedTuple):
    """A version; a pre-release sorts before its release."""

    major: int
    minor: int
    patch: int
    release: bool = True
    pre: str = ""

    def __str__(self) -> str:
        return f"{self.major}.{self.minor}.{self.patch}" + (f"-{self.pre}" if self.pre else "")

    @property
    def line(self) -> MinorVersion:
        """Major and minor: what the cluster version is made of."""
        return self.major, self.minor


OLDEST_SUPPORTED = Version(3, 1, 0)
"""What the manifests of 2017 ask for; etcd 2 speaks another API and another storage format."""
MOVE_LEADER_SINCE = Version(3, 3, 0)
"""The first release that hands leadership over on request. Before it, a leader that goes costs an election."""
LEARNERS_SINCE = Version(3, 4, 0)
"""The first release in which a member can be added without a vote."""
_DEGRADED_JOIN_SINCE = {(3, 5): Version(3, 5, 30), (3, 6): Version(3, 6, 11)}
"""By line, the first release that takes a member in while another is down. Source: etcd's CHANGELOG-3.5 and -3.6."""
MIN_UPGRADE_SOURCE = {(3, 6): Version(3, 5, 26), (3, 7): Version(3, 6, 11)}
"""The least patch release to upgrade from, by the line that is upgraded to.

Source: etcd, "Upgrade etcd from v3.5 to v3.6" (zombie members, "too many learner members") and "from v3.6 to v3.7".
"""

DATA_LOSS_FIXED_IN = {(3, 4): Version(3, 4, 22), (3, 5): Version(3, 5, 6)}
"""By line, the first release in which members that crash keep what they acknowledged, and agree on it afterwards.

Source: etcd, "Announcing etcd v3.6.0" (#13766, #14370, #14685), and the least that Kubernetes tells to run.
"""
MIN_DOWNGRADE_TARGET = (3, 5)
"""The lowest minor that etcd's Downgrade API leads to, from 3.6."""
_OLDEST_DOWNGRADE = "3.6 -> 3.5"
AUTH_LOG_CHANGED_IN = (3, 5)
"""The first minor that logs users and roles in another form, so that older ones cannot read it.

Source: etcd, "Upgrade etcd from 3.4 to 3.5": no rolling upgrade while authentication is on (etcd #11943).
"""
REPORTS_DOWNGRADE_SINCE = (3, 6)
"""The first minor whose members say in their status what a downgrade leads to, and which form their data has."""
NO_V2_WRITES_SINCE = (3, 5)
"""The first minor that asks itself for its health without writing to the raft log."""
V2_LOG_UNREADABLE_SINCE = (3, 7)
"""The first minor that panics on any request of the v2 API in its log; 3.6 does on those for health and keys."""
V2_STORE_REMOVED_IN = (3, 6)
"""The first minor that does not start on data of the v2 API. Source: etcd, "Upgrade etcd from v3.5 to v3.6"."""
KNOWN_PATCH = {(3, 1): 20, (3, 2): 32, (3, 3): 27, (3, 4): 34, (3, 5): 35, (3, 6): 16, (3, 7): 3}
"""A late release of each line, to name in a message; each satisfies FIRST_TO_LEAVE_FROM."""


def parse_version(text: str) -> Version | None:
    """The version that is written as `3.5.35`, `v3.5.35` or `3.6.0-rc.1`; None for anything else."""
    return _parsed(text) if len(text) <= _MAX_LENGTH else None


@lru_cache(maxsize=256)  # every look reads those of all pods and members again
def _parsed(text: str) -> Version | None:
    if not _VERSION_REGEX.fullmatch(text):
        return None
    numbers, _, pre = text.removeprefix("v").partition("-")
    major, minor, patch = (int(n) for n in numbers.split("."))
    return Version(major, minor, patch, not pre, pre)


def may_lose_data(version: Version) -> bool:
    """Known to do so when it ends at a bad moment, while there is a release of its line that does not."""
    return version < DATA_LOSS_FIXED_IN.get(version.line, version)


def can_add_member_while_degraded(version: Version) -> bool:
    """Whether a leader of this version takes a new member in although not every other is connected."""
    since = _DEGRADED_JOIN_SINCE.get(version.line)
    return version >= since if since is not None else version.line > max(_DEGRADED_JOIN_SINCE)


def version_change_blocker(oldest: Version, newest: Version, desired: Version) -> str:
    """Why members that run `slowest` to `fastest` cannot be given `wanted` by restarting them one by one.

    Empty where they can. etcd supports mixed members of neighbouring minors only; anything else may leave a cluster
    that cannot elect, or data that the other version cannot read. Source: etcd, "Upgrading etcd clusters".
    """
    if desired.major != oldest.major:
        return f"there is no way from {oldest} to {desired}"
    if desired.line < newest.line:
        return _downgrade_blocker(newest, desired)
    if desired.line == oldest.line:
        return ""
    if desired.minor > oldest.minor + 1:
        return f"from {oldest} to {desired} the way goes by {upgrade_path(oldest, desired)}; ask for the next one first"
    least = MIN_UPGRADE_SOURCE.get(desired.line)
    if least is not None and oldest < least:
        line = f"{desired.major}.{desired.minor}"
        way = f"{oldest} -> {safe_release(oldest.line)} -> {desired}"
        return f"{line} needs every member at {least} or later first; the way goes by {way}"
    return ""


def _downgrade_blocker(newest: Version, desired: Version) -> str:
    """The Downgrade API knows one minor at a time, and 3.5 is the lowest that it leads to.

    From 3.5 to 3.4 etcd has a way of its own (3.4.32 or later with --next-cluster-version-compatible, and never with
    authentication on), which no release before knows; that one is left to people.
    Source: etcd, "Downgrade etcd from v3.6 to v3.5", "Downgrade etcd from 3.5 to 3.4".
    """
    if desired.line < MIN_DOWNGRADE_TARGET:
        by_hand = "; set spec.paused and follow etcd's guide for it by hand" if newest.line == (3, 5) else ""
        return f"etcd has no API to go back from {newest} to {desired}: it begins with {_OLDEST_DOWNGRADE}{by_hand}"
    if desired.minor < newest.minor - 1:
        return f"from {newest} to {desired} the way goes by {upgrade_path(newest, desired)}; ask for the next one first"
    return ""


def upgrade_path(current: Version, desired: Version) -> str:
    """Each rung with a release to ask for, as `3.4.27 -> 3.5.35 -> 3.6.16 -> 3.7.3`."""
    step = 1 if desired.minor > current.minor else -1
    between = (safe_release((current.major, minor)) for minor in range(current.minor + step, desired.minor, step))
    path = [str(current), *between, str(desired)]
    if (
        step > 0
        and (least := MIN_UPGRADE_SOURCE.get((current.major, current.minor + 1))) is not None
        and current < least
    ):
        path.insert(1, safe_release(current.line))
    return " -> ".join(path)


def known_release(line: MinorVersion) -> Version:
    """A release of the line, where any will do."""
    return Version(*line, KNOWN_PATCH.get(line, 0))


def safe_release(line: MinorVersion) -> str:
    """A release of the line that every rule allows to come from and to go on from."""
    patch = KNOWN_PATCH.get(line)
    return f"{line[0]}.{line[1]}.{'x' if patch is None else patch}"
