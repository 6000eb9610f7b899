"""Sequences of more than two actions. Each is read from right to left."""

import pytest

from common.sdk import check_sequence
from tests.conformance.replicated.adapter import Cache

SEQUENCES = [
    "scale-down.with.hibernate.during.upgrade",
    "scale-down.after.scale-down.after.move",
    "hibernate.30s.snapshot.with.resume",
]


@pytest.mark.parametrize("sequence", SEQUENCES)
def test_sequence(sequence):
    check_sequence(Cache, sequence)
