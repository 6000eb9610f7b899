"""Records in a snapshot's metadata what some of its indices held, so that a drill can compare them.

Clients write while a snapshot runs, so the number of documents is known only for an index that is idle. But every write
has a sequence number, and the snapshot must have all that were acknowledged before its start. The metadata has room for
a few dozen indices, so each snapshot takes another sample.
"""

from __future__ import annotations

import hashlib
import re
from collections.abc import Mapping, Sequence
from typing import NamedTuple

import msgspec
from msgspec import Struct

from es_operator.backup.jobs.coverage import MAX_METADATA_BYTES
from es_operator.client.snapshots import SnapshotClient, SnapshotInfo
from es_operator.restore.observation import Inventory

METADATA_KEY = "sample"
_ENTRY = re.compile(r"(\w+):(\d+):(\d*)")
_FIELDS = ("routing.primary", "seq_no.global_checkpoint", "commit.num_docs", "commit.user_data.max_seq_no")


class Fingerprint(NamedTuple):
    """The contents of an index."""

    writes: int
    documents: int | None
    """None if some of the writes are not yet on disk."""


class _Commit(Struct, frozen=True):
    num_docs: int = 0
    user_data: dict[str, str] = {}


class _Shard(Struct, frozen=True):
    routing: dict[str, bool] = {}
    seq_no: dict[str, int] = {}
    commit: _Commit = _Commit()

    @property
    def writes(self) -> int:
        return max(0, self.seq_no.get("global_checkpoint", -1) + 1)

    @property
    def is_flushed(self) -> bool:
        return int(self.commit.user_data.get("max_seq_no", -1)) + 1 == self.writes


class _Index(Struct, frozen=True):
    shards: dict[str, list[_Shard]] = {}


async def read_fingerprints(snapshots: SnapshotClient) -> dict[str, Fingerprint]:
    """Return the fingerprint of each open index."""
    fields = ",".join(f"indices.*.shards.*.{name}" for name in _FIELDS)
    hidden = "&expand_wildcards=open,hidden" if snapshots.version.has_hidden_indices else ""
    response = await snapshots.request("GET", f"/_stats/docs?level=shards&filter_path={fields}{hidden}")
    fingerprints = {}
    for name, index in msgspec.convert(response.get("indices", {}), dict[str, _Index]).items():
        primaries = [shard for copies in index.shards.values() for shard in copies if shard.routing.get("primary")]
        documents = sum(shard.commit.num_docs for shard in primaries)
        is_idle = all(shard.is_flushed for shard in primaries)
        fingerprints[name] = Fingerprint(sum(shard.writes for shard in primaries), documents if is_idle else None)
    return fingerprints


def with_sample(
    metadata: Mapping[str, str], fingerprints: Mapping[str, Fingerprint], live: Inventory, snapshot: str
) -> dict[str, str]:
    """Add as many fingerprints as fit."""
    extended = dict(metadata)
    entries = []
    for name in sorted(fingerprints, key=lambda name: _digest(f"{snapshot} {name}")):
        writes, documents = fingerprints[name]
        entries.append(f"{_identity(name, live)}:{writes}:{'' if documents is None else documents}")
        candidate = {**metadata, METADATA_KEY: ",".join(entries)}
        if len(msgspec.json.encode(candidate)) > MAX_METADATA_BYTES:
            break
        extended = candidate
    return extended


def recorded_fingerprints(snapshot: SnapshotInfo, names: Sequence[str], live: Inventory) -> dict[str, Fingerprint]:
    """Return what a snapshot has recorded for these restored indices."""
    entries = _ENTRY.findall(str((snapshot.metadata or {}).get(METADATA_KEY, "")))
    recorded = {key: Fingerprint(int(writes), int(count) if count else None) for key, writes, count in entries}
    return {name: recorded[key] for name in names if (key := _identity(name, live)) in recorded}


def _identity(name: str, live: Inventory) -> str:
    """A restore changes the UUID of an index, but not its creation time."""
    return _digest(f"{name} {live.indices[name].created}")


def _digest(text: str) -> str:
    return hashlib.sha256(text.encode()).hexdigest()[:10]
