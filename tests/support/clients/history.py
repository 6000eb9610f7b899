"""What clients did and what they were told: written down while it happens, judged afterwards."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Literal


@dataclass(frozen=True, slots=True)
class Operation:
    """One request as its client saw it, both tries of a retried one together.

    Times are of one monotonic clock for all clients, in seconds. A write whose outcome nobody knows has `returned`
    None: it may have taken effect at any moment since it began, may still do so, or may never.
    """

    kind: Literal["write", "read"]
    key: bytes
    number: int
    """Values carry numbers that only grow, so that their order is known without asking etcd."""
    token: str
    """Tells writes of one number apart."""
    invoked: float
    returned: float | None
    revision: int = 0
    """The store's revision in the answer's header; for a write that took effect it is the write's own."""

    @property
    def acknowledged(self) -> bool:
        """The client was told that it took effect."""
        return self.returned is not None


@dataclass(frozen=True, slots=True)
class Entry:
    """One put of the ledger: a key of its own that is never written again."""

    key: bytes
    value: bytes
    invoked: float
    returned: float | None
    revision: int = 0
    tries: int = 1

    @property
    def acknowledged(self) -> bool:
        """The client was told that it is there."""
        return self.returned is not None


@dataclass(frozen=True, slots=True)
class Event:
    """A put as a watch told it."""

    revision: int
    key: bytes
    value: bytes


@dataclass(slots=True)
class Stream:
    """All that one watcher was told, over all the connections that it needed."""

    begun_at: int = 0
    """The first revision that it was to be told of."""
    events: list[Event] = field(default_factory=list)
    compacted: list[tuple[int, int]] = field(default_factory=list)
    """Revisions (first, last) that etcd had thrown away before the watcher could resume: told by etcd, so no hole."""
    connections: int = 0

    def has_compacted(self, revision: int) -> bool:
        """Whether etcd said that this revision's event is no longer to be had."""
        return any(first <= revision <= last for first, last in self.compacted)


@dataclass(slots=True)
class History:
    """Everything of one run."""

    operations: list[Operation] = field(default_factory=list)
    ledger: list[Entry] = field(default_factory=list)
    streams: dict[str, Stream] = field(default_factory=dict)
    stored: dict[bytes, tuple[bytes, int]] = field(default_factory=dict)
    """What was in the store at the end: value and revision by key."""

    def by_key(self) -> Iterator[tuple[bytes, list[Operation]]]:
        """The registers' operations, key by key."""
        keys: dict[bytes, list[Operation]] = {}
        for operation in self.operations:
            keys.setdefault(operation.key, []).append(operation)
        yield from sorted(keys.items())
