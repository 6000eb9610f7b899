"""The order of the steps, and how a forecast ends."""

from common.control.admission import Operation, OperationType
from common.control.key import Key
from common.control.plan import Apply, Call, Delete, Plan, Reason, Refused, Step
from common.control.prediction import PredictedCall
from common.engine.forecast.result import Forecast
from common.engine.forecast.wording import UNPREDICTABLE
from common.operations.gate import admitted_steps
from tests.support.forecast import forecast_of, stateful_set, template

UPGRADE = Step(Apply(stateful_set(2, template("db:2"))), "Applying")
DOWN = Reason("Down", "db-0 is down")
REFUSED = Reason("TooLarge", "The size is too large")


def restart(pod):
    step = Step(Delete("v1", "Pod", "default", pod, pod), f"Restarting {pod}")
    return admitted_steps((step,), Key("Toy", "default", "db"), Operation(OperationType.RESTART, "a restart"))


def roll_out(observed):
    if observed.down:
        return Plan((UPGRADE,), reasons=(DOWN,))
    return Plan((UPGRADE, *(restart(observed.outdated[-1]) if observed.outdated else ())))


def restarts(forecast):
    return [restart.pod for restart in forecast.restarts]


def test_rollout_restarts_each_pod_once():
    forecast = forecast_of(roll_out)
    assert (restarts(forecast), forecast.blocked, forecast.unknown) == (["db-1", "db-0"], None, ())
    assert forecast.restarts[0].why == "The pod template changes (image)"


def test_restart_is_planned_again_after_a_write_to_the_stateful_set():
    """The second plan reverts the template, so the restart that it also has does not happen."""
    plans = iter((Plan((UPGRADE,)), Plan((Step(Apply(stateful_set(2)), "Reverting"), *restart("db-1")))))
    assert forecast_of(lambda _: next(plans, Plan())) == Forecast()


def test_blocked_forecast_lists_what_follows_the_recovery():
    forecast = forecast_of(roll_out, down=True)
    assert (restarts(forecast), forecast.blocked, forecast.messages) == (["db-1", "db-0"], DOWN, ())


def test_obstacle_that_delays_nothing_is_only_a_note():
    forecast = forecast_of(lambda observed: Plan(reasons=(DOWN,) if observed.down else ()), down=True)
    assert forecast == Forecast(messages=("The cluster is not healthy: db-0 is down.",))


def test_obstacle_that_outlasts_the_recovery_is_the_blocker():
    forecast = forecast_of(lambda observed: Plan(reasons=(DOWN if observed.down else REFUSED,)), down=True)
    assert (forecast.blocked, len(forecast.messages)) == (REFUSED, 1)


def test_refusal_keeps_the_effects_before_it():
    def rules(observed):
        if len(observed.pods) == 1:
            raise Refused(REFUSED.code, REFUSED.message)
        return Plan((Step(Apply(stateful_set(1)), "Scaling"),))

    forecast = forecast_of(rules)
    assert (forecast.removed, forecast.blocked) == (("db-1",), REFUSED)


def test_operation_without_an_end_is_unknown():
    assert forecast_of(lambda _: Plan(restart("db-0"))).unknown == (UNPREDICTABLE,)


def test_unfinished_operation_without_a_reason_is_unknown():
    assert forecast_of(lambda _: Plan((UPGRADE,))).unknown == (UNPREDICTABLE,)


def test_call_without_a_declared_effect_is_unknown():
    class Wipe(Call, frozen=True):
        pass

    assert forecast_of(lambda _: Plan((Step(Wipe(), "Wiping"),))).unknown == (
        "The effects of the step Wipe are not known: Wiping",
    )


def test_call_changes_the_cluster_that_later_rules_see():
    class SetClass(PredictedCall, frozen=True):
        pvc: str

        def predict(self, cluster):
            cluster.change_pvc(self.pvc, storage_class="fast")
            cluster.note_step()

    def rules(observed):
        slow = [pvc.name for pvc in observed.pvcs if pvc.storage_class != "fast"]
        return Plan(tuple(Step(SetClass(name), f"Changing {name}") for name in slow[:1]))

    assert forecast_of(rules) == Forecast(messages=("Changing data-db-0.", "Changing data-db-1."))
