"""The fields that control routine operations, and the annotations that stand in for them in other projects' kinds."""

from __future__ import annotations

from typing import Annotated, Literal

from msgspec import Meta

from common.keys import user_keys
from common.resources.fields import Quantity, doc
from common.workload.maintenance_window import MaintenanceWindow

WINDOWS_ANNOTATION = user_keys.MAINTENANCE_WINDOWS
HIBERNATED_ANNOTATION = user_keys.HIBERNATED
REBALANCING_ANNOTATION = user_keys.REBALANCING
MAX_SIZE_ANNOTATION = user_keys.STORAGE_MAX_SIZE
OPEN_UNTIL_ANNOTATION = user_keys.MAINTENANCE_UNTIL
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
