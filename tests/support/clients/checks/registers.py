"""Linearizability of one key whose values are numbered in the order in which they must take effect.

That order is known because every write is conditional: on the value being smaller (one writer), or on the key being
unchanged since it was read (several writers). A write that arrives late, after its client has given it up, then does
nothing, where a plain put would take the key back to an old value and no checker could tell that from a fault.

With the order known, a history is linearizable exactly when no operation ended before one began that must come
earlier: with a(value) < b(value), b may not have ended before a began. Longer cycles reduce to such a pair. (Searching
all orders, as Knossos or Porcupine do, gives the same answers: a test compares them.)
"""

from __future__ import annotations

from collections.abc import Iterable
from math import inf

from tests.support.clients.history import Operation


def not_linearizable(operations: Iterable[Operation]) -> list[str]:
    """What in the history of one key no single copy of it could have answered."""
    history = list(operations)
    read = {(o.number, o.token) for o in history if o.kind == "read"}
    # A write that nobody knows the end of counts only if somebody saw its value.
    counted = [o for o in history if o.kind == "read" or o.acknowledged or (o.number, o.token) in read]
    return _phantoms(counted) + _rivals(counted) + _out_of_order(counted)


def _phantoms(counted: list[Operation]) -> list[str]:
    written = {(o.number, o.token) for o in counted if o.kind == "write"}
    return [
        f"{_name(o)} returned a value that nobody wrote"
        for o in counted
        if o.kind == "read" and o.number and (o.number, o.token) not in written
    ]


def _rivals(counted: list[Operation]) -> list[str]:
    """Two writes of one number both took effect, though each was to happen only if the other had not."""
    tokens: dict[int, str] = {}
    found = []
    for operation in counted:
        if tokens.setdefault(operation.number, operation.token) != operation.token:
            found.append(f"{_name(operation)} and the one of {tokens[operation.number]} both took effect")
    return found


def _out_of_order(counted: list[Operation]) -> list[str]:
    found = []
    latest: Operation | None = None
    """Of all that must come earlier, the one that began last."""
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
    """Its place in the order; reads of one value have none among themselves."""
    return operation.number, operation.kind == "read"


def _end(operation: Operation) -> float:
    return inf if operation.returned is None else operation.returned


def _name(operation: Operation) -> str:
    return f"the {operation.kind} of {operation.number} at {operation.key.decode()} ({operation.token})"
