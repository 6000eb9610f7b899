"""Every ordered pair of actions on a Prometheus."""

import pytest

from common.testing.conformance.suite import check_pair, conformance_pairs
from tests.conformance.prom.adapter import Prometheus


@pytest.mark.parametrize("pair", conformance_pairs(Prometheus))
def test_pair(pair):
    check_pair(Prometheus, pair)
