"""`python -m es_operator list-snapshots`: lists repositories from their `index-N` files, without a cluster.

The format is that of RepositoryData in Elasticsearch's source, which OpenSearch shares.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator, Sequence

import msgspec
from msgspec import Raw, Struct
from msgspec.structs import replace

from common.sdk import Failure, timestamp
from common.snapshot.entrypoint import retry_failures
from common.snapshot.failure import OBJECT_MISSING, STORAGE_ERROR
from common.snapshot.lineage.store import OWNER_MARKER
from common.snapshot.list_program import ListRequest, list_parser, run_list_program
from common.snapshot.listing import COMPLETE, FAILED, LATEST, PARTIAL, StoredSnapshot, newest_first, select
from common.snapshot.storage import Storage
from es_operator.jobs import safety
from es_operator.jobs.ownership import recorded_owner
from es_operator.jobs.repository_files import newest_generation
from es_operator.observation.restore import is_user_index

SNAPSHOT_BLOB_PREFIX = "snap-"
"""The prefix of the blob that each snapshot adds at the root of its repository."""
_SUCCESS = 1
_STATES = {_SUCCESS: COMPLETE, 3: PARTIAL}
_UID = r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}"
REPLACED_SECONDS = 10.0  # every snapshot and deletion replaces index-N, possibly while it is being read


class _Snapshot(Struct):
    name: str
    uuid: str
    state: int = _SUCCESS
    version: str | int = ""
    index_version: int | None = None
    """If set, `version` is only a marker for older readers."""
    start_time_millis: int = 0


class _Index(Struct):
    snapshots: Raw
    """Decoded one index at a time: thousands of snapshots of thousands of indices would exceed the memory limit."""


class _RepositoryData(Struct):
    snapshots: list[_Snapshot] = []
    indices: dict[str, _Index] = {}

    def contents(self) -> Iterator[tuple[str, list[str]]]:
        """Yield each index with the UUIDs of the snapshots that contain it."""
        return ((name, msgspec.json.decode(index.snapshots, type=list[str])) for name, index in self.indices.items())


def read_snapshots(bucket: Storage, request: ListRequest) -> list[StoredSnapshot]:
    """Return the snapshots at the prefix and in the UID folders below it, or the selected one with its indices."""
    folders = bucket.folders(_below(request.prefix))
    paths = [request.prefix, *(folder[:-1] for folder in folders if re.fullmatch(_UID, folder.split("/")[-2]))]
    found = [snapshot for path in paths for snapshot in _snapshots_at(bucket, path)]
    if not request.select:
        return newest_first(found)
    # A copy of the namespace writes next to the cluster's own repository, and its snapshots may be newer.
    own = [s for s in found if request.owner_uid and s.prefix.endswith(request.owner_uid)]
    selected = select(own, request.select) or select(found, request.select)
    if selected is not None and selected.empty and request.select == LATEST:
        selected = select([s for s in found if not s.empty], LATEST) or selected
    if selected is None:
        return []
    data = _repository_data(bucket, selected.prefix)
    uuid = next((s.uuid for s in data.snapshots if s.name == selected.name), "")
    return [replace(selected, indices=tuple(sorted(n for n, uuids in data.contents() if uuid in uuids)))]


def has_user_data(bucket: Storage, path: str) -> bool:
    """Whether a snapshot in the repository at this path has any of the user's indices."""
    return any(map(is_user_index, _repository_data(bucket, path).indices))


def _snapshots_at(bucket: Storage, path: str) -> Iterator[StoredSnapshot]:
    data = _repository_data(bucket, path)
    if not data.snapshots:
        return
    counts = Counter(uuid for _, uuids in data.contents() for uuid in uuids)
    with_data = {uuid for name, uuids in data.contents() if is_user_index(name) for uuid in uuids}
    blob = _below(path) + SNAPSHOT_BLOB_PREFIX
    written = {o.key: o.modified for o in bucket.list_(blob)}  # old versions record no time in index-N
    owner = _owner_uid(bucket, path)
    for one in data.snapshots:
        yield StoredSnapshot(
            name=one.name,
            prefix=path,
            key=one.name,
            time=timestamp(one.start_time_millis / 1000 or written.get(f"{blob}{one.uuid}.dat", 0)),
            state=_STATES.get(one.state, FAILED),
            safety=one.name.startswith(safety.PREFIX),
            owner_uid=owner,
            version=one.version if isinstance(one.version, str) and one.index_version is None else "",
            index_count=counts[one.uuid],
            empty=one.uuid not in with_data,
        )


def _repository_data(bucket: Storage, path: str) -> _RepositoryData:
    """Read the highest generation, as Elasticsearch does. `index.latest` is optional, and can lag behind."""

    def read() -> _RepositoryData:
        if (generation := newest_generation(bucket, path)) < 0:
            return _RepositoryData()
        key = f"{_below(path)}index-{generation}"
        try:
            return msgspec.json.decode(bucket.read(key), type=_RepositoryData)
        except msgspec.MsgspecError as error:
            raise Failure(STORAGE_ERROR, f"{key} is not the index of a repository: {error}") from None

    return retry_failures(read, REPLACED_SECONDS, {OBJECT_MISSING})


def _owner_uid(bucket: Storage, path: str) -> str:
    key = _below(path) + OWNER_MARKER
    return recorded_owner(bucket, key).uid if bucket.size(key) else ""


def _below(path: str) -> str:
    return f"{path}/" if path else ""


def main(arguments: Sequence[str]) -> int:
    """Run the command and return its exit code."""
    return run_list_program(list_parser("es-operator"), arguments, read_snapshots)
