"""Stalled replay, aborted switchovers and failovers."""

import asyncio

import pytest
from msgspec.structs import replace

from common.cli.registered.forecast import predict
from common.sdk import Conflict, MaintenanceWindow, observe_example, plan_example
from postgres_operator import client
from postgres_operator.api import Facts, PostgresSpec
from postgres_operator.application import POSTGRES
from postgres_operator.rules import Promote, start_switchover

PRIMARY = Facts(in_recovery=False, position=100, replicas=frozenset({"db-1"}))
REPLICA = Facts(in_recovery=True, position=100, replayed=100)
BEHIND = Facts(in_recovery=True, position=90, replayed=90)
PAUSED = replace(REPLICA, replayed=90, replay_paused=True)
CLOSED = [MaintenanceWindow(schedule="0 0 29 2 *", duration="1m")]

# In an example, the UID of a PVC is the name of its member.
SETTLED = {"PRIMARY": "db-0", "PVCS": "db-0 db-1 db-2"}
HANDOVER = {"PRIMARY": "db-1", "PREVIOUS": "db-0"}
NEW_WRITER = {"PROMOTED": "db-1"}
SWITCHING = SETTLED | HANDOVER
PROMOTING = SWITCHING | NEW_WRITER
LOST = SETTLED | {"PVCS": "deleted db-1 db-2"}


def cluster(facts, state, **spec):
    return observe_example(POSTGRES, PostgresSpec(**{"version": "17.10", "size": len(facts)} | spec), facts, state)


def plan(facts, state, **spec):
    return plan_example(POSTGRES, cluster(facts, state, **spec))


def actions(facts, state, **spec):
    """Return the next actions, and for a record only its values."""
    return [getattr(step.action, "values", step.action) for step in plan(facts, state, **spec).steps]


@pytest.mark.parametrize("facts", [[PRIMARY, PAUSED], [replace(PRIMARY, lagging=frozenset({"db-1"})), REPLICA]])
def test_a_replica_that_does_not_replay_is_degraded_and_no_target(facts):
    refused = plan(facts, SETTLED, primary=1)
    (degraded,) = (condition for condition in refused.conditions if condition.type == "Degraded")
    assert degraded.status == "True"
    assert "db-1 does not replay" in degraded.message
    assert not refused.steps
    assert [(one.type, one.state) for one in refused.operations] == [("Switchover", "Waiting")]


@pytest.mark.parametrize("target", [replace(REPLICA, replay_paused=True), replace(REPLICA, replayed=99)])
def test_receiving_all_wal_is_not_enough_for_a_promotion(target):
    assert actions([REPLICA, target], SWITCHING, primary=1) == []


def test_a_switchover_starts_only_in_a_window_but_ends_outside_it():
    assert actions([PRIMARY, REPLICA], SETTLED, primary=1, maintenance_windows=CLOSED) == []
    assert actions([REPLICA, REPLICA], SWITCHING, primary=1, maintenance_windows=CLOSED) == [NEW_WRITER]


def test_a_switchover_waits_until_its_target_is_added():
    assert start_switchover(cluster([PRIMARY, REPLICA], SETTLED, primary=2, size=3)) is None


def test_a_waiting_switchover_lets_the_broken_member_be_removed():
    assert plan([PRIMARY, REPLICA, None], SETTLED, primary=1, size=2).reasons[0].code == "ScalingDown"


@pytest.mark.parametrize("previous", [PRIMARY, None, REPLICA])
@pytest.mark.parametrize("target", [REPLICA, PAUSED, None])
def test_reverting_aborts_a_switchover(previous, target):
    assert actions([previous, target], SWITCHING, primary=0) == [{"PRIMARY": "db-0"}]


def test_after_an_abort_the_previous_primary_needs_no_other_member():
    aborted = SWITCHING | {"PRIMARY": "db-0"}
    assert actions([REPLICA, None], aborted) == [Promote("db-0", after=())]
    assert actions([PRIMARY, None], aborted) == [{"PREVIOUS": ""}]


def test_a_promotion_that_may_have_been_requested_is_not_aborted():
    assert actions([REPLICA, None], PROMOTING, primary=0) == []
    assert actions([REPLICA, REPLICA], PROMOTING, primary=0) == [Promote("db-1", after=("db-0",))]


def test_an_earlier_promotion_does_not_count_for_a_new_switchover():
    earlier = SETTLED | NEW_WRITER
    (started,) = actions([PRIMARY, REPLICA], earlier, primary=1)
    assert actions([None, REPLICA], earlier | started, primary=1) == []


def test_a_target_that_accepts_writes_stays_the_primary():
    assert actions([REPLICA, PRIMARY], SWITCHING, primary=0) == [{"PREVIOUS": ""}]


def test_a_silent_primary_is_not_replaced_but_the_remedy_is_named():
    waiting = plan([None, REPLICA], SETTLED, primary=1)
    assert not waiting.steps
    assert "If db-0 is lost for good, delete its PVC and its pod" in waiting.reasons[0].message


@pytest.mark.parametrize("replica", [None, PAUSED])
def test_deleting_the_primary_is_not_suggested_without_a_successor(replica):
    assert "delete" not in plan([None, replica], SETTLED, primary=1).reasons[0].message


@pytest.mark.parametrize("state", [{"PRIMARY": "db-0"}, LOST])
def test_the_volume_of_a_running_primary_is_recorded(state):
    assert actions([PRIMARY, REPLICA], state) == [{"PVCS": "db-0 db-1"}]


def test_a_primary_is_not_lost_if_all_volumes_were_restored():
    restored = SETTLED | {"PVCS": "earlier-0 earlier-1"}
    assert actions([None, REPLICA], restored, primary=1) == [{"PVCS": "db-0 db-1"}]


@pytest.mark.parametrize("primary", [0, 1])
def test_a_lost_primary_waits_until_the_most_advanced_replica_is_chosen(primary):
    lost = plan([None, BEHIND, REPLICA], LOST, primary=primary)
    assert not lost.steps
    assert lost.reasons[0].code == "PrimaryLost"
    assert "set spec.primary to 2" in lost.reasons[0].message


@pytest.mark.parametrize("facts", [[None, None], [None, PAUSED]])
def test_a_failover_needs_a_replica_that_replays(facts):
    lost = plan(facts, LOST, primary=1)
    assert not lost.steps
    assert "restore a snapshot" in lost.reasons[0].message


def test_a_failover_does_not_wait_for_a_window():
    spec = {"primary": 1, "maintenance_windows": CLOSED}
    assert actions([None, REPLICA], LOST, **spec) == [HANDOVER]
    assert actions([None, REPLICA], LOST | HANDOVER, **spec) == [NEW_WRITER]
    assert actions([None, REPLICA], PROMOTING, **spec) == [Promote("db-1", after=())]


def test_a_target_that_is_lost_during_its_promotion_can_be_replaced():
    lost = PROMOTING | {"PVCS": "db-0 deleted"}
    assert actions([REPLICA, None], lost, primary=0) == [{"PRIMARY": "db-0", "PREVIOUS": "db-1", "PROMOTED": ""}]


def test_only_a_failover_is_predicted_to_lose_data():
    failover = predict(POSTGRES, cluster([None, REPLICA], LOST, primary=1))
    (loss,) = failover.data_loss
    assert loss.why == "a failover loses any commits of db-0 that db-1 has not received"
    assert not loss.replicated
    assert not failover.restarts
    assert not predict(POSTGRES, cluster([PRIMARY, REPLICA], SETTLED, primary=1)).data_loss


@pytest.mark.parametrize(
    ("members", "message"),
    [
        ({"db-0": PRIMARY, "db-1": REPLICA}, "db-0 still accepts writes"),
        ({"db-0": REPLICA, "db-1": PAUSED}, "db-1 does not replay"),
        ({"db-1": REPLICA}, "db-0 does not answer"),
    ],
)
def test_the_members_are_probed_again_before_a_promotion(members, message, monkeypatch):
    async def fake_probe(facts):
        return facts

    monkeypatch.setattr(client, "probe", fake_probe)
    with pytest.raises(Conflict, match=message):
        asyncio.run(client.act(Promote("db-1", after=("db-0",)), members))
