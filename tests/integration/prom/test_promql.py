"""The default Prometheus and our parser give the same verdicts on generated PromQL. FUZZ=1 picks a random seed."""

import pytest

from tests.integration.prom.promql_verdicts import assert_promtool_agrees, assert_server_agrees
from tests.support.prom.expressions import FLAGS
from tests.support.versions import PROMETHEUS_VERSION

pytestmark = pytest.mark.timeout(1500)  # without a cache, Prometheus is built first


@pytest.mark.parametrize("flags", [(), FLAGS], ids=["no flags", "all flags"])
def test_promtool_gives_the_same_verdicts(flags):
    assert_promtool_agrees(PROMETHEUS_VERSION, flags, 1500)


def test_server_gives_the_same_verdicts_and_sees_every_selector_restricted(tmp_path):
    assert_server_agrees(PROMETHEUS_VERSION, 1000, tmp_path)
