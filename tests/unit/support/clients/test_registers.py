"""The checker of registers: good histories pass, bad ones do not, and it agrees with a search through all orders."""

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
        [read(0, 0, 5), write(1, 1, 2), read(0, 1, 2), read(1, 3, 4)],  # reads that overlap the write may go either way
        [write(1, 0, None), read(0, 5, 6), read(1, 7, 8)],  # nobody knows when it took effect, but now it has
        [write(1, 0, None), write(2, 1, 2), read(2, 3, 4)],  # it never did
        [write(1, 0, 1, "a"), write(2, 1, 2, "b"), read(2, 3, 4, "b")],
    ],
)
def test_what_one_copy_could_have_answered_passes(history: list[Operation]) -> None:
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
def test_what_no_single_copy_could_have_answered_is_named(history: list[Operation], said: str) -> None:
    assert said in " ".join(not_linearizable(history))


def linearizable_by_search(operations: Sequence[Operation]) -> bool:
    """Try every order that time allows, as Wing and Gong do: at each point any operation whose begin no other's end
    precedes may be next, if the register is in a state in which it is legal."""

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
    """Few numbers, few moments: so that many are good and many are bad."""
    operations = []
    written: set[tuple[int, str]] = set()
    for moment in range(draw(st.integers(1, 6))):
        number, token = draw(st.integers(1, 3)), draw(st.sampled_from("ab"))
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
def test_it_agrees_with_a_search_through_all_orders(history: list[Operation]) -> None:
    assert (not_linearizable(history) == []) == linearizable_by_search(history)
