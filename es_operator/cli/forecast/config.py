"""Shows how the items of an ElasticsearchConfig differ from those in the cluster. Pure."""

from __future__ import annotations

import json
from collections.abc import Iterator

from common.sdk import format_names
from common.sdk.forecast import Forecast, changes
from es_operator.config import rules
from es_operator.config.observation import ConfigObservation, Item
from es_operator.config.observe import CLUSTER_UNREACHABLE
from es_operator.config.overlap import overlap_with

MAX_FIELDS = 10


def predict_config(observed: ConfigObservation) -> Forecast:
    """Return a message for each item that is created, updated or deleted."""
    if (unavailable := observed.unavailable) is not None:
        if unavailable.code == CLUSTER_UNREACHABLE:
            return Forecast(unknown=(f"Which items change. {unavailable.message}.",))
        return Forecast(messages=(f"{unavailable.message}, so no item is applied yet.",))
    messages = [_describe_write(observed, item) for item in rules.items_to_write(observed)]
    if messages:
        messages.append("The cluster validates an item only when it is applied.")
    removed = rules.items_to_remove(observed)
    messages += [_describe_removal(observed, item) for item in removed]
    unreported = (item for item in removed if rules.deletion_blocker(observed, item) is None)
    overlaps = (overlap_with(observed, item) for item in unreported)
    return Forecast(messages=tuple(messages), findings=tuple(filter(None, overlaps)))


def _describe_removal(observed: ConfigObservation, item: Item) -> str:
    if not rules.is_deleted(observed, item):
        return f"{item} is no longer managed, and is not deleted."
    if awaited := [str(other) for other in rules.possible_replacements(observed, item)]:
        return f"{item} is deleted from the cluster once that has accepted {format_names(awaited)}."
    return f"{item} is deleted from the cluster."


def _describe_write(observed: ConfigObservation, item: Item) -> str:
    if observed.stored[item].body is None:
        return f"{item} is created."
    stored = dict(_leaves(observed.stored[item].body))
    desired = dict(_leaves(observed.desired[item]))
    found = [
        f"{path or 'value'}: {_shown(change.before)} -> {_shown(change.after)}"
        for path, value in desired.items()
        for change in changes(stored.get(path), value, path or item.name)
    ]
    if others := [path for path in stored if path not in desired]:
        found.append(f"reset to the default: {format_names(others)}")
    return f"{item} is replaced. {format_names(found, MAX_FIELDS) or 'No field differs'}."


def _leaves(value: object, path: str = "") -> Iterator[tuple[str, str]]:
    """Yield the scalars by path, as the cluster returns settings: as strings, and with the prefix `index`."""
    if isinstance(value, dict):
        for name, part in value.items():
            yield from _leaves(part, f"{path}.{name}".removeprefix("."))
    elif isinstance(value, list):
        for index, part in enumerate(value):
            yield from _leaves(part, f"{path}[{index}]")
    else:
        yield path.replace("settings.index.", "settings."), value if isinstance(value, str) else json.dumps(value)


def _shown(value: object) -> str:
    return "unset" if value is None else str(value)[:80]
