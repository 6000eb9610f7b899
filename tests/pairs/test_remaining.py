"""The ordered pairs of actions that tests/conformance skips."""

import pytest

from tests.conformance.postgres.adapter import Postgres
from tests.conformance.selection import ADAPTERS, pairs_of

OWN_APPLICATIONS = [adapter for adapter in ADAPTERS if adapter is not Postgres]
"""test_postgres.py runs the example's pairs as the manual shows."""


@pytest.mark.parametrize(("adapter", "pair"), pairs_of(OWN_APPLICATIONS, sampled=False))
def test_pair(adapter, pair, shared_start):
    shared_start.check_pair(adapter, pair)
