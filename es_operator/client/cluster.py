"""A client for the REST API of Elasticsearch 6.8 to 9, built on the official transport library.

The official client works with only one major version, but its transport (pooling, dead nodes, retries) works with all.
No request fetches the whole cluster state, and `filter_path` keeps responses small on large clusters.
"""

from __future__ import annotations

import asyncio
import base64
import logging
import ssl
from collections.abc import AsyncIterator, Collection, Mapping, Sequence
from contextlib import asynccontextmanager, suppress
from typing import TYPE_CHECKING, Any
from urllib.parse import quote, urlencode

from msgspec import Struct

from common.sdk.certificates import HandshakeError, describe_handshake_errors
from common.sdk.kube import host_and_port, timeout_for
from common.sdk.resources import epoch
from es_operator.api.versions import Version
from es_operator.client.credentials import Credentials
from es_operator.cluster.elasticsearch import CLOSED, NO_CLUSTER_UUID, Health, Node, ShardCopy, VotingConfiguration
from es_operator.settings.observation import (
    ALLOCATION_SETTING,
    AWARENESS_SETTING,
    DISK_THRESHOLD_SETTING,
    LIFECYCLE_PAUSED_SETTING,
    MINIMUM_MASTERS_SETTING,
    Disk,
    Watermark,
    WatermarkLevel,
    flatten_settings,
    parse_watermark,
    watermark_setting,
)
from es_operator.settings.restrictions import BLOCK_SETTINGS, FILTER_GROUPS, setting_text

if TYPE_CHECKING:
    from elastic_transport import AsyncTransport, BaseNode

PORT = 9200
TIMEOUT_SECONDS = 5.0
ALL_SHARDS_TIMEOUT_SECONDS = 30.0  # for requests that query every shard
LONG_TIMEOUT_SECONDS = 60.0  # for blocking requests, such as voting exclusions and flushes
RETRIES = 2  # the number of other nodes to try
MAX_ENDPOINTS = 8  # limits the connection pool on large clusters
HEADERS = {"accept": "application/json"}
_HEALTH_FIELDS = ",".join(Health.__struct_fields__)
_READ_ONLY_SETTING = "index.blocks.read_only_allow_delete"
_READ_ONLY_BLOCK_ID = "12"  # the ID of that block in the cluster state
_NO_INDEX = "triad-no-such-index"  # excludes all indices from the _cluster/state/metadata response


class Unreachable(ConnectionError):
    """No node responded in time."""


class RequestFailed(Exception):
    """Elasticsearch returned an error status."""

    def __init__(self, path: str, status: int, body: object) -> None:
        reason = body.get("error") if isinstance(body, Mapping) else None
        text = reason.get("reason") if isinstance(reason, Mapping) else reason
        super().__init__(f"{path.split('?')[0]}: {status} {str(text or '')[:300]}")
        self.status = status


class Unauthorized(ConnectionError):
    """Elasticsearch rejected the user name or password."""


class ClusterMetadata(Struct, frozen=True):
    """Cluster-wide state from the elected master."""

    uuid: str = ""
    votes: VotingConfiguration = VotingConfiguration()
    full: tuple[str, ...] = ()
    """Indices that the flood-stage watermark has made read-only."""
    blocks: tuple[str, ...] = ()
    """The settings whose cluster-wide blocks are in effect."""


class Client:
    """A client for one cluster."""

    def __init__(
        self, transport: AsyncTransport, nodes: Sequence[BaseNode] = (), addresses: Sequence[str] = ()
    ) -> None:
        self._transport = transport
        self._nodes = nodes
        self._addresses = {host_and_port(address, PORT): address for address in addresses}

    @property
    def handshake_errors(self) -> dict[str, HandshakeError]:
        """The error of each address whose last request failed in the TLS handshake."""
        failed = ((node, error) for node in self._nodes if (error := getattr(node, "handshake_error", None)))
        return {self._addresses.get((node.host, node.port), node.host): error for node, error in failed}

    async def health(self) -> Health | None:
        """Return the health, or None without a master. Call it first: it fails over to a node that has a master."""
        path = f"/_cluster/health?timeout=2s&filter_path={_HEALTH_FIELDS}"
        body = await self._get_from_master(path, retry_on_status=(503,))
        return None if body is None else Health(**body)

    async def nodes(self) -> tuple[Node, ...]:
        """Return the joined nodes, or none if there is no master."""
        columns = "name,id,master,node.role,version,ip"
        body = await self._get_from_master(f"/_cat/nodes?format=json&full_id=true&h={columns}") or ()
        return tuple(Node(n["name"], n["id"], n["node.role"], n["master"] == "*", n["version"], n["ip"]) for n in body)

    async def has_plugin(self, plugin: str) -> dict[str, bool]:
        """Return, for each responding node, whether it has a plugin or module with this name."""
        path = "/_nodes/plugins?timeout=2s&filter_path=nodes.*.name,nodes.*.plugins.name,nodes.*.modules.name"
        nodes = (await self.request("GET", path)).get("nodes", {}).values()
        return {n["name"]: {"name": plugin} in (*n.get("plugins", ()), *n.get("modules", ())) for n in nodes}

    async def state(self) -> ClusterMetadata:
        """Return the cluster metadata, which is empty if there is no master."""
        votes = "metadata.cluster_coordination"
        fields = f"cluster_uuid,metadata.cluster_uuid,{votes}.voting_config_exclusions,{votes}.last_committed_config"
        path = f"/_cluster/state/metadata,blocks/{_NO_INDEX}?ignore_unavailable=true&allow_no_indices=true"
        fields += f",blocks.indices.*.{_READ_ONLY_BLOCK_ID}.retryable,blocks.global.*.retryable"
        body = await self._get_from_master(f"{path}&filter_path={fields}")
        if body is None:
            return ClusterMetadata()
        metadata = body.get("metadata", {})
        coordination = metadata.get("cluster_coordination", {})
        excluded = tuple((e["node_name"], e["node_id"]) for e in coordination.get("voting_config_exclusions", ()))
        uuid = body.get("cluster_uuid") or metadata.get("cluster_uuid", "")
        full = tuple(sorted(body.get("blocks", {}).get("indices", {})))
        voters = frozenset(coordination.get("last_committed_config", ()))
        blocks = tuple(name for id_, name in BLOCK_SETTINGS.items() if id_ in body.get("blocks", {}).get("global", ()))
        return ClusterMetadata(str(uuid), VotingConfiguration(excluded, voters), full, blocks)

    async def last_known_uuid(self) -> str:
        """Return the UUID of the cluster that the node last joined, if any. This works without a master."""
        own = await self.request("GET", "/_cluster/stats/nodes/_local?timeout=2s&filter_path=cluster_uuid")
        uuid = str(own.get("cluster_uuid", ""))
        return "" if uuid == NO_CLUSTER_UUID else uuid

    async def settings(self) -> dict[str, str]:
        """Return the dynamic settings that the rules read. Transient values override persistent ones."""
        names = (
            ALLOCATION_SETTING,
            AWARENESS_SETTING,
            MINIMUM_MASTERS_SETTING,
            LIFECYCLE_PAUSED_SETTING,
            *FILTER_GROUPS,
        )
        fields = ",".join(f"{kind}.{name}" for kind in ("persistent", "transient") for name in names)
        body = await self.request("GET", f"/_cluster/settings?filter_path={fields}")
        merged = {**flatten_settings(body.get("persistent", {})), **flatten_settings(body.get("transient", {}))}
        return {name: setting_text(value) for name, value in merged.items()}

    async def copies(self, *, with_reasons: bool = False) -> tuple[ShardCopy, ...]:
        """Return all shard copies, including unassigned ones and optionally the reasons for them."""
        columns = "index,shard,prirep,state,node"
        if with_reasons:
            columns += ",unassigned.reason,unassigned.at"
        body = await self.request("GET", f"/_cat/shards?format=json&h={columns}", timeout=ALL_SHARDS_TIMEOUT_SECONDS)
        # A relocating copy has the node `source -> ip id target`.
        places = ((c["node"] or "").partition(" -> ") for c in body)
        return tuple(
            ShardCopy(
                c["index"],
                c["shard"],
                c["state"],
                node,
                c["prirep"] == "p",
                to.rpartition(" ")[2],
                c.get("unassigned.reason") or "",
                epoch(c.get("unassigned.at")),
            )
            for c, (node, _, to) in zip(body, places, strict=True)
        )

    async def unallocated_closed_indices(self, placed: Collection[str]) -> tuple[ShardCopy, ...]:
        """Return the closed indices that have no listed shards. Before 7.2, closed indices are never relocated."""
        path = "/_all/_settings/index.number_of_replicas?expand_wildcards=closed&filter_path=*.settings"
        return tuple(ShardCopy(index, "", CLOSED) for index in await self.request("GET", path) if index not in placed)

    async def disks(self) -> tuple[Disk, ...]:
        """Return the disk usage of the data nodes."""
        path = "/_cat/allocation?format=json&bytes=b&h=node,shards,disk.indices,disk.used,disk.total"
        body = await self.request("GET", path, timeout=ALL_SHARDS_TIMEOUT_SECONDS)
        return tuple(
            Disk(d["node"], *(int(d[c] or 0) for c in ("shards", "disk.indices", "disk.used", "disk.total")))
            for d in body
            if d["node"] != "UNASSIGNED"
        )

    async def disk_space(self) -> dict[str, tuple[int, int]]:
        """Return the unavailable and the total bytes of each responding node's volume."""
        fields = "nodes.*.name,nodes.*.fs.total.available_in_bytes,nodes.*.fs.total.total_in_bytes"
        body = await self.request("GET", f"/_nodes/stats/fs?timeout=2s&filter_path={fields}")
        found = {node["name"]: node["fs"]["total"] for node in body.get("nodes", {}).values() if "fs" in node}
        return {n: (fs["total_in_bytes"] - fs["available_in_bytes"], fs["total_in_bytes"]) for n, fs in found.items()}

    async def own_disk_space(self) -> tuple[int, int]:
        """Return the same for the node that answers. Unlike node statistics in 8.19, this needs no master."""
        body = await self.request("GET", "/_cluster/stats/nodes/_local?timeout=2s&filter_path=nodes.fs")
        fs = body.get("nodes", {}).get("fs", {})
        return fs.get("total_in_bytes", 0) - fs.get("available_in_bytes", 0), fs.get("total_in_bytes", 0)

    async def min_copies(self, indices: Collection[str] = ()) -> dict[str, int]:
        """Return the minimum number of shard copies of each index that uses auto-expanding replicas.

        Those of `indices` that this API hides are system indices, which Elasticsearch creates with the range 0-1.
        """
        name = "index.auto_expand_replicas"
        path = f"/_all/_settings/{name},index.uuid?expand_wildcards=all&flat_settings=true&filter_path=*.settings"
        found = {index: "0-1" for index in indices if index.startswith(".")}
        found |= {index: entry["settings"].get(name, "") for index, entry in (await self.request("GET", path)).items()}
        return {index: int(range_.partition("-")[0]) + 1 for index, range_ in found.items() if "-" in range_}

    async def tiers(self) -> dict[str, tuple[str, ...]]:
        """Return the tier preference of each index. Data tiers exist from 7.10 on."""
        name = "index.routing.allocation.include._tier_preference"
        path = f"/_all/_settings/{name}?expand_wildcards=all&flat_settings=true&filter_path=*.settings"
        found = (await self.request("GET", path)).items()
        return {index: tuple(filter(None, entry["settings"].get(name, "").split(","))) for index, entry in found}

    async def watermark(self, level: WatermarkLevel = "low") -> Watermark:
        """Return the effective disk watermark."""
        kinds = ("defaults", "persistent", "transient")
        # `low.max_headroom` is a single key in the response, so the filter needs a wildcard to match it.
        names = (DISK_THRESHOLD_SETTING, f"{watermark_setting(level)}*")
        fields = ",".join(f"{kind}.{name}" for kind in kinds for name in names)
        body = await self.request("GET", f"/_cluster/settings?include_defaults=true&filter_path={fields}")
        found = {name: str(value) for kind in kinds for name, value in flatten_settings(body.get(kind, {})).items()}
        return parse_watermark(found, level)

    async def clear_read_only_blocks(self) -> None:
        """Remove the flood-stage write block from all indices."""
        path = "/_all/_settings?expand_wildcards=all"
        await self.request("PUT", path, {_READ_ONLY_SETTING: None}, ALL_SHARDS_TIMEOUT_SECONDS)

    async def retry_allocation(self) -> None:
        """Retry the shard allocations that have exceeded their retry limit."""
        await self.request("POST", "/_cluster/reroute?retry_failed=true&metric=none", timeout=LONG_TIMEOUT_SECONDS)

    async def cancel_copies(self, copies: Sequence[ShardCopy]) -> None:
        """Unassign shard copies. A replica takes over from a primary; without one, the primary starts again."""
        places = ({"index": c.index, "shard": int(c.shard), "node": c.node, "allow_primary": True} for c in copies)
        body = {"commands": [{"cancel": place} for place in places]}
        await self.request("POST", "/_cluster/reroute?filter_path=acknowledged", body, LONG_TIMEOUT_SECONDS)

    async def running_snapshots(self) -> tuple[str, ...]:
        """Return the snapshots in progress in any repository."""
        path = "/_snapshot/_status?filter_path=snapshots.snapshot,snapshots.state"
        body = await self.request("GET", path, timeout=LONG_TIMEOUT_SECONDS)
        return tuple(s["snapshot"] for s in body.get("snapshots", []))

    async def migrate_features(self) -> None:
        """Start the migration of system indices, which continues in the background."""
        await self.request("POST", "/_migration/system_features", timeout=LONG_TIMEOUT_SECONDS)

    async def explain_allocation(self, copy: ShardCopy) -> str:
        """Explain why a shard copy cannot leave its node. The result is empty if it can, or is already relocating."""
        path = "/_cluster/allocation/explain?filter_path=can_move_to_other_node,node_allocation_decisions"
        requested = {"index": copy.index, "shard": int(copy.shard), "primary": copy.primary, "current_node": copy.node}
        status, body = await self.send("POST", path, requested)
        if status >= 400 or body.get("can_move_to_other_node") != "no":
            return ""
        reasons = (
            f"{d.get('node_name')}: {decider.get('explanation')}"
            for d in body.get("node_allocation_decisions", [])
            for decider in d.get("deciders", [])[:1]
        )
        return f"{copy.index}[{copy.shard}] cannot move to any node; {'; '.join(reasons)}"[:600]

    async def put_setting(self, name: str, value: str | int | None) -> None:
        """Set or reset a persistent setting, and clear the transient one that would override it."""
        await self.request("PUT", "/_cluster/settings", {"persistent": {name: value}, "transient": {name: None}})

    async def flush(self, version: Version) -> None:
        """Flush all indices. Failures are ignored, because they only slow down recovery and lose no data."""
        path = "/_flush/synced" if version.has_synced_flush else "/_flush?wait_if_ongoing=true"
        with suppress(Unreachable):
            await self.send("POST", path, timeout=LONG_TIMEOUT_SECONDS)

    async def exclude_from_voting(self, node: str, version: Version) -> None:
        """Exclude a node from voting and wait until it has left the voting configuration."""
        name = quote(node, safe="")
        by_query = version.api >= Version(7, 8, 0)
        path = f"?{urlencode({'node_names': node})}&timeout=30s" if by_query else f"/{name}?timeout=30s"
        await self.request("POST", f"/_cluster/voting_config_exclusions{path}", timeout=LONG_TIMEOUT_SECONDS)

    async def clear_voting_exclusions(self) -> None:
        """Clear all voting configuration exclusions."""
        await self.request("DELETE", "/_cluster/voting_config_exclusions?wait_for_removal=false")

    async def _get_from_master(self, path: str, retry_on_status: Sequence[int] = ()) -> Any:
        """Send a GET request that needs a master; None if there is none. Raises RequestFailed on other errors."""
        status, response = await self.send("GET", path, retry_on_status=retry_on_status)
        if status >= 500 or status == 408:
            return None
        if status >= 400:
            raise RequestFailed(path, status, response)
        return response

    async def request(self, method: str, path: str, body: object = None, timeout: float = TIMEOUT_SECONDS) -> Any:
        """Return the response body. Raises RequestFailed on an error status."""
        status, response = await self.send(method, path, body, timeout)
        if status >= 400:
            raise RequestFailed(path, status, response)
        return response

    async def send(
        self,
        method: str,
        path: str,
        body: object = None,
        timeout: float = TIMEOUT_SECONDS,
        retry_on_status: Sequence[int] = (),
    ) -> tuple[int, Any]:
        """Return the response status and body. Raises Unreachable without a response, and Unauthorized on 401."""
        from elastic_transport import TransportError

        headers = HEADERS if body is None else {**HEADERS, "content-type": "application/json"}
        # Only idempotent requests are retried after a timeout: a snapshot or restore must not start twice.
        idempotent = method == "GET" or path.startswith("/_cluster/")
        timeout = max((timeout_for(address, timeout) for address in self._addresses.values()), default=timeout)
        try:
            async with asyncio.timeout(timeout * 2):  # the pool may try other nodes
                response = await self._transport.perform_request(
                    method,
                    path,
                    body=body,
                    headers=headers,
                    request_timeout=timeout,
                    max_retries=RETRIES,
                    retry_on_status=retry_on_status,
                    retry_on_timeout=idempotent,
                )
        except (TransportError, TimeoutError, OSError) as error:
            parts = (path.split("?")[0], type(error).__name__, describe_handshake_errors(self.handshake_errors))
            raise Unreachable(": ".join(filter(None, parts))) from error
        if response.meta.status == 401:
            raise Unauthorized(f"{path.split('?')[0]}: 401")
        return response.meta.status, response.body


@asynccontextmanager
async def connect(
    addresses: Sequence[str], credentials: Credentials | None, *, limited: bool = True
) -> AsyncIterator[Client]:
    """Yield a client for the nodes at these addresses. Without credentials, it uses plain HTTP.

    A Job's responses are not `limited`: it has its own pod, and lists every index of every snapshot.
    """
    # Imported lazily to save 20 MiB and 0.3 s in an operator without a running cluster.
    from elastic_transport import AsyncTransport, NodeConfig

    from es_operator.client.transport import HandshakeRecordingNode, LimitedNode, StickyNodeSelector

    # The status already reports unreachable nodes, and at debug level this logger prints the password header.
    logging.getLogger("elastic_transport").setLevel(logging.ERROR)
    trusted = _ssl_context(credentials) if credentials is not None and credentials.ca_bundle else None
    scheme = "http" if trusted is None else "https"
    headers = {} if credentials is None else {"authorization": _basic_auth(credentials)}
    addresses = addresses[:MAX_ENDPOINTS]
    nodes = [
        NodeConfig(scheme, host, port, headers=headers, request_timeout=TIMEOUT_SECONDS, ssl_context=trusted)
        for host, port in (host_and_port(address, PORT) for address in addresses)
    ]
    node_class = LimitedNode if limited else HandshakeRecordingNode
    transport = AsyncTransport(
        nodes, node_class=node_class, node_selector_class=StickyNodeSelector, max_retries=RETRIES
    )
    try:
        yield Client(transport, transport.node_pool.all(), addresses)
    finally:
        await transport.close()


def _basic_auth(credentials: Credentials) -> str:
    return f"Basic {base64.b64encode(f'{credentials.user}:{credentials.password}'.encode()).decode()}"


def _ssl_context(credentials: Credentials) -> ssl.SSLContext:
    """Verify nodes against a name that all certificates contain, since none contains the pod's IP address."""
    context = _ServerNameContext(ssl.PROTOCOL_TLS_CLIENT)
    context.load_verify_locations(cadata=credentials.ca_bundle.decode())
    credentials.load_certificate(context)
    context.verify_flags |= ssl.VERIFY_X509_PARTIAL_CHAIN  # cert-manager's ca.crt can be an intermediate CA
    context.server_name = credentials.server_name
    return context


class _ServerNameContext(ssl.SSLContext):
    server_name: str

    def wrap_bio(
        self,
        incoming: ssl.MemoryBIO,
        outgoing: ssl.MemoryBIO,
        server_side: bool = False,
        server_hostname: str | bytes | None = None,
        session: ssl.SSLSession | None = None,
    ) -> ssl.SSLObject:
        return super().wrap_bio(incoming, outgoing, server_side, self.server_name, session)
