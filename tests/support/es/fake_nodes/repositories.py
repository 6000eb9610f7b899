"""Snapshot repositories of the fake nodes. Snapshots complete at once, and nothing is stored in S3."""

from __future__ import annotations

import re
import time
from collections.abc import Mapping
from dataclasses import dataclass, field
from fnmatch import fnmatchcase
from typing import Any

from tests.support.simulation.es.elasticsearch import Elasticsearch
from tests.support.simulation.es.http_api import DONE, Response, error
from tests.support.simulation.es.shards import Shard

Snapshots = dict[str, dict[str, Any]]
"""Snapshots by name, in the format of the list API."""


@dataclass
class Repositories:
    """The snapshot repositories of one cluster."""

    es: Elasticsearch
    registered: dict[str, Mapping[str, Any]] = field(default_factory=dict)
    """The type and settings of each repository, by name."""
    stored: dict[str, Snapshots] = field(default_factory=dict)
    """Snapshots by path in the bucket. They remain when their repository is unregistered."""
    restored: dict[str, str] = field(default_factory=dict)
    """The source repository of each restored index."""

    def respond(self, method: str, path: str, body: Any) -> Response | None:
        """Return the status and the body, or None if the request is not about snapshots."""
        path, _, query = path.partition("?")
        match method, path.strip("/").split("/"):
            case "POST", ["_nodes", "reload_secure_settings"]:
                return 200, {}
            case "GET", ["_nodes", "settings"]:
                return 200, {}  # the filter matches nothing: no node has an S3 client setting or a role
            case "GET", ["_features"]:
                return 200, {"features": []}
            case "GET", ["_recovery"]:
                return 200, {
                    i: {"shards": [{"stage": "DONE", "source": {"repository": r}}]} for i, r in self._recovered()
                }
            case "GET", ["_cluster", "state", "customs"]:
                going = {r for i, r in self.restored.items() if (i, r) not in self._recovered()}
                return 200, {"restore": {"snapshots": [{"repository": name} for name in sorted(going)]}}
            case "GET", ["_stats", "docs"] | ["_slm", "policy"]:
                return 200, {}
            case "POST", ["_ilm", _]:
                return DONE
            case "GET", ["_cluster", "state", "routing_table" | "metadata"]:
                return 200, {}
            case "GET", ["_cluster", "health"] if "level=indices" in query:
                return 200, {"indices": {s.index: {"status": "green" if s.started else "red"} for s in self.es.shards}}
            case _, ["_snapshot", name, *rest] if name != "_status":
                return self._of_repository(method, name, rest, body)
        return None

    def _recovered(self) -> list[tuple[str, str]]:
        there = {s.index for s in self.es.shards if s.started}
        return [(index, repository) for index, repository in self.restored.items() if index in there]

    def _of_repository(self, method: str, name: str, rest: list[str], body: Any) -> Response:
        if method == "PUT" and not rest:
            self.registered[name] = body
            return DONE
        if name not in self.registered:
            return error(404, "repository_missing_exception", f"[{name}] missing")
        snapshots = self.stored.setdefault(self.registered[name]["settings"].get("base_path", ""), {})
        match method, rest:
            case "GET", []:
                return 200, {name: self.registered[name]}
            case "DELETE", []:
                del self.registered[name]
                return DONE
            case "POST", ["_verify"]:
                return 200, {"nodes": {}}
            case "GET", [pattern]:
                found = [one for at, one in sorted(snapshots.items()) if fnmatchcase(at, pattern)]
                return 200, {"snapshots": found}
            case "PUT", [snapshot]:
                snapshots[snapshot] = self._taken(snapshot, body)
                return 200, {"accepted": True}
            case "POST", [snapshot, "_restore"]:
                return self._restore(name, snapshots[snapshot], body)
        raise AssertionError(f"{method} {rest} on a repository is not simulated")

    def _taken(self, name: str, body: Mapping[str, Any]) -> dict[str, Any]:
        indices = sorted({s.index for s in self.es.shards})
        return {
            "snapshot": name, "state": "SUCCESS", "indices": indices, "metadata": body.get("metadata"),
            "start_time_in_millis": int(time.time() * 1000), "version": str(min(s.created for s in self.es.shards)),
        }  # fmt: skip

    def _restore(self, repository: str, snapshot: Mapping[str, Any], body: Mapping[str, Any]) -> Response:
        to = re.sub(r"\$(\d)", r"\\\1", body.get("rename_replacement", ""))
        for index in snapshot["indices"] if body["indices"] != "-*" else ():
            name = re.sub(body["rename_pattern"], to, index, count=1) if to else index
            if any(s.index == name for s in self.es.shards):
                reason = f"cannot restore index [{name}] because an open index with same name already exists"
                return error(500, "snapshot_restore_exception", reason)
            self.es.shards.append(Shard(name, 0, 1, min(n.version for n in self.es.members.values())))
            self.restored[name] = repository
        return 200, {"accepted": True}
