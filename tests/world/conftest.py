import pytest

from tests.support.simulation.run import cached_builders


@pytest.fixture(autouse=True)
def _cached_builders():
    with cached_builders():
        yield
