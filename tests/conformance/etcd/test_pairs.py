"""Every ordered pair of actions on an etcd cluster keeps the invariants."""

import pytest

from common.testing.conformance.suite import conformance_pairs
from tests.conformance.etcd.adapter import Etcd


@pytest.mark.parametrize("pair", conformance_pairs(Etcd))
def test_pair(pair, shared_start):
    shared_start.check_pair(Etcd, pair)
