"""Every ordered pair of user actions keeps the invariants."""

import pytest

from common.testing.conformance.suite import check_pair, conformance_pairs
from tests.conformance.es.adapter import ElasticsearchAdapter


@pytest.mark.parametrize("pair", conformance_pairs(ElasticsearchAdapter))
def test_pair(pair):
    check_pair(ElasticsearchAdapter, pair)
