"""A fake of the repository, snapshot and restore APIs of Elasticsearch, as the Jobs use them."""

from __future__ import annotations

from fnmatch import fnmatchcase
from typing import Any
from urllib.parse import unquote

from es_operator.client.cluster import Unreachable
from tests.support.es.restore_api import Rejected, Target

Answer = tuple[int, Any]
DONE: dict[str, Any] = {"acknowledged": True}


def error(status: int, type_: str, reason: str, *causes: str) -> Answer:
    inner: dict[str, Any] = {}
    for cause in reversed(causes):
        inner = {"type": "i_o_exception", "reason": cause, **({"caused_by": inner} if inner else {})}
    return status, {"error": {"type": type_, "reason": reason, **({"caused_by": inner} if inner else {})}}


class Elasticsearch:
    """One cluster. Tests set its attributes beforehand and inspect them afterwards."""

    def __init__(self, *clients: str) -> None:
        self.clients = set(clients)
        """The S3 clients in the keystore that the nodes have loaded."""
        self.arriving: list[str] = []
        """Clients that the next keystore reloads add, one per reload."""
        self.wrong: set[str] = set()
        """Clients whose credentials S3 rejects."""
        self.has_plugin = True
        """Whether repository-s3 is installed."""
        self.repositories: dict[str, Any] = {}
        self.snapshots: dict[str, dict[str, Any]] = {}
        self.state = "SUCCESS"
        """The final state of the next snapshot."""
        self.shard_failure = "primary shard is not allocated"
        self.busy = 0
        """The number of requests to reject because of a concurrent operation."""
        self.unregistered_concurrently = False
        """Whether another Job unregisters the repository just before it is verified."""
        self.outages = 0
        """The number of status requests that get no response or find no master."""
        self.clock = 1_795_575_251.0
        self.log: list[str] = []
        self.restored: dict[str, str] = {}
        """The source repository of each restored index."""
        self.damaged: set[str] = set()
        """Indices with corrupt files in the repository. Their shards stay unassigned, and no recovery is listed."""
        self.bodies: list[Any] = []
        self.closed: set[str] = set()
        self.unsaved: set[str] = set()
        """Indices that a snapshot skips although they are named."""
        self.paths_with_snapshots: set[str] | None = None
        """None: the snapshots are in every repository."""
        self.target = Target()
        """The version, and what the cluster has apart from the restored and the closed indices."""

    async def send(self, method: str, path: str, body: Any = None, timeout: float = 0.0) -> Answer:
        path, _, query = path.partition("?")
        parts = [unquote(p) for p in path.strip("/").split("/")]
        self.log.append(f"{method} {'/'.join(parts)}")
        if body is not None:
            self.bodies.append(body)
        if self.outages and (path == "/_cluster/state/customs" or parts[-1] in self.snapshots):
            self.outages -= 1
            if self.outages % 2:
                raise Unreachable(path)
            return error(503, "master_not_discovered_exception", "null")
        status, answer = self._answer(method, parts, body)
        if parts == ["_recovery"] and "hidden" not in query and self.target.version.api >= (7, 7, 0):
            answer = {name: index for name, index in answer.items() if not name.startswith(".")}
        return status, answer

    def _answer(self, method: str, parts: list[str], body: Any) -> Answer:
        match method, parts:
            case "POST", ["_nodes", "reload_secure_settings"]:
                self.clients.update(self.arriving[:1])
                del self.arriving[:1]
                return 200, {}
            case "GET", ["_snapshot", name]:
                found = self.repositories.get(name)
                return (200, {name: found}) if found else error(404, "repository_missing_exception", f"[{name}]")
            case "PUT", ["_snapshot", name] if not self.has_plugin:
                return error(500, "repository_exception", f"[{name}] repository type [s3] does not exist")
            case "PUT", ["_snapshot", name]:
                if name in self.repositories and self._is_busy():
                    reason = "trying to modify or unregister repository that is currently used"
                    return error(500, "illegal_state_exception", reason)
                self.repositories[name] = body
                return 200, DONE
            case "DELETE", ["_snapshot", name]:
                self.repositories.pop(name, None)
                return 200, DONE
            case "POST", ["_snapshot", name, "_verify"]:
                return self._verify(name)
            case "GET", ["_snapshot", name, names]:
                stored = {} if self._is_empty(name) else self.snapshots
                return 200, {"snapshots": [self._shown(s) for n, s in stored.items() if _fits(s, n, names)]}
            case "PUT", ["_snapshot", _, name]:
                return self._take(name, body)
            case "DELETE", ["_snapshot", _, name]:
                del self.snapshots[name]
                return 200, DONE
            case "POST", ["_snapshot", repository, name, "_restore"]:
                return self._restore(repository, name, body)
        return self.target.answer(method, parts, body) or (200, self._asked(parts))

    def _asked(self, parts: list[str]) -> Any:
        match parts:
            case ["_recovery"]:
                source = {n: {"repository": r} for n, r in self.restored.items() if n not in self.damaged}
                return {n: {"shards": [{"stage": "DONE", "source": s}]} for n, s in source.items()}
            case ["_cluster", "state", "metadata"]:
                return {"metadata": {"indices": self.target.metadata(self.restored, self.closed)}}
            case ["_cluster", "health"]:
                return {"indices": {n: {"status": "green"} for n in self.restored}}
            case ["_cluster", "state", "routing_table"]:
                given_up = {"primary": True, "state": "UNASSIGNED"}
                shards = {
                    n: {**given_up, "recovery_source": {"repository": self.restored[n]}}
                    for n in self.damaged & self.restored.keys()
                }
                return {"routing_table": {"indices": {n: {"shards": {"0": [s]}} for n, s in shards.items()}}}
        return {}

    def _is_empty(self, repository: str) -> bool:
        paths = self.paths_with_snapshots
        return paths is not None and self.repositories[repository]["settings"]["base_path"] not in paths

    def _is_busy(self) -> bool:
        self.busy -= 1
        return self.busy >= 0

    def _verify(self, name: str) -> Answer:
        if self.unregistered_concurrently:
            self.unregistered_concurrently = False
            del self.repositories[name]
            return error(404, "repository_missing_exception", f"[{name}] missing")
        client = self.repositories[name]["settings"].get("client", "default")
        refused = f"[{name}] path is not accessible on master node"
        if client not in self.clients:
            return error(500, "repository_verification_exception", refused, f"Unknown s3 client name [{client}].")
        if client in self.wrong:
            return error(500, "repository_verification_exception", refused, "no (Error Code: SignatureDoesNotMatch)")
        return 200, {"nodes": {}}

    def _take(self, name: str, body: Any) -> Answer:
        if self._is_busy():
            return error(503, "concurrent_snapshot_execution_exception", "a snapshot is already running")
        self.clock += 60
        self.snapshots[name] = {
            "snapshot": name, "uuid": f"id-{name}", "state": "IN_PROGRESS", "version": "8.19.0",
            "indices": sorted({"a", "b", *self.closed} - self.unsaved),
            "start_time_in_millis": int(self.clock * 1000), "metadata": body.get("metadata"),
            "shards": {"total": 4, "failed": 1, "successful": 3},
            "failures": [{"index": "a", "shard_id": 0, "reason": self.shard_failure}],
        }  # fmt: skip
        return 200, {"accepted": True}

    def _shown(self, snapshot: dict[str, Any]) -> dict[str, Any]:
        """Return a snapshot's status. A running snapshot has ended by the next request."""
        shown = dict(snapshot)
        if snapshot["state"] == "IN_PROGRESS":
            snapshot["state"] = self.state
        return shown

    def _restore(self, repository: str, name: str, body: Any) -> Answer:
        try:
            names = self.target.restore(self.snapshots[name], body, self.restored.keys())
        except Rejected as rejected:
            return error(*rejected.args)
        self.restored |= dict.fromkeys(names, repository)
        self.closed -= set(names)
        return 200, {"accepted": True}


def _fits(snapshot: dict[str, Any], name: str, names: str) -> bool:
    return snapshot["state"] == "IN_PROGRESS" if names == "_current" else fnmatchcase(name, names)
