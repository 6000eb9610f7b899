"""`python -m es_operator list-snapshots`: lists repositories from their `index-N` files, without a cluster.

The format is that of RepositoryData in Elasticsearch's source, which OpenSearch shares.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Sequence

import msgspec
from msgspec import Raw, Struct
from msgspec.structs import replace

from common.sdk import Failure, timestamp
from common.sdk.jobs import (
    COMPLETE,
    FAILED,
    LATEST,
    PARTIAL,
    ListRequest,
    Owner,
    StoredSnapshot,
    list_parser,
    newest_first,
    retry_failures,
    run_list_program,
    select_snapshot,
)
from common.sdk.recovery import OWNER_MARKER, Coverage, Part, decide_latest, read_inventory
from common.sdk.storage import OBJECT_MISSING, STORAGE_ERROR, Storage
from es_operator.auth.observation import SECURITY_INDEX
from es_operator.backup.jobs.coverage import label_of
from es_operator.backup.jobs.ownership import is_own_folder, recorded_owner
from es_operator.backup.jobs.schedule_record import ScheduleRecord, read_records
from es_operator.repositories.jobs.files import newest_generation
from es_operator.restore.jobs import safety
from es_operator.restore.observation import data_stream_of, is_user_index
from es_operator.restore.selection import GLOBAL_STATE

SNAPSHOT_BLOB_PREFIX = "snap-"
"""The prefix of the blob that each snapshot adds at the root of its repository."""
_SUCCESS = 1
_PARTIAL = 3
_STATES = {_SUCCESS: COMPLETE, _PARTIAL: PARTIAL}
MAX_LISTED_PARTS = 200_000
"""With more indices in a repository's snapshots, each is listed only for the last run of a schedule that has it."""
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
    found = stored_snapshots(bucket, request.prefix)
    if not request.select:
        return found
    if request.select == LATEST:
        sources = decide_latest(read_inventory(bucket, request.prefix, found), request.owner_uid).sources
        selected = next((source.newest for source in sources if source.newest.state == COMPLETE), None)
    else:
        # A copy of the namespace writes next to the cluster's own repository, and its snapshots have the same names.
        own = [s for s in found if request.owner_uid and s.owner_uid == request.owner_uid]
        selected = select_snapshot(own, request.select) or select_snapshot(found, request.select)
    if selected is None:
        return []
    data = _repository_data(bucket, selected.prefix)
    uuid = next((s.uuid for s in data.snapshots if s.name == selected.name), "")
    return [replace(selected, indices=tuple(sorted(n for n, uuids in data.contents() if uuid in uuids)))]


def stored_snapshots(bucket: Storage, prefix: str) -> list[StoredSnapshot]:
    """Return the snapshots at a prefix and in the folders of single clusters below it, newest first."""
    paths = repository_paths(bucket, prefix)
    return newest_first(snapshot for path in paths for snapshot in _snapshots_at(bucket, path))


def repository_paths(bucket: Storage, prefix: str) -> list[str]:
    """Return the paths at which the clusters of a prefix can have a repository."""
    folders = (folder.removesuffix("/") for folder in bucket.folders(_below(prefix)))
    return [prefix, *filter(is_own_folder, folders)]


def _snapshots_at(bucket: Storage, path: str) -> Iterator[StoredSnapshot]:
    data = _repository_data(bucket, path)
    if not data.snapshots:
        return
    counts = Counter(uuid for _, uuids in data.contents() for uuid in uuids)
    with_data = {uuid for name, uuids in data.contents() if is_user_index(name) for uuid in uuids}
    blob = _below(path) + SNAPSHOT_BLOB_PREFIX
    written = {o.key: o.modified for o in bucket.list_(blob)}  # old versions record no time in index-N
    owner = repository_owner(bucket, path)
    records = read_records(bucket, path)
    complete = {record.snapshot for record in records if record.complete}
    data.snapshots = [replace(one, state=_SUCCESS) if one.name in complete else one for one in data.snapshots]
    coverages = _coverages(data, records, abridged=counts.total() > MAX_LISTED_PARTS) | _partial_coverages(data)
    anonymous_access = bool(records) and not records[-1].secured and SECURITY_INDEX not in data.indices
    for one in data.snapshots:
        record = _record_of(one.name, records)
        yield StoredSnapshot(
            name=one.name,
            prefix=path,
            key=one.name,
            time=timestamp(one.start_time_millis / 1000 or written.get(f"{blob}{one.uuid}.dat", 0)),
            state=_STATES.get(one.state, FAILED),
            safety=one.name.startswith(safety.PREFIX),
            owner_uid=owner.uid,
            owner=str(owner) if owner.name else "",
            cluster_id=owner.cluster_id,
            schedule=record.schedule if record is not None else "",
            version=one.version if isinstance(one.version, str) and one.index_version is None else "",
            index_count=counts[one.uuid],
            empty=one.uuid not in with_data,
            coverage=coverages.get(one.uuid),
            group_volume_bytes=records[-1].volumes if records else (),
            anonymous_access=anonymous_access,
        )


def _record_of(name: str, records: Sequence[ScheduleRecord]) -> ScheduleRecord | None:
    """Return the record of a snapshot, or that of a later run of its schedule. Names sort by time."""
    for record in records:
        is_earlier_run = "" != label_of(name) == record.schedule and name < record.snapshot
        if name == record.snapshot or (is_earlier_run and name not in record.namesakes):
            return record
    return None


def _coverages(data: _RepositoryData, records: Sequence[ScheduleRecord], *, abridged: bool) -> dict[str, Coverage]:
    """Return the user's data in each successful snapshot, by UUID."""
    ordered = sorted((one for one in data.snapshots if one.state == _SUCCESS), key=lambda one: one.name)
    parts = _user_parts(data, ordered, abridged=abridged)
    last = {label_of(one.name): one for one in ordered}
    previous: dict[str, set[Part]] = {}
    coverages = {}
    for one in ordered:
        label = label_of(one.name)
        if (record := _record_of(one.name, records)) is not None and (not abridged or last[label] is one):
            scope = record.scope
        elif label and record is None:
            scope = tuple(sorted(part.name for part in previous.get(label, set()) - parts[one.uuid]))
        else:
            scope = ()
        previous[label] = parts[one.uuid]
        own = sorted(parts[one.uuid], key=lambda part: part.name)
        coverages[one.uuid] = Coverage(parts=(*own, Part(GLOBAL_STATE)) if label else tuple(own), scope=scope)
    return coverages


def _user_parts(data: _RepositoryData, ordered: Sequence[_Snapshot], *, abridged: bool) -> Mapping[str, set[Part]]:
    ranks = {one.uuid: rank for rank, one in enumerate(ordered)}
    labels = {one.uuid: label_of(one.name) for one in ordered}
    parts = defaultdict(set)
    for name, uuids in (entry for entry in data.contents() if is_user_index(entry[0])):
        part = Part(data_stream_of(name) or name)
        holders = sorted(ranks.keys() & uuids, key=ranks.__getitem__)
        for uuid in {labels[uuid]: uuid for uuid in holders}.values() if abridged else holders:
            parts[uuid].add(part)
    return parts


def _partial_coverages(data: _RepositoryData) -> dict[str, Coverage]:
    """Return what each partial snapshot has beyond the later successful runs. `index-N` does not say what it lacks."""
    ordered = sorted(data.snapshots, key=lambda one: one.name)
    last = {label_of(one.name): one for one in ordered if one.state == _SUCCESS}
    successors = {
        one.uuid: newest.uuid
        for one in ordered
        if one.state == _PARTIAL and (newest := last.get(label_of(one.name))) and newest.name > one.name
    }
    if not successors:
        return {}
    names = defaultdict(set)
    for name, uuids in (entry for entry in data.contents() if is_user_index(entry[0])):
        holders = set(uuids)
        for uuid in holders.intersection(successors):
            if successors[uuid] not in holders:
                names[uuid].add(data_stream_of(name) or name)
    return {uuid: Coverage(uncertain=tuple(sorted(found))) for uuid, found in names.items()}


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


def repository_owner(bucket: Storage, path: str) -> Owner:
    """Return the cluster that writes to a path. There is no marker if only the nodes can write to the bucket."""
    key = _below(path) + OWNER_MARKER
    if bucket.size(key):
        return recorded_owner(bucket, key)
    return Owner(uid=path.rpartition("/")[2] if is_own_folder(path) else "")


def _below(path: str) -> str:
    return f"{path}/" if path else ""


def main(arguments: Sequence[str]) -> int:
    """Run the command and return its exit code."""
    return run_list_program(list_parser("es-operator"), arguments, read_snapshots)
