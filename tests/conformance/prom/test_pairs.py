"""Every ordered pair of actions on a Prometheus."""

import pytest

from common.sdk import check_sequence
from common.testing.conformance.suite import conformance_pairs
from tests.conformance.prom.adapter import Prometheus


@pytest.mark.parametrize("pair", conformance_pairs(Prometheus))
def test_pair(pair, shared_start):
    shared_start.check_pair(Prometheus, pair)


@pytest.mark.parametrize(
    "sequence",
    [
        "resume.during.snapshot.with.growth.during.rebalance",
        "restart.14s.unpause.30s.scale-up.during.upgrade.14s.rebalance.2s.pause.2s.upgrade.during.create",
        "hibernate.30s.snapshot.with.resume",
        "scale-down.with.hibernate.during.upgrade.after.add-shard",
        "restart.with.growth",
    ],
)
def test_sequence(sequence):
    check_sequence(Prometheus, sequence)
