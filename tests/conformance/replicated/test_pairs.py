import pytest

from common.testing.conformance.suite import check_pair, conformance_pairs
from tests.conformance.replicated.adapter import Cache


@pytest.mark.parametrize("pair", conformance_pairs(Cache))
def test_pair(pair):
    check_pair(Cache, pair)
