import pytest

from common.control.admission import Operation
from common.control.admission import OperationType as Type
from common.control.plan import Condition, Plan
from common.operations.gate import CLOSED_WINDOW, Gate
from common.operations.report import with_gate

SETTLED = Plan(conditions=(Condition("Progressing", "False", "Settled"), Condition("Reconciled", "True", "")))
SNAPSHOT = Operation(Type.SNAPSHOT, "snapshot s", started=True)
RESTART = Operation(Type.RESTART, "a restart of db-0")


def test_an_edit_that_waits_for_another_operation_is_not_settled():
    plan = with_gate(SETTLED, Gate((SNAPSHOT, RESTART)))
    assert [(c.status, c.reason) for c in plan.conditions] == [
        ("True", "OperationWaits"),
        ("Unknown", "OperationWaits"),
    ]
    assert plan.reasons[0].message == "A restart of db-0 waits for snapshot s"
    assert plan.requeue_after


@pytest.mark.parametrize("operations", [(CLOSED_WINDOW, RESTART), (SNAPSHOT, Operation(Type.MAINTENANCE, "cleanup"))])
def test_a_window_or_waiting_housekeeping_leaves_the_conditions_alone(operations):
    plan = with_gate(SETTLED, Gate(operations))
    assert plan.conditions == SETTLED.conditions
    assert plan.operations[-1].state == "Waiting"
