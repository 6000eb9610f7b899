"""A cluster's own settings for the schedules of its class, if those become resources of their own. Pure."""

from typing import NamedTuple

from common.control.annotations.values import parse_yaml
from common.json_types import JsonDict
from common.keys import user_keys
from common.resources.class_merge import merge_schedules, without_paths
from common.resources.kind import CustomResource
from common.resources.validate import find_faults
from common.text import format_names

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
    recorded = [] if cluster.class_record is None else cluster.class_record.schedules
    text = cluster.metadata.annotations.get(user_keys.SNAPSHOTS, "")
    merged = _merged(recorded, text, type_) if text else recorded
    if not isinstance(merged, str):
        return SeparateSchedules(merged)
    unlimited = [without_paths(schedule, ("retention", "copy.retention")) for schedule in recorded]
    return SeparateSchedules(unlimited, merged)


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
