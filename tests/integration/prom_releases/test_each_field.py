"""Other Prometheus releases accept the configuration for each field. Each release takes minutes to build."""

import pytest

from deploy.local.builds import NEWEST_PROMETHEUS, OLDER_PROMETHEUSES
from tests.integration.prom.each_field import (
    assert_monitor_fields_accepted,
    assert_parity_cases_accepted,
    assert_server_fields_accepted,
)

pytestmark = [pytest.mark.timeout(1500), pytest.mark.parametrize("version", [*OLDER_PROMETHEUSES, NEWEST_PROMETHEUS])]


def test_monitor_fields_are_accepted(version, tmp_path):
    assert_monitor_fields_accepted(version, tmp_path)


def test_prometheus_fields_are_accepted(version, tmp_path):
    assert_server_fields_accepted(version, tmp_path)


@pytest.mark.parametrize("agents", [False, True], ids=["servers", "agents"])
def test_parity_cases_are_accepted(version, agents, tmp_path):
    assert_parity_cases_accepted(version, tmp_path, agents=agents)
