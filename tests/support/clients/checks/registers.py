"""Checks the linearizability of one key whose values are numbered in the order in which they must take effect.

That order is known because every write is conditional, either on a smaller value (one writer) or on an unchanged key
(several writers). A write that arrives after its client abandoned it therefore does nothing. An unconditional put would
restore an old value, which no checker could distinguish from a fault.

Given the order, a history is linearizable exactly when no operation ended before the start of one that must precede it.
Longer cycles reduce to such a pair. A test confirms that an exhaustive search, as in Knossos or Porcupine, gives the
same results.
"""

from __future__ import annotations

from collections.abc import Iterable
from math import inf

from tests.support.clients.history import Operation


def not_linearizable(operations: Iterable[Operation]) -> list[str]:
    """Report the operations on one key that a single copy of it could not have produced."""
    history = list(operations)
    read = {(o.number, o.token) for o in history if o.kind == "read"}
    # A write with an unknown outcome counts only if a read returned its value.
    counted = [o for o in history if o.kind == "read" or o.acknowledged or (o.number, o.token) in read]
    return _phantoms(counted) + _conflicting_writes(counted) + _out_of_order(counted)


def _phantoms(counted: list[Operation]) -> list[str]:
    written = {(o.number, o.token) for o in counted if o.kind == "write"}
    return [
        f"{_name(o)} returned a value that nobody wrote"
        for o in counted
        if o.kind == "read" and o.number and (o.number, o.token) not in written
    ]


def _conflicting_writes(counted: list[Operation]) -> list[str]:
    """Report two mutually exclusive writes of the same number that both took effect."""
    tokens: dict[int, str] = {}
    found = []
    for operation in counted:
        if tokens.setdefault(operation.number, operation.token) != operation.token:
            found.append(f"{_name(operation)} and the one of {tokens[operation.number]} both took effect")
    return found


def _out_of_order(counted: list[Operation]) -> list[str]:
    found = []
    latest: Operation | None = None
    """The operation that started last among those that must come earlier."""
    ordered = sorted(counted, key=_class)
    start = 0
    while start < len(ordered):
        end = start
        while end < len(ordered) and _class(ordered[end]) == _class(ordered[start]):
            end += 1
        same = ordered[start:end]
        if latest is not None:
            found += [
                f"{_name(latest)} shows an older state than {_name(o)}, which had ended "
                f"{latest.invoked - _end(o):.3f} s before it began"
                for o in same
                if _end(o) < latest.invoked
            ]
        newest = max(same, key=lambda o: o.invoked)
        if latest is None or newest.invoked > latest.invoked:
            latest = newest
        start = end
    return found


def _class(operation: Operation) -> tuple[int, bool]:
    """Return an operation's position in the order. Reads of the same value share a position."""
    return operation.number, operation.kind == "read"


def _end(operation: Operation) -> float:
    return inf if operation.returned is None else operation.returned


def _name(operation: Operation) -> str:
    return f"the {operation.kind} of {operation.number} at {operation.key.decode()} ({operation.token})"
