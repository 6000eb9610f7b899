"""Configuration that users write by hand, judged by the other releases. Debian's 2.42 lacks most discoveries."""

import pytest

from deploy.local.builds import OLDER_ALERTMANAGER, OLDER_PROMETHEUSES
from deploy.local.releases import NEWEST, OLDEST
from tests.integration.prom.handwritten import alertmanager_disagreements, prometheus_disagreements

ALERTMANAGERS = (OLDEST["alertmanager"], OLDER_ALERTMANAGER, NEWEST["alertmanager"])


@pytest.mark.timeout(1500)  # without a cache, the programs are built first
@pytest.mark.parametrize("version", [*ALERTMANAGERS, *OLDER_PROMETHEUSES[1:], NEWEST["prometheus"]])
def test_triad_publishes_exactly_what_the_tool_accepts(version, tmp_path):
    compare = alertmanager_disagreements if version in ALERTMANAGERS else prometheus_disagreements
    wrong, refused = compare(version, 2000, tmp_path)
    assert not wrong, "\n\n".join(wrong)
    assert 400 < refused < 1600
