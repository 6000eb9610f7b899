"""The fields that control routine operations, and the annotations that stand in for them in other projects' kinds."""

from __future__ import annotations

from typing import Annotated, Literal

from msgspec import Meta

from common.resources.fields import Quantity, doc
from common.workload.maintenance_window import MAX_WINDOW_SECONDS as MAX_WINDOW_SECONDS
from common.workload.maintenance_window import MIN_WINDOW_SECONDS as MIN_WINDOW_SECONDS
from common.workload.maintenance_window import MaintenanceWindow as MaintenanceWindow

WINDOWS_ANNOTATION = "triad.dev/maintenance-windows"
HIBERNATED_ANNOTATION = "triad.dev/hibernated"
REBALANCING_ANNOTATION = "triad.dev/rebalancing"
MAX_SIZE_ANNOTATION = "triad.dev/storage-max-size"
OPEN_UNTIL_ANNOTATION = "triad.dev/maintenance-until"
"""Opens a maintenance window until this time. It applies to every kind."""

MaintenanceWindows = Annotated[
    list[MaintenanceWindow],
    doc("When disruptive steps such as restarts, upgrades and volume moves may start. If empty, at any time."),
    Meta(max_length=16),
]
Hibernated = Annotated[bool, doc("Stop all pods and suspend the schedules. The volumes are kept.")]
Rebalancing = Annotated[
    Literal["Report", "Move"],
    doc("Action when losing one node would be an outage. Report is the default. Move restarts a pod elsewhere."),
]
MaxSize = Annotated[Quantity | None, doc("Size up to which a nearly full volume is expanded. If unset, none is.")]
