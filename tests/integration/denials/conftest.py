"""The three operators, with the chart's permissions, and a resource of each."""

import pytest

from tests.integration.chart.applications import Applications
from tests.integration.chart.conftest import crds_removed_afterwards, release  # noqa: F401 - fixtures


@pytest.fixture
def applications(release):  # noqa: F811
    return Applications(release)
