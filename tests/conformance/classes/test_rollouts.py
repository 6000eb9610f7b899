"""An edit of a class reaches the running clusters of each application in waves."""

from itertools import groupby, pairwise

import pytest

from common.testing.kubernetes.documents import condition_of
from common.text import timestamp
from tests.conformance.classes.fleet import SOAK_SECONDS, WAVES, open_fleet
from tests.conformance.verdicts.clusters import APPLICATIONS
from tests.conformance.verdicts.plan_command import triad_plan

FIRST, SECOND, LAST = WAVES.values()


@pytest.fixture
def fleet(request):
    with open_fleet(request.param) as opened:
        yield opened


def run_for(*in_ci, rare=APPLICATIONS):
    others = (pytest.param(name, marks=pytest.mark.rare) for name in rare if name not in in_ci)
    return pytest.mark.parametrize("fleet", [*in_ci, *others], indirect=True)


WITH_KILLS = pytest.mark.parametrize("kills_operator", [pytest.param(False, marks=pytest.mark.rare), True])


@run_for("etcd")
@WITH_KILLS
def test_a_version_moves_through_three_waves(fleet, kills_operator):
    fleet.start()
    fleet.kills_operator = kills_operator
    fleet.set_version(fleet.new, maxConcurrent=3)
    fleet.reach("RolloutComplete")
    assert fleet.versions() == {name: {fleet.new} for name in WAVES.values()}
    updates = [(name, [time for _, _, time in pods]) for name, pods in groupby(fleet.started, lambda pod: pod[0])]
    assert [name for name, _ in updates] == [FIRST, SECOND, LAST]
    assert all(later[0] - earlier[-1] > SOAK_SECONDS for (_, earlier), (_, later) in pairwise(updates))
    assert (fleet.kills > 20) == kills_operator

    fleet.writes.clear()
    fleet.idle(300)
    assert not [write for write in fleet.writes if write.resource == fleet.class_resource]


def halt_at_first_cluster(fleet, kills_operator):
    fleet.start()
    fleet.kills_operator = kills_operator
    fleet.crashing = {fleet.new}
    fleet.set_version(fleet.new, maxConcurrent=3)
    fleet.reach("RolloutHalted")
    assert fleet.cluster(FIRST)["metadata"]["uid"] in fleet.rolled_out["message"]
    assert condition_of(fleet.cluster_class, "Stalled")["reason"] == "RolloutHalted"
    fleet.create("new", "dev")
    fleet.wait(lambda: fleet.versions()["new"])
    assert fleet.versions()["new"] == {fleet.old}


@run_for("etcd", rare=("prometheus", "postgres"))
@WITH_KILLS
def test_a_bad_version_stops_at_the_first_cluster_until_it_is_reverted(fleet, kills_operator):
    """An Elasticsearch node that has started on a version cannot go back."""
    halt_at_first_cluster(fleet, kills_operator)
    fleet.set_version(fleet.old)
    fleet.reach("RolloutComplete")
    assert all(versions == {fleet.old} for versions in fleet.versions().values())
    assert {name for name, _, _ in fleet.started} == {FIRST, "new"}


@run_for()
def test_a_fix_repairs_the_failed_cluster_and_then_reaches_the_others(fleet):
    halt_at_first_cluster(fleet, kills_operator=True)
    fleet.set_version(fleet.newer)
    fleet.reach("RolloutComplete")
    assert all(versions == {fleet.newer} for versions in fleet.versions().values())
    assert {name for name, version, _ in fleet.started if version == fleet.new} == {FIRST}
    assert next(name for name, version, _ in fleet.started if version == fleet.newer) == FIRST


@run_for("prometheus")
def test_plan_lists_what_each_cluster_would_do_in_the_order_of_the_waves(fleet):
    fleet.start()
    fleet.create("pinned", "dev", version=fleet.spelled(fleet.old))
    fleet.wait(lambda: fleet.rollout["progress"] == "4/4")
    fleet.started.clear()
    cluster_class, *clusters = triad_plan(fleet.adapter, fleet.class_manifest(fleet.new))["resources"]
    assert "Not changed by it: default/pinned." in cluster_class["notes"]
    assert [(one["name"], one["action"]) for one in clusters] == [(name, "affected") for name in WAVES.values()]
    for wave, cluster in zip(WAVES, clusters, strict=True):
        assert f"Class standard updates it in wave {wave}." in cluster["notes"]

    fleet.set_version(fleet.new)
    fleet.reach("RolloutComplete")
    assert [one["name"] for one in clusters for _ in one["restarts"]] == [name for name, _, _ in fleet.started]
    fleet.idle(20)
    assert condition_of(fleet.cluster("pinned"), "ClassApplied")["reason"] == "RevisionCurrent"


@run_for(rare=["elasticsearch"])
def test_a_cluster_that_cannot_be_downgraded_keeps_running_and_is_named(fleet):
    fleet.start()
    fleet.set_version(fleet.new, soak="1d")
    fleet.reach("Soaking")
    fleet.set_version(fleet.old)
    fleet.reach("SomeClustersBehind")
    assert f"last accepted spec: {fleet.cluster(FIRST)['metadata']['uid']}" in fleet.rolled_out["message"]
    assert fleet.versions() == {FIRST: {fleet.new}, SECOND: {fleet.old}, LAST: {fleet.old}}

    fleet.api.patch(fleet.resource, FIRST, {"spec": {"version": fleet.new}})
    fleet.reach("RolloutComplete")


@run_for(rare=["etcd"])
def test_a_closed_window_and_a_hibernated_cluster_run_no_deadline(fleet):
    fleet.start()
    fleet.create("asleep", "dev")
    fleet.wait(lambda: fleet.rollout["progress"] == "4/4")
    fleet.api.patch(fleet.resource, "asleep", {"spec": {"hibernated": True}})
    fleet.api.patch(
        fleet.resource, SECOND, {"spec": {"maintenanceWindows": [{"schedule": "0 0 20 * *", "duration": "1h"}]}}
    )
    fleet.wait(lambda: not fleet.versions()["asleep"])
    fleet.set_version(fleet.new)
    fleet.reach("WaitingForWindow")
    fleet.idle(600)
    assert fleet.rolled_out["reason"] == "WaitingForWindow"

    until = {"triad.dev/maintenance-until": timestamp(fleet.kubernetes.now + 3600)}
    fleet.api.patch(fleet.resource, SECOND, {"metadata": {"annotations": until}})
    fleet.reach("SomeClustersBehind")
    fleet.api.patch(fleet.resource, "asleep", {"spec": {"hibernated": False}})
    fleet.reach("RolloutComplete")
    assert all(versions == {fleet.new} for versions in fleet.versions().values())


@run_for("etcd", "prometheus", rare=())
def test_a_failed_rehearsal_halts_the_rollout_before_any_pod_restarts(fleet):
    """The clusters have no backup to rehearse with."""
    fleet.start()
    rehearsal = {"rehearsal": {"beforeUpgrade": True}}
    if fleet.application == "prometheus":
        rehearsal = {"metadata": {"annotations": {"triad.dev/rehearsal": "{beforeUpgrade: true}"}}}
    fleet.set_version(fleet.new, rehearsal)
    fleet.reach("RolloutHalted")
    assert "(RehearsalFailed)" in fleet.rolled_out["message"]
    assert fleet.started == []
