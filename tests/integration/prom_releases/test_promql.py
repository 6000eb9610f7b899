"""Each tested Prometheus release and our parser give the same verdicts on generated PromQL.

FUZZ=1 picks a random seed. Each release takes minutes to build.
"""

import pytest

from deploy.local.builds import NEWEST_PROMETHEUS, OLDER_PROMETHEUSES, PROMETHEUS_VERSION
from tests.integration.prom.promql_verdicts import assert_promtool_agrees, assert_server_agrees
from tests.support.prom.expressions import FLAGS

VERSIONS = (*OLDER_PROMETHEUSES, PROMETHEUS_VERSION, NEWEST_PROMETHEUS)
pytestmark = [pytest.mark.timeout(1500), pytest.mark.parametrize("version", VERSIONS)]


@pytest.mark.parametrize("flags", [(), FLAGS], ids=["no flags", "all flags"])
def test_promtool_gives_the_same_verdicts(version, flags):
    assert_promtool_agrees(version, flags, 10_000)


@pytest.mark.parametrize("flag", FLAGS)
def test_each_flag_enables_only_its_own_syntax(version, flag):
    assert_promtool_agrees(version, [flag], 2000)


def test_server_gives_the_same_verdicts_and_sees_every_selector_restricted(version, tmp_path):
    assert_server_agrees(version, 3000, tmp_path)
