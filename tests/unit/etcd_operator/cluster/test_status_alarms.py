"""An alarm blocks all writes although every member responds."""

import pytest
from msgspec.structs import replace

from etcd_operator.analyze import analyze
from etcd_operator.membership.observation import CORRUPT, NOSPACE, Alarm
from tests.support.etcd.observations import cluster


@pytest.mark.parametrize("name", [NOSPACE, CORRUPT])
@pytest.mark.parametrize("paused", [False, True])
def test_alarm_makes_the_cluster_degraded(name, paused):
    observed = cluster("abc", paused=paused)
    plan = analyze(replace(observed, alarms=(Alarm(observed.members[0].id, name),)))
    assert [c.status for c in plan.conditions if c.type == "Degraded"] == ["True"]
