from hypothesis import given
from hypothesis import strategies as st

from common.control.admission import Exemption, Operation
from common.control.admission import OperationType as Type
from common.operations.gate import Gate
from common.operations.table import STATES
from common.operations.window import Window

OPERATIONS = st.lists(
    st.builds(
        Operation,
        st.sampled_from([type_ for type_ in Type if type_ not in STATES]),
        st.just("work"),
        st.booleans(),
        st.sampled_from(("", "", "a Secret")),
        st.lists(st.sampled_from(Exemption), max_size=1).map(tuple),
        st.sampled_from("ab"),
    ),
    max_size=8,
    unique_by=lambda operation: (operation.type, operation.identity),
)
SNAPSHOT = Operation(Type.SNAPSHOT, "snapshot s", started=True)
RESTART = Operation(Type.RESTART, "a restart of db-0")
HIBERNATE = Operation(Type.HIBERNATE, "hibernation")


def gate(*operations, paused=False, closed=False):
    return Gate.of(operations, paused=paused, window=Window(is_closed=closed))


@given(OPERATIONS)
def test_every_chain_of_waits_ends_at_an_operation_that_may_act(operations):
    both = gate(*operations)
    for operation in operations:
        chain = [operation]
        while (blocker := both.blocker(chain[-1])) is not None:
            assert blocker not in chain
            chain.append(blocker)
        assert chain == [operation] or both.admits(chain[-1])


@given(OPERATIONS)
def test_controllers_agree_whatever_order_they_list_the_operations_in(operations):
    assert list(map(gate(*operations).admits, operations)) == list(map(gate(*operations[::-1]).admits, operations))


def test_the_older_restore_goes_first_unless_it_cannot_or_the_other_has_started():
    older = Operation(Type.RESTORE, "restore a", identity="1")
    newer = Operation(Type.RESTORE, "restore b", identity="2")
    assert gate(newer).admits(older)
    assert gate(older).blocker(newer) == older
    assert gate(Operation(Type.RESTORE, "restore a", obstacle="a Secret", identity="1")).admits(newer)
    assert not gate(Operation(Type.RESTORE, "restore b", started=True, identity="2")).admits(older)


def test_a_long_queue_of_restores_is_reported():
    queue = [Operation(Type.RESTORE, "a restore", identity=f"{number:04}") for number in range(300)]
    for state in (None, Operation(Type.STANDBY, "the standby", started=True)):
        states = [status.state for status in gate(state, *queue[::-1]).statuses()]
        assert states.count("Running") == 1


def test_an_upgrade_finishes_although_hibernation_waits_for_it():
    upgrade = Operation(Type.UPGRADE, "the upgrade", started=True)
    assert gate(HIBERNATE).admits(upgrade)
    assert [status.message for status in gate(HIBERNATE, upgrade).statuses()] == [
        "The upgrade",
        "Hibernation waits for the upgrade",
    ]


def test_of_two_admitted_operations_the_earlier_rule_is_reported_as_running():
    statuses = gate(Operation(Type.VOLUME_MOVE, "the move"), RESTART).statuses()
    assert [(status.type, status.waits_for) for status in statuses] == [("VolumeMove", ""), ("Restart", "VolumeMove")]


def test_only_work_that_the_window_holds_is_deferred():
    assert gate(RESTART, Operation(Type.SCALE_UP, "adding db-3"), closed=True).deferred == ("a restart of db-0",)
    assert gate(RESTART, HIBERNATE, closed=True).deferred == ()
    assert gate(RESTART, closed=True, paused=True).deferred == ("a restart of db-0",)


def test_schedules_are_suspended_while_a_snapshot_would_fail_or_is_awaited():
    assert gate(Operation(Type.RESUME, "the start", started=True)).suspends_schedules
    assert gate(SNAPSHOT, RESTART).suspends_schedules
    assert not gate(SNAPSHOT, RESTART, closed=True).suspends_schedules
    assert not gate(RESTART, paused=True).suspends_schedules
    assert not gate(SNAPSHOT).suspends_schedules


def test_an_exemption_lifts_only_the_wait_that_it_names():
    urgent = Operation(Type.RESTART, "a restart of db-0", exemptions=(Exemption.CERTIFICATE_EXPIRES,))
    assert gate(closed=True).admits(urgent)
    assert not gate(closed=True, paused=True).admits(urgent)
    assert not gate(SNAPSHOT, closed=True).admits(urgent)
