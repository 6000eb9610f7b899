import dataclasses

import pytest
from msgspec.structs import replace

from common.features.backups.api import Destination
from common.features.backups.schedules.observation import ObservedJob
from common.replicated.api import RestoreSource, SnapshotInfo
from common.replicated.observation import BOOTSTRAP, REMOVED_PVC, RESTORED, JobResult, RecordState
from common.sdk import Apply, ClusterSpec, ClusterStatus, Delete, Storage, observe_example, plan_example
from common.workload.maintenance_window import MaintenanceWindow
from tests.support.sample_application import CACHE

CLOSED = [MaintenanceWindow(schedule="0 2 * * sat", duration="1h")]
FAST = Storage(storage_class_name="fast")
SOURCE = RestoreSource(destination=Destination(bucket="backups"))


def cluster(facts=(0, 0, 0), leader="db-0", **edit):
    deployed = ClusterSpec(version="1", size=len(facts))
    return observe_example(CACHE, replace(deployed, **edit), facts, {"LEADER": leader}, deployed)


def with_member(observed, name, **changes):
    return replace(observed, members=tuple(replace(m, **changes) if m.name == name else m for m in observed.members))


def losing_volume(observed, name):
    return with_member(observed, name, pvc=replace(observed.member(name).pvc, terminating=True))


def recorded(observed, uid):
    return replace(observed, state={**observed.state, REMOVED_PVC: uid})


def steps(observed):
    def describe(action):
        if isinstance(action, Apply):
            return f"apply {action.object['kind']} {action.object['spec'].get('replicas', '')}".strip()
        return f"delete {action.name}" if isinstance(action, Delete) else action

    return [describe(step.action) for step in plan_example(CACHE, observed).steps]


def reason(observed):
    return next(c.reason for c in plan_example(CACHE, observed).conditions if c.type == "Progressing")


def after_recording(observed):
    return replace(observed, state={**observed.state, **steps(observed)[0].values})


def with_extra_member(observed):
    extra = observe_example(CACHE, observed.spec, [0] * (observed.spec.size + 1)).members[-1]
    return replace(after_recording(observed), members=(*observed.members, extra))


def new(**spec):
    observed = cluster([None], **spec)
    return replace(with_member(observed, "db-0", pod=None, pvc=None), workload=None, state={})


def test_a_settled_cluster_has_no_steps():
    assert (steps(cluster()), reason(cluster())) == ([], "Settled")
    assert plan_example(CACHE, cluster()).status["readyMembers"] == 3


def test_the_status_has_the_fields_of_the_application():
    class Status(ClusterStatus, rename="camel", frozen=True):
        used_bytes: int = 0

    app = dataclasses.replace(CACHE, status=lambda observed: Status(sum(m.facts for m in observed.members)))
    status = plan_example(app, cluster([1, 2])).status
    assert (status["usedBytes"], status["leader"], status["size"]) == (3, "db-0", 2)


def test_only_a_cluster_without_volumes_may_create_empty_data():
    assert steps(new()) == [RecordState({BOOTSTRAP: "db-0"}, "1")]
    retained = with_member(new(restore_from=SOURCE), "db-0", pvc=cluster().members[0].pvc)
    assert steps(retained) == [RecordState({BOOTSTRAP: ""}, "1")]
    assert steps(replace(cluster(), state={BOOTSTRAP: "db-0"})) == [RecordState({BOOTSTRAP: ""}, "1")]


def test_no_member_starts_before_the_restore_has_succeeded():
    observed = replace(new(restore_from=SOURCE), state={BOOTSTRAP: "db-0"})
    assert steps(observed) == ["apply PersistentVolumeClaim", "apply Job"]
    running = ObservedJob(name="db-restore", result=JobResult())
    failed = replace(running, ended=True, result=JobResult(reason="AccessDenied"))
    for job, expected in ((running, "Restoring"), (failed, "RestoreFailed")):
        without_source = replace(observed, restore=job, resource=new().resource)
        assert (steps(without_source), reason(without_source)) == ([], expected)
    done = replace(running, ended=True, succeeded=True, result=JobResult(taken=SnapshotInfo(key="k", time="", size=1)))
    assert steps(replace(observed, restore=done)) == [RecordState({BOOTSTRAP: "", RESTORED: "k"}, "1")]


def test_a_rollout_restarts_the_leader_last_and_only_while_all_are_healthy():
    assert steps(cluster(version="2")) == ["delete db-2"]
    assert steps(cluster(version="2", leader="db-2")) == ["delete db-1"]
    assert steps(with_member(cluster(version="2"), "db-1", problem="lags")) == []
    assert steps(losing_volume(cluster(version="2"), "db-2")) == []


def test_no_pod_is_deleted_before_the_stateful_set_has_the_new_template():
    observed = cluster(version="2")
    assert steps(replace(observed, workload=cluster().workload)) == []
    assert steps(replace(observed, workload=replace(observed.workload, is_observed=False))) == []


def test_a_rollout_waits_for_the_window_unless_the_pod_is_down():
    assert steps(cluster(version="2", maintenance_windows=CLOSED)) == []
    assert reason(cluster(version="2", maintenance_windows=CLOSED)) == "MaintenancePending"
    assert steps(cluster([0, None, 0], version="2", maintenance_windows=CLOSED)) == ["delete db-1"]


def test_scaling_down_keeps_the_leader_and_waits_for_the_others():
    assert steps(cluster(size=5)) == ["apply StatefulSet 5"]
    assert steps(cluster(size=1)) == steps(cluster([0, 0, None], size=1)) == [RecordState({REMOVED_PVC: "db-2"}, "1")]
    assert steps(recorded(cluster(size=1), "db-2")) == ["apply StatefulSet 2"]
    assert steps(cluster([0, None, 0], size=2)) == []
    assert (steps(cluster(size=2, leader="db-2")), reason(cluster(size=2, leader="db-2"))) == ([], "LeaderMustChange")


@pytest.mark.parametrize(
    ("facts", "leader", "has_pod", "expected"),
    [
        ([0], "db-0", False, ["delete data-db-1"]),
        ([0], "db-0", True, []),
        ([None], "db-0", False, []),
        ([0], "db-1", False, []),
    ],
)
def test_a_removed_volume_is_deleted_only_if_the_others_have_the_data(facts, leader, has_pod, expected):
    removed = cluster().members[1]
    observed = replace(cluster(facts, leader), removed=(removed if has_pod else replace(removed, pod=None),))
    assert steps(recorded(observed, "db-1")) == expected
    assert steps(recorded(observed, "another")) == []


def test_a_move_recreates_the_stateful_set_and_spares_the_leader():
    moving = cluster(storage=FAST)
    assert steps(replace(moving, workload=cluster().workload)) == ["delete db"]
    moving = replace(moving, workload=observe_example(CACHE, moving.spec, [0]).workload)
    assert steps(after_recording(moving)) == ["apply StatefulSet 4"]
    assert steps(with_extra_member(moving))[1:] == ["delete data-db-2"]
    assert steps(after_recording(losing_volume(with_extra_member(moving), "db-1"))) == ["delete db-1"]
    assert steps(with_member(moving, "db-0", problem="is down")) == []
    for name in ("db-1", "db-2"):
        moving = with_member(moving, name, pvc=replace(moving.member(name).pvc, storage_class="fast"))
    moving = after_recording(moving)
    assert (steps(moving), reason(moving)) == ([], "LeaderMustChange")


def test_volumes_grow_even_while_a_member_is_down():
    assert [(call.claim, call.size) for call in steps(cluster([None, 0], storage=Storage(size="2Gi")))] == [
        ("data-db-0", "2Gi")
    ]
    assert [call.size for call in steps(cluster([None, 900 << 20], storage=Storage(max_size="2Gi")))] == ["1536Mi"]
    fixed = replace(cluster(storage=Storage(size="2Gi")), fixed_classes=frozenset({""}))
    assert (steps(fixed), reason(fixed)) == ([], "VolumesCannotGrow")


def test_pausing_stops_all_steps_and_hibernation_all_pods():
    assert (steps(cluster(version="2", paused=True)), reason(cluster(paused=True))) == ([], "Paused")
    assert steps(cluster(version="2", hibernated=True)) == ["apply StatefulSet 0"]


@pytest.mark.parametrize(("facts", "available"), [((0, None, None), "True"), ((None, 0, 0), "False")])
def test_a_cluster_is_available_only_while_its_leader_is_healthy(facts, available):
    conditions = plan_example(CACHE, cluster(facts)).conditions
    assert [condition.status for condition in conditions if condition.type == "Available"] == [available]
