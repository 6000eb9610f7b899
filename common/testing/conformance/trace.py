"""Describes what happens in a scenario, for the report of a failure."""

from __future__ import annotations

from common.control.key import Key
from common.control.plan import Call, Plan
from common.json_types import JsonDict
from common.kube.resource import CRON_JOB, JOB, POD, PVC, STATEFUL_SET
from common.testing.kubernetes.api import Change
from common.testing.kubernetes.cluster import FakeKubernetes
from common.testing.kubernetes.documents import at, condition_of, name_of
from common.testing.kubernetes.jobs import outcome_of
from common.testing.kubernetes.manager import FakeManager

MAX_DETAIL_LENGTH = 200


class Tracer:
    """Logs writes and calls, and each change of a plan or of an object's state."""

    def __init__(self, kubernetes: FakeKubernetes, manager: FakeManager) -> None:
        self._log = kubernetes.log
        self._states: dict[str, str] = {}
        kubernetes.api.listeners.append(self._on_change)
        manager.on_plan.append(self._on_plan)
        manager.on_call.append(self._on_call)

    def _log_state(self, subject: str, state: str) -> None:
        if state and self._states.get(subject) != state:
            self._states[subject] = state
            self._log(f"  {subject}: {state}")

    def _on_call(self, key: Key, call: Call) -> None:
        self._log(f"operator calls {repr(call)[:MAX_DETAIL_LENGTH]}")

    def _on_plan(self, key: Key, plan: Plan) -> None:
        operations = ", ".join(f"{one.type} {one.state} {one.waits_for}".strip() for one in plan.operations)
        reasons = "; ".join(f"{reason.code}: {reason.message}" for reason in plan.reasons)
        self._log_state(f"plan of {key.name}", f"[{operations}] {reasons}")

    def _on_change(self, change: Change) -> None:
        subject = f"{change.resource.kind} {name_of(change.object)}"
        if change.only_status:
            self._log_state(subject, _state(change.object))
        elif change.actor in ("operator", "user") or change.resource in (POD, PVC, JOB):
            if change.begins_deletion:
                self._log(f"{change.actor} deletes {subject}")
            elif change.old is None:
                self._log(f"{change.actor} creates {subject}{_settings(change.object)}")
            elif change.actor == "operator":
                self._log(f"operator updates {subject}{_settings(change.object)}")


def _settings(found: JsonDict) -> str:
    field = {STATEFUL_SET.kind: "replicas", CRON_JOB.kind: "suspend", PVC.kind: "storageClassName"}.get(found["kind"])
    return f" ({field}: {found['spec'].get(field)})" if field else ""


def _state(found: JsonDict) -> str:
    ready = condition_of(found, "Ready")
    if found["kind"] == JOB.kind:
        return outcome_of(found)
    if at(found, "status", "copyName"):
        return f"{found['status']['phase']}: {found['status'].get('message')}"
    if found["kind"] != POD.kind:
        return f"Ready={ready['status']} {ready.get('reason')}" if ready else ""
    if ready.get("status") == "True":
        return "ready"
    container = at(found, "status", "containerStatuses", 0)
    details = (
        at(container, "state", "terminated", "message"),
        at(container, "lastState", "terminated", "message"),
        at(container, "state", "waiting", "message"),
        condition_of(found, "PodScheduled").get("message"),
    )
    return f"{found['status']['phase']} {next(filter(None, details), '')[:MAX_DETAIL_LENGTH]}".strip()
