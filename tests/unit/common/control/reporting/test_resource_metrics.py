"""The conditions that a running controller exports, against a fake API server."""

from dataclasses import replace

import pytest

from common.control.operator import World
from common.control.plan import Condition, Plan, Refused
from common.control.reporting.resource_metrics import MAX_CONDITIONS, RESOURCE_METRICS, ResourceMetrics
from common.resources.decode import decode
from tests.support.kube.api_server import ApiServer, until
from tests.toy.operator import BOX, OPERATOR
from tests.unit.common.control.reconcile.test_controller import KEY, box, running_controller

DOWN = {"type": "Available", "status": "False", "reason": "NoLeader"}


def exported(collector=RESOURCE_METRICS):
    family = next(family for family in collector.collect() if family.name == "triad_resource_condition")
    return [tuple(s.labels[name] for name in ("type", "status", "reason", "problem")) for s in family.samples]


def exported_for(conditions, operator=OPERATOR):
    world = World(operator.kinds, operator.watches, clock=lambda: 0)
    world.custom[BOX.key].put(decode(BOX, box(conditions=conditions)))
    collector = ResourceMetrics()
    with collector.exporting(operator, world):
        return exported(collector)


async def test_a_stored_status_is_exported_before_any_reconcile_and_only_while_the_controller_runs():
    async with running_controller(ApiServer()) as (_, world):
        world.custom[BOX.key].put(decode(BOX, box(conditions=[DOWN])))
        await until(lambda: exported() == [("Available", "False", "NoLeader", "false")])
    assert exported() == []


def refuse(observed):
    raise Refused("TooBig", "Make it smaller")


def report_new_condition(observed):
    return Plan(conditions=(Condition("LidCloses", "False", "Stuck"),))


@pytest.mark.parametrize(
    ("analyze", "expected"),
    [
        (refuse, ("Accepted", "False", "TooBig", "false")),
        (report_new_condition, ("LidCloses", "False", "Stuck", "true")),
    ],
)
async def test_a_written_condition_is_exported_until_its_resource_is_deleted(analyze, expected):
    api = ApiServer()
    async with running_controller(api, replace(OPERATOR, analyze=analyze)) as (controller, world):
        world.custom[BOX.key].put(decode(BOX, await api.put("boxes", box())))
        controller.queue.add(KEY)
        await until(lambda: expected in exported())
        world.custom[BOX.key].discard(KEY.namespace, KEY.name)
        assert exported() == []


def test_a_resource_of_another_installation_is_not_exported():
    assert exported_for([DOWN], replace(OPERATOR, why_unmanaged=lambda *_: "Another one manages it")) == []


def test_a_legacy_status_gives_one_series_for_each_type_and_no_free_text():
    stored = [DOWN, {"type": "Available", "status": "True", "reason": "Cluster available"}, {"type": "Ready"}]
    assert exported_for(stored) == [("Available", "True", "", "false")]


@pytest.mark.parametrize("stored", [None, "text", [1], [{"type": ["a"], "status": {}}]])
def test_a_malformed_status_does_not_fail_the_scrape(stored):
    assert exported_for(stored) == []


def test_the_number_of_series_is_bounded():
    assert len(exported_for([{**DOWN, "type": f"Type{number}"} for number in range(500)])) == MAX_CONDITIONS
