"""A pod whose last reload failed is restarted only for an edit that may be the fix."""

import pytest

from prom_operator.server.reloads.observation import Outcome, PodReload
from tests.support.prom.deployed import SPECS, Deployed, condition
from tests.support.prom.observations import applied


def rolls(plan):
    return any(manifest["kind"] == "StatefulSet" for manifest in applied(plan))


def plan_after(world, outcome):
    return world.plan_with(reloads=(PodReload(f"{world.name}-0", outcome),))


@pytest.mark.parametrize("kind", SPECS)
@pytest.mark.parametrize("outcome", [Outcome.REJECTED, Outcome.UNREADABLE])
def test_a_rollout_waits_until_the_configuration_loads(kind, outcome):
    world = Deployed(kind, replicas=1)
    world.edit(logLevel="debug")
    plan = plan_after(world, outcome)
    assert not rolls(plan)
    assert f"a configuration that {world.name}-0 can load" in condition(plan, "Reconciled").message
    assert any(manifest["kind"] in ("Secret", "ConfigMap") for manifest in applied(plan)), "the fix must get through"
    assert rolls(plan_after(world, Outcome.SUCCEEDED))


@pytest.mark.parametrize("edit", [{"secrets": ["token"]}, {"version": "v3.6.0"}])
def test_an_edit_that_may_be_the_fix_does_not_wait(edit):
    world = Deployed(replicas=1, version="v3.5.0")
    world.secret("token", token="x")
    world.edit(**edit)
    assert rolls(plan_after(world, Outcome.REJECTED))


def test_the_status_decides_until_the_pod_is_checked():
    world = Deployed(replicas=1)
    world.status = {"conditions": [{"type": "ReloadSucceeded", "status": "False", "reason": "ReloadFailed"}]}
    assert not rolls(world.edit(logLevel="debug"))
    assert not rolls(plan_after(world, Outcome.PENDING))
    assert rolls(plan_after(world, Outcome.UNREACHABLE))


def test_a_pod_that_is_down_already_is_not_protected():
    world = Deployed(replicas=1)
    world.crash(f"{world.name}-0")
    world.edit(logLevel="debug")
    assert rolls(plan_after(world, Outcome.REJECTED))
