"""A cluster's own settings for the schedules of its class, if those become resources of their own. Pure."""

from typing import NamedTuple

import msgspec

from common.control.annotations.values import parse_yaml
from common.features.backups.api import SnapshotSchedule
from common.json_types import JsonDict
from common.keys import user_keys
from common.resources.class_merge import merge_schedules, without_paths
from common.resources.kind import CustomResource
from common.resources.validate import find_faults
from common.text import format_names
from common.workload.schedule import is_never_due, schedule_error

MAX_ANNOTATION_LENGTH = 8192


class SeparateSchedules(NamedTuple):
    """The schedules that a cluster gets from its class."""

    schedules: list[JsonDict]
    problem: str = ""
    """What is wrong with its annotation. The schedules are then the class's, but without a retention, which could
    delete what the annotation is meant to keep.
    """


def separate_schedules(cluster: CustomResource, type_: object) -> SeparateSchedules:
    """Return the recorded schedules with the settings in the annotation. `type_` is the type of their list."""
    record = cluster.class_record
    recorded = [] if record is None else record.schedules
    text = cluster.metadata.annotations.get(user_keys.SNAPSHOTS, "")
    if not text:
        return SeparateSchedules(recorded)
    merged = _merged(recorded, text, type_)
    # Unlike a spec, an annotation has no accepted predecessor to which a rejection could fall back.
    needs_backups = record is not None and record.limits.backups_required and any(map(_runs, recorded))
    if needs_backups and not isinstance(merged, str) and not any(map(_runs, merged)):
        merged = "The class requires backups, so one of its schedules must keep running."
    if not isinstance(merged, str):
        return SeparateSchedules(merged)
    unlimited = [without_paths(schedule, ("retention", "copy.retention")) for schedule in recorded]
    return SeparateSchedules(unlimited, merged)


def _runs(fields: JsonDict) -> bool:
    schedule = msgspec.convert(fields, SnapshotSchedule)
    cron = schedule.schedule
    return not (schedule.suspend or schedule_error(cron, schedule.time_zone) or is_never_due(cron))


def _merged(recorded: list[JsonDict], text: str, type_: object) -> list[JsonDict] | str:
    if len(text) > MAX_ANNOTATION_LENGTH:
        return f"It is longer than {MAX_ANNOTATION_LENGTH} characters."
    if isinstance(own := parse_yaml(text, list[JsonDict]), str):
        return own
    names = [schedule["name"] for schedule in recorded]
    if any(one.get("name") not in names or "destination" in one for one in own):
        known = format_names(names) if names else "it has none"
        return f"Each entry must name a schedule of the class ({known}), and no destination."
    merged = merge_schedules(recorded, own)
    try:
        fault = next(find_faults(merged, type_, ()), None)
    except TypeError, AttributeError:  # unlike JSON, YAML allows keys that are not strings
        return "It has a key that is not a string."
    return merged if fault is None else f"{fault.field}: {fault.message.rstrip('.')}."
