"""A sample of the ordered pairs of actions keeps the invariants. tests/pairs has the others."""

import pytest

from tests.conformance.selection import ADAPTERS, pairs_of


@pytest.mark.parametrize(("adapter", "pair"), pairs_of(ADAPTERS, sampled=True))
def test_pair(adapter, pair, shared_start):
    shared_start.check_pair(adapter, pair)
