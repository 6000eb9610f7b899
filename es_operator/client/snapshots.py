"""A client for the snapshot and repository APIs of Elasticsearch 6.8 to 9. It raises every error as a Failure."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any
from urllib.parse import quote

import msgspec
from msgspec import Struct, field
from msgspec.structs import replace

from common.sdk import Failure, JsonDict
from common.sdk.storage import ACCESS_DENIED, BUCKET_MISSING, ENDPOINT_UNREACHABLE, OBJECT_MISSING
from es_operator.api.versions import Version
from es_operator.client.cluster import Client, Unreachable
from es_operator.restore.observation import SnapshotContents, data_stream_of, is_user_index

KEYS_NOT_LOADED = "KeysNotRead"
PLUGIN_MISSING = "PluginMissing"
BUSY = "Busy"
UNREACHABLE = "ElasticsearchUnreachable"
REQUEST_REJECTED = "ElasticsearchRefused"
REPOSITORY_TIMEOUT_SECONDS = 120.0  # for requests that make every node contact S3
_REASON_BY_ERROR_TEXT = (
    ("Unknown s3 client", KEYS_NOT_LOADED),
    ("Unable to find client with name", KEYS_NOT_LOADED),  # Azure
    ("Unknown client name", KEYS_NOT_LOADED),  # Google Cloud
    *((f"repository type [{name}] does not exist", PLUGIN_MISSING) for name in ("s3", "azure", "gcs")),
    ("concurrent_snapshot_execution", BUSY),
    ("repository that is currently used", BUSY),
    ("trying to modify or unregister repository", BUSY),
    ("repository_missing", OBJECT_MISSING),
    ("snapshot_missing", OBJECT_MISSING),
    ("NoSuchBucket", BUCKET_MISSING),
    ("bucket does not exist", BUCKET_MISSING),
    ("InvalidAccessKeyId", ACCESS_DENIED),
    ("SignatureDoesNotMatch", ACCESS_DENIED),
    ("AccessDenied", ACCESS_DENIED),
    ("Access Denied", ACCESS_DENIED),
    ("Status Code: 403", ACCESS_DENIED),
    ("master_not_discovered_exception", UNREACHABLE),
    ("SERVICE_UNAVAILABLE/", UNREACHABLE),
    ("UnknownHostException", ENDPOINT_UNREACHABLE),
    ("ConnectException", ENDPOINT_UNREACHABLE),
    ("Unable to execute HTTP request", ENDPOINT_UNREACHABLE),
)
"""Maps error text from Elasticsearch and its S3 client to a reason. The first match wins."""


class ShardFailure(Struct, frozen=True):
    """The reason why a shard is missing from a snapshot."""

    index: str = ""
    shard_id: int = 0
    reason: str = ""


class ShardCounts(Struct, frozen=True):
    """The shard counts of a snapshot."""

    total: int = 0
    failed: int = 0


class IndexDetails(Struct, frozen=True):
    """The size of one index in a snapshot."""

    size_in_bytes: int = 0


class FeatureState(Struct, frozen=True):
    """The system indices of one feature in a snapshot."""

    feature_name: str
    indices: tuple[str, ...] = ()


class SnapshotInfo(Struct, frozen=True, kw_only=True):
    """One snapshot, as Elasticsearch lists it."""

    snapshot: str
    state: str = ""
    version: str = ""
    indices: list[str] = field(default_factory=list)
    start_time_in_millis: int = 0
    reason: str = ""
    shards: ShardCounts = ShardCounts()
    failures: list[ShardFailure] = field(default_factory=list)
    metadata: dict[str, object] | None = None
    index_details: dict[str, IndexDetails] = field(default_factory=dict)
    data_streams: list[str] = field(default_factory=list)
    feature_states: list[FeatureState] = field(default_factory=list)
    uuid: str = ""
    include_global_state: bool = True
    vanished_streams: tuple[str, ...] = ()
    """The data streams that the server lists although none of their indices was saved. It cannot restore them."""

    @property
    def contents(self) -> SnapshotContents:
        """The names in the snapshot."""
        return SnapshotContents(
            indices=tuple(sorted(self.indices)),
            data_streams=frozenset(self.data_streams),
            vanished_streams=self.vanished_streams,
            features={state.feature_name: state.indices for state in self.feature_states},
        )

    @property
    def empty(self) -> bool:
        """Whether it succeeded without saving any of the user's indices."""
        return self.state == "SUCCESS" and not any(map(is_user_index, self.indices))

    @property
    def taken(self) -> float:
        """The start time, in seconds since the epoch."""
        return self.start_time_in_millis / 1000

    @property
    def size(self) -> int:
        """The total size in bytes, or 0 if this version does not report it."""
        return sum(d.size_in_bytes for d in self.index_details.values())


class SnapshotClient:
    """A snapshot client for one cluster."""

    def __init__(self, client: Client, version: Version) -> None:
        self.client = client
        self.version = version
        self.uses_renewed_keys = False
        """Whether a repository's credentials expire, so that the nodes must keep reloading them."""

    async def reload_secure_settings(self) -> None:
        """Reload the keystore on every node."""
        await self.request("POST", "/_nodes/reload_secure_settings?filter_path=_nodes.failed")

    async def repository(self, name: str) -> JsonDict | None:
        """Return the type and settings of a repository, or None if it is not registered."""
        try:
            return dict((await self.request("GET", f"/_snapshot/{_quote(name)}"))[name])
        except Failure as missing:
            if missing.reason != OBJECT_MISSING:
                raise
            return None

    async def register(self, name: str, settings: Mapping[str, str], type_: str = "s3") -> None:
        """Register a repository without verifying it. Raises Failure with BUSY while it is in use."""
        body = {"type": type_, "settings": settings}
        await self.request("PUT", f"/_snapshot/{_quote(name)}?verify=false", body)

    async def unregister(self, name: str) -> None:
        """Unregister a repository. Its data stays."""
        await self.request("DELETE", f"/_snapshot/{_quote(name)}")

    async def verify(self, name: str) -> None:
        """Verify that every data and master-eligible node can write to and read from the repository."""
        await self.request("POST", f"/_snapshot/{_quote(name)}/_verify")

    async def start(self, repository: str, name: str, body: Mapping[str, object]) -> None:
        """Start a snapshot without waiting for it."""
        await self.request("PUT", f"/_snapshot/{_quote(repository)}/{_quote(name)}?wait_for_completion=false", body)

    async def list_(self, repository: str, names: str = "*", *, details: bool = True) -> list[SnapshotInfo]:
        """Return the snapshots that match a name or pattern, oldest first. The details are the sizes."""
        sizes = "&index_details=true" if details and self.version.api >= Version(7, 13, 0) else ""
        path = f"/_snapshot/{_quote(repository)}/{_quote(names)}?ignore_unavailable=true{sizes}"
        response = await self.request("GET", path)
        found = msgspec.convert(response.get("snapshots") or [], list[SnapshotInfo])
        if not self.version.reconciles_data_streams:
            found = list(map(_without_vanished_streams, found))
        return sorted(map(_without_deleted_indices, found), key=lambda s: (s.start_time_in_millis, s.snapshot))

    async def delete(self, repository: str, name: str) -> None:
        """Delete a snapshot and wait for the deletion to finish."""
        await self.request("DELETE", f"/_snapshot/{_quote(repository)}/{_quote(name)}", timeout=3600.0)

    async def restore(self, repository: str, name: str, body: Mapping[str, object]) -> None:
        """Start a restore without waiting for it."""
        path = f"/_snapshot/{_quote(repository)}/{_quote(name)}/_restore?wait_for_completion=false"
        await self.request("POST", path, body)

    async def request(
        self, method: str, path: str, body: object = None, timeout: float = REPOSITORY_TIMEOUT_SECONDS
    ) -> Any:
        """Send a request and return the response body."""
        try:
            status, response = await self.client.send(method, path, body, timeout)
        except Unreachable as error:
            raise Failure(UNREACHABLE, str(error)) from None
        if status >= 400:
            raise failure_from_response(response)
        return response


def _without_deleted_indices(snapshot: SnapshotInfo) -> SnapshotInfo:
    """OpenSearch reports failed shards for an index that was deleted meanwhile, although nothing is missing.

    Source: SnapshotsService, which lists only the indices that still exist at the end.
    """
    saved = set(snapshot.indices)
    failures = [failure for failure in snapshot.failures if failure.index in saved or not failure.index]
    if snapshot.state != "PARTIAL" or failures == snapshot.failures:
        return snapshot
    return replace(snapshot, state="PARTIAL" if failures else "SUCCESS", failures=failures)


def _without_vanished_streams(snapshot: SnapshotInfo) -> SnapshotInfo:
    saved = set(map(data_stream_of, snapshot.indices))
    return replace(
        snapshot,
        data_streams=[name for name in snapshot.data_streams if name in saved],
        vanished_streams=tuple(name for name in snapshot.data_streams if name not in saved),
    )


def failure_from_response(response: object) -> Failure:
    """Convert an error response into a Failure with a reason and Elasticsearch's own message."""
    error = response.get("error") if isinstance(response, Mapping) else response
    errors = list(dict.fromkeys(_causes(error)))
    text = "; ".join(errors)
    reason = next((meaning for parts, meaning in _REASON_BY_ERROR_TEXT if parts in text), REQUEST_REJECTED)
    # The first error gives the context, and the last one is the root cause.
    message = " … ".join(dict.fromkeys((errors[0], errors[-1]))) if errors else "Unknown error"
    return Failure(reason, " ".join(message.split())[:1000])


def _causes(error: object) -> Iterator[str]:
    if not isinstance(error, Mapping):
        yield str(error)
        return
    yield f"{error.get('type', '')}: {error.get('reason', '')}"
    if error.get("caused_by"):
        yield from _causes(error["caused_by"])
    for other in error.get("suppressed") or ():
        yield from _causes(other)


def _quote(name: str) -> str:
    return quote(name, safe="*,-")
