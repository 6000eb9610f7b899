"""The live checks of a volume move. The cache is stale wherever a test changes only `objects`."""

import asyncio

import pytest

from common.sdk import Apply, Conflict, Delete
from prom_operator.server.act.moves import act_on_move
from prom_operator.server.observation import calls
from prom_operator.server.observation.moves import RECORD_ANNOTATION
from tests.support.prom.simulated import PVC, storage
from tests.unit.prom_operator.server.rules.test_moves import CLAIM, POD, STAGING, in_phase, moving


def records(phase):
    return lambda action: isinstance(action, calls.RecordMove) and f'"{phase}"' in action.record


def starts(task):
    return lambda action: isinstance(action, Apply) and f"-{task}-" in action.object["metadata"]["name"]


def deletes(name):
    return lambda action: isinstance(action, Delete) and action.name == name


def run_until(world, matches):
    world.run(until=lambda: any(matches(step.action) for step in world.next_plan().steps))
    return world


def run_checks(world, matches):
    for action in (step.action for step in world.next_plan().steps):
        if matches(action):
            return
        if isinstance(action, calls.ConfirmClaim | calls.ConfirmUnused):
            asyncio.run(act_on_move(action, "default", world.world, world))
    pytest.fail("the step is not planned")


def start_pod(world):
    volumes = [{"name": "data", "persistentVolumeClaim": {"claimName": CLAIM}}]
    world.objects["Pod", f"{POD}-debug"] = {"metadata": {"name": f"{POD}-debug"}, "spec": {"volumes": volumes}}


def create_stateful_set(world):
    world.objects["StatefulSet", world.name] = world.stateful_sets[world.name]


def change_phase(world):
    world.objects[PVC, STAGING]["metadata"]["annotations"][RECORD_ANNOTATION] = "{}"


def delete_claim(world):
    world.objects[PVC, CLAIM]["metadata"]["deletionTimestamp"] = "2027-01-01T00:00:00Z"


@pytest.mark.parametrize(
    ("step", "change"),
    [
        (records("Copying"), start_pod),
        (starts("copy"), start_pod),
        (records("Copied"), start_pod),
        (deletes(CLAIM), create_stateful_set),
        (deletes(CLAIM), change_phase),
        (records("Restored"), start_pod),
        (deletes(STAGING), delete_claim),
    ],
)
def test_a_step_is_skipped_if_its_precondition_has_changed(step, change):
    world = run_until(moving(), step)
    run_checks(world, step)
    change(world)
    with pytest.raises(Conflict):
        run_checks(world, step)


def test_a_revert_keeps_the_copy_if_the_old_pvc_is_being_deleted():
    world = in_phase("Copied")
    world.edit(storage=storage())
    delete_claim(world)
    with pytest.raises(Conflict):
        run_checks(world, records("Checking"))
