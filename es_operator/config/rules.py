"""Decides which items of an ElasticsearchConfig are written or deleted, in which order, and reports the others."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from graphlib import CycleError, TopologicalSorter

from common.sdk import Condition, Plan, Reason, Refused, SpecFinding, Step, format_names
from common.sdk.control import MAX_MESSAGE_LENGTH, failing_condition
from common.sdk.workload import as_mapping, json_digest
from es_operator.config.observation import (
    COMPONENT,
    MAX_ERROR_LENGTH,
    MAX_ITEMS,
    PIPELINE,
    POLICY,
    REMOTE,
    ROLE_MAPPING,
    SETTING,
    TEMPLATE,
    TYPES,
    ConfigObservation,
    Entry,
    Item,
    Stored,
    SyncItems,
)
from es_operator.config.overlap import overlap_with
from es_operator.config.ownership import desired_record, ownership_warnings
from es_operator.settings.restriction_warnings import restrictive_items
from es_operator.settings.restrictions import BLOCK_SETTINGS, setting_text

DRIFT_POLL_SECONDS = 60.0  # no watch reports a change inside the cluster
CLUSTER_POLL_SECONDS = 10.0
APPLYING = "Applying"
CONDITION = "Synced"
_REFERRING_PATHS = {
    POLICY: (".lifecycle.name", ".policy_id"),
    PIPELINE: (".default_pipeline", ".final_pipeline", ".pipeline.name"),
    COMPONENT: (".composed_of",),
}
"""How the paths end at which a body names an item of each type. A field or a filter may have the same name."""
_INDEXING = (*_REFERRING_PATHS, TEMPLATE)
_REPLACED_BY: Mapping[str, tuple[str, ...]] = {
    SETTING: (SETTING,),
    REMOTE: (REMOTE, SETTING),
    ROLE_MAPPING: (ROLE_MAPPING,),
    **dict.fromkeys(_INDEXING, _INDEXING),
}
"""The types whose items can take the place of a removed one, or go on using it until they are updated."""


def analyze(observed: ConfigObservation) -> Plan:
    """Return the plan for one ElasticsearchConfig. A rejected item is sent again at each poll."""
    if len(observed.desired) > MAX_ITEMS:
        message = f"The spec has {len(observed.desired)} items, and the limit is {MAX_ITEMS}. Split the resource."
        raise Refused("TooManyItems", message, field="spec")
    pending = () if observed.unavailable else (*items_to_write(observed), *items_to_remove(observed))
    problems = {
        item: found for item in dict.fromkeys((*observed.desired, *pending)) if (found := problem(observed, item))
    }
    fresh = [item for item in pending if item not in problems]
    for item in observed.desired:
        if item not in problems and (override := _override(observed, item)) is not None:
            problems[item] = override
    why = f"Applying {format_names([str(item) for item in fresh or pending]) or 'the ownership record'}"
    has_work = bool(pending) or desired_record(observed) != observed.record
    waiting = observed.unavailable or (Reason(APPLYING, why) if fresh else None)
    states = {**dict.fromkeys(fresh, Reason(APPLYING, "")), **problems}
    synced = 0 if observed.unavailable else len(observed.desired.keys() - states.keys())
    return Plan(
        steps=(Step(SyncItems(tuple(map(str, pending))), why, quiet=not fresh),) if has_work else (),
        conditions=(*_conditions(waiting, problems), *_risks(observed)),
        status={
            "synced": f"{synced}/{len(observed.desired)}",
            "items": [{"field": str(item), "reason": r.code, "message": r.message} for item, r in states.items()],
        },
        reasons=tuple(filter(None, (waiting, next(iter(problems.values()), None)))),
        requeue_after=CLUSTER_POLL_SECONDS if observed.unavailable else 1.0 if fresh else DRIFT_POLL_SECONDS,
    )


def _conditions(waiting: Reason | None, problems: Mapping[Item, Reason]) -> Iterator[Condition]:
    progress = waiting or Reason("Idle", "")
    yield Condition("Progressing", "True" if waiting else "False", progress.code, progress.message)
    if problems:
        found = failing_condition(
            CONDITION, [SpecFinding(r.code, f"{item}: {r.message}", str(item)) for item, r in problems.items()]
        )
        yield from (found, Condition("Degraded", "True", found.reason, found.message))
    elif waiting:
        yield Condition(CONDITION, "Unknown", waiting.code, waiting.message)
    else:
        yield Condition(CONDITION, "True", "InSync")


def _risks(observed: ConfigObservation) -> Iterator[Condition]:
    if warnings := tuple(ownership_warnings(observed)):
        message = "; ".join(warning.message for warning in warnings)[:MAX_MESSAGE_LENGTH]
        yield Condition("AtRisk", "True", warnings[0].reason, message, warnings)
    if (restrictive := restrictive_items(observed.desired)) is not None:
        yield restrictive


def _override(observed: ConfigObservation, item: Item) -> Reason | None:
    """Report transient settings that take precedence. They are someone else's, perhaps an emergency measure."""
    body = observed.desired[item]
    if item.name in BLOCK_SETTINGS.values() and setting_text(body) == "true":
        return None  # a block applies if either of its values is true
    desired = {item.name: body}
    if item.type == REMOTE:
        desired = {f"cluster.remote.{item.name}.{name}": value for name, value in as_mapping(body).items()}
    transient = observed.stored.get(item, Stored()).transient
    names = [name for name, value in transient.items() if setting_text(value) != setting_text(desired.get(name))]
    if not names:
        return None
    reset = json.dumps({"transient": dict.fromkeys(names)})[:MAX_ERROR_LENGTH]
    return Reason("SettingOverridden", f"a transient setting overrides it. Reset that: PUT _cluster/settings {reset}")


def problem(observed: ConfigObservation, item: Item) -> Reason | None:
    """Return why an item cannot be sent or deleted, or why the cluster rejected that the last time."""
    if item not in observed.desired and (blocker := deletion_blocker(observed, item)) is not None:
        return blocker
    if (obstacle := _obstacle(observed, item)) is not None:
        return obstacle
    entry = observed.ledger.get(item, Entry())
    if not entry.error or entry.desired != desired_digest(observed, item):
        return None
    return Reason("DependencyFailed" if entry.blocked else "ItemRejected", entry.error)


def possible_replacements(observed: ConfigObservation, removed: Item) -> list[Item]:
    """Return the items of the spec that are not applied yet and may replace this one."""
    if removed.is_read_only_block:
        return []  # none could be applied before it is lifted
    related = (item for item in observed.desired if item.type in _REPLACED_BY[removed.type])
    return [item for item in related if not is_synced(observed, item)]


def deletion_blocker(observed: ConfigObservation, removed: Item) -> Reason | None:
    """Keep a removed item while a possible replacement fails. Otherwise a typo in a rename would leave neither."""
    if not is_deleted(observed, removed):
        return None
    failed = next((item for item in possible_replacements(observed, removed) if problem(observed, item)), None)
    if failed is None:
        return None
    overlap = overlap_with(observed, removed)
    remedy = "Correct that item, or revert its edit to let the deletion go first"
    message = overlap.message if overlap else f"it is kept until {failed} is applied, which may replace it. {remedy}"
    return Reason("DeletionBlocked", message)


def desired_digest(observed: ConfigObservation, item: Item) -> str:
    """Return the digest of an item's body, or an empty string if it is not in the spec."""
    return json_digest(observed.desired[item]) if item in observed.desired else ""


def _obstacle(observed: ConfigObservation, item: Item) -> Reason | None:
    if item.problem:
        return Reason("ItemInvalid", item.problem)
    if (stored := observed.stored.get(item)) is None or item not in observed.desired:
        return None
    if stored.error:
        return Reason("ItemRejected", f"it cannot be read; the cluster's version may lack this API: {stored.error}")
    if item in observed.claimed:
        return Reason(
            "NameTaken", f"it belongs to ElasticsearchConfig {observed.claimed[item]}. Remove it from one of them"
        )
    if stored.body is not None and not (observed.adopt or observed.ledger.get(item, Entry()).origin):
        return Reason(
            "NameTaken", "it exists, but this resource did not create it. Rename it, or set spec.adoptExisting"
        )
    return None


def is_synced(observed: ConfigObservation, item: Item) -> bool:
    """Whether neither the spec nor the cluster's copy has changed since the last successful write."""
    entry = observed.ledger.get(item, Entry())
    stored = observed.stored.get(item)
    return stored is not None and (entry.desired, entry.stored) == (desired_digest(observed, item), stored.digest)


def items_to_write(observed: ConfigObservation) -> list[Item]:
    """Return the items that are missing, edited or changed in the cluster, each after those that it names."""
    due = [item for item in observed.desired if _obstacle(observed, item) is None and not is_synced(observed, item)]
    return _in_order({item: observed.desired[item] for item in due})


def items_to_remove(observed: ConfigObservation) -> list[Item]:
    """Return the items of the ledger that are no longer in the spec, each before those that it names."""
    removed = {item: observed.stored[item].body for item in observed.ledger if item not in observed.desired}
    return _in_order(removed)[::-1]


def is_deleted(observed: ConfigObservation, item: Item) -> bool:
    """Whether a removed item is deleted from the cluster. Any other is only dropped from the ledger."""
    stored = observed.stored[item]
    exists = stored.body is not None or bool(stored.error) or item.type == SETTING  # some settings are hidden
    return exists and observed.ledger[item].origin == "created" and item not in observed.shared


def dependencies(item: Item, body: object, candidates: Mapping[Item, object]) -> list[Item]:
    """Return the policies, pipelines and component templates that the body refers to."""
    named = set(_references(body)) if item.type in _INDEXING else set()
    return [other for other in candidates if other in named and other != item]


def _in_order(bodies: Mapping[Item, object]) -> list[Item]:
    try:
        order = list(
            TopologicalSorter({item: dependencies(item, b, bodies) for item, b in bodies.items()}).static_order()
        )
    except CycleError:
        order = list(bodies)
    return sorted(order, key=lambda item: TYPES.index(item.type))


def _references(value: object, path: str = "") -> Iterator[Item]:
    if isinstance(value, str):
        yield from (Item(type_, value) for type_, endings in _REFERRING_PATHS.items() if path.endswith(endings))
    elif isinstance(value, list):
        for part in value:
            yield from _references(part, path)
    elif isinstance(value, dict):
        for name, part in value.items():
            yield from _references(part, f"{path}.{name}")
