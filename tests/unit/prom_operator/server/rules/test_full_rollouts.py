"""Nothing else restarts a replica on a full volume either."""

import pytest

from common.operations.api import HIBERNATED_ANNOTATION
from prom_operator.server.observation.budgets import BUDGET_ANNOTATION
from prom_operator.server.observation.calls import PauseRollout, ResumeRollout
from tests.support.prom.deployed import STORAGE, Deployed, actions, condition
from tests.support.prom.observations import find_applied
from tests.support.prom.simulated import PVC, Simulated, storage
from tests.unit.prom_operator.cli.test_forecast import predict
from tests.unit.prom_operator.server.rules import test_disks
from tests.unit.prom_operator.server.rules.test_rebalancing import MOVE, placed
from tests.unit.prom_operator.server.rules.test_stuck_pods import rolling
from tests.unit.prom_operator.server.rules.test_wal_repair import (
    FULL,
    HEALTHY,
    KINDS,
    RESUMED,
    plan,
    restarted,
    writes_of,
)


def partition(found, name="prometheus-x"):
    return find_applied(found, "StatefulSet", name)["spec"]["updateStrategy"].get("rollingUpdate", {}).get("partition")


@pytest.mark.parametrize("kind", KINDS)
@pytest.mark.parametrize("readings", [FULL, RESUMED])
def test_edit_replaces_no_pod(kind, readings):
    world = Deployed(kind)
    world.edit(logLevel="debug")
    found = plan(world, readings, HEALTHY)
    assert partition(found, world.name) == 2
    assert condition(found, "Reconciled").reason == "VolumeFull"


def test_recreated_stateful_set_replaces_no_pod():
    world = Deployed()
    world.edit(logLevel="debug", storage=storage("2Gi"))
    world.orphan_pods()
    assert partition(plan(world, FULL, FULL)) == 2


def test_restarted_operator_replaces_no_pod_before_it_has_read_the_counters():
    world = Deployed()
    world.edit(logLevel="debug")
    assert partition(plan(world, (), (), reported=(test_disks.FULL,))) == 2


@pytest.mark.parametrize(("pods", "expected"), [("AAC", 2), ("ACC", 1), ("CCC", 3)])
def test_rollout_pauses_where_it_is(pods, expected):
    found = test_disks.plan(rolling(pods, storage=STORAGE), writes=test_disks.after(*FULL))
    assert [call.partition for call in actions(found, PauseRollout)] == [partition(found, "prometheus-p")] == [expected]


def test_rollout_pauses_under_an_invalid_spec():
    world = Deployed()
    world.edit(version="latest")
    found = plan(world, FULL, FULL)
    assert found.refused
    assert actions(found, PauseRollout)


def test_rollout_resumes_with_its_own_partition_when_the_last_replica_is_back():
    world = Deployed(updateStrategy={"type": "RollingUpdate", "rollingUpdate": {"partition": 1}})
    found = plan(world, RESUMED, HEALTHY)
    paused = find_applied(found, "StatefulSet", world.name)
    world.change_stateful_set(annotations=paused["metadata"]["annotations"], spec=paused["spec"])
    world.remove_pod("prometheus-x-0")
    for _ in range(2):
        found = plan(world, reported=found.conditions)
        assert (partition(found), actions(found, ResumeRollout)) == (2, [])
    world.put(world.pods["prometheus-x-0"])
    found = plan(world, HEALTHY, HEALTHY, reported=found.conditions)
    assert [call.partition for call in actions(found, ResumeRollout)] == [partition(found)] == [1]


def test_hibernation_waits():
    world = Deployed()
    world.annotate({HIBERNATED_ANNOTATION: "true"})
    found = plan(world, FULL, HEALTHY)
    assert find_applied(found, "StatefulSet", world.name)["spec"]["replicas"] == 2
    assert "room on the volume of prometheus-x-0" in condition(found, "Hibernated").message


def test_budget_allows_no_eviction():
    world = Deployed()
    world.annotate({BUDGET_ANNOTATION: "true"})
    assert find_applied(plan(world, FULL, HEALTHY), "PodDisruptionBudget", world.name)["spec"]["maxUnavailable"] == 0


@pytest.mark.parametrize(("readings", "expected"), [(HEALTHY, [1]), (RESUMED, [])])
def test_rebalancing_waits(readings, expected):
    world = placed()
    world.annotate(dict(world.annotate(MOVE).annotations))
    assert restarted(plan(world, HEALTHY, readings)) == expected


@pytest.mark.parametrize(("edit", "code"), [({"logLevel": "debug"}, "VolumeFull"), ({"storage": storage("2Gi")}, None)])
def test_plan_predicts_that_a_rollout_waits_and_an_expansion_does_not(edit, code):
    def report_full(world):
        world.status = {"conditions": [{"type": "DisksHaveRoom", "status": "False", "reason": "VolumeFull"}]}
        world.write_resource()

    blocked = predict(edit, prepare=report_full, storage=storage()).blocked
    assert (blocked and blocked.code) == code


class FullOnOldVolume(Simulated):
    """The writes of the first replica fail for as long as its first pod runs."""

    full_pod = None

    def next_plan(self):
        full = self.full_pod is not None and self.objects.get(("Pod", "prometheus-x-0")) == self.full_pod
        return self.plan_with(writes=writes_of(self, FULL)) if full else super().next_plan()


def test_full_replica_moves_first_and_never_starts_on_its_old_volume():
    world = stopped_on_full_volume("copy")
    assert "stays stopped" in condition(world.last_plan, "Reconciled").message
    world.remove("Job", *world.names("Job"))
    world.run()
    assert (world.volumes(), len(world.running())) == ([("2Gi", "fast")] * 2, 2)


def stopped_on_full_volume(failing_task):
    world = FullOnOldVolume()
    world.full_pod = world.objects["Pod", "prometheus-x-0"]
    world.failures[failing_task] = "VolumeError"
    world.edit(storage=storage("2Gi", "fast"))
    world.run()
    assert world.running() == ["prometheus-x-1"]
    world.failures.clear()
    return world


@pytest.mark.parametrize(
    ("task", "volume"), [("copy", ("1Gi", "standard")), ("copy", ("3Gi", "fast")), ("restore", ("1Gi", "standard"))]
)
def test_storage_edit_waits_until_the_full_replica_has_started_with_room(task, volume):
    world = stopped_on_full_volume(task)
    world.edit(storage=storage(*volume))
    world.run()
    assert world.running() == ["prometheus-x-1"]
    assert condition(world.last_plan, "Accepted").reason == "VolumeMoveInProgress"

    world.remove("Job", *world.names("Job"))
    world.run(until=lambda: len(world.running()) == 2)
    size, storage_class = world.volumes()[0]
    assert size != "1Gi" and storage_class == "fast"
    world.run()
    assert world.volumes() == [volume] * 2


def test_deleting_the_staging_pvc_starts_the_replica_on_its_full_volume():
    world = stopped_on_full_volume("copy")
    (staging,) = (name for name in world.names(PVC) if name.endswith("-staging"))
    assert f"delete PVC {staging}" in condition(world.last_plan, "Reconciled").message
    world.edit(storage=storage())
    pvc = world.objects[PVC, staging]
    world.write(pvc | {"metadata": pvc["metadata"] | {"deletionTimestamp": "2027-01-01T00:00:00Z"}})
    world.run()
    assert (world.volumes(), len(world.running())) == ([("1Gi", "standard")] * 2, 2)
