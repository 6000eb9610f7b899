"""Decides what a restore does with each key."""

from __future__ import annotations

from collections.abc import Callable

from msgspec import Struct

from etcd_operator.api.v1_keys import KeyRestore, Outcome

_KUBERNETES_VALUES = (b"k8s\0", b"k8s:enc:", b'{"apiVersion"', b'{"kind"')
"""How kube-apiserver's values start: as Protocol Buffers, encrypted, or as JSON."""
IsAlive = Callable[[int], bool]
"""Whether the cluster has the lease with this ID."""


class Entry(Struct, frozen=True, omit_defaults=True, gc=False):
    """What a key holds."""

    value: bytes
    lease: int = 0
    revision: int = 0
    """The revision of its last write, if it was read from the cluster."""


class Change(Struct, frozen=True, tag=True, gc=False):
    """A write that takes effect only if the key is still as it was read. None stands for a missing key."""

    key: bytes
    before: Entry | None
    after: Entry | None

    @property
    def outcome(self) -> Outcome:
        """What it does."""
        if self.after is None:
            return "Delete"
        return "Recreate" if self.before is None else "Overwrite"

    @property
    def expected_revision(self) -> int:
        """The key's modification revision, which etcd reports as 0 for a missing one."""
        return self.before.revision if self.before is not None else 0

    @property
    def size(self) -> int:
        """The bytes that it writes."""
        return len(self.key) + (len(self.after.value) if self.after is not None else 0)

    @property
    def needs_own_revision(self) -> bool:
        """A Kubernetes client resumes a watch after the last object's revision, and would miss others that share it."""
        return any(entry.value.startswith(_KUBERNETES_VALUES) for entry in (self.before, self.after) if entry)


def has_same_value(one: Entry | None, other: Entry | None) -> bool:
    """Whether a key has the same value in both, or is missing in both."""
    return one is other if one is None or other is None else one.value == other.value


def restore_key(
    request: KeyRestore, key: bytes, stored: Entry | None, live: Entry | None, is_alive: IsAlive
) -> Change | Outcome:
    """Return the change that gives a key what the backup has, or why there is none."""
    if has_same_value(stored, live):
        return "Unchanged"
    if stored is None:
        return _unless_written_since(request, Change(key, live, None)) if request.delete_newer else "SkipNewer"
    is_expired = bool(stored.lease) and not is_alive(stored.lease)
    if is_expired and not request.include_expired:
        return "SkipExpired"
    if live is not None and not request.overwrite:
        return "SkipModified"
    lease = 0 if is_expired or request.into_prefix else stored.lease
    return _unless_written_since(request, Change(key, live, Entry(stored.value, lease)))


def undo_key(request: KeyRestore, planned: Change, live: Entry | None, is_alive: IsAlive) -> Change | Outcome:
    """Return the change that reverts one that an earlier restore had planned, or why there is none."""
    before = planned.before
    if has_same_value(before, live):
        return "Unchanged"
    if not has_same_value(planned.after, live):
        return "SkipModified"
    if before is not None and before.lease and not is_alive(before.lease):
        return "SkipExpired" if live is None else _unless_written_since(request, Change(planned.key, live, None))
    return _unless_written_since(request, Change(planned.key, live, before and Entry(before.value, before.lease)))


def _unless_written_since(request: KeyRestore, change: Change) -> Change | Outcome:
    limit = request.unchanged_since
    return "SkipConflict" if limit is not None and change.expected_revision > limit else change
