from dataclasses import replace

from msgspec import structs

from common.cli.registered.forecast import predict
from common.features.certificates.secret_annotations import ROTATE_CA
from common.sdk import ClusterSpec, Condition, Operation, OperationType, Plan, Storage, observe_example, wait
from postgres_operator.api import Facts, PostgresSpec
from postgres_operator.application import POSTGRES
from tests.support.sample_application import CACHE


def forecast(app=CACHE, leader="db-1", **spec):
    edited = ClusterSpec(**{"version": "1", "size": 3} | spec)
    return predict(app, observe_example(app, edited, [0, 0, 0], {"LEADER": leader}, ClusterSpec(version="1", size=3)))


def waves(predicted):
    return [(restart.pod, restart.wave) for restart in predicted.restarts]


def test_restarts_are_in_the_order_of_the_rollout():
    assert waves(forecast()) == []
    assert waves(forecast(version="2")) == [("db-2", 1), ("db-0", 2), ("db-1", 3)]


def test_scaling_names_the_pods_and_the_deleted_pvcs():
    assert forecast(size=4).added == ("db-3",)
    smaller = forecast(size=2)
    assert (smaller.removed, [loss.name for loss in smaller.data_loss], smaller.blocked) == (
        ("db-2",),
        ["data-db-2"],
        None,
    )
    assert forecast(size=1).blocked.code == "LeaderMustChange"


def test_a_move_is_blocked_at_the_leader_which_moves_last():
    moving = forecast(storage=Storage(storage_class_name="fast"))
    assert (waves(moving), moving.blocked.code) == ([("db-2", 1), ("db-0", 2), ("db-1", 3)], "LeaderMustChange")


def test_the_effects_of_an_undeclared_rule_are_unknown():
    assert forecast(replace(CACHE, rules=(lambda observed: wait("Own", "Compacting"),))).unknown


def test_a_switchover_restarts_the_primary():
    spec = PostgresSpec(version="17.10", size=2, primary=1)
    observed = observe_example(POSTGRES, spec, [Facts(in_recovery=False), Facts(in_recovery=True)], {"PRIMARY": "db-0"})
    assert waves(predict(POSTGRES, observed)) == [("db-0", 1)]


def test_a_move_adds_and_removes_an_extra_member():
    moving = forecast(replace(CACHE, leader=None), storage=Storage(size="512Mi"))
    assert (moving.added, moving.removed, moving.blocked) == (("db-3",), ("db-3",), None)
    assert {loss.name for loss in moving.data_loss} == {f"data-db-{ordinal}" for ordinal in range(4)}


def test_a_move_whose_data_does_not_fit_deletes_nothing():
    moving = forecast(replace(CACHE, used_bytes=lambda _: 600 << 20), storage=Storage(size="512Mi"))
    assert (moving.blocked.code, moving.data_loss, moving.restarts) == ("DataDoesNotFit", (), ())


def test_a_rule_that_only_reports_has_no_unknown_effect():
    assert not forecast(
        replace(CACHE, rules=(lambda _: Plan(conditions=(Condition("Lag", "False", "None"),)),))
    ).unknown


def test_an_application_declares_its_losses_and_obstacles():
    switchover = Operation(OperationType.SWITCHOVER, "a switchover", obstacle="db-2 to catch up")
    predicted = forecast(replace(CACHE, data_loss=lambda _: "the last writes", operations=lambda _: [switchover]))
    assert [(loss.why, loss.replicated) for loss in predicted.data_loss] == [("the last writes", False)]
    assert predicted.blocked.message == "A switchover waits for db-2 to catch up"


def test_a_ca_rotation_restarts_each_member_three_times():
    observed = observe_example(CACHE, ClusterSpec(version="1", size=2), [0, 0])
    metadata = structs.replace(observed.resource.metadata, annotations={ROTATE_CA: "1"})
    rotating = structs.replace(observed, resource=structs.replace(observed.resource, metadata=metadata))
    assert [pod for pod, _ in waves(predict(CACHE, rotating))] == ["db-1", "db-0"] * 3


def test_hibernation_removes_the_pods_and_is_not_blocked():
    stopping = forecast(hibernated=True)
    assert (stopping.removed, stopping.blocked, stopping.data_loss) == (("db-2", "db-1", "db-0"), None, ())


def test_hibernation_that_waits_for_a_deleted_pvc_lists_the_pods_that_it_stops_later():
    observed = observe_example(CACHE, ClusterSpec(version="1", size=2, hibernated=True), [0, 0])
    first, last = observed.members
    deleted = structs.replace(last, pvc=structs.replace(last.pvc, terminating=True))
    stopping = predict(CACHE, structs.replace(observed, members=(first, deleted)))
    assert (stopping.removed, stopping.blocked is None) == (("db-1", "db-0"), False)


def test_a_member_that_cannot_start_blocks_the_removal_that_follows_its_recovery():
    spec = ClusterSpec(version="1", size=3)
    observed = observe_example(CACHE, structs.replace(spec, size=2), [0, None, 0], {"LEADER": "db-0"}, spec)
    members = (structs.replace(m, failure_reason="" if m.ready else "CrashLoopBackOff") for m in observed.members)
    smaller = predict(CACHE, structs.replace(observed, members=tuple(members)))
    assert (smaller.removed, "db-1" in smaller.blocked.message) == (("db-2",), True)


def test_members_that_the_user_cannot_reach_are_presumed_healthy():
    observed = observe_example(CACHE, ClusterSpec(version="2", size=2), [0, 0], None, ClusterSpec(version="1", size=2))
    members = (structs.replace(member, facts=None, problem="was not probed") for member in observed.members)
    upgrade = predict(CACHE, structs.replace(observed, members=tuple(members)))
    assert ([restart.why for restart in upgrade.restarts], upgrade.blocked) == (
        ["The version changes from 1 to 2"] * 2,
        None,
    )
