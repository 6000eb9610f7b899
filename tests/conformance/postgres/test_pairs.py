import pytest

from common.sdk import check_pair, conformance_pairs
from tests.conformance.postgres.adapter import Postgres

pytestmark = pytest.mark.rare


@pytest.mark.parametrize("pair", conformance_pairs(Postgres))
def test_pair(pair):
    check_pair(Postgres, pair)
