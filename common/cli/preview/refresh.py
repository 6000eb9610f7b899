"""What `triad plan` says about the schedule of a clone."""

from msgspec.structs import replace

from common.cli.features.forecast import Edit
from common.control.operator import World
from common.engine.forecast.result import DataLoss, Forecast
from common.features.backups.lineage.request import Request
from common.features.backups.recovery.restore_from import read_request, restore_fields
from common.features.backups.recovery.search import REFRESHED


def with_refresh_effects(forecast: Forecast, edit: Edit, *, only_adds: bool) -> Forecast:
    """Add a note while there is a schedule, and a data loss for the edit that starts to replace a clone's data."""
    resource = edit.after.resource(edit.key)
    after = _request(edit, edit.after)
    is_unused = any((one.type, one.reason) == (REFRESHED, "RequestNotUsed") for one in edit.plan.conditions)
    if resource is None or after is None or not after.schedule or is_unused:
        return forecast
    if only_adds:
        note = f"On the schedule {after.schedule}, it gets the newer data of {after.clone}, and keeps its own."
        return replace(forecast, messages=(*forecast.messages, note))
    effect = f"On the schedule {after.schedule}, its data is replaced with that of {after.clone}"
    effect += ", which discards all writes to this cluster"
    before = _request(edit, edit.before)
    if before is None or (before.schedule and before.digest == after.digest):
        return replace(forecast, messages=(*forecast.messages, f"{effect}."))
    why = f"{effect}. It starts at once if a scheduled time has passed since the last restore"
    loss = DataLoss(resource.kind.resource.kind, edit.key.name, why)
    return replace(forecast, data_loss=(*forecast.data_loss, loss))


def _request(edit: Edit, world: World) -> Request | None:
    resource = world.resource(edit.key)
    if resource is None or resource.spec is None:
        return None
    return read_request(restore_fields(resource), resource.metadata)
