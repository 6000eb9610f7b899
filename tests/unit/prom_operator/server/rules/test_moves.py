"""Volume moves. The simulation stops the operator after each write, and checks after each that no sample is lost."""

import pytest

from common.control.plan import Delete
from common.kube.errors import Conflict, Forbidden
from common.workload.move_record import ANNOTATION
from prom_operator.server.observation.moves import RECORD_ANNOTATION
from tests.support.prom.deployed import CLOSED, SPECS, UNTIL_OPEN_SECONDS, actions, condition
from tests.support.prom.simulated import PVC, Simulated, storage

OLD = ("1Gi", "standard")
NEW = ("512Mi", "fast")
POD = "prometheus-x-1"
CLAIM = f"prometheus-x-db-{POD}"
STAGING = f"{CLAIM}-staging"


def moving(kind="Prometheus", **spec):
    world = Simulated(kind, **spec)
    world.edit(storage=storage(*NEW))
    return world


def in_phase(phase):
    """Return a server whose first move has just reached the phase."""
    world = moving()

    def record():
        return world.objects.get((PVC, STAGING), {}).get("metadata", {}).get("annotations", {})

    world.run(until=lambda: f'"{phase}"' in record().get(RECORD_ANNOTATION, ""))
    return world


def assert_settled(world, volume, pods=2):
    assert (world.volumes(), len(world.running()), world.names("Job")) == ([volume] * pods, pods, [])
    assert ANNOTATION not in world.annotations
    assert condition(world.last_plan, "Reconciled").status == "True"


@pytest.mark.parametrize("kind", SPECS)
def test_the_replicas_move_one_at_a_time(kind):
    world = moving(kind)
    down = set()
    world.run(until=lambda: down.add(2 - len(world.running())))
    assert_settled(world, NEW)
    assert down == {0, 1}


@pytest.mark.parametrize(("spec", "pods"), [({"replicas": 1}, 1), ({"replicas": 3, "shards": 2}, 6)])
def test_any_number_of_replicas_and_shards_moves(spec, pods):
    world = moving(**spec)
    down = set()
    world.run(until=lambda: down.add(pods - len(world.running())))
    assert_settled(world, NEW, pods)
    assert down == {0, 1}


@pytest.mark.parametrize("volume", [OLD, ("768Mi", "other")])
def test_the_edit_can_be_reverted_or_changed_at_any_step(volume):
    for steps in range(1, moving(replicas=1).run()):
        world = moving(replicas=1)
        for _ in range(steps):
            world.step()
            world.tick()
        world.edit(storage=storage(*volume))
        world.run()
        assert_settled(world, volume, 1)


def test_a_revert_moves_back_only_the_replica_that_has_moved():
    world = in_phase("Restored")
    untouched = world.objects[PVC, "prometheus-x-db-prometheus-x-0"]
    world.edit(storage=storage(*OLD))
    world.run()
    assert_settled(world, OLD)
    assert world.objects[PVC, "prometheus-x-db-prometheus-x-0"] == untouched


def test_data_that_does_not_fit_stops_no_pod():
    world = moving()
    down = set()
    world.failures["check"] = "VolumeTooSmall"
    world.run(until=lambda: down.add(2 - len(world.running())))
    reconciled = condition(world.last_plan, "Reconciled")
    assert (reconciled.status, reconciled.reason, down) == ("False", "DataDoesNotFit", {0})
    world.failures.clear()
    world.edit(storage=storage("768Mi", "fast"))
    world.run()
    assert_settled(world, ("768Mi", "fast"))


@pytest.mark.parametrize(("task", "running"), [("copy", 2), ("restore", 1)])
def test_a_failed_job_is_retried_only_when_it_is_deleted(task, running):
    world = moving()
    world.failures[task] = "VolumeError"
    world.run()
    assert (condition(world.last_plan, "Reconciled").reason, len(world.running())) == ("VolumeMoveFailed", running)
    world.failures.clear()
    world.remove("Job", *world.names("Job"))
    world.run()
    assert_settled(world, NEW)


def test_a_lost_replica_is_replaced_before_the_copy_continues():
    world = in_phase("Copying")
    world.run(until=lambda: POD not in world.running())
    world.remove("Pod", "prometheus-x-0")
    assert world.run(until=lambda: len(world.running()) == 2) <= 3
    world.run()
    assert_settled(world, NEW)


@pytest.mark.parametrize("phase", ["Copying", "Copied"])
def test_a_copy_is_discarded_if_something_else_starts_the_pod(phase):
    world = in_phase(phase)
    world.run(until=lambda: any("-copy-" in job for job in world.names("Job")))
    world.write(world.stateful_sets[world.name])
    world.tick()
    world.run()
    assert_settled(world, NEW)


def test_a_pvc_that_the_move_did_not_create_is_neither_overwritten_nor_deleted():
    world = in_phase("Copied")
    world.run(until=lambda: (PVC, CLAIM) not in world.objects)
    world.write(world.pvcs[POD])
    plan = world.next_plan()
    assert not [item for item in actions(plan, Delete) if item.kind == PVC]
    assert STAGING in condition(plan, "Reconciled").message


def test_the_old_pvc_stays_if_the_staging_one_is_gone_although_it_is_cached():
    world = in_phase("Copied")
    del world.objects[PVC, STAGING]
    with pytest.raises(Conflict, match="was deleted"):
        world.run()
    assert "deletionTimestamp" not in world.objects[PVC, CLAIM]["metadata"]


@pytest.mark.parametrize("application", ["prometheus-snapshot", "debug"])
def test_only_finished_pods_of_our_jobs_are_deleted_to_release_the_old_pvc(application):
    world = moving()
    labels = {"app.kubernetes.io/managed-by": "prometheus-operator", "app.kubernetes.io/name": application}
    volumes = [{"name": "data", "persistentVolumeClaim": {"claimName": CLAIM}}]
    world.add_pod({"name": "other", "labels": labels}, {"volumes": volumes}, {"phase": "Succeeded"})
    if application == "debug":
        with pytest.raises(Conflict, match="Pod other uses"):
            world.run()
        assert len(world.running()) == 2
    else:
        world.run()
        assert_settled(world, NEW)


def test_no_move_starts_without_the_permission_to_delete_pvcs():
    world = moving()
    world.may_delete_pvcs = False
    with pytest.raises(Forbidden):
        world.run()
    assert (world.volumes(), len(world.running())) == ([OLD, OLD], 2)


def test_the_replica_in_progress_finishes_after_the_window_and_the_next_waits():
    world = in_phase("Copying")
    world.annotate(CLOSED)
    world.run()
    assert (world.volumes(), len(world.running())) == ([OLD, NEW], 2)
    assert "prometheus-x-0" in condition(world.last_plan, "MaintenancePending").message
    world.time += UNTIL_OPEN_SECONDS
    world.run()
    assert_settled(world, NEW)


@pytest.mark.parametrize("phase", ["Checking", "Copying", "Copied", "Restored"])
def test_hibernation_waits_for_the_replica_in_progress(phase):
    world = in_phase(phase)
    world.annotate({"triad.dev/hibernated": "true"})
    world.run()
    assert (
        world.running(),
        world.names("Job"),
    ) == ([], [])
    assert ((PVC, STAGING) in world.objects) == (phase != "Checking"), "it is kept until the pod has been ready"
    world.annotate({"triad.dev/hibernated": None})
    world.run()
    assert_settled(world, NEW)


def test_storage_cannot_be_removed_while_only_the_staging_pvc_has_the_data():
    world = in_phase("Copied")
    world.run(until=lambda: (PVC, CLAIM) not in world.objects)
    assert condition(world.edit(storage=None), "Accepted").reason == "VolumeMoveInProgress"


def test_a_shard_is_removed_only_when_it_has_a_stateful_set_again():
    world = moving(shards=2)
    pod = "prometheus-x-shard-1-1"
    world.run(until=lambda: pod not in world.running())
    assert condition(world.edit(shards=1), "Accepted").reason == "VolumeMoveInProgress"
    world.run(until=lambda: "prometheus-x-shard-1" in world.names("StatefulSet"))
    assert "prometheus-x-shard-1" in [item.name for item in actions(world.next_plan(), Delete)]


def test_a_move_starts_although_the_operator_stopped_while_it_recorded_the_edit():
    world = moving()
    status = world.status
    world.annotate(dict(world.next_plan().annotations))
    world.accept()
    world.status = status  # with the digest of the previous spec
    world.write_resource()
    world.run()
    assert_settled(world, NEW)


@pytest.mark.parametrize(("phase", "deleted"), [("Pending", [CLAIM, POD]), ("Running", [CLAIM])])
def test_an_unbound_pvc_is_replaced_without_a_copy(phase, deleted):
    world = moving()
    world.put({**world.pvcs[POD], "spec": storage()["volumeClaimTemplate"]["spec"], "status": {"phase": "Pending"}})
    world.step()
    world.step()
    world.tick()
    pod = world.objects["Pod", POD]
    stateful_set = world.objects["StatefulSet", "prometheus-x"]
    pod["metadata"]["ownerReferences"][0]["uid"] = stateful_set["metadata"]["uid"]  # it has adopted the pod
    world.write({**pod, "status": {"phase": phase}})
    assert [item.name for item in actions(world.next_plan(), Delete)] == deleted


def test_a_pvc_that_the_deleted_stateful_set_created_last_moves_too():
    world = moving()
    world.run(until=lambda: not world.names("StatefulSet"))
    pvc = world.objects[PVC, CLAIM]
    world.remove(PVC, CLAIM)
    world.write(pvc)
    world.run()
    assert_settled(world, NEW)


def test_a_pvc_to_which_a_policy_gives_another_class_moves_once():
    class WithPolicy(Simulated):
        async def create(self, manifest):
            await super().create({**manifest, "spec": {**manifest["spec"], "storageClassName": "enforced"}})

    world = WithPolicy(replicas=1)
    world.edit(storage=storage(*NEW))
    world.run()
    assert_settled(world, ("512Mi", "enforced"), pods=1)


def test_a_pvc_that_merely_differs_from_the_spec_stays():
    world = Simulated()
    world.write({**world.pvcs[POD], "spec": storage("2Gi", "chosen")["volumeClaimTemplate"]["spec"]})
    world.edit(retention="3d")
    world.run()
    assert world.volumes() == [OLD, ("2Gi", "chosen")]


def test_a_size_that_an_earlier_release_rejected_starts_a_move_only_after_another_edit():
    world = moving()
    rejected = {
        "type": "Accepted",
        "status": "False",
        "reason": "StorageShrinks",
        "observedGeneration": world.generation,
    }
    world.status["conditions"].append(rejected)
    world.write_resource()
    world.run()
    assert (world.volumes(), condition(world.last_plan, "Accepted").reason) == ([OLD, OLD], "StorageShrinks")
    world.edit()
    world.run()
    assert_settled(world, NEW)
