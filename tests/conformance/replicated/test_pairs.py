import pytest

from common.sdk import check_sequence
from common.testing.conformance.suite import conformance_pairs
from tests.conformance.replicated.adapter import Cache


@pytest.mark.parametrize("pair", conformance_pairs(Cache))
def test_pair(pair, shared_start):
    shared_start.check_pair(Cache, pair)


SEQUENCES = [
    "scale-down.with.hibernate.during.upgrade",
    "scale-down.after.scale-down.after.move",
    "hibernate.30s.snapshot.with.resume",
]


@pytest.mark.parametrize("sequence", SEQUENCES)
def test_sequence(sequence):
    check_sequence(Cache, sequence)
