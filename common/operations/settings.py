"""Reads a resource's settings for routine operations from its spec or its annotations. Pure."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence

from msgspec import Struct

from common.control.admission import OperationType
from common.control.annotations.check import invalid_value
from common.control.annotations.values import parse_windows
from common.control.plan import SpecFinding
from common.control.reporting.operation_status import reported_running
from common.control.verdict import HIBERNATED
from common.keys import user_keys
from common.kube.objects import HIBERNATED_REPLICAS, StatefulSet
from common.kube.quantity import to_bytes
from common.operations.repair import Outage, read_outage
from common.operations.window import Window, window_at
from common.resources.kind import CustomResource
from common.text import epoch
from common.workload.maintenance_window import MaintenanceWindow


class Hibernation(Struct, frozen=True, kw_only=True):
    """Whether a cluster should be stopped, and whether it is."""

    requested: bool = False
    stopped: bool = False
    """True if hibernation has scaled one of its StatefulSets to zero. Pods may still be terminating."""
    resuming: bool = False
    """True from a resume until the status has reported that the cluster serves."""


class Operations(Struct, frozen=True, kw_only=True):
    """The settings in effect at one time. The default is that of a resource without any."""

    window: Window = Window()
    hibernation: Hibernation = Hibernation()
    rebalances: bool = False
    """Whether a pod may be restarted to move it off a crowded node."""
    max_size: int = 0
    """The limit of volume growth in bytes, if an annotation sets it. A spec has it next to each size."""
    problems: tuple[SpecFinding, ...] = ()
    """Invalid annotations. None of them starts or stops anything."""
    outage: Outage = Outage()


def read_operations(
    resource: CustomResource, stateful_sets: Iterable[StatefulSet], now: float, *, ignore_windows: bool = False
) -> Operations:
    """Return the settings of a resource that owns `stateful_sets`."""
    stopped = any(HIBERNATED_REPLICAS in found.metadata.annotations for found in stateful_sets)
    if resource.kind.operations is None:
        return Operations(outage=read_outage(resource, now))
    reader = _Annotations(resource.metadata.annotations)
    spec = resource.spec
    windows: Sequence[MaintenanceWindow] | None
    if resource.kind.operations == "spec":
        windows = spec.maintenance_windows
        hibernated = spec.hibernated
        rebalancing = spec.rebalancing
        max_size = 0
    else:
        windows = reader.windows()
        max_size = to_bytes(reader.valid(user_keys.STORAGE_MAX_SIZE) or 0)
        requested = reader.valid(user_keys.HIBERNATED)
        hibernated = stopped if requested is None else requested == "true"
        rebalancing = reader.valid(user_keys.REBALANCING)
    open_until = epoch(reader.valid(user_keys.MAINTENANCE_UNTIL))
    if windows is not None:
        window = window_at(windows, now, open_until)
    else:
        window = Window(changes_at=open_until) if open_until > now else Window(is_closed=True)
    return Operations(
        window=Window() if ignore_windows else window,
        hibernation=Hibernation(
            requested=hibernated, stopped=stopped, resuming=not (hibernated and stopped) and _was_down(resource)
        ),
        rebalances=rebalancing == "Move",
        max_size=max_size,
        problems=tuple(reader.problems),
        outage=read_outage(resource, now),
    )


def _was_down(resource: CustomResource) -> bool:
    """Whether the status last reported a hibernation or a resume. Earlier releases have only the condition."""
    reported = reported_running(resource) & {OperationType.HIBERNATE, OperationType.RESUME}
    return bool(reported) or resource.condition(HIBERNATED).get("status") == "True"


class _Annotations:
    """Parses annotations, and collects their problems."""

    def __init__(self, annotations: Mapping[str, str]) -> None:
        self._annotations = annotations
        self.problems: list[SpecFinding] = []

    def valid(self, key: str) -> str | None:
        """Return the value, which is empty if it is not set, or None if it is invalid."""
        if (problem := invalid_value(key, self._annotations)) is not None:
            self.problems.append(problem)
            return None
        return self._annotations.get(key, "")

    def windows(self) -> Sequence[MaintenanceWindow] | None:
        text = self.valid(user_keys.MAINTENANCE_WINDOWS)
        found = None if text is None else parse_windows(text or "[]")
        return found if isinstance(found, tuple) else None
