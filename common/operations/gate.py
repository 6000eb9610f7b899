"""Decides which of a cluster's operations may act, by the table. Pure.

The gate does not choose among those that may: the order of the application's rules does. It does not replace the
application's own checks either, such as whether a quorum remains.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence

from msgspec import Struct
from msgspec.structs import replace

from common.control.admission import Admission, Operation, OperationStatus, OperationType
from common.control.key import Key
from common.control.plan import Step
from common.operations import table
from common.operations.table import Strength
from common.operations.window import Window

PAUSE = Operation(OperationType.PAUSE, "spec.paused to be unset", started=True)
CLOSED_WINDOW = Operation(OperationType.CLOSED_WINDOW, "the next maintenance window", started=True)
_SCHEDULED_SNAPSHOT = Operation(OperationType.SNAPSHOT, "a scheduled snapshot", identity="schedule")


class Gate(Struct, frozen=True):
    """The operations of one cluster, in the order of its rules."""

    operations: tuple[Operation, ...] = ()

    @classmethod
    def of(cls, operations: Iterable[Operation | None], *, paused: bool, window: Window) -> Gate:
        """Return the gate of a cluster. None stands for an operation that is not requested."""
        states = (PAUSE if paused else None, CLOSED_WINDOW if window.is_closed else None)
        return cls(tuple(filter(None, (*states, *operations))))

    def including(self, *operations: Operation | None) -> Gate:
        """Return the gate with more operations. Each replaces the one of the same type and identity."""
        merged = {(one.type, one.identity): one for one in filter(None, (*self.operations, *operations))}
        return Gate(tuple(merged.values()))

    def find(self, type_: OperationType) -> Operation | None:
        """Return the first operation of a type."""
        return next((operation for operation in self.operations if operation.type is type_), None)

    def blocker(self, operation: Operation) -> Operation | None:
        """Return what an operation waits for, or None if it is its turn. The gate need not contain the operation."""
        if not self.operations:
            return None
        return _Decisions(self.including(operation).operations).blocker(operation)

    def admits(self, operation: Operation) -> bool:
        """Whether it is an operation's turn, and nothing else keeps it from starting."""
        return (operation.started or not operation.obstacle) and self.blocker(operation) is None

    @property
    def suspends_schedules(self) -> bool:
        """Whether no scheduled snapshot may start: it would have to wait, or keep another operation waiting."""
        decisions = _Decisions(self.operations)
        blockers = filter(None, (decisions.blocker(one) for one in self.operations if not one.obstacle))
        awaited = any(blocker.type is OperationType.SNAPSHOT and blocker.started for blocker in blockers)
        return awaited or not self.admits(_SCHEDULED_SNAPSHOT)

    @property
    def deferred(self) -> tuple[str, ...]:
        """The descriptions of the operations that wait for a maintenance window, whether or not also paused."""
        decisions = _Decisions(one for one in self.operations if one != PAUSE)
        return tuple(one.description for one in self.operations if decisions.blocker(one) == CLOSED_WINDOW)

    def statuses(self) -> tuple[OperationStatus, ...]:
        """Describe the operations, the running ones first. Of two that exclude each other, the earlier one runs."""
        decisions = _Decisions(self.operations)
        running: list[Operation] = []
        waiting = []
        for operation in (one for one in self.operations if one.type not in table.STATES):
            if blocker := decisions.blocker(operation) or Gate(tuple(running)).blocker(operation):
                waiting.append(_waiting_status(operation, blocker.description, blocker.type.value))
            elif operation.obstacle:
                waiting.append(_waiting_status(operation, operation.obstacle))
            else:
                running.append(replace(operation, started=True))
        return (*map(_running_status, running), *waiting)


class _Decisions:
    """Finds the blocker of each operation once: a request counts only if nothing blocks it in turn."""

    def __init__(self, operations: Iterable[Operation]) -> None:
        self._operations = sorted(operations, key=lambda operation: operation.identity)
        self._blockers: dict[Operation, Operation | None] = {}

    def blocker(self, operation: Operation) -> Operation | None:
        if operation not in self._blockers:
            self._blockers[operation] = next(self._awaited(operation), None)
        return self._blockers[operation]

    def _awaited(self, operation: Operation) -> Iterator[Operation]:
        for row in (row for row in table.ROWS if operation.type in row.waiting):
            for other in self._operations:
                if other.type in row.others and self._gives_way(operation, row.strength, other):
                    yield other

    def _gives_way(self, operation: Operation, strength: Strength, other: Operation) -> bool:
        if _is_same(operation, other) or _is_waived(operation, other):
            return False
        if operation.started and strength < Strength.YIELDS:
            return False
        if other.started:
            return True
        if strength < Strength.BEHIND or (other.type is operation.type and other.identity > operation.identity):
            return False
        return not other.obstacle and self.blocker(other) is None


def waits_for_window(window: Window, operation: Operation) -> bool:
    """Whether an operation waits for a maintenance window, whatever else it waits for."""
    return bool(Gate.of([operation], paused=False, window=window).deferred)


def waiting_message(operation: Operation, awaited: str) -> str:
    """Return the sentence for an operation that waits. `awaited` is a noun phrase."""
    return _sentence(f"{operation.description} waits for {awaited}")


def admitted_steps(steps: Iterable[Step], cluster: Key, operation: Operation) -> tuple[Step, ...]:
    """Mark the steps that start an operation, so that each confirms its admission with a live read."""
    return tuple(replace(step, admission=Admission(cluster, operation)) for step in steps)


def prepared_steps(steps: Sequence[Step], cluster: Key, operation: Operation) -> tuple[Step, ...]:
    """Mark the last step as the one that starts an operation, and the others as its preparation."""
    preparation = (replace(step, prepares=operation) for step in steps[:-1])
    return (*preparation, *admitted_steps(steps[-1:], cluster, operation))


def _is_same(one: Operation, other: Operation) -> bool:
    return one.type is other.type and one.identity == other.identity


def _is_waived(operation: Operation, other: Operation) -> bool:
    waivers = (table.WAIVERS[exemption] for exemption in operation.exemptions)
    return any(operation.type in waiver.waiting and other.type in waiver.others for waiver in waivers)


def _running_status(operation: Operation) -> OperationStatus:
    return OperationStatus(type=operation.type.value, state="Running", message=_sentence(operation.description))


def _waiting_status(operation: Operation, awaited: str, awaited_type: str = "") -> OperationStatus:
    message = waiting_message(operation, awaited)
    return OperationStatus(type=operation.type.value, state="Waiting", waits_for=awaited_type, message=message)


def _sentence(text: str) -> str:
    return text[:1].upper() + text[1:]
