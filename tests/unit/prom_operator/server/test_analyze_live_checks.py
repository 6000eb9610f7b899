"""Each step that stops a pod comes with its live checks."""

import asyncio

import pytest
from msgspec.structs import replace

from common.control.reconcile.live_checks import LiveChecks
from common.sdk import Conflict, Delete, Step
from prom_operator.server import calls
from prom_operator.server.full_disks.observation import MetricsEndpoint
from tests.support.kube.in_memory import client_of, new_api
from tests.support.prom.deployed import Deployed
from tests.unit.prom_operator.server.full_disks.test_wal_repair import HEALTHY, RESUMED, measured, writes_of
from tests.unit.prom_operator.server.rollout.test_rebalancing import MOVE, placed

POD = "prometheus-x-1"


def deletes(name):
    return lambda action: isinstance(action, Delete) and action.name == name


def guarded(world, matches, readings=HEALTHY):
    """Return a step, and the checks directly before it."""
    endpoint = MetricsEndpoint("127.0.0.1", 9090, False, "/metrics")
    writes = tuple(replace(one, endpoint=endpoint) for one in writes_of(world, HEALTHY, readings))
    checks = []
    for step in world.plan_with(writes=writes).steps:
        if matches(step.action):
            return step, checks
        checks = [*checks, step.action] if type(step.action).__name__.startswith("Confirm") else []
    raise AssertionError("the step is not planned")


def test_rebalancing_confirms_its_turn_the_pvc_and_the_writes():
    world = placed()
    world.annotate(dict(world.annotate(MOVE).annotations))
    step, checks = guarded(world, deletes(POD))
    assert step.admission.operation.type == "Rebalance"
    assert set(map(type, checks)) == {calls.ConfirmClaims, calls.ConfirmReplicas}


def test_a_wal_repair_confirms_its_own_writes_and_the_other_replica():
    world = Deployed()
    measured(world, HEALTHY, RESUMED)
    _, (check, *_) = guarded(world, deletes(POD), RESUMED)
    assert ([known.pod for known in check.writes], check.ready) == ([POD], ("prometheus-x-0",))


@pytest.mark.parametrize(
    "call",
    [
        calls.PatchAdoptedStatefulSet("prometheus-x", "uid", "1", "", 1),
        calls.ScaleShard("prometheus-x", "uid", 0),
        calls.ResumeRollout("prometheus-x", "uid", "1", 0),
        calls.RecordMove("staging", "1", ""),
    ],
)
def test_the_executor_reads_pvcs_that_have_only_the_labels_of_the_selector(call):
    """Those of prometheus-operator have no others."""

    async def execute():
        async with checks.confirmed(world.key, Step(call, "")):
            pass

    world = Deployed()
    checks = LiveChecks(world.operator, world.world, client_of(new_api()))
    checks.begin(world.key)
    with pytest.raises(Conflict, match="was deleted"):
        asyncio.run(execute())
