"""What a resize means for the members of a replicated cluster. Pure."""

from __future__ import annotations

from common.features.resize.application import ResizeApplication
from common.features.resize.sizes import Setting
from common.json_types import JsonMapping
from common.replicated.application import ReplicatedApplication
from common.replicated.objects import DIGEST


def resize_application(app: ReplicatedApplication) -> ResizeApplication:
    """Return the application's part. A value that its container derives from the resources is another change."""

    def restart_cause(setting: Setting, old: JsonMapping, new: JsonMapping) -> str:
        is_resizable = setting.resource in app.resizable
        return "" if is_resizable else f"{app.name} may size itself from its {setting.resource} when it starts"

    return ResizeApplication(
        container=app.name,
        field="spec.resources",
        restart_note=f"Until its next restart, {app.name} keeps what it sized at its start, such as thread pools.",
        restart_cause=restart_cause,
        annotations=(DIGEST,),
    )
