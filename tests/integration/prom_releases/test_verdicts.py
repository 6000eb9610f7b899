"""Templates, rule groups and single values get the same verdict from us as from the oldest and newest Prometheus.

FUZZ=1 takes a new seed. A failure shows the inputs.
"""

import os
import random

import pytest

from deploy.local.releases import NEWEST, OLDEST
from prom_operator.config.version import parse
from tests.support.prom import rule_groups, templates, values

pytestmark = [
    pytest.mark.timeout(1500),
    pytest.mark.parametrize("release", [OLDEST["prometheus"], NEWEST["prometheus"]]),
]
SEED = random.getrandbits(32) if os.environ.get("FUZZ") else 2


def test_templates(release):
    assert templates.disagreements(release, templates.templates(SEED, 10_000)) == []


def test_rule_groups(release):
    assert rule_groups.disagreements(parse(release), SEED, 3000) == []


@pytest.mark.parametrize("kind", values.KINDS)
def test_values(release, kind):
    assert values.disagreements(release, kind, values.values(kind, SEED, 3000)) == []
