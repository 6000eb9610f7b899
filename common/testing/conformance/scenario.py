"""One cluster under a writing client, on which a user requests actions."""

from __future__ import annotations

import asyncio
import logging
import math
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from typing import Any

from common.control.admission import OperationType
from common.json_types import JsonDict
from common.kube.resource import CRON_JOB, POD, PVC, Resource, resource_of
from common.testing.conformance.adapter import ConformanceAdapter
from common.testing.conformance.copy_oracle import CopyOracle
from common.testing.conformance.forecasts import Forecasts
from common.testing.conformance.oracle import Oracle
from common.testing.conformance.rehearsal_oracle import RehearsalOracle
from common.testing.conformance.reports import Reports
from common.testing.conformance.trace import Tracer
from common.testing.conformance.user import Request, User, UserAction
from common.testing.conformance.violations import Check, Violation
from common.testing.kubernetes.cluster import FakeKubernetes
from common.testing.kubernetes.documents import at, name_of
from common.testing.kubernetes.manager import MAX_POLL_SECONDS, FakeManager

AdapterFactory = Callable[[FakeKubernetes], ConformanceAdapter]
TICK_SECONDS = 2.0
MAX_TICK_SECONDS = 30.0
REST_SECONDS = 20.0
HALT_SECONDS = MAX_POLL_SECONDS + REST_SECONDS
"""After this long without activity, the operator is taken to be waiting for the user."""
TIMEOUT_SECONDS = 3600.0
MAX_HOLD_SECONDS = 900.0
UNDER_WAY_SECONDS = 4.0


class Scenario:
    """Every method that lets time pass raises the first Violation."""

    def __init__(self, adapter: ConformanceAdapter) -> None:
        self.adapter = adapter
        self.kubernetes = kubernetes = adapter.kubernetes
        kubernetes.kubelet.processes = adapter
        kubernetes.loop.set_exception_handler(self._on_loop_error)
        operator = adapter.operator()
        self.user = adapter.user = User(kubernetes, self, adapter.manifest(), adapter.fields)
        self.actions = {name: one for name, one in adapter.actions().items() if isinstance(one, UserAction)}
        self.manager = FakeManager(kubernetes, operator, adapter.poll_seconds)
        Tracer(kubernetes, self.manager)
        self.forecasts = Forecasts(adapter)
        self.oracle = Oracle(adapter, self.forecasts)
        self.manager.on_call.append(self.oracle.on_call)
        self.reports = Reports(self.user, self.manager, self.oracle, self.actions.values())
        CopyOracle(adapter, self.manager, self.oracle)
        self._rehearsals: RehearsalOracle | None = None
        self._writes = 0
        self._is_writable = False

    def request(self, name: str) -> None:
        """Request an action."""
        self.kubernetes.log(f"=== {name}")
        if OperationType.REHEARSAL in self.actions[name].types and self._rehearsals is None:
            self._rehearsals = RehearsalOracle(self.adapter, self.manager, self.oracle)
        self.user.requests.append(Request(name, self.actions[name], self.kubernetes.now))
        self.actions[name].request(self.user)

    def lift(self, name: str) -> None:
        """End the lasting state of an action, if it has one."""
        if (lift := self.actions[name].lift) is not None:
            self.kubernetes.log(f"=== end of {name}")
            lift(self.user)

    def await_under_way(self, name: str) -> None:
        """Wait until the action that was just requested has begun to take effect, if it can."""
        api = self.kubernetes.api
        if (under_way := self.actions[name].under_way) is not None:
            self.wait(MAX_HOLD_SECONDS, lambda: under_way(self.user) or self._is_idle(HALT_SECONDS))
            return
        before = api.all(POD) + api.all(PVC)
        if not any(at(found, "metadata", "deletionTimestamp") for found in before):
            self.wait(MAX_HOLD_SECONDS, lambda: api.all(POD) + api.all(PVC) != before or self._is_idle(HALT_SECONDS))
        self.wait(UNDER_WAY_SECONDS)

    def hold(self) -> None:
        """Wait until the operator has done all that it will do in this state."""
        self.wait(MAX_HOLD_SECONDS, lambda: self._is_idle(HALT_SECONDS))

    def finish(self) -> None:
        """Lift the lasting states, and require that the cluster converges with all its data."""
        requested = {request.name: request.action for request in self.user.requests}
        for name, action in sorted(requested.items(), key=lambda entry: entry[1].lift_order):
            if action.lift is not None:
                self.hold()
                self.lift(name)
        self.settle()
        if not self.wait(MAX_HOLD_SECONDS, lambda: not self.reports.listed()):
            self.oracle.fail(Check.STILL_REPORTED, self.reports.listed())
        self.oracle.check_data()
        if self._rehearsals is not None:
            self._rehearsals.finish()
        for run in self._runs():
            if at(run, "status", "phase") == "Failed":
                self.oracle.fail(Check.RUN_FAILED, name_of(run), f"says: {run['status'].get('message')}")
        self.raise_violation()

    def settle(self) -> None:
        """Wait until the cluster is ready, matches its spec and is at rest."""
        self.expect(lambda: next(self._unsettled(), ""))

    def expect(self, unmet: Callable[[], str]) -> None:
        """Wait until nothing is unmet, and apply the remedies that the status names."""
        deadline = self.kubernetes.now + TIMEOUT_SECONDS
        while problem := unmet():
            if self.kubernetes.now > deadline:
                self.oracle.check_data()
                self.raise_violation()
                raise Violation(Check.STUCK, problem)
            if self._has_halted() and self._apply_remedy():
                self.kubernetes.log("user has applied the remedy")
            self._tick(MAX_TICK_SECONDS)

    def wait(self, seconds: float, until: Callable[[], object] = bool) -> bool:
        """Let time pass until a condition holds, and return whether it does."""
        deadline = self.kubernetes.now + seconds
        while not until():
            if self.kubernetes.now >= deadline:
                return False
            self._tick(deadline - self.kubernetes.now)
        return True

    def stall_watch(self, resource: Resource, seconds: float) -> None:
        """Keep the operator's cache of a kind from being updated."""
        self.manager.stall_watch(resource, seconds)
        self.oracle.stale_until = self.kubernetes.now + seconds

    def forecast(self, before: JsonDict | None, after: JsonDict) -> None:
        """Run `triad plan` for an edit."""
        self.forecasts.add(before, after)

    def raise_violation(self) -> None:
        """Raise the first violation or programming error, if there is one."""
        for error in (*self.oracle.violations, *self.manager.errors):
            raise error

    def _tick(self, limit: float) -> None:
        kubernetes = self.kubernetes
        idle = kubernetes.now - self.manager.active_at
        step = min(idle / 2, MAX_TICK_SECONDS, kubernetes.next_due - kubernetes.now, limit)
        active_at = self.manager.active_at
        for _ in range(max(1, int(step / TICK_SECONDS))):
            kubernetes.loop.advance(TICK_SECONDS)
            if self.manager.active_at != active_at:
                break
        self.adapter.tick()
        kubernetes.sync()
        self._writes += 1
        self._is_writable = self.adapter.write(self._writes)
        if self._is_writable:
            self.adapter.acknowledged.add(self._writes)
        self.oracle.tick()
        if self._rehearsals is not None:
            self._rehearsals.tick()
        self.raise_violation()

    def _apply_remedy(self) -> bool:
        remedies = (self.adapter.remedy, *(request.action.remedy for request in self.user.requests))
        return any(remedy(self.user) for remedy in remedies if remedy is not None)

    def _is_idle(self, seconds: float) -> bool:
        is_quiet = self.kubernetes.now - self.manager.active_at >= seconds
        return is_quiet and self.kubernetes.kubelet.next_due == math.inf

    def _has_halted(self) -> bool:
        is_quiet = self.kubernetes.now - self.manager.active_at >= HALT_SECONDS
        return is_quiet and not self.kubernetes.kubelet.is_progressing

    def _runs(self) -> Iterator[JsonDict]:
        return filter(None, (self.kubernetes.api.get(resource_of(run), name_of(run)) for run in self.user.runs))

    def _unsettled(self) -> Iterator[str]:
        cluster = self.user.cluster
        if cluster is None or not self.adapter.claims_ready(cluster):
            yield "it is not reported as ready"
        yield from (f"{pod.name} is not ready" for pod in self.adapter.members() if not pod.ready)
        if not self._is_idle(REST_SECONDS):
            yield "it keeps changing"
        yield from self.adapter.mismatches()
        if not self._is_writable:
            yield "it accepts no writes"
        for run in self._runs():
            if at(run, "status", "phase") not in ("Succeeded", "Failed"):
                yield f"{name_of(run)} has not finished: {at(run, 'status', 'message')}"
        for cron_job in self.kubernetes.api.all(CRON_JOB):
            if cron_job["spec"].get("suspend") and self.adapter.is_snapshot(cron_job):
                yield f"CronJob {name_of(cron_job)} is suspended"
        yield from filter(None, (one.action.unmet(self.user) for one in self.user.requests if one.action.unmet))

    def _on_loop_error(self, loop: asyncio.AbstractEventLoop, context: dict[str, Any]) -> None:
        if "handle" in context:  # the others come from Python's garbage collector, at no fixed time
            self.manager.errors.append(context["exception"])


@contextmanager
def open_scenario(factory: AdapterFactory) -> Iterator[Scenario]:
    """Start the operator on an empty fake cluster. An exception of the block gets the trace as a note."""
    kubernetes = FakeKubernetes()
    with ExitStack() as stack:
        stack.callback(logging.disable, logging.root.manager.disable)
        logging.disable(logging.WARNING)  # the trace has the failed reconciles
        try:
            adapter = factory(kubernetes)
            stack.enter_context(adapter.connected())
            yield Scenario(adapter)
        except Exception as error:
            error.add_note("\n".join(kubernetes.trace))
            raise
        finally:
            kubernetes.loop.shut_down()
