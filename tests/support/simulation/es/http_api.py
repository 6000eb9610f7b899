"""The part of the Elasticsearch HTTP API that the operator uses."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any
from urllib.parse import parse_qs, unquote

from es_operator.api.versions import Version
from tests.support.simulation.es import shutdown_api
from tests.support.simulation.es.elasticsearch import ABSENT, Elasticsearch
from tests.support.simulation.es.node import ROLE_LETTERS, Node
from tests.support.simulation.es.shards import Shard

Response = tuple[int, Any]
MAX_EXCLUSIONS = 10  # cluster.max_voting_config_exclusions
GIB = 1 << 30
DONE: Response = (200, {"acknowledged": True})


def error(status: int, type_: str, reason: str) -> Response:
    """Return an error response in Elasticsearch's format."""
    return status, {"error": {"type": type_, "reason": reason}, "status": status}


@dataclass(frozen=True)
class Api:
    """The HTTP API of the simulated nodes."""

    es: Elasticsearch

    def respond(self, node: Node, method: str, path: str, body: Any = None) -> Response:
        """Return the status and the body. A node without a master reports only its cluster UUID."""
        if "/stats/fs?" in path:
            free = {"total": {"total_in_bytes": 1 << 40, "available_in_bytes": 1 << 39}}  # no simulated disk fills up
            return 200, {"nodes": {n.id: {"name": n.name, "fs": free} for n in self.es.members.values()}}
        if path.startswith("/_cluster/stats/nodes/_local"):
            knows_uuid = node.has_joined or node.version.reports_stored_uuid
            return 200, {"cluster_uuid": node.disk.uuid if knows_uuid and node.disk.uuid else "_na_"}
        if not self.es.joined(node):
            return error(503, "master_not_discovered_exception", "null")
        path, _, query = path.partition("?")
        parts = path.strip("/").split("/")
        if parts[0] == "_nodes" and parts[-1] == "shutdown":
            return shutdown_api.respond(self.es, method, parts[1:-1], body)
        return self._read(parts) if method == "GET" else self._change(method, parts, parse_qs(query), body)

    def _read(self, parts: list[str]) -> Response:
        match parts:
            case ["_cluster", "health"]:
                return 200, self.health()
            case ["_cat", "nodes"]:
                return 200, [self._node(n) for n in self.es.members.values()]
            case ["_cluster", "state", "metadata,blocks", *_]:
                excluded = [{"node_name": name, "node_id": i} for name, i in sorted(self.es.exclusions)]
                return 200, {
                    "cluster_uuid": self.es.uuid,
                    "metadata": {
                        "cluster_coordination": {
                            "voting_config_exclusions": excluded,
                            "last_committed_config": sorted(self.es.votes),
                        }
                    },
                }
            case ["_cluster", "settings"]:
                return 200, {"persistent": dict(self.es.persistent), "transient": dict(self.es.transient)}
            case ["_nodes", "process" | "plugins"]:
                return 200, {"nodes": {n["id"]: _node_info(n) for n in map(self._node, self.es.members.values())}}
            case ["_cat", "shards"]:
                return 200, [row for s in self.es.shards for row in self._copies(s)]
            case ["_cat", "allocation"]:
                return 200, [self._disk(n) for n in self.es.members.values() if n.data]
            case ["_snapshot", "_status"]:
                return 200, {"snapshots": []}
            case ["_all", "_settings", *_]:
                return 200, {s.index: {"settings": {"index.version.created": _created(s)}} for s in self.es.shards}
            case ["_migration", "deprecations"]:
                return 200, {}
            case ["_migration", "system_features"]:
                return 200, {"migration_status": "NO_MIGRATION_NEEDED"}
        raise AssertionError(f"GET {parts} is not simulated")

    def _change(self, method: str, parts: list[str], query: Mapping[str, list[str]], body: Any) -> Response:
        match method, parts:
            case "PUT", ["_cluster", "settings"]:
                for kind, known in (("persistent", self.es.persistent), ("transient", self.es.transient)):
                    known.update(body.get(kind, {}))
                    for name in [n for n, value in known.items() if value is None]:
                        del known[name]
                return DONE
            case "POST", ["_cluster", "voting_config_exclusions", *named]:
                return self._exclude(unquote(named[0]) if named else query["node_names"][0])
            case "DELETE", ["_cluster", "voting_config_exclusions"]:
                self.es.exclusions.clear()
                return 200, {}
            case "POST", ["_flush", *_]:
                return 200, {}
            case "POST", ["_cluster", "reroute"]:
                return self._cancel([command["cancel"] for command in body["commands"]])
            case "POST", ["_cluster", "allocation", "explain"]:
                return 200, self._explain(body)
        raise AssertionError(f"{method} {parts} is not simulated")

    def _cancel(self, places: list[Mapping[str, Any]]) -> Response:
        """Unassign started copies. The last one stays in sync. Source: Elasticsearch, CancelAllocationCommand."""
        es = self.es
        named = ((s, i, p) for p in places for s in es.shards if s.index == p["index"] for i in s.started)
        found = [(shard, node) for shard, node, place in named if es.members[node].name == place["node"]]
        if len(found) != len(places):
            return error(400, "illegal_argument_exception", "[cancel_allocation] failed to find it on the node")
        for shard, node in found:
            shard.leave(node, es.now())
            del shard.left[node]
            if shard.started:
                shard.in_sync.discard(node)
        return DONE

    def _explain(self, spec: Mapping[str, Any]) -> dict[str, Any]:
        """Explain an allocation. Awareness is the only decider that is reported."""
        es = self.es
        shard = next(s for s in es.shards if s.index == spec["index"])
        source = next((i for i in shard.started if es.members[i].name == spec["current_node"]), "")
        free = [i for i, n in es.members.items() if n.data and n.name not in es.excluded and i not in shard.nodes]
        blocked = [i for i in free if not es.allocator.spreads(shard, es.members, i, source)]
        deciders = [{"explanation": "there are too many copies of the shard on nodes with this attribute"}]
        decisions = [{"node_name": es.members[i].name, "deciders": deciders} for i in blocked]
        return {"can_move_to_other_node": "no" if blocked else "yes", "node_allocation_decisions": decisions}

    def _exclude(self, name: str) -> Response:
        es = self.es
        found = {(name, n.id) for n in es.members.values() if n.name == name}
        if not found and min(n.version for n in es.members.values()) < Version(7, 8, 0):
            reason = f"add voting config exclusions request for [{name}] matched no master-eligible nodes"
            return error(400, "illegal_argument_exception", reason)
        found = found or {(name, ABSENT)}
        if len(es.exclusions | found) > MAX_EXCLUSIONS:
            return error(400, "illegal_argument_exception", f"add voting config exclusions request for [{name}]")
        es.exclusions |= found
        es.reconfigure()
        if {i for _, i in found} & es.votes:
            return error(503, "timeout_exception", f"timed out waiting for voting config exclusions [{name}]")
        return 200, {}

    def health(self) -> dict[str, Any]:
        """Return the body of `GET _cluster/health`."""
        shards = self.es.shards
        now = self.es.now()
        red = any(not s.started for s in shards)
        yellow = any(s.missing or s.building for s in shards)
        return {
            "status": "red" if red else "yellow" if yellow else "green",
            "number_of_nodes": len(self.es.members),
            "number_of_data_nodes": sum(n.data for n in self.es.members.values()),
            "active_shards": sum(len(s.started) for s in shards),
            "relocating_shards": sum(len(s.moving) for s in shards),
            "initializing_shards": sum(len(s.building) for s in shards),
            "unassigned_shards": sum(s.missing for s in shards),
            "delayed_unassigned_shards": sum(s.delayed(now, self.es.delays) for s in shards),
            "number_of_in_flight_fetch": 0,
        }

    def _node(self, node: Node) -> dict[str, str]:
        letters = "".join(sorted(ROLE_LETTERS[role] for role in node.roles)) or "-"
        return {
            "name": node.name, "id": node.id, "node.role": letters, "master": "*" if node is self.es.master else "-",
            "version": str(node.version), "ip": node.ip,
        }  # fmt: skip

    def _copies(self, shard: Shard) -> list[dict[str, Any]]:
        names = {i: n.name for i, n in self.es.members.items()}
        found: list[tuple[str | None, str, str]]
        found = [(_where(shard, i, names), "RELOCATING" if i in shard.moving else "STARTED", i) for i in shard.started]
        found += [(names[i], "INITIALIZING", i) for i in shard.building]
        found += [(None, "UNASSIGNED", "-" if shard.started or n else "") for n in range(shard.missing)]
        return [
            {"index": shard.index, "shard": str(shard.number), "state": state, "node": node,
             "prirep": "p" if i == shard.primary else "r"}
            for node, state, i in sorted(found, key=lambda row: (row[1], row[2]))
        ]  # fmt: skip

    def _disk(self, node: Node) -> dict[str, str]:
        record = sum(node.id in s.started for s in self.es.shards)
        return {
            "node": node.name, "shards": str(record), "disk.indices": str(record * GIB), "disk.used": str(record * GIB),
            "disk.total": str(100 * GIB),
        }  # fmt: skip


def _where(shard: Shard, node: str, names: Mapping[str, str]) -> str:
    if node not in shard.moving:
        return names[node]
    target = shard.moving[node][0]
    return f"{names[node]} -> 10.0.0.1 {target} {names[target]}"


def _created(shard: Shard) -> str:
    """Return `index.version.created`, for example 8190399 for 8.19.3."""
    version = shard.created
    return f"{version.major}{version.minor:02}{version.patch:02}99"


def _node_info(row: Mapping[str, Any]) -> dict[str, Any]:
    modules = [{"name": f"repository-{provider}"} for provider in ("s3", "azure", "gcs")]
    return {"name": row["name"], "host": row["ip"], "ip": row["ip"], "modules": modules}
