"""What a user sees of an operation that waits."""

import msgspec

from common.testing.conformance.scenario import open_scenario
from tests.conformance.replicated.adapter import Cache


def test_the_plan_predicts_the_wait_that_the_status_then_reports():
    with open_scenario(Cache) as scenario:
        scenario.request("create")
        scenario.settle()
        scenario.request("snapshot")
        scenario.await_under_way("snapshot")
        scenario.request("restart")
        forecast = scenario.forecasts._forecasts[-1]
        (wait,) = msgspec.to_builtins(forecast.waits)
        assert (wait["type"], wait["waitsFor"]) == ("Restart", "Snapshot")
        assert len(forecast.restarts) == 3
        assert scenario.wait(10, lambda: wait in scenario.user.cluster["status"].get("operations", ()))
        assert scenario.adapter.condition("Ready")["reason"] == "OperationWaits"
