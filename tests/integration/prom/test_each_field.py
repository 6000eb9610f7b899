"""The default Prometheus accepts the configuration for each field. Older ones are tested in ../prom_releases."""

import pytest

from deploy.local.builds import PROMETHEUS_VERSION
from tests.integration.prom.each_field import assert_monitor_fields_accepted, assert_server_fields_accepted

pytestmark = [
    pytest.mark.timeout(1500),  # without a cache, promtool is built first
    pytest.mark.compiled,  # Debian removes most kinds of service discovery, and Azure authentication
]


def test_monitor_fields_are_accepted(tmp_path):
    assert_monitor_fields_accepted(PROMETHEUS_VERSION, tmp_path)


def test_prometheus_fields_are_accepted(tmp_path):
    assert_server_fields_accepted(PROMETHEUS_VERSION, tmp_path)
