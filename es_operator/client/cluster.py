"""Elasticsearch's own API, 6.8 to 9: the two dozen calls that are needed, over the official client's transport.

The official client of one major version refuses servers of another, or is refused by them; its transport (pool, dead
nodes, retries) is not bound to a version. Plain JSON is accepted by all of them. Nothing here asks for the whole
cluster state, and `filter_path` keeps answers small however large the cluster is.
"""

from __future__ import annotations

import asyncio
import base64
import logging
import ssl
from collections.abc import AsyncIterator, Collection, Mapping, Sequence
from contextlib import asynccontextmanager, suppress
from typing import Any
from urllib.parse import quote, urlencode

from msgspec import Struct

from common.control.condition import epoch
from es_operator.api.versions import Version
from es_operator.client.credentials import Credentials
from es_operator.observation.elasticsearch import CLOSED, NO_CLUSTER_UUID, Health, Node, ShardCopy, VotingConfiguration
from es_operator.observation.settings import (
    ALLOCATION_SETTING,
    AWARENESS_SETTING,
    DISK_THRESHOLD_SETTING,
    EXCLUDE_SETTING,
    MINIMUM_MASTERS_SETTING,
    Disk,
    Watermark,
    WatermarkLevel,
    flatten_settings,
    parse_watermark,
    watermark_setting,
)

PORT = 9200
TIMEOUT_SECONDS = 5.0  # seconds for an answer; a node that takes longer is no node to ask
ALL_SHARDS_TIMEOUT_SECONDS = (
    30.0  # seconds for calls by which every node is asked about each of its shards; there may be thousands
)
LONG_TIMEOUT_SECONDS = 60.0  # seconds for calls that wait for something: voting exclusions, a flush
RETRIES = 2  # further nodes to ask when one does not answer
MAX_ENDPOINTS = 8  # nodes to ask in turn; a cluster of hundreds needs no pool of hundreds
HEADERS = {"accept": "application/json"}
_HEALTH_FIELDS = ",".join(Health.__struct_fields__)
_READ_ONLY_SETTING = "index.blocks.read_only_allow_delete"
_READ_ONLY_BLOCK_ID = "12"  # the same, in the cluster's state
_NO_INDEX = "triad-no-such-index"  # keeps every index out of the answer to _cluster/state/metadata


class Unreachable(ConnectionError):
    """No node answered in time."""


class RequestFailed(Exception):
    """Elasticsearch answered that it will not, or cannot now."""

    def __init__(self, path: str, status: int, body: Any) -> None:
        reason = body.get("error") if isinstance(body, Mapping) else None
        text = reason.get("reason") if isinstance(reason, Mapping) else reason
        super().__init__(f"{path.split('?')[0]}: {status} {str(text or '')[:300]}")
        self.status = status


class Unauthorized(ConnectionError):
    """Nodes answer, and know no such user, or another password."""


class ClusterMetadata(Struct, frozen=True):
    """A cluster as a whole."""

    uuid: str = ""
    votes: VotingConfiguration = VotingConfiguration()
    """Who votes on its master."""
    full: tuple[str, ...] = ()
    """Indices that take no writes, because a disk with a copy of them was nearly full."""


class Client:
    """Asks one cluster."""

    def __init__(self, transport: Any) -> None:
        self._transport = transport

    async def health(self) -> Health | None:
        """The cluster's health; None while it has no master. Who asks for it first, asks a node that knows one then."""
        path = f"/_cluster/health?timeout=2s&filter_path={_HEALTH_FIELDS}"
        body = await self._get_from_master(path, retry_on_status=(503,))
        return None if body is None else Health(**body)

    async def nodes(self) -> tuple[Node, ...]:
        """The nodes that have joined; none while there is no master."""
        columns = "name,id,master,node.role,version,ip"
        body = await self._get_from_master(f"/_cat/nodes?format=json&full_id=true&h={columns}") or ()
        return tuple(Node(n["name"], n["id"], n["node.role"], n["master"] == "*", n["version"], n["ip"]) for n in body)

    async def has_plugin(self, plugin: str) -> dict[str, bool]:
        """Whether each node that answers has a plugin or a module of this name."""
        path = "/_nodes/plugins?timeout=2s&filter_path=nodes.*.name,nodes.*.plugins.name,nodes.*.modules.name"
        nodes = (await self.request("GET", path)).get("nodes", {}).values()
        return {n["name"]: {"name": plugin} in (*n.get("plugins", ()), *n.get("modules", ())) for n in nodes}

    async def state(self) -> ClusterMetadata:
        """What the elected master keeps of the cluster as a whole; empty while there is none."""
        votes = "metadata.cluster_coordination"
        fields = f"cluster_uuid,metadata.cluster_uuid,{votes}.voting_config_exclusions,{votes}.last_committed_config"
        path = f"/_cluster/state/metadata,blocks/{_NO_INDEX}?ignore_unavailable=true&allow_no_indices=true"
        body = await self._get_from_master(
            f"{path}&filter_path={fields},blocks.indices.*.{_READ_ONLY_BLOCK_ID}.retryable"
        )
        if body is None:
            return ClusterMetadata()
        metadata = body.get("metadata", {})
        coordination = metadata.get("cluster_coordination", {})
        excluded = tuple((e["node_name"], e["node_id"]) for e in coordination.get("voting_config_exclusions", ()))
        uuid = body.get("cluster_uuid") or metadata.get("cluster_uuid", "")
        full = tuple(sorted(body.get("blocks", {}).get("indices", {})))
        return ClusterMetadata(
            str(uuid), VotingConfiguration(excluded, frozenset(coordination.get("last_committed_config", ()))), full
        )

    async def last_known_uuid(self) -> str:
        """Of the cluster that the node was in, which it tells without a master too; empty where it was in none."""
        own = await self.request("GET", "/_cluster/state/version?local=true&filter_path=cluster_uuid")
        uuid = str(own.get("cluster_uuid", ""))
        return "" if uuid == NO_CLUSTER_UUID else uuid

    async def settings(self) -> dict[str, str]:
        """Dynamic settings that the operator makes; transient ones win."""
        names = (ALLOCATION_SETTING, AWARENESS_SETTING, EXCLUDE_SETTING, MINIMUM_MASTERS_SETTING)
        fields = ",".join(f"{kind}.{name}" for kind in ("persistent", "transient") for name in names)
        body = await self.request("GET", f"/_cluster/settings?filter_path={fields}")
        merged = {**flatten_settings(body.get("persistent", {})), **flatten_settings(body.get("transient", {}))}
        return {name: ",".join(value) if isinstance(value, list) else str(value) for name, value in merged.items()}

    async def copies(self, *, with_reasons: bool = False) -> tuple[ShardCopy, ...]:
        """Every copy of every shard, unassigned ones too, and why those are."""
        columns = "index,shard,prirep,state,node" + ",unassigned.reason,unassigned.at" * with_reasons
        body = await self.request("GET", f"/_cat/shards?format=json&h={columns}", timeout=ALL_SHARDS_TIMEOUT_SECONDS)
        # the node of a copy that moves is written as `from -> ip id to`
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
        """Closed indices of which no copy has a place: until 7.2 they stay where they are, and are never moved."""
        path = "/_all/_settings/index.number_of_replicas?expand_wildcards=closed&filter_path=*.settings"
        return tuple(ShardCopy(index, "", CLOSED) for index in await self.request("GET", path) if index not in placed)

    async def disks(self) -> tuple[Disk, ...]:
        """The disks of the data nodes."""
        columns = "node,shards,disk.indices,disk.used,disk.total"
        body = await self.request(
            "GET", f"/_cat/allocation?format=json&bytes=b&h={columns}", timeout=ALL_SHARDS_TIMEOUT_SECONDS
        )
        return tuple(
            Disk(d["node"], *(int(d[c] or 0) for c in ("shards", "disk.indices", "disk.used", "disk.total")))
            for d in body
            if d["node"] != "UNASSIGNED"
        )

    async def least_copies(self) -> dict[str, int]:
        """With how few copies of each shard those indices do that have one for each node, up to some number."""
        name = "index.auto_expand_replicas"
        path = f"/_all/_settings/{name}?expand_wildcards=all&flat_settings=true&filter_path=*.settings"
        found = {index: entry["settings"].get(name, "") for index, entry in (await self.request("GET", path)).items()}
        return {index: int(range_.partition("-")[0]) + 1 for index, range_ in found.items() if "-" in range_}

    async def tiers(self) -> dict[str, tuple[str, ...]]:
        """The data tiers that indices prefer, the first one first; before 7.10 there are none."""
        name = "index.routing.allocation.include._tier_preference"
        path = f"/_all/_settings/{name}?expand_wildcards=all&flat_settings=true&filter_path=*.settings"
        found = await self.request("GET", path)
        return {
            index: tuple(filter(None, entry["settings"].get(name, "").split(","))) for index, entry in found.items()
        }

    async def watermark(self, level: WatermarkLevel = "low") -> Watermark:
        """How full a disk may be; what is set wins over the default."""
        kinds = ("defaults", "persistent", "transient")
        # `low.max_headroom` is one word in the answer, which a path that goes through `low` does not find.
        fields = ",".join(
            f"{kind}.{name}" for kind in kinds for name in (DISK_THRESHOLD_SETTING, f"{watermark_setting(level)}*")
        )
        body = await self.request("GET", f"/_cluster/settings?include_defaults=true&filter_path={fields}")
        found = {name: str(value) for kind in kinds for name, value in flatten_settings(body.get(kind, {})).items()}
        return parse_watermark(found, level)

    async def clear_read_only_blocks(self) -> None:
        """To all indices that a full disk made read-only."""
        await self.request(
            "PUT", "/_all/_settings?expand_wildcards=all", {_READ_ONLY_SETTING: None}, ALL_SHARDS_TIMEOUT_SECONDS
        )

    async def retry_allocation(self) -> None:
        """Of copies that were given up."""
        await self.request("POST", "/_cluster/reroute?retry_failed=true&metric=none", timeout=LONG_TIMEOUT_SECONDS)

    async def running_snapshots(self) -> tuple[str, ...]:
        """Snapshots that are being taken now, in whichever repository."""
        body = await self.request(
            "GET", "/_snapshot/_status?filter_path=snapshots.snapshot,snapshots.state", timeout=LONG_TIMEOUT_SECONDS
        )
        return tuple(s["snapshot"] for s in body.get("snapshots", []))

    async def migrate_features(self) -> None:
        """Begin to renew Elasticsearch's own indices; it goes on by itself."""
        await self.request("POST", "/_migration/system_features", timeout=LONG_TIMEOUT_SECONDS)

    async def explain_allocation(self, copy: ShardCopy) -> str:
        """Why a copy cannot leave its node; empty when it can, or already does."""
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
        return f"{copy.index}[{copy.shard}] may go nowhere; {'; '.join(reasons)}"[:600]

    async def put_setting(self, name: str, value: str | int | None) -> None:
        """Set a persistent setting, or back to its default, and end a transient one, which would win over it."""
        await self.request("PUT", "/_cluster/settings", {"persistent": {name: value}, "transient": {name: None}})

    async def flush(self, version: Version) -> None:
        """Flush all indices. What cannot be flushed, or in time, costs time at its recovery and no data: no failure."""
        path = "/_flush/synced" if version.has_synced_flush else "/_flush?wait_if_ongoing=true"
        with suppress(Unreachable):
            await self.send("POST", path, timeout=LONG_TIMEOUT_SECONDS)

    async def exclude_from_voting(self, node: str, version: Version) -> None:
        """Returns when the node's vote no longer counts."""
        name = quote(node, safe="")
        by_query = version.api >= Version(7, 8, 0)
        path = f"?{urlencode({'node_names': node})}&timeout=30s" if by_query else f"/{name}?timeout=30s"
        await self.request("POST", f"/_cluster/voting_config_exclusions{path}", timeout=LONG_TIMEOUT_SECONDS)

    async def clear_voting_exclusions(self) -> None:
        """Let every node vote again."""
        await self.request("DELETE", "/_cluster/voting_config_exclusions?wait_for_removal=false")

    async def _get_from_master(self, path: str, retry_on_status: Sequence[int] = ()) -> Any:
        """What only a master can say; None while there is none. Raises Failed where it is too busy to say it."""
        status, response = await self.send("GET", path, retry_on_status=retry_on_status)
        if status >= 500 or status == 408:
            return None
        if status >= 400:
            raise RequestFailed(path, status, response)
        return response

    async def request(self, method: str, path: str, body: Any = None, timeout: float = TIMEOUT_SECONDS) -> Any:
        """The answer's body. Raises Failed when it is a refusal."""
        status, response = await self.send(method, path, body, timeout)
        if status >= 400:
            raise RequestFailed(path, status, response)
        return response

    async def send(
        self,
        method: str,
        path: str,
        body: Any = None,
        timeout: float = TIMEOUT_SECONDS,
        retry_on_status: Sequence[int] = (),
    ) -> tuple[int, Any]:
        """Status and body of the answer, whatever it is. Raises NotAnswering when there is none."""
        from elastic_transport import TransportError

        headers = HEADERS if body is None else {**HEADERS, "content-type": "application/json"}
        # Another node is asked where one hangs; but a snapshot or restore is not begun twice.
        may_be_said_twice = method == "GET" or path.startswith("/_cluster/")
        try:
            async with asyncio.timeout(timeout * 2):  # the pool may try further nodes
                response = await self._transport.perform_request(
                    method, path, body=body, headers=headers, request_timeout=timeout, max_retries=RETRIES,
                    retry_on_status=retry_on_status, retry_on_timeout=may_be_said_twice,
                )  # fmt: skip
        except (TransportError, TimeoutError, OSError) as error:
            raise Unreachable(f"{path.split('?')[0]}: {type(error).__name__}") from error
        if response.meta.status == 401:
            raise Unauthorized(f"{path.split('?')[0]}: 401")
        return response.meta.status, response.body


@asynccontextmanager
async def connect(addresses: Sequence[str], credentials: Credentials | None) -> AsyncIterator[Client]:
    """A client of the cluster whose nodes have these addresses; without credentials it speaks plain text."""
    # Imported here: 20 MiB and a third of a second that an operator without a running cluster need not pay.
    from elastic_transport import AsyncTransport, NodeConfig

    from es_operator.client.transport import NoRedirectNode, StickyNodeSelector

    # A node that does not answer is nothing to log each time: the resource's status says so once. And at its most
    # talkative that logger writes down headers, with the password.
    logging.getLogger("elastic_transport").setLevel(logging.ERROR)
    scheme = "http" if credentials is None else "https"
    trusted = None if credentials is None else _ssl_context(credentials)
    headers = {} if credentials is None else {"authorization": _basic_auth(credentials)}
    nodes = [
        NodeConfig(scheme, address, PORT, headers=headers, request_timeout=TIMEOUT_SECONDS, ssl_context=trusted)
        for address in addresses[:MAX_ENDPOINTS]
    ]
    transport = AsyncTransport(
        nodes, node_class=NoRedirectNode, node_selector_class=StickyNodeSelector, max_retries=RETRIES
    )
    try:
        yield Client(transport)
    finally:
        await transport.close()


def _basic_auth(credentials: Credentials) -> str:
    return f"Basic {base64.b64encode(f'{credentials.user}:{credentials.password}'.encode()).decode()}"


def _ssl_context(credentials: Credentials) -> ssl.SSLContext:
    """Verifies a node by the name that all certificates carry: it is asked at its pod's address, which none does."""
    context = _ServerNameContext(ssl.PROTOCOL_TLS_CLIENT)
    context.load_verify_locations(cadata=credentials.authorities.decode())
    context.server_name = credentials.server_name
    return context


class _ServerNameContext(ssl.SSLContext):
    server_name: str

    def wrap_bio(
        self, incoming: ssl.MemoryBIO, outgoing: ssl.MemoryBIO, server_side: bool = False,
        server_hostname: str | bytes | None = None, session: ssl.SSLSession | None = None,
    ) -> ssl.SSLObject:  # fmt: skip
        return super().wrap_bio(incoming, outgoing, server_side, self.server_name, session)
