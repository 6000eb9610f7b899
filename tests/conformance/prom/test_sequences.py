"""Sequences of more than two actions, and pairs in other timings. Each is read from right to left."""

import pytest

from common.sdk import check_sequence
from tests.conformance.prom.adapter import Prometheus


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
