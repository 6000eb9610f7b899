"""The clients' requests and responses, recorded during a run and checked afterwards."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Literal


@dataclass(frozen=True, slots=True)
class Operation:
    """One request from the client's point of view, including its retry.

    Times are seconds of a monotonic clock that all clients share. `returned` is None for a write with an unknown
    outcome, which may take effect at any time after its start, or never.
    """

    kind: Literal["write", "read"]
    key: bytes
    number: int
    """Values carry increasing numbers, so that their order is known without asking etcd."""
    token: str
    """Distinguishes writes of the same number."""
    invoked: float
    returned: float | None
    revision: int = 0
    """The revision in the response header. For a successful write it is the revision of that write."""

    @property
    def acknowledged(self) -> bool:
        """Whether the client received a successful response."""
        return self.returned is not None


@dataclass(frozen=True, slots=True)
class Entry:
    """One put of the ledger, to a key that is never written again."""

    key: bytes
    value: bytes
    invoked: float
    returned: float | None
    revision: int = 0
    tries: int = 1

    @property
    def acknowledged(self) -> bool:
        """Whether the client received a successful response."""
        return self.returned is not None


@dataclass(frozen=True, slots=True)
class Event:
    """A put as a watch delivered it."""

    revision: int
    key: bytes
    value: bytes


@dataclass(slots=True)
class Stream:
    """All events that one watcher received, across reconnects."""

    begun_at: int = 0
    """The first revision that the watch should deliver."""
    events: list[Event] = field(default_factory=list)
    compacted: list[tuple[int, int]] = field(default_factory=list)
    """The revision ranges (first, last) that etcd reported as compacted on resume. They do not count as gaps."""
    connections: int = 0

    def has_compacted(self, revision: int) -> bool:
        """Return whether etcd reported this revision as compacted."""
        return any(first <= revision <= last for first, last in self.compacted)


@dataclass(slots=True)
class History:
    """The records of one run."""

    operations: list[Operation] = field(default_factory=list)
    ledger: list[Entry] = field(default_factory=list)
    streams: dict[str, Stream] = field(default_factory=dict)
    stored: dict[bytes, tuple[bytes, int]] = field(default_factory=dict)
    """The final contents of the store: value and revision by key."""

    def by_key(self) -> Iterator[tuple[bytes, list[Operation]]]:
        """Yield the register operations grouped by key."""
        keys: dict[bytes, list[Operation]] = {}
        for operation in self.operations:
            keys.setdefault(operation.key, []).append(operation)
        yield from sorted(keys.items())
