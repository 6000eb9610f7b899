"""Volumes grow with the database up to `maxSize`, and the quota follows."""

import pytest
from msgspec.structs import replace

from common.control.objects.storage import GrowClaim
from common.operations.settings import Operations
from common.operations.window import Window
from etcd_operator.analyze import analyze
from etcd_operator.cluster.state import Expansion, MaintenanceState, decode_maintenance_state
from etcd_operator.membership.observation import DataFault
from etcd_operator.volumes.usage import record_growth
from tests.support.etcd.observations import applied, cluster, next_actions

GIB = 1 << 30


def filled(database, capacities=(8, 8, 8), max_size="64Gi", **fields):
    observed = cluster(storage={"maxSize": max_size} if max_size else {}, **fields)
    sizes = [capacity * GIB for capacity in capacities]
    return replace(
        observed,
        members=tuple(
            replace(m, db_size=int(database * GIB), db_size_in_use=int(database * GIB)) for m in observed.members
        ),
        claims=tuple(replace(c, capacity=size, requested=size) for c, size in zip(observed.claims, sizes, strict=True)),
    )


def expansions(observed):
    return [(s.action.claim, s.action.size) for s in analyze(observed).steps if isinstance(s.action, GrowClaim)]


def quota(observed):
    arguments = applied(observed, "StatefulSet")["spec"]["template"]["spec"]["containers"][0]["args"]
    return next((round(int(a.partition("=")[2]) / GIB, 1) for a in arguments if a.startswith("--quota-backend")), None)


def test_volumes_grow_before_the_quota_is_reached():
    assert expansions(filled(1.5)) == []
    assert expansions(filled(1.7)) == [("data-db-0", "12Gi")]
    assert expansions(filled(1.7, (12, 8, 12))) == [("data-db-1", "12Gi")]
    assert expansions(filled(1.7, max_size="")) == []


def test_only_the_volume_that_grows_now_is_recorded():
    steps = record_growth(filled(1.7)).steps
    assert decode_maintenance_state(steps[0].action.object["data"]).expanded.keys() == {"db-0"}


def test_all_volumes_grow_shortly_before_the_quota_is_reached():
    assert [name for name, _ in expansions(filled(2.2))] == ["data-db-0", "data-db-1", "data-db-2"]


def test_replaced_member_gets_room_for_the_database_in_one_expansion():
    ((name, size),) = expansions(filled(5, (27, 8, 27)))
    assert name == "data-db-1"
    assert int(size.removesuffix("Mi")) > 24 * 1024


def test_volume_that_holds_the_quota_does_not_grow():
    assert expansions(filled(1.9, etcd={"quotaBackend": "2Gi"})) == []
    assert expansions(filled(7.9, (30, 30, 30))) == []


@pytest.mark.parametrize(
    ("observed", "expected"),
    [
        (filled(1, max_size=""), None),
        (filled(1, (12, 12, 8)), 2.3),
        (filled(1, (12, 12, 12)), 3.5),
        (filled(1, (64, 64, 64)), 8),
        (filled(1, (64, 64, 64), etcd={"quotaBackend": "3Gi"}), 3),
    ],
)
def test_quota_follows_the_smallest_volume(observed, expected):
    assert quota(observed) == expected


def test_quota_stays_when_max_size_is_removed():
    observed = filled(3, (18, 18, 18), max_size="")
    assert quota(replace(observed, record=replace(observed.record, default_quota=5 * GIB))) == 5


def test_volume_at_max_size_is_reported():
    plan = analyze(filled(1.7, max_size="8Gi"))
    assert [c.reason for c in plan.conditions if c.type == "VolumesHaveRoom"] == ["MaxSizeReached"]
    assert 0.7 < plan.metrics["volume_usage_ratio"] < 0.8


def test_full_volume_grows_once_until_its_member_has_had_time_to_restart():
    def crashed(capacity, now):
        observed = filled(0.1, (capacity, 8, 8), down="a", leader="b")
        pods = (replace(observed.pods[0], sign=DataFault.FULL), *observed.pods[1:])
        return replace(
            observed, pods=pods, now=now, maintenance_state=MaintenanceState(expanded={"db-0": Expansion(8 * GIB, 0)})
        )

    assert expansions(crashed(8, now=1)) == [("data-db-0", "12Gi")]
    assert expansions(crashed(12, now=300)) == []
    assert expansions(crashed(12, now=700)) == [("data-db-0", "18Gi")]


def test_restart_for_the_raised_quota_does_not_wait_for_the_window():
    closed = Operations(window=Window(is_closed=True, changes_at=1e9))
    observed = replace(filled(1.7, (12, 12, 12), outdated="abc"), operations=closed, now=1000)
    assert next_actions(observed) == []
    grown = MaintenanceState(expanded={"db-2": Expansion(8 * GIB, 990)})
    assert next_actions(replace(observed, maintenance_state=grown)) == ["RestartMember db-2"]
