"""The words for events that happen in every application."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence

from common.control.plan import Step
from common.control.reporting.events import step_reason
from common.engine.forecast.templates import Template, is_equivalent
from common.json_types import JsonMapping
from common.text import format_names
from common.workload.pod_template import as_mapping, as_mappings

HIBERNATION_NOTE = "The cluster is unavailable until it is resumed. Its PVCs are kept, and its schedules are suspended."
UPGRADE_AWAITS_SNAPSHOT = "The version changes only after a new snapshot has succeeded."
EMPTY_DIR = "Its emptyDir is deleted with the pod"
UNPREDICTABLE = "The remaining restarts and removals: the operator's next step cannot be predicted."

# Why a pod restarts.
TEMPLATE_CHANGES = "The pod template changes"
ROLLOUT_CONTINUES = "A rollout is under way"
NEW_VOLUME = "It gets a new volume"
TRUST_CHANGES = "The trusted CAs change"


def version_changes(before: object, after: object) -> str:
    """Say that a pod restarts for another version."""
    return f"The version changes from {before} to {after}"


def leaves_node(node: str) -> str:
    """Say that a pod restarts to spread the members."""
    return f"It is moved off node {node}"


def template_changes(before: Template, after: Template, annotations: Mapping[str, str] | None = None) -> str:
    """Say which fields of a pod template change. `annotations` says in words what a pod annotation stands for."""
    changed = dict.fromkeys(_changed_parts(before, after, annotations or {}))
    return f"{TEMPLATE_CHANGES} ({', '.join(changed)})" if changed else TEMPLATE_CHANGES


def _changed_parts(before: Template, after: Template, words: Mapping[str, str]) -> Iterator[str]:
    """Yield the fields of the pod and of its containers that differ."""
    old, new = (as_mapping(template.get("metadata")) for template in (before, after))
    for name in _changed_keys(old, new):
        if name == "annotations":
            keys = _changed_keys(as_mapping(old.get(name)), as_mapping(new.get(name)))
            yield from filter(None, (words.get(key, name) for key in keys))
        else:
            yield name
    old, new = (as_mapping(template.get("spec")) for template in (before, after))
    for name in _changed_keys(old, new):
        if name in ("containers", "initContainers"):
            yield from _changed_container_parts(name, as_mappings(old.get(name)), as_mappings(new.get(name)))
        else:
            yield name


def _changed_container_parts(field: str, before: Sequence[JsonMapping], after: Sequence[JsonMapping]) -> Iterator[str]:
    old, new = ({container.get("name"): container for container in containers} for containers in (before, after))
    if list(old) != list(new):
        yield field
    for name in new:
        if name in old:
            yield from _changed_keys(old[name], new[name])


def _changed_keys(before: JsonMapping, after: JsonMapping) -> list[str]:
    return [key for key in {**before, **after} if not is_equivalent({key: before.get(key)}, {key: after.get(key)})]


def stateful_set_is_recreated(name: str) -> str:
    """Say that a StatefulSet is replaced to change an immutable field."""
    return f"Recreating StatefulSet {name}; its pods keep running."


def pvcs_expand(names: Sequence[str], size: str, *, allowed: bool) -> str:
    """Say that PVCs expand. `allowed` is whether their StorageClass is known to allow that."""
    condition = "" if allowed else ", if their StorageClass allows it"
    return f"These PVCs are expanded to {size}{condition}: {format_names(names)}."


def pvcs_are_kept(names: Sequence[str]) -> str:
    """Say that the PVCs of removed pods stay."""
    return f"These PVCs are kept: {format_names(names)}."


def pvcs_are_reused(names: Sequence[str]) -> str:
    """Say that added pods find PVCs."""
    return f"New pods start with the data in existing PVCs: {format_names(names)}."


def unknown_effect(step: Step) -> str:
    """Return the `unknown` entry for a step whose call declares no effect."""
    return f"The effects of the step {step_reason(step)} are not known: {step.why}"
