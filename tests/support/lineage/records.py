"""Backups and branch records for examples. A time is an hour of one day."""

from common.features.backups.formats.listing import COMPLETE, StoredSnapshot
from common.features.backups.formats.manifest import Owner
from common.features.backups.lineage.model import Ancestry, Branch, Fork, Inventory


def at(hour):
    return f"2026-01-01T{hour:02}:00:00Z"


def owner(uid, name="db"):
    return Owner(uid=uid, namespace="ns", name=name)


def backup(uid, hour, **fields):
    defaults = {"name": f"{uid}-{hour}", "prefix": "ns/db", "state": COMPLETE, "owner": "ns/db"}
    return StoredSnapshot(time=at(hour), owner_uid=uid, **defaults | fields)


def branch(uid, hour, parent, until, *, revision=0, promoted=False, name="db"):
    ancestry = Ancestry(forks=(Fork((parent,), at(until), revision),), time=at(hour), promoted=promoted)
    return Branch(owner=owner(uid, name), ancestry=ancestry)


def holding(*records):
    backups = tuple(one for one in records if isinstance(one, StoredSnapshot))
    return Inventory(backups=backups, branches=tuple(one for one in records if isinstance(one, Branch)))
