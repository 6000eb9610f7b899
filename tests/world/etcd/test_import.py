"""A live import ends as asked wherever the operator is killed, and the simulation notices a missing safeguard."""

from __future__ import annotations

import sys
from itertools import count
from unittest.mock import patch

import pytest

from common.kube.resource import PVC
from etcd_operator.live_import import checks, start
from tests.support.sampling import sampled
from tests.support.simulation.etcd.import_scenario import IMPORT, phase, stage
from tests.support.simulation.etcd.import_world import ImportWorld
from tests.support.simulation.faults import destroy
from tests.support.simulation.invariants import InvariantViolation
from tests.support.simulation.scenario import converge

pytestmark = pytest.mark.timeout(600)


def three_into_three():
    worlds = (ImportWorld(seed) for seed in count())
    return next(w for w in worlds if (w.source_size, w.spec["size"], w.ephemeral) == (3, 3, False))


@pytest.mark.parametrize(("field", "end"), [("cutover", "Completed"), ("abort", "Aborted")])
@pytest.mark.parametrize("writes", sampled(range(1, 5), every=2))
async def test_operator_that_is_killed_after_every_few_writes_reaches_the_end(field, end, writes):
    world = three_into_three()
    reconcile = world.reconcile

    async def reconcile_and_die():
        world.gate.killed_in = writes if world.gate.killed_in is None else world.gate.killed_in
        world.absent = 0
        world.write()
        await reconcile()

    world.reconcile = reconcile_and_die
    with world.connected():
        await converge(IMPORT, world)
        assert phase(world) == "ReadyForCutover"
        world.request(**{field: True})
        await converge(IMPORT, world)
    assert phase(world) == end
    assert len(world.etcd.acknowledged) > 20
    world.checker.check_writes(world.checker.leader())


@pytest.mark.parametrize(("field", "end"), [("cutover", "Completed"), ("abort", "Aborted")])
async def test_import_ends_although_its_endpoint_no_longer_leads_to_the_source(field, end):
    """Next to a single member, the new cluster has only a learner, which gives no member list."""
    world = next(w for w in map(ImportWorld, count()) if w.source_size == 1)
    with world.connected():
        await converge(IMPORT, world)
        world.network.service_moved = True
        world.request(**{field: True})
        await converge(IMPORT, world)
    assert phase(world) == end


async def test_only_new_member_is_replaced_if_it_loses_its_volume_during_the_cutover():
    world = next(w for w in map(ImportWorld, count()) if (w.source_size, w.spec["size"], w.ephemeral) == (3, 1, False))
    with world.connected():
        await converge(IMPORT, world)
        world.request(cutover=True)
        while stage(world) != "Removing":
            await world.reconcile()
            world.pass_time(1.0)
        destroy(world, world.api.get(PVC, "data-db-0"))
        await converge(IMPORT, world)
    assert phase(world) == "Completed"
    world.checker.check_writes(world.checker.leader())


async def test_second_import_that_started_at_the_same_time_blocks_the_cutover_but_not_the_abort():
    world = three_into_three()
    with world.connected():
        await converge(IMPORT, world)
        world.request(cutover=True)
        with patch("etcd_operator.live_import.observe.find_manager", return_value="other/db"):
            for _ in range(20):
                await world.reconcile()
            assert phase(world) == "Joining"
            world.request(cutover=False, abort=True)
            await converge(IMPORT, world)
    assert phase(world) == "Aborted"


def replace_everywhere(monkeypatch, original, replacement):
    for name, module in list(sys.modules.items()):
        if name.startswith("etcd_operator.") and getattr(module, original.__name__, None) is original:
            monkeypatch.setattr(module, original.__name__, replacement)


@pytest.mark.parametrize(
    ("safeguard", "result", "firewalled", "violation"),
    [
        (checks.has_spare_vote, True, "", "costs the source its majority"),
        (checks.link_problem, "", "follower", "cannot reach"),
        (start._snapshot_key, "", "", "before a snapshot"),
    ],
)
async def test_missing_safeguard_is_detected(safeguard, result, firewalled, violation, monkeypatch):
    world = three_into_three()
    if firewalled:
        world.checker.firewalled = next(process.pod for process in world.etcd.ensemble if not process.leads)
    replace_everywhere(monkeypatch, safeguard, lambda *_: result)
    with world.connected(), pytest.raises(InvariantViolation, match=violation):
        await converge(IMPORT, world)
