import pytest
from psycopg.conninfo import conninfo_to_dict

from common.sdk import Connection, Delete, Refused, observe_example, plan_example
from postgres_operator.api import Facts, PostgresSpec
from postgres_operator.application import POSTGRES
from postgres_operator.client import conninfo
from postgres_operator.rules import Disconnect, Promote

PRIMARY = Facts(in_recovery=False, position=100, replicas=frozenset({"db-1"}))
REPLICA = Facts(in_recovery=True, position=100)
SWITCHING = {"PRIMARY": "db-1", "PREVIOUS": "db-0"}


def plan(facts, state, primary=1):
    spec = PostgresSpec(version="17.10", size=len(facts), primary=primary)
    return plan_example(POSTGRES, observe_example(POSTGRES, spec, facts, state | {"PVCS": "db-0 db-1"}))


def actions(facts, state, primary=1):
    return [step.action for step in plan(facts, state, primary).steps]


def test_a_replica_is_not_promoted_before_it_has_all_wal():
    behind = Facts(in_recovery=True, position=99)
    waiting = plan([REPLICA, behind], SWITCHING)
    assert not waiting.steps
    assert waiting.reasons[0].message == "Waiting to promote db-1: db-1 has not received all WAL of db-0"
    (recorded,) = actions([REPLICA, REPLICA], SWITCHING)
    assert actions([REPLICA, REPLICA], SWITCHING | recorded.values) == [Promote("db-1", after=("db-0",))]


def test_a_switchover_is_recorded_before_the_primary_stops():
    (recorded,) = actions([PRIMARY, REPLICA], {"PRIMARY": "db-0"})
    assert recorded.values == SWITCHING
    (restart,) = actions([PRIMARY, REPLICA], SWITCHING)
    assert (type(restart), restart.name) == (Delete, "db-0")


@pytest.mark.parametrize("facts", [[None, REPLICA], [REPLICA, None]])
def test_nothing_is_promoted_while_either_side_does_not_answer(facts):
    assert actions(facts, SWITCHING) == []


@pytest.mark.parametrize("facts", [[None, REPLICA], [Facts(in_recovery=False), REPLICA], [PRIMARY, None]])
def test_a_switchover_starts_only_in_a_healthy_cluster(facts):
    assert actions(facts, {"PRIMARY": "db-0"}) == []


def test_there_is_no_failover():
    down = plan([None, REPLICA], {"PRIMARY": "db-0"}, primary=0)
    assert not down.steps
    assert [c.status for c in down.conditions if c.type == "Available"] == ["False"]


def test_the_service_moves_after_the_promotion_and_the_sessions_follow():
    previous = Facts(in_recovery=True, replicas=frozenset({"db-0"}))
    promoted = Facts(in_recovery=False)
    assert plan([previous, promoted], SWITCHING).status["leader"] == "db-0"
    assert actions([previous, promoted], SWITCHING)[0].values == {"PREVIOUS": ""}
    assert actions([previous, promoted], {"PRIMARY": "db-1"}) == [Disconnect("db-0")]


def test_a_lost_state_is_rebuilt_from_the_members():
    ahead = Facts(in_recovery=True, position=101)
    assert actions([REPLICA, PRIMARY], {})[0].values == {"PRIMARY": "db-1"}
    assert actions([REPLICA, ahead], {})[0].values == {"PRIMARY": "db-1"}
    assert actions([REPLICA, None], {}) == []


def test_a_primary_beyond_the_size_is_refused():
    with pytest.raises(Refused, match=r"spec\.primary must be below spec\.size, such as 1"):
        plan([PRIMARY, REPLICA], {"PRIMARY": "db-0"}, primary=2)


def test_the_pods_of_the_released_example_are_up_to_date():
    (member,) = observe_example(POSTGRES, PostgresSpec(version="17.10"), [PRIMARY]).members
    assert member.pod.annotations["triad.dev/template-digest"] == "c6b3169327c15027"


def test_a_connection_gives_up_on_a_vanished_server_within_a_minute(tmp_path):
    options = conninfo_to_dict(conninfo(Connection("db", 5432, "db", tmp_path)))
    idle, interval, count = (int(options[f"keepalives_{name}"]) for name in ("idle", "interval", "count"))
    assert 0 < idle + interval * count <= 60
