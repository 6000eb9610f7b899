import msgspec

from common.control.admission import Operation, OperationStatus, OperationType
from common.control.combine import combine
from common.control.plan import Apply, Condition, Event, Plan, Reason, Step

FULL = Plan(
    steps=(Step(Apply({}), "why"),),
    conditions=(Condition("Available", "True", "Serving"),),
    status={"size": 3},
    reasons=(Reason("Joining", "db-2 joins"),),
    requeue_after=5.0,
    events=(Event("Normal", "Joined", "db-1 has joined"),),
    metrics={"members": 3.0},
    refused=True,
    provisional=True,
    annotations={"example.com/record": None},
    unready_pods=("db-2",),
    operations=(OperationStatus(type="ScaleUp", state="Running"),),
    decided=(Operation(OperationType.RESTART, "a restart"),),
    accepted_json=b"{}",
)


def test_no_field_of_any_plan_is_dropped():
    defaults = msgspec.structs.asdict(Plan())
    assert [name for name, value in msgspec.structs.asdict(FULL).items() if value == defaults[name]] == []
    assert combine(FULL, None, Plan()) == combine(Plan(), FULL) == FULL


def test_a_later_condition_replaces_one_of_its_type_in_place():
    stopped = Condition("Available", "False", "Hibernated")
    hibernated = Condition("Hibernated", "True", "Hibernated")
    assert combine(FULL, Plan(conditions=(hibernated, stopped))).conditions == (stopped, hibernated)


def test_steps_and_reasons_keep_their_order_and_the_earliest_requeue_wins():
    first = Plan((Step(Apply({}), "first"),), reasons=(Reason("Creating", ""), *FULL.reasons), requeue_after=9.0)
    plan = combine(first, FULL, Plan(status={"phase": "Running"}, requeue_after=30.0))
    assert [step.why for step in plan.steps] == ["first", "why"]
    assert [reason.code for reason in plan.reasons] == ["Creating", "Joining"]
    assert (plan.requeue_after, plan.status) == (5.0, {"size": 3, "phase": "Running"})
