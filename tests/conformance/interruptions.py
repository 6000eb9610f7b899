"""Stops the operator between two writes, so that a test can act in a state that lasts only a moment."""

from dataclasses import replace

from common.kube.errors import Conflict
from common.testing.conformance.forecasts import key_of

TIMEOUT_SECONDS = 900.0
CATCH_UP_SECONDS = 1.0
"""Longer than the lag of the operator's caches."""


class Interruptions:
    """An interrupted operator drops the rest of its plan, and observes again. It keeps its memory."""

    def __init__(self):
        self.is_stopped = False
        self.ends_plan = lambda: False
        """Asked after each write of the operator, apart from those of a status."""
        self._stop_condition = None
        self._scenario = None

    def wrap(self, operator):
        async def observe(*arguments):
            if self.is_stopped:
                raise _interrupted()
            return await operator.observe(*arguments)

        return replace(operator, observe=observe)

    def attach(self, scenario):
        """An interruption is raised by the last listener, so that the caches and the oracle learn of the write."""
        self._scenario = scenario
        scenario.kubernetes.api.listeners.append(self._on_change)

    def stop_when(self, condition):
        """Let time pass, and stop the operator at the first write after which the condition holds."""
        self._stop_condition = condition
        assert self._scenario.wait(TIMEOUT_SECONDS, lambda: self.is_stopped), "the state is never reached"

    def resume(self):
        """Start the operator, once its caches have all the changes so far."""
        scenario = self._scenario
        scenario.wait(CATCH_UP_SECONDS)
        self.is_stopped = False
        scenario.manager.world.enqueue(key_of(scenario.user.manifest))

    def _on_change(self, change):
        is_step = change.actor == "operator" and not change.only_status
        if self._stop_condition is not None and self._stop_condition():
            self._stop_condition = None
            self.is_stopped = True
            if is_step:
                raise _interrupted()
        if is_step and self.ends_plan():
            raise _interrupted()


def _interrupted():
    """The controller treats a conflict as a reason to start again, and not as a failure."""
    return Conflict(409, "Interrupted", "The operator has stopped")
