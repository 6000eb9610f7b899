"""Decides which items still belong to an ElasticsearchConfig after its annotation was lost or its cluster restored.

The ownership record is a persistent setting, so it stays on the volumes and is part of a snapshot's global state.
"""

from __future__ import annotations

from collections.abc import Iterator

from common.sdk import SpecFinding
from es_operator.config.observation import (
    POLICY,
    ROLE_MAPPING,
    ConfigObservation,
    Entry,
    Item,
    Recorded,
    record_setting,
)

MAX_DELETED_ITEMS = 50  # each is read at every poll
_STORED_IN_AN_INDEX = (ROLE_MAPPING, POLICY)
"""A restore can bring back a role mapping or an ISM policy without the record that it had then."""


def recovered_ledger(observed: ConfigObservation) -> dict[Item, Entry]:
    """Return the ledger with the recorded items that it lacks. One that has changed may be someone else's by now."""
    ledger = dict(observed.ledger)
    for item, recorded in _only_recorded(observed):
        stored = observed.stored[item]
        if recorded.origin == "deleted" or stored.body is None or stored.digest != recorded.stored:
            continue
        if item in observed.desired or recorded.origin == "created":
            ledger[item] = Entry(recorded.origin)
    return ledger


def desired_record(observed: ConfigObservation) -> dict[Item, Recorded]:
    """Return the record that the cluster should have. Deleted items come first, the oldest one leading."""
    record: dict[Item, Recorded] = {}
    deleted: list[Item] = []
    for item, recorded in _only_recorded(observed):
        stored = observed.stored[item]
        if stored.error or (stored.body is not None and recorded.origin != "adopted"):
            record[item] = recorded
        elif recorded.origin != "adopted" and item.type in _STORED_IN_AN_INDEX:
            deleted.append(item)
    for item, entry in observed.ledger.items():
        if entry.origin:
            record[item] = Recorded(entry.origin, entry.stored or observed.stored[item].digest)
    return dict.fromkeys(deleted[-MAX_DELETED_ITEMS:], Recorded("deleted")) | record


def ownership_warnings(observed: ConfigObservation) -> Iterator[SpecFinding]:
    """Report the items that may be this resource's but are not deleted, and a record that cannot be written."""
    for item, recorded in _only_recorded(observed):
        stored = observed.stored[item]
        if item in observed.desired or recorded.origin == "adopted":
            continue
        if stored.body is not None:
            message = (
                f"{item} was removed, but the cluster has an item of that name that may be someone else's. Delete it "
                "through the cluster's API. To keep it, add it with spec.adoptExisting, and then remove it again"
            )
            yield SpecFinding("OwnershipUnknown", message, error=False)
        elif stored.error and recorded.origin == "created":
            message = f"{item} was removed, but is not deleted while it cannot be read: {stored.error}"
            yield SpecFinding("OwnershipUnknown", message, error=False)
    if observed.record_error and desired_record(observed) != observed.record:
        message = (
            f"Cannot write the setting {record_setting(observed.key.name)}, so a recreated resource would not "
            f"recognize its items: {observed.record_error}"
        )
        yield SpecFinding("OwnershipNotRecorded", message, error=False)


def _only_recorded(observed: ConfigObservation) -> Iterator[tuple[Item, Recorded]]:
    """Yield the recorded items that are not in the ledger, except those that have passed to another resource."""
    for item, recorded in observed.record.items():
        moved = item in observed.claimed or (item in observed.shared and item not in observed.desired)
        if not moved and not observed.ledger.get(item, Entry()).origin:
            yield item, recorded
