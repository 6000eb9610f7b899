"""Checks that the operations which an operator reports are those that happen."""

from __future__ import annotations

from collections.abc import Iterable

from common.control.admission import OperationType
from common.control.key import Key
from common.control.plan import Plan
from common.control.verdict import OPERATIONS_IN_PROGRESS
from common.kube.resource import PVC, STATEFUL_SET
from common.operations import table
from common.testing.conformance.forecasts import key_of
from common.testing.conformance.oracle import Oracle
from common.testing.conformance.user import User, UserAction
from common.testing.conformance.violations import Check
from common.testing.kubernetes.api import Change
from common.testing.kubernetes.documents import at, condition_of, name_of
from common.testing.kubernetes.manager import FakeManager


class Reports:
    """Follows the plans of the cluster."""

    def __init__(self, user: User, manager: FakeManager, oracle: Oracle, actions: Iterable[UserAction]) -> None:
        self._user = user
        self._oracle = oracle
        self._key = key_of(user.manifest)
        self._exercised = {type_ for action in actions for type_ in (*action.types, *action.side_effects)}
        self._reported: set[str] = set()
        self._running: list[table.Traits] = []
        self._delegated: list[table.Traits] = []
        """What was running at the last write of a StatefulSet, whose controller acts later."""
        manager.on_plan.append(self._on_plan)
        oracle.on_disruption.append(self._on_disruption)
        user.kubernetes.api.listeners.append(self._on_change)

    def listed(self) -> str:
        """Return the operations in the status, as text."""
        cluster = self._user.cluster
        condition = condition_of(cluster, OPERATIONS_IN_PROGRESS)
        listed = [condition] if condition.get("status") == "True" else at(cluster, "status", "operations") or ()
        return "; ".join(entry["message"] for entry in listed)

    def check_exercised(self, action: UserAction) -> None:
        """Check that an action has caused the operations that it declares."""
        for type_ in action.types:
            if type_ not in self._reported and type_ not in table.STATES:
                self._oracle.fail(Check.UNREPORTED, type_, "was never in the plan")

    def _on_plan(self, key: Key, plan: Plan) -> None:
        if key != self._key:
            return
        self._running = []
        for operation in plan.operations:
            self._reported.add(operation.type)
            if operation.type not in table.TRAITS:
                self._oracle.fail(Check.UNKNOWN_OPERATION, operation.type, "is not in the table")
                continue
            if operation.type not in self._exercised:
                self._oracle.fail(Check.UNKNOWN_OPERATION, operation.type, "is exercised by no action")
            if operation.state == "Running":
                self._running.append(table.TRAITS[OperationType(operation.type)])

    def _on_change(self, change: Change) -> None:
        if change.resource == STATEFUL_SET and change.actor == "operator":
            self._delegated = self._running

    def _on_disruption(self, change: Change) -> None:
        running = self._running if change.actor == "operator" else self._running + self._delegated
        if not any(traits.deletes_volumes if change.resource == PVC else traits.disruptive for traits in running):
            self._oracle.fail(
                Check.UNREPORTED, name_of(change.object), "is deleted, but no running operation does that"
            )
