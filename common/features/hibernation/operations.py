"""Whether a cluster may stop for hibernation, and whether it is resuming. Pure."""

from __future__ import annotations

from collections.abc import Callable, Iterable

from common.control.admission import Exemption, Operation, OperationType
from common.control.plan import Reason
from common.control.verdict import HIBERNATION_REFUSED
from common.operations.gate import Gate
from common.operations.settings import Hibernation
from common.text import format_names
from common.workload.pvc import ObservedPVC

HIBERNATING = "Hibernating"
_NO_PVCS = "persistent storage"


def resume_operation(hibernation: Hibernation, *, serving: bool) -> Operation | None:
    """Return the start of the pods. It goes on while another hibernation waits for its turn."""
    if hibernation.stopped and hibernation.requested:
        return None
    starting = hibernation.stopped or (hibernation.resuming and not serving)
    return Operation(OperationType.RESUME, "the start after hibernation", started=True) if starting else None


def hibernation_operation(
    hibernation: Hibernation,
    pvcs: Iterable[ObservedPVC],
    *,
    persistent: bool,
    obstacle: str = "",
    start_failed: bool = False,
) -> Operation | None:
    """Return the hibernation, if one is requested. `pvcs` are those of the pods that it would stop."""
    if not hibernation.requested:
        return None
    obstacle = (_terminating(pvcs) or obstacle) if persistent else _NO_PVCS
    exemptions = (Exemption.START_FAILED,) if start_failed else ()
    return Operation(OperationType.HIBERNATE, "hibernation", hibernation.stopped, obstacle, exemptions)


def hibernates(hibernation: Hibernation, gate: Callable[[], Gate]) -> bool:
    """Whether a cluster is stopping, stopped or about to resume. The gate is derived only if it is needed."""
    return hibernation_blocker(gate()) is None if hibernation.requested else hibernation.stopped


def hibernation_blocker(gate: Gate) -> Reason | None:
    """Return why the pods of a cluster that should hibernate must not stop yet."""
    operation = gate.find(OperationType.HIBERNATE)
    if operation is None:
        return None
    if operation.obstacle == _NO_PVCS:
        message = "Not hibernating: the pods have no PVCs, so stopping them would delete the data"
        return Reason(HIBERNATION_REFUSED, message)
    blocker = gate.blocker(operation)
    awaited = operation.obstacle if blocker is None else blocker.description
    return Reason(HIBERNATING, f"Waiting to hibernate for {awaited}") if awaited else None


def _terminating(pvcs: Iterable[ObservedPVC]) -> str:
    names = [pvc.name for pvc in pvcs if pvc.terminating]
    return f"PVC {format_names(names)}, which is being deleted; see the AtRisk condition" if names else ""
