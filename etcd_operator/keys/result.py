"""What the Job of a key restore reports, and how it is worded."""

from __future__ import annotations

from collections.abc import Iterable
from typing import NamedTuple

from msgspec import Struct

from etcd_operator.api.v1_keys import KeyGroup, Outcome

QUOTA_TOO_SMALL = "QuotaTooSmall"
NOT_A_JOURNAL = "NotAJournal"
VALUE_TOO_LARGE = "ValueTooLarge"
CLUSTER_REPLACED = "ClusterReplaced"
CANNOT_RESUME = "CannotResume"


class Wording(NamedTuple):
    """Completes "10 keys" for a preview, and for a finished restore."""

    planned: str
    done: str


WORDING: dict[Outcome, Wording] = {
    "Recreate": Wording("would be recreated", "recreated"),
    "Overwrite": Wording("would be overwritten", "overwritten"),
    "Delete": Wording("would be deleted", "deleted"),
    "Unchanged": Wording("unchanged", "unchanged"),
    "SkipModified": Wording("would keep a later value", "kept a later value"),
    "SkipNewer": Wording("not in the backup would stay", "not in the backup stayed"),
    "SkipExpired": Wording("of an ended lease would be skipped", "of an ended lease skipped"),
    "SkipConflict": Wording("written meanwhile would be skipped", "written meanwhile skipped"),
    "SkipTooLarge": Wording("above etcd's request limit", "above etcd's request limit skipped"),
}
WRITES: tuple[Outcome, ...] = ("Recreate", "Overwrite", "Delete")


class KeysResult(Struct, frozen=True, omit_defaults=True, rename="camel", kw_only=True):
    """The source and the outcome of a key restore."""

    key: str
    """The snapshot, or the journal that is undone."""
    revision: int = 0
    timeline: str = ""
    time: str = ""
    warning: str = ""
    revision_before: int = 0
    """The cluster's revision before the first key was read."""
    revision_after: int = 0
    """0 if no key needed a change."""
    groups: tuple[KeyGroup, ...] = ()


def describe_groups(groups: Iterable[KeyGroup], *, preview: bool) -> str:
    """Return a sentence with the number of keys for each outcome."""
    parts = []
    for group in groups:
        wording = WORDING[group.outcome]
        keys = "1 key" if group.count == 1 else f"{group.count} keys"
        parts.append(f"{keys} {wording.planned if preview else wording.done}")
    return ", ".join(parts) or "Neither the backup nor the cluster has a selected key"
