"""Every ordered pair of actions on an Alertmanager."""

import pytest

from common.testing.conformance.suite import conformance_pairs
from tests.conformance.prom.alertmanager import Alertmanager


@pytest.mark.parametrize("pair", conformance_pairs(Alertmanager))
def test_pair(pair, shared_start):
    shared_start.check_pair(Alertmanager, pair)
