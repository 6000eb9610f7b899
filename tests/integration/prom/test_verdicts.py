"""Templates, rule groups and single values get the same verdict from us as from the default Prometheus release.

tests/integration/prom_releases/test_verdicts.py has more inputs, for the oldest and the newest release.
"""

import pytest

from prom_operator.config.version import parse
from tests.support.prom import rule_groups, templates, values
from tests.support.versions import PROMETHEUS_VERSION

pytestmark = pytest.mark.timeout(1500)  # without a cache, Prometheus is built first
SEED = 1


@pytest.mark.compiled  # Debian builds with a newer Go, which has another template syntax
def test_templates():
    assert templates.disagreements(PROMETHEUS_VERSION, templates.templates(SEED, 1500)) == []


def test_rule_groups():
    assert rule_groups.disagreements(parse(PROMETHEUS_VERSION), SEED, 500) == []


@pytest.mark.parametrize("kind", values.KINDS)
def test_values(kind):
    assert values.disagreements(PROMETHEUS_VERSION, kind, values.values(kind, SEED, 400)) == []
