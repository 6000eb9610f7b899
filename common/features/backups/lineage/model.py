"""The records of a lineage, as buckets, Job arguments and the state of clusters store them. Pure."""

from __future__ import annotations

from typing import Annotated

import msgspec
from msgspec import Meta, Struct
from msgspec.structs import replace

from common.features.backups.formats.listing import StoredSnapshot
from common.features.backups.formats.manifest import Owner
from common.text import epoch

MAX_ANCESTORS = 8
"""An ancestry must fit in a termination message. Earlier ancestors follow from the records of these."""
ROOT_CA_DIRECTORY = "/var/run/kube-root-ca"
"""Where a Job has the CA of its Kubernetes cluster, from which it derives the site in its records."""
Time = Annotated[str, Meta(pattern=r"^(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?Z)?$")]


class Fork(Struct, frozen=True, array_like=True):
    """The point up to which a cluster has the data of an earlier one."""

    ids: tuple[str, ...]
    """The UIDs that the earlier cluster's resource has had, or else the ID of its data."""
    until: Time = ""
    """The time of its newest backup that was used; empty if unknown."""
    revision: int = 0


class Ancestry(Struct, frozen=True, rename="camel", kw_only=True, omit_defaults=True):
    """Where a cluster got its data. The cluster stores it, and passes it to every Job that writes backups."""

    forks: tuple[Fork, ...] = ()
    """The parent first."""
    time: Time = ""
    """When the backup was selected or the standby was promoted."""
    promoted: bool = False
    """Whether the cluster has taken the place of its parent, which must no longer take writes."""
    earlier_promotion: Time = ""
    """The last promotion that led to this data before, whose own record a destination may lack."""
    remote_parent: bool = False
    """Whether the parent may have run in another Kubernetes cluster, so that this one may be a test of it."""
    confirmed: bool = False
    """Whether the parent is known to be no test, although it descends from a remote cluster."""
    may_be_test: bool = False
    """Whether the cluster's own destinations are known to hold an original of which it may be only a test."""
    partial: bool = False
    """Whether the restore selected only some of the parent's data, such as some indices."""
    request: str = ""
    """The digest of the `restoreFrom` that started this history. Releases before 0.5.0 recorded none."""
    started_over: Time = ""
    """When this history started empty on request, and so gave up the backups that existed then."""
    restores: tuple[str, ...] = ()
    """The digests of the restore resources that have run in this history. Only the records in a bucket have them."""

    def __post_init__(self) -> None:
        for time in (self.time, self.earlier_promotion, self.started_over, *(fork.until for fork in self.forks)):
            epoch(time)  # makes the decoding of a damaged record fail

    @property
    def last_promotion(self) -> str:
        """The time of the last promotion that led to this data, if any."""
        return self.time if self.promoted else self.earlier_promotion

    def after(self, previous: Ancestry | None) -> Ancestry:
        """Add the ancestors that the data had before, such as those of a cluster that is restored in place."""
        previous = previous or Ancestry()
        known = {one for fork in self.forks for one in fork.ids}
        earlier = [fork for fork in previous.forks if known.isdisjoint(fork.ids)]
        recent = sorted((*self.forks[1:], *earlier), key=lambda fork: fork.until, reverse=True)
        was_in_doubt = previous.may_be_test or (previous.remote_parent and not previous.request)
        return replace(
            self,
            forks=(*self.forks[:1], *recent)[:MAX_ANCESTORS],
            earlier_promotion=max(self.earlier_promotion, previous.last_promotion),
            confirmed=self.confirmed or previous.confirmed,
            may_be_test=self.may_be_test or (was_in_doubt and not self.promoted),
            request=self.request or previous.request,
            started_over=max(self.started_over, previous.started_over),
        )


class Branch(Struct, frozen=True, rename="camel", kw_only=True, omit_defaults=True):
    """An immutable record about one cluster."""

    owner: Owner
    """A promotion record of release 0.2.0 gives only the namespace and name."""
    ancestry: Ancestry = Ancestry()
    former_uids: tuple[str, ...] = ()
    """The UIDs that it had before its resource was recreated."""
    recreated: Time = ""
    """When it first wrote to the prefix with this UID, if the former UID owned that."""
    ignored_promotion: str = ""
    """The time of a promotion despite which the user keeps this cluster in use."""
    previous_owner: str = ""
    """The UID from which it took the prefix over. That alone does not make it a descendant."""
    site: str = ""
    """A Kubernetes cluster in which it has stored backups."""


class OwnerRecord(Owner, frozen=True, rename="camel", kw_only=True):
    """The contents of the owner marker."""

    predecessors: tuple[str, ...] | msgspec.UnsetType = msgspec.UNSET
    """The UIDs of the owners that a successor presumed deleted. One that still runs takes the prefix back."""
    has_branches: bool | msgspec.UnsetType = msgspec.UNSET
    """Whether restores are recorded as branches. Otherwise, each owner counts as restored from its predecessors."""
    reclaimed: Time | msgspec.UnsetType = msgspec.UNSET
    """When the owner last took the prefix back."""
    predecessor_data: tuple[str, ...] | msgspec.UnsetType = msgspec.UNSET
    """The IDs of the predecessors' data, by which one is recognized after its resource was recreated."""


class Inventory(Struct, frozen=True, kw_only=True, omit_defaults=True):
    """What one destination holds."""

    backups: tuple[StoredSnapshot, ...] = ()
    """The end of a continuous backup is one without a name, and with a timeline."""
    branches: tuple[Branch, ...] = ()
    remote: tuple[str, ...] = ()
    """The UIDs of the backups' owners that are not known to have run in the reader's Kubernetes cluster."""
    has_retired: bool = False
    """Whether a retirement applies to the prefix. A search omits the backups that it names."""


def encode_ancestry(ancestry: Ancestry | None) -> str | None:
    """Return the value of a Job's `--ancestry`, or None to omit the option."""
    if ancestry is None or not (ancestry.forks or ancestry.request or ancestry.restores):
        return None
    return msgspec.json.encode(ancestry).decode()


def decode_ancestry(text: str) -> Ancestry | None:
    """Return the ancestry in an option or annotation; None if it is empty or not valid."""
    try:
        return msgspec.json.decode(text, type=Ancestry)
    except msgspec.MsgspecError:
        return None
