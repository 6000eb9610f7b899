"""A fake of the metadata in a bucket. The real lineage judges it."""

from __future__ import annotations

from collections import defaultdict

import msgspec

from common.features.backups.formats.listing import COMPLETE, StoredSnapshot
from common.features.backups.lineage.model import Branch, Inventory, decode_ancestry
from common.features.backups.programs.list_program import search_result
from common.replicated import job_context
from common.testing.kubernetes.pods import FakePod
from common.text import timestamp


class FakeCatalog:
    """Knows who took each snapshot. It has no retention, and lets any cluster write to any prefix."""

    def __init__(self) -> None:
        self._snapshots: dict[str, StoredSnapshot] = {}
        self._branches: dict[str, set[Branch]] = defaultdict(set)

    def add(self, key: str, pod: FakePod, now: float) -> None:
        """Record the snapshot that the pod of a Job has taken."""
        prefix, _, name = key.rpartition("/")
        snapshot = self._snapshots[key] = StoredSnapshot(
            name=name,
            prefix=prefix,
            key=key,
            time=timestamp(now),
            state=COMPLETE,
            owner=pod.option("owner"),
            owner_uid=pod.option("owner-uid"),
            cluster_id=pod.env.get(job_context.DATA_ID_VARIABLE, ""),
            volume_bytes=int(job_option(pod, "volume-bytes") or 0),
        )
        if (ancestry := decode_ancestry(job_option(pod, "ancestry"))) is not None:
            self._branches[prefix].add(Branch(owner=snapshot.writer, ancestry=ancestry))

    def describe(self, key: str) -> StoredSnapshot:
        """Return the entry of a snapshot. One that no Job took has no owner."""
        prefix, _, name = key.rpartition("/")
        unknown = StoredSnapshot(name=name, prefix=prefix, key=key, time=timestamp(0), state=COMPLETE)
        return self._snapshots.get(key, unknown)

    def inventory(self, prefix: str, keys: list[str]) -> Inventory:
        """Return what a prefix holds, given all keys in the bucket."""
        backups = tuple(one for one in map(self.describe, keys) if f"{one.prefix}/".startswith(f"{prefix}/"))
        return Inventory(backups=backups, branches=tuple(sorted(self._branches[prefix], key=repr)))

    def search(self, pod: FakePod, keys: list[str]) -> str:
        """Return the result of a Job that searches for the newest backup, given all keys in the bucket."""
        prefix = pod.option("prefix")
        inventory = self.inventory(prefix, keys)
        result = search_result(inventory, prefix, pod.option("owner-uid"), pod.option("running-since"))
        return msgspec.json.encode(result).decode()


def job_option(pod: FakePod, name: str) -> str:
    """Return the value of an option in a Job's environment; empty if it is absent."""
    options = (word.partition("=") for word in job_context.arguments(pod.env))
    return next((value for flag, _, value in options if flag == f"--{name}"), "")
