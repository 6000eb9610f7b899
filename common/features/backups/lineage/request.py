"""What `restoreFrom` asks for, and whether the history of a cluster shows that it was done already. Pure.

A source and `empty: Once` apply only once. The branch that they start records their digest, so the manifest can stay
in Git: once that branch has a backup, a loss recovers the cluster's own history.
"""

from collections.abc import Iterator
from enum import Enum
from typing import Literal

from msgspec import Struct
from msgspec.structs import replace

from common.features.backups.lineage.graph import Lineage
from common.features.backups.lineage.model import Ancestry, Inventory
from common.text import epoch

CLONE_MARK = "clone-"
"""Begins the digest of a clone's request."""


class Seed(Struct, frozen=True, kw_only=True):
    """What a named source says about its data. It identifies the restores that recorded no request."""

    is_own: bool = False
    """Whether it is in a destination of the cluster itself."""
    has_location: bool = False
    """Whether it names another location, which a search can read."""
    is_latest: bool = False
    """Whether it selects no particular backup or point."""
    time: float = 0.0
    """The time at which its data ends, in seconds since the epoch."""
    revision: int = 0


class Request(Struct, frozen=True, kw_only=True):
    """The value of `restoreFrom`. The default is that of a cluster without one."""

    digest: str = ""
    """That of the source, and then that of the ID if there is one."""
    optional: bool = False
    empty: Literal["Once", "Always"] | None = None
    seed: Seed | None = None
    predecessor: str = ""
    """The cluster's former name, perhaps after a namespace."""
    clone: str = ""
    """Likewise, the cluster whose data it starts from, and which goes on."""
    schedule: str = ""
    """When a clone gets that data again."""
    time_zone: str | None = None
    id: str = ""
    is_new: bool = False
    """Whether it is known to have been made for this very resource, so that no history can overrule it."""
    branch: str = ""
    ignored_promotion: str = ""

    @property
    def named_cluster(self) -> str:
        """The other cluster whose backups it asks for, or an empty string."""
        return self.predecessor or self.clone

    @property
    def is_one_time(self) -> bool:
        """Whether it asks for other data than the newest of the cluster's own history."""
        return self.empty is not None or self.seed is not None or bool(self.named_cluster)

    @property
    def needs_search(self) -> bool:
        """Whether the outcome depends on the backups."""
        return not self.is_new or (self.empty is None and self.seed is None)

    def has_started(self, ancestry: Ancestry) -> bool:
        """Whether a history began with this request. Removing its ID does not make a request a new one."""
        return bool(self.digest) and self.digest in (ancestry.request, ancestry.request.partition("/")[0])

    def stamp(self, ancestry: Ancestry | None, now: str) -> Ancestry | None:
        """Return the ancestry of a cluster that was restored while its manifest had this request."""
        if not self.is_one_time or (ancestry is not None and self.has_started(ancestry)):
            return ancestry
        return replace(ancestry or Ancestry(time=now), request=self.digest)

    def empty_start(self, now: str) -> Ancestry | None:
        """Return the ancestry of a cluster that starts empty, if that is what it asks for."""
        return None if self.empty is None else Ancestry(time=now, request=self.digest, started_over=now)


def is_clone(ancestry: Ancestry) -> bool:
    """Whether a history began as a clone, and so does not continue that of its parent."""
    return ancestry.request.startswith(CLONE_MARK)


class Use(Enum):
    """Whether a request that applies once has started a history."""

    NEW = "New"
    SPENT = "Spent"
    UNKNOWN = "Unknown"


def judge_request(request: Request, lineage: Lineage, at_seed: Inventory | None) -> Use:
    """Return whether a history has started from the request. `at_seed` is what its location holds, if that was read."""
    ancestries = list(_ancestries_with_backups(lineage))
    if any(map(request.has_started, ancestries)):
        return Use.SPENT
    seed = request.seed
    # The releases that recorded no request had neither `id` nor `empty`.
    if seed is None or request.id or not any(map(lineage.usable, lineage.writers)):
        return Use.NEW
    restores = [one for one in ancestries if _fits_unrecorded(seed, one)]
    if seed.is_own:
        return _judge_own_seed(seed, restores)
    has_unrecorded_start = not all(map(lineage.restored_at, lineage.writers))
    return _judge_foreign_seed(seed, restores, lineage, at_seed, has_unrecorded_start=has_unrecorded_start)


def may_have_restored(request: Request, ancestry: Ancestry | None) -> bool:
    """Whether a release that recorded no request may have carried this one out, with this ancestry as the result."""
    seed = request.seed
    if seed is None or request.id:
        return False
    if ancestry is None:
        return True
    if not _fits_unrecorded(seed, ancestry):
        return False
    return not seed.is_own or seed.is_latest or _judge_own_seed(seed, [ancestry]) is not Use.NEW


def _fits_unrecorded(seed: Seed, ancestry: Ancestry) -> bool:
    is_unrecorded_restore = bool(ancestry.forks) and not (ancestry.request or ancestry.promoted)
    return is_unrecorded_restore and (not ancestry.time or epoch(ancestry.time) >= seed.time)


def _ancestries_with_backups(lineage: Lineage) -> Iterator[Ancestry]:
    """A cluster that was lost before its first backup has left no history."""
    writers = filter(lineage.usable, lineage.writers)
    line = {one for writer in writers for one in (writer, *lineage.ancestors(writer))}
    return (branch.ancestry for branch in lineage.branches if lineage.cluster_of(branch.owner) in line)


def _judge_own_seed(seed: Seed, restores: list[Ancestry]) -> Use:
    forks = [ancestry.forks[0] for ancestry in restores]
    if seed.is_latest or not forks:
        return Use.NEW
    if seed.revision:
        return Use.SPENT if any(fork.revision == seed.revision for fork in forks) else Use.NEW
    if seed.time:
        return Use.SPENT if any(epoch(fork.until) <= seed.time for fork in forks) else Use.NEW
    return Use.UNKNOWN


def _judge_foreign_seed(
    seed: Seed, restores: list[Ancestry], lineage: Lineage, at_seed: Inventory | None, *, has_unrecorded_start: bool
) -> Use:
    ancestors = {one for ancestry in restores for fork in ancestry.forks for one in fork.ids}
    outsiders = {one for one in ancestors if not lineage.backups_of(lineage.cluster(one))}
    backups = () if at_seed is None else at_seed.backups
    owners = {one for backup in backups for one in (backup.owner_uid, backup.cluster_id) if backup.owner_uid and one}
    if owners:
        return Use.NEW if owners.isdisjoint(ancestors) else Use.SPENT
    # The restore of a snapshot that triad did not take has recorded no ancestry either.
    return Use.UNKNOWN if outsiders or (seed.has_location and has_unrecorded_start) else Use.NEW
