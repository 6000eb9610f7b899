"""The linearizability checker accepts valid histories, rejects invalid ones, and agrees with an exhaustive search."""

from __future__ import annotations

from collections.abc import Sequence

import pytest
from hypothesis import given
from hypothesis import strategies as st

from tests.support.clients.checks import not_linearizable
from tests.support.clients.history import Operation

KEY = b"k"


def write(number: int, invoked: float, returned: float | None, token: str = "w") -> Operation:
    return Operation("write", KEY, number, token, invoked, returned)


def read(number: int, invoked: float, returned: float, token: str = "w") -> Operation:
    return Operation("read", KEY, number, token if number else "nobody", invoked, returned)


@pytest.mark.parametrize(
    "history",
    [
        [write(1, 0, 1), read(1, 2, 3)],
        [
            read(0, 0, 5),
            write(1, 1, 2),
            read(0, 1, 2),
            read(1, 3, 4),
        ],  # reads that overlap the write may return either value
        [write(1, 0, None), read(0, 5, 6), read(1, 7, 8)],  # the write took effect at an unknown time
        [write(1, 0, None), write(2, 1, 2), read(2, 3, 4)],  # the write never took effect
        [write(1, 0, 1, "a"), write(2, 1, 2, "b"), read(2, 3, 4, "b")],
    ],
)
def test_linearizable_history_passes(history: list[Operation]) -> None:
    assert not_linearizable(history) == []


@pytest.mark.parametrize(
    ("history", "said"),
    [
        ([write(1, 0, 1), read(0, 2, 3)], "the read of 0"),  # an acknowledged write is gone
        ([write(1, 0, 1), write(2, 2, 9), read(2, 3, 4), read(1, 5, 6)], "the read of 1"),  # reads go back
        ([write(1, 0, None), read(1, 2, 3), read(0, 4, 5)], "the read of 0"),  # an unknown write was seen, then not
        ([read(1, 0, 1), write(1, 2, 3)], "the write of 1"),  # seen before it was written
        ([write(1, 0, 1), read(2, 2, 3)], "nobody wrote"),
        ([write(1, 0, 1, "a"), write(1, 2, 3, "b")], "both took effect"),  # two compare-and-sets won
        ([write(2, 0, 1), write(1, 2, 3)], "the write of 1"),  # a smaller number was written over a larger one
    ],
)
def test_non_linearizable_history_is_reported(history: list[Operation], said: str) -> None:
    assert said in " ".join(not_linearizable(history))


def linearizable_by_search(operations: Sequence[Operation]) -> bool:
    """Search all orders that real time allows (the Wing and Gong algorithm).

    An operation may come next if no remaining operation ended before it started and it is legal in the register's
    current state.
    """

    def possible(left: frozenset[int], number: int, token: str) -> bool:
        pending = [operations[i] for i in left]
        if not any(o.returned is not None for o in pending):
            return True  # writes of unknown outcome may never take effect
        first_end = min(o.returned for o in pending if o.returned is not None)
        for i in left:
            o = operations[i]
            if o.invoked > first_end:
                continue
            if o.kind == "read" and (o.number, o.token) == (number, token) and possible(left - {i}, number, token):
                return True
            if o.kind == "write" and o.number > number and possible(left - {i}, o.number, o.token):
                return True
        return False

    return possible(frozenset(range(len(operations))), 0, "nobody")


@st.composite
def histories(draw: st.DrawFn) -> list[Operation]:
    """Generate histories from few values and times, so that valid and invalid ones are both common."""
    operations = []
    written: set[tuple[int, str]] = set()
    for moment in range(draw(st.integers(1, 6))):
        number = draw(st.integers(1, 3))
        token = draw(st.sampled_from("ab"))
        invoked = draw(st.integers(0, 8)) + moment / 100
        returned = invoked + draw(st.integers(1, 5))
        if draw(st.booleans()):
            if (number, token) not in written:  # a token is used once
                written.add((number, token))
                operations.append(write(number, invoked, draw(st.sampled_from([returned, returned, None])), token))
        else:
            operations.append(read(draw(st.sampled_from([0, number, number])), invoked, returned, token))
    return operations


@given(histories())
def test_checker_agrees_with_exhaustive_search(history: list[Operation]) -> None:
    assert (not_linearizable(history) == []) == linearizable_by_search(history)
