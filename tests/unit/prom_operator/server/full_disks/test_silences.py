"""An Alertmanager does not stop while it cannot save its silences."""

import pytest

from common.sdk import Delete
from prom_operator.server.calls import PauseRollout
from prom_operator.server.full_disks.observation import WriteCounters
from prom_operator.server.full_disks.silences import SilenceWrites
from tests.support.prom.deployed import Deployed, actions
from tests.support.prom.observations import applied

FULL = ((0, 5), (1, 6))


def writes_after(pod, readings):
    writes = SilenceWrites(pod)
    for failed, attempted in readings:
        writes = writes.answered(WriteCounters(failed, attempted))
    return (writes,)


@pytest.mark.parametrize(
    ("readings", "reported", "paused"),
    [
        pytest.param(((0, 0),), False, False, id="healthy"),
        pytest.param(FULL, True, True, id="full"),
        pytest.param((*FULL, (1, 7)), True, True, id="saved in the space of the previous file"),
        pytest.param((*FULL, (1, 7), (2, 8), (2, 9)), True, True, id="alternating"),
        pytest.param((*FULL, (1, 7), (1, 8)), False, False, id="room"),
        pytest.param(((1, 90),), False, True, id="failed before the operator started"),
        pytest.param(((1, 90), (1, 92)), False, False, id="failed long ago"),
    ],
)
def test_rollouts_wait_for_two_saves_and_no_pod_is_restarted(readings, reported, paused):
    world = Deployed("Alertmanager")
    plan = world.plan_with(writes=writes_after(f"{world.name}-0", readings))
    assert any(condition.reason == "VolumeFull" for condition in plan.conditions) == reported
    assert bool(actions(plan, PauseRollout)) == paused
    assert "AtRisk" not in [condition.type for condition in plan.conditions]
    assert not actions(plan, Delete)
    assert "Job" not in [manifest["kind"] for manifest in applied(plan)]
