"""etcd versions: parsing, features by release, and supported upgrade and downgrade paths."""

from __future__ import annotations

import re
from functools import lru_cache
from typing import NamedTuple

VERSION_PATTERN = r"v?[0-9]{1,3}\.[0-9]{1,3}\.[0-9]{1,3}(-[0-9A-Za-z.-]{1,40})?"
_VERSION_REGEX = re.compile(VERSION_PATTERN)
_MAX_LENGTH = 64
MinorVersion = tuple[int, int]


class Version(NamedTuple):
    """An etcd version. A pre-release sorts before its release."""

    major: int
    minor: int
    patch: int
    release: bool = True
    pre: str = ""

    def __str__(self) -> str:
        return f"{self.major}.{self.minor}.{self.patch}" + (f"-{self.pre}" if self.pre else "")

    @property
    def line(self) -> MinorVersion:
        """The major and minor version, which make up the cluster version."""
        return self.major, self.minor


OLDEST_SUPPORTED = Version(3, 1, 0)
"""The version that legacy manifests use. etcd 2 has a different API and storage format."""
MOVE_LEADER_SINCE = Version(3, 3, 0)
"""The first release that can transfer leadership. In older ones, stopping the leader causes an election."""
LEARNERS_SINCE = Version(3, 4, 0)
UNREADY_LEARNERS_SINCE = Version(3, 5, 19)
"""The first release whose /readyz fails on a learner (etcd-io/etcd #19280)."""
_DEGRADED_JOIN_SINCE = {(3, 5): Version(3, 5, 30), (3, 6): Version(3, 6, 11)}
"""By minor version, the first release that adds a member while another is down. Source: etcd's changelogs."""
_LIVEZ_SINCE = {(3, 4): Version(3, 4, 29), (3, 5): Version(3, 5, 11)}
MIN_UPGRADE_SOURCE = {(3, 6): Version(3, 5, 26), (3, 7): Version(3, 6, 11)}
"""By target minor version, the oldest release to upgrade from. Source: etcd's upgrade guides for 3.6 and 3.7."""

DATA_LOSS_FIXED_IN = {(3, 4): Version(3, 4, 22), (3, 5): Version(3, 5, 6)}
"""By minor version, the first release in which a crash neither loses acknowledged writes nor makes members diverge.

Source: etcd, "Announcing etcd v3.6.0" (#13766, #14370, #14685), and the minimum that Kubernetes recommends.
"""
MIN_DOWNGRADE_TARGET = (3, 5)
"""The oldest target of etcd's Downgrade API."""
_OLDEST_DOWNGRADE = "3.6 -> 3.5"
AUTH_LOG_CHANGED_IN = (3, 5)
"""Changed the log format of users and roles, which rules out a rolling upgrade with authentication (etcd #11943)."""
REPORTS_DOWNGRADE_SINCE = (3, 6)
"""The first minor version whose member status includes the downgrade target and the storage version."""
NO_V2_WRITES_SINCE = (3, 5)
"""The first minor version whose health check does not write to the raft log."""
V2_LOG_UNREADABLE_SINCE = (3, 7)
"""The first minor version that panics on any v2 request in its log. 3.6 does so for health and key requests."""
V2_STORE_REMOVED_IN = (3, 6)
"""The first minor version that does not start with v2 data. Source: etcd, "Upgrade etcd from v3.5 to v3.6"."""
KNOWN_PATCH = {(3, 1): 20, (3, 2): 32, (3, 3): 27, (3, 4): 34, (3, 5): 35, (3, 6): 16, (3, 7): 3}
"""A recent patch release of each minor version, to recommend in messages. Each satisfies MIN_UPGRADE_SOURCE."""


def parse_version(text: str) -> Version | None:
    """Parse a version such as `3.5.35`, `v3.5.35` or `3.6.0-rc.1`. Return None for anything else."""
    return _parsed(text) if len(text) <= _MAX_LENGTH else None


@lru_cache(maxsize=256)  # every reconcile parses the versions of all pods and members
def _parsed(text: str) -> Version | None:
    if not _VERSION_REGEX.fullmatch(text):
        return None
    numbers, _, pre = text.removeprefix("v").partition("-")
    major, minor, patch = (int(n) for n in numbers.split("."))
    return Version(major, minor, patch, not pre, pre)


def may_lose_data(version: Version) -> bool:
    """Whether this release can lose data in a crash, and a later patch release fixes that."""
    return version < DATA_LOSS_FIXED_IN.get(version.line, version)


def learner_passes_probes(version: Version) -> bool:
    """Whether this release has learners, and reports them as ready."""
    return LEARNERS_SINCE <= version < UNREADY_LEARNERS_SINCE


def can_add_member_while_degraded(version: Version) -> bool:
    """Whether a leader of this version accepts a new member while another member is disconnected."""
    since = _DEGRADED_JOIN_SINCE.get(version.line)
    return version >= since if since is not None else version.line > max(_DEGRADED_JOIN_SINCE)


def version_change_blocker(oldest: Version, newest: Version, desired: Version) -> str:
    """Return why members that run `oldest` to `newest` cannot roll to `desired`, or "" if they can.

    etcd can only mix adjacent minor versions. Anything else may prevent elections or leave data that the other version
    cannot read. Source: etcd, "Upgrading etcd clusters".
    """
    if desired.major != oldest.major:
        return f"there is no upgrade path from {oldest} to {desired}"
    if desired.line < newest.line:
        return _downgrade_blocker(newest, desired)
    if desired.line == oldest.line:
        return ""
    if desired.minor > oldest.minor + 1:
        return f"cannot skip a minor version; upgrade one step at a time: {upgrade_path(oldest, desired)}"
    minimum = MIN_UPGRADE_SOURCE.get(desired.line)
    if minimum is not None and oldest < minimum:
        line = f"{desired.major}.{desired.minor}"
        path_text = f"{oldest} -> {safe_release(oldest.line)} -> {desired}"
        return f"{line} requires every member to run {minimum} or later; upgrade one step at a time: {path_text}"
    return ""


def _downgrade_blocker(newest: Version, desired: Version) -> str:
    """The Downgrade API goes back one minor version at a time, and no further than 3.5.

    3.5 to 3.4 is a manual procedure: it needs 3.4.32 or later with --next-cluster-version-compatible, and no
    authentication. Source: etcd, "Downgrade etcd from v3.6 to v3.5" and "Downgrade etcd from 3.5 to 3.4".
    """
    if desired.line < MIN_DOWNGRADE_TARGET:
        advice = "; set spec.paused and follow etcd's manual downgrade guide" if newest.line == (3, 5) else ""
        return (
            f"cannot downgrade from {newest} to {desired}: etcd's Downgrade API starts at {_OLDEST_DOWNGRADE}{advice}"
        )
    if desired.minor < newest.minor - 1:
        return f"cannot skip a minor version; downgrade one step at a time: {upgrade_path(newest, desired)}"
    return ""


def upgrade_path(current: Version, desired: Version) -> str:
    """Return the path with a recommended release for each step, such as `3.4.27 -> 3.5.35 -> 3.6.16 -> 3.7.3`."""
    step = 1 if desired.minor > current.minor else -1
    between = (safe_release((current.major, minor)) for minor in range(current.minor + step, desired.minor, step))
    path = [str(current), *between, str(desired)]
    if (
        step > 0
        and (minimum := MIN_UPGRADE_SOURCE.get((current.major, current.minor + 1))) is not None
        and current < minimum
    ):
        path.insert(1, safe_release(current.line))
    return " -> ".join(path)


def known_release(line: MinorVersion) -> Version:
    """Return some release of this minor version."""
    return Version(*line, KNOWN_PATCH.get(line, 0))


def safe_release(line: MinorVersion) -> str:
    """Return a release of this minor version that is allowed both as the source and as the target of an upgrade."""
    patch = KNOWN_PATCH.get(line)
    return f"{line[0]}.{line[1]}.{'x' if patch is None else patch}"


def has_livez(version: Version) -> bool:
    """Whether the release serves /livez and /readyz. Source: etcd, "Monitoring etcd"."""
    return version >= _LIVEZ_SINCE.get(version.line, Version(3, 6, 0))
