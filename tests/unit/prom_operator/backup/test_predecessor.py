"""The Jobs of a deleted Prometheus do not read the new volumes of its namesake."""

import pytest

from common.sdk import Delete, timestamp
from prom_operator.backup.observation import DiscardJob
from tests.support.prom.deployed import actions
from tests.support.prom.observations import applied, resource
from tests.support.prom.operations import accepted, request_snapshot


def recreate(world, *, retained):
    server = resource("Prometheus", "x", world.spec)
    server["metadata"] |= {"uid": "successor", "creationTimestamp": timestamp(world.time)}
    world.put(server)
    for pvc in () if retained else world.pvcs.values():
        world.put({**pvc, "metadata": {**pvc["metadata"], "creationTimestamp": timestamp(world.time)}})


@pytest.mark.parametrize("retained", [False, True])
@pytest.mark.parametrize("schedule", [None, "@daily"])
def test_an_unfinished_job_continues_only_on_retained_volumes(schedule, retained):
    world = accepted()
    (manifest,) = applied(request_snapshot(world, schedule=schedule))
    world.put({**manifest, "kind": "Job"})
    recreate(world, retained=retained)
    assert bool(actions(request_snapshot(world, schedule=schedule), DiscardJob)) != retained


@pytest.mark.parametrize("retained", [False, True])
def test_a_blocked_schedule_keeps_its_cron_job_only_on_retained_volumes(retained):
    world = accepted()
    world.put(*applied(request_snapshot(world, schedule="@daily")))
    recreate(world, retained=retained)
    assert bool(actions(request_snapshot(world, schedule="61 * * * *"), Delete)) != retained
