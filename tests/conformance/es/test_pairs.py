"""Every ordered pair of user actions keeps the invariants."""

import pytest

from common.sdk import check_sequence, conformance_pairs
from tests.conformance.es.adapter import ElasticsearchAdapter


@pytest.mark.parametrize("pair", conformance_pairs(ElasticsearchAdapter))
def test_pair(pair, shared_start):
    shared_start.check_pair(ElasticsearchAdapter, pair)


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
