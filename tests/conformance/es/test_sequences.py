"""Sequences of more than two actions, and pairs in other timings. Each is read from right to left."""

import pytest

from common.sdk import check_sequence
from tests.conformance.es.adapter import ElasticsearchAdapter


@pytest.mark.parametrize(
    "sequence",
    [
        "delete-pvc.during.scale-down.with.resume.2s.unpause",
        "scale-down.with.restore.during.hibernate.during.move",
        "scale-down.with.hibernate.30s.upgrade",
        "hibernate.30s.snapshot.with.resume",
        "move.with.scale-up",
    ],
)
def test_sequence(sequence):
    check_sequence(ElasticsearchAdapter, sequence)
