from dataclasses import replace

from common.cli.registered.forecast import predict
from common.sdk import ClusterSpec, Storage, observe_example, wait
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


def test_a_move_stops_at_the_leader():
    moving = forecast(storage=Storage(storage_class_name="fast"))
    assert (waves(moving), moving.blocked.code) == ([("db-2", 1), ("db-0", 2)], "LeaderMustChange")


def test_the_effects_of_an_undeclared_rule_are_unknown():
    assert forecast(replace(CACHE, rules=(lambda observed: wait("Own", "Compacting"),))).unknown


def test_a_switchover_restarts_the_primary():
    spec = PostgresSpec(version="17.10", size=2, primary=1)
    observed = observe_example(POSTGRES, spec, [Facts(in_recovery=False), Facts(in_recovery=True)], {"PRIMARY": "db-0"})
    assert waves(predict(POSTGRES, observed)) == [("db-0", 1)]
