"""A step of a volume move is skipped if its precondition has changed since the operator's caches were updated."""

import pytest

from common.kube.resource import JOB, POD, PVC, STATEFUL_SET
from common.sdk import Apply, Delete
from common.testing.kubernetes.documents import at
from prom_operator.server.calls import RecordMove
from prom_operator.server.volumes.move_observation import RECORD_ANNOTATION
from tests.conformance.prom.moving import NEW, OLD, open_server, pod_using, recreate

PVC_NAME = "prometheus-db-db-prometheus-db-0"
STAGING = f"{PVC_NAME}-staging"


def records(phase):
    return lambda action: isinstance(action, RecordMove) and f'"{phase}"' in action.record


def starts(task):
    return lambda action: isinstance(action, Apply) and f"-{task}-" in action.object["metadata"]["name"]


def deletes(name):
    return lambda action: isinstance(action, Delete) and action.name == name


def start_pod(api):
    api.create(pod_using(PVC_NAME, {}))
    api.set_status(POD, "other", {"phase": "Running"})


def change_phase(api):
    api.patch(PVC, STAGING, {"metadata": {"annotations": {RECORD_ANNOTATION: "{}"}}})


def delete_pvc(api):
    api.delete(PVC, PVC_NAME)


def delete_staging_pvc(api):
    api.delete(PVC, STAGING)


def advances_move(change):
    if change.resource == JOB:
        return change.old is None
    old, new = (at(found, "metadata", "annotations", RECORD_ANNOTATION) for found in (change.old, change.new))
    return change.resource == PVC and (change.begins_deletion or old != new)


class Race:
    """Makes a change between the planning of a step and its execution. The operator stops after that plan."""

    def __init__(self, server, is_step, change):
        self._server = server
        self._is_step = is_step
        self._change = change
        self.step = None
        self._progress = []
        server.scenario.manager.on_plan.append(self._on_plan)
        server.api.listeners.append(self._on_change)

    def _on_plan(self, key, plan):
        for step in plan.steps:
            if self._is_step(step.action):
                self._make_change(step)

    def _make_change(self, step):
        self.step = step
        with self._server.api.acting_as("user"):
            self._change(self._server.api)
        self._server.adapter.interruptions.is_stopped = True

    def _on_change(self, change):
        if self.step and change.actor == "operator" and advances_move(change):
            self._progress.append(change)

    def assert_skipped(self, reason):
        assert self._server.scenario.wait(300, lambda: self.step), "the step is not planned"
        assert self._progress == []
        assert any(reason in line for line in self._server.scenario.kubernetes.trace)


@pytest.mark.parametrize(
    ("step", "change", "reason"),
    [
        pytest.param(records("Copying"), start_pod, "Pod other uses", id="stop the pod"),
        pytest.param(starts("copy"), start_pod, "Pod other uses", id="start the copy"),
        pytest.param(records("Copied"), start_pod, "Pod other uses", id="trust the copy"),
        pytest.param(deletes(PVC_NAME), change_phase, "is in another phase", id="delete the old PVC in another phase"),
        pytest.param(deletes(PVC_NAME), delete_staging_pvc, "was deleted", id="delete the old PVC without a copy"),
        pytest.param(records("Restored"), start_pod, "Pod other uses", id="trust the second copy"),
        pytest.param(deletes(STAGING), delete_pvc, "was deleted", id="delete the staging PVC"),
    ],
)
def test_a_step_is_skipped_if_its_precondition_has_changed(step, change, reason):
    with open_server() as server:
        server.move_to(NEW)
        Race(server, step, change).assert_skipped(reason)


def test_the_pod_is_not_stopped_if_a_write_has_just_failed():
    with open_server() as server:
        (pod,) = server.adapter.members()
        server.move_to(NEW)
        race = Race(server, records("Copying"), lambda api: server.adapter.full_pods.add(pod.uid))
        race.assert_skipped("Writes have failed")
        assert race.step.admission.operation.type == "VolumeMove", "the executor confirms its turn"


def test_the_old_pvc_stays_if_the_stateful_set_exists_again():
    with open_server() as server:
        (stateful_set,) = server.api.all(STATEFUL_SET)
        server.move_to(NEW)
        Race(server, deletes(PVC_NAME), lambda api: recreate(api, stateful_set)).assert_skipped("exists again")


def test_a_revert_keeps_the_copy_if_the_old_pvc_is_being_deleted():
    with open_server() as server:
        server.move_to(NEW)
        with server.stopped_in("Copied"):
            server.move_to(OLD)
            race = Race(server, records("Checking"), delete_pvc)
        race.assert_skipped("was deleted")
