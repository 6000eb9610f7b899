"""From the words of users to a Wish. Pure."""

from __future__ import annotations

import hashlib
from collections.abc import Mapping, Sequence

import msgspec

from common.snapshot.spec import Destination, SnapshotSchedule
from etcd_operator.api.restore import RestoreFrom
from etcd_operator.restore.seen import Source, Wish

Taken = tuple[Destination, str]
"""Where an EtcdSnapshot went, and its key."""
ID_LENGTH = 12
FIELD = "spec.restoreFrom"
"""Who asks for the restore that a new cluster starts from."""


def id_of(*words: str) -> str:
    """A name for one restore: it stands in names of Jobs and folders, and never means another one."""
    return hashlib.sha256("\0".join(words).encode()).hexdigest()[:ID_LENGTH]


def source_of(
    asked: RestoreFrom, prefix: str, schedules: Sequence[SnapshotSchedule], taken: Mapping[str, Taken]
) -> Source | str:
    """Where to look, or why that is not known.

    What is not said is as the cluster's first schedule says it; `prefix` is that of a destination which names none.
    """
    if asked.snapshot_name is not None:
        found = taken.get(asked.snapshot_name)
        if found is None:
            return f"there is no EtcdSnapshot {asked.snapshot_name} that has succeeded"
        return Source(destination=found[0], key=found[1], bump=asked.bump_revision)
    destination = asked.destination or next((s.destination for s in schedules), None)
    if destination is None:
        return "say where the snapshots are: in source.destination, or in the cluster's schedules"
    return Source(
        destination=destination,
        prefix=(destination.prefix or prefix).strip("/"),
        key=asked.key or "",
        before=asked.before or "",
        before_revision=asked.before_revision,
        bump=asked.bump_revision,
    )


def wish_of(id_: str, asked_by: str, source: Source | str, by_hand: str = "") -> Wish:
    """A wish, with its source or with what is missing."""
    if isinstance(source, str):
        return Wish(id=id_, asked_by=asked_by, by_hand=by_hand, complaint=source)
    return Wish(id=id_, asked_by=asked_by, by_hand=by_hand, source=source)


def id_of_field(uid: str, asked: RestoreFrom) -> str:
    """Of what spec.restoreFrom asks for: another choice is another restore."""
    return id_of(uid, msgspec.json.encode(asked).decode())
