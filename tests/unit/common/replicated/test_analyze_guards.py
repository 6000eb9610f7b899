"""What keeps a step from stopping a pod or deleting a volume."""

import dataclasses

import pytest
from msgspec.structs import replace

from common.features.backups.schedules.observation import ObservedRun, ObservedSnapshots
from common.features.certificates.calls import IssueCertificates
from common.features.certificates.secret_annotations import ROTATE_CA
from common.replicated import volume_record
from common.replicated.observation import BOOTSTRAP
from common.sdk import Refused, Storage, plan_example
from tests.support.sample_application import CACHE
from tests.unit.common.replicated.test_analyze import (
    CLOSED,
    FAST,
    after_recording,
    cluster,
    losing_volume,
    reason,
    recorded,
    steps,
    with_extra_member,
    with_member,
)

SNAPSHOT = ObservedSnapshots(runs=(ObservedRun(name="nightly", started=1.0),))
MOVING = with_extra_member(cluster(storage=FAST))
STARTS = {
    "restart": cluster(version="2"),
    "scale-down": recorded(cluster(size=2), "db-2"),
    "move": MOVING,
    "hibernate": cluster(hibernated=True),
}
CONTINUATIONS = {
    "removed volume": recorded(replace(cluster([0, 0]), removed=(replace(cluster().members[2], pod=None),)), "db-2"),
    "moved pod": losing_volume(after_recording(MOVING), "db-2"),
}
ALL = STARTS | CONTINUATIONS


def edited(observed, **spec):
    return replace(observed, resource=replace(observed.resource, spec=replace(observed.spec, **spec)))


@pytest.mark.parametrize("name", ALL)
def test_each_step_confirms_its_admission(name):
    planned = plan_example(CACHE, ALL[name]).steps
    assert planned and all(step.admission for step in planned)


@pytest.mark.parametrize("name", ALL)
def test_a_terminating_or_unmanaged_pvc_is_no_copy(name):
    assert steps(losing_volume(ALL[name], "db-0")) == []
    unmanaged = with_member(ALL[name], "db-0", pvc=None, has_unmanaged_pvc=True)
    if name in ("move", "moved pod"):
        unmanaged = after_recording(unmanaged)  # the move forgets that PVC
    assert steps(unmanaged) == []


@pytest.mark.parametrize("name", ALL)
def test_only_a_started_step_goes_on_during_a_snapshot(name):
    observed = replace(ALL[name], snapshots=SNAPSHOT)
    assert steps(observed) == ([] if name in STARTS else steps(ALL[name]))
    assert reason(observed) != "Settled"


@pytest.mark.parametrize("name", ALL)
def test_a_pause_stops_each_step_and_lists_it(name):
    plan = plan_example(CACHE, edited(ALL[name], paused=True))
    assert plan.steps == ()
    assert [operation.waits_for for operation in plan.operations] == ["Pause"]


def test_a_repair_spares_a_pod_whose_pvc_is_terminating_or_unmanaged():
    broken = cluster([0, None, 0], version="2")
    assert steps(losing_volume(broken, "db-1")) == []
    assert reason(losing_volume(broken, "db-1")) == "RestartWouldLoseData"
    assert steps(with_member(broken, "db-1", pvc=None, has_unmanaged_pvc=True)) == []


def test_a_terminating_pvc_is_not_deleted_again():
    observed = CONTINUATIONS["removed volume"]
    member = observed.removed[0]
    assert steps(replace(observed, removed=(replace(member, pvc=replace(member.pvc, terminating=True)),))) == []


def test_a_move_stops_no_pod_for_a_pvc_that_the_user_deleted_before_the_extra_member_exists():
    assert "delete db-2" not in steps(losing_volume(cluster(storage=FAST), "db-2"))


def test_a_move_deletes_nothing_while_the_extra_member_cannot_be_added():
    assert steps(replace(after_recording(cluster(storage=FAST)), unmanaged_pvcs=("data-db-3",))) == []


def test_a_move_checks_the_class_and_the_fit_before_each_volume():
    assert steps(replace(MOVING, missing_classes=frozenset({"fast"}))) == []
    assert steps(with_member(MOVING, "db-0", facts=2 << 30)) == []


def test_a_move_deletes_nothing_without_a_stateful_set():
    assert steps(replace(MOVING, workload=None)) == []


def test_a_move_does_not_stop_a_member_that_has_become_the_leader():
    observed = CONTINUATIONS["moved pod"]
    observed = replace(observed, state={**observed.state, "LEADER": "db-2"})
    assert (steps(observed), reason(observed)) == ([], "LeaderMustChange")


def test_only_a_volume_that_is_half_moved_ignores_the_window():
    closed = cluster(maintenance_windows=CLOSED).operations
    assert steps(replace(MOVING, operations=closed)) == []
    assert steps(replace(CONTINUATIONS["moved pod"], operations=closed)) == ["delete db-2"]


def test_a_pvc_that_got_a_volume_after_all_is_not_deleted_as_unbound():
    bound = edited(cluster([None]), storage=Storage(size="2Gi"))
    unbound = with_member(
        bound, "db-0", pvc=replace(bound.members[0].pvc, waits=True, capacity=0, resource_version="7")
    )
    observed = replace(after_recording(unbound), workload=cluster([None], storage=bound.spec.storage).workload)
    assert steps(observed) == ["delete data-db-0", "delete db-0"]
    assert plan_example(CACHE, observed).steps[0].action.resource_version == "7"
    assert steps(losing_volume(observed, "db-0")) == []
    assert steps(replace(unbound, workload=None)) == []
    assert "delete data-db-0" not in steps(replace(observed, members=bound.members))


def test_hibernation_waits_for_the_creation_and_for_mixed_versions():
    assert steps(replace(cluster([None], hibernated=True), state={BOOTSTRAP: "db-0"})) == []
    upgrading = with_member(cluster(version="2", hibernated=True), "db-1", version="2")
    assert steps(upgrading) == ["delete db-2"]


def test_a_ca_rotation_waits_for_the_window():
    def rotating(observed):
        metadata = replace(observed.resource.metadata, annotations={ROTATE_CA: "1"})
        return replace(observed, resource=replace(observed.resource, metadata=metadata))

    assert len(steps(rotating(cluster()))) == 1
    assert steps(rotating(cluster(maintenance_windows=CLOSED))) == []


def test_certificates_are_renewed_while_the_spec_is_rejected():
    def reject(spec):
        raise Refused("InvalidSpec", "spec.size must be odd")

    app = dataclasses.replace(CACHE, validate=reject)
    observed = cluster()
    with pytest.raises(Refused):
        plan_example(app, observed)
    plan = plan_example(app, replace(observed, now=observed.certificates.expires - 86400))
    assert [(type(step.action), step.action.parts) for step in plan.steps] == [(IssueCertificates, ("member", "admin"))]
    assert plan.rejects_spec


def test_a_recorded_move_has_not_started_before_its_pvc_is_deleted():
    interrupted = after_recording(MOVING)
    assert not volume_record.is_given_up(interrupted, interrupted.member("db-2"))
    assert [one.state for one in plan_example(CACHE, replace(interrupted, snapshots=SNAPSHOT)).operations] == [
        "Running",
        "Waiting",
    ]


def test_a_repair_leaves_a_half_moved_member_to_the_move():
    observed = CONTINUATIONS["moved pod"]
    outdated = replace(observed.member("db-2").pod, annotations={})
    assert steps(with_member(observed, "db-2", pod=outdated, ready=False, facts=None, problem="is down")) == [
        "delete db-2"
    ]
