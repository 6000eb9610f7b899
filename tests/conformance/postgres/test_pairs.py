import pytest

from common.sdk import conformance_pairs
from tests.conformance.postgres.adapter import Postgres


@pytest.mark.parametrize("pair", conformance_pairs(Postgres))
def test_pair(pair, shared_start):
    shared_start.check_pair(Postgres, pair)
