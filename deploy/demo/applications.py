"""The three applications as their users see them: ready when the application itself says so.

Nothing here believes a resource's status: the pods are counted and the application is asked, so that an operator that
only claims to be done is found out.
"""

from __future__ import annotations

import base64
from abc import ABC, abstractmethod
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, Self

from deploy.demo import gateway
from deploy.demo.gateway import Gateway
from deploy.install.cluster import Cluster, pod_is_ready, why_not_ready
from deploy.install.elastic import Login, login
from deploy.install.waiting import State

PROMETHEUS_PORT = 9090
ALERTMANAGER_PORT = 9093


@dataclass(frozen=True)
class Application(ABC):
    """One custom resource and the cluster that stands behind it."""

    cluster: Cluster
    api_version: str
    kind: str
    namespace: str
    name: str

    title = ""
    label = ""
    """The value of app.kubernetes.io/name on its pods."""

    @classmethod
    def of(cls, cluster: Cluster, manifest: Mapping[str, Any], namespace: str = "default") -> Self:
        """The application that a manifest describes."""
        metadata = manifest["metadata"]
        return cls(
            cluster, manifest["apiVersion"], manifest["kind"], metadata.get("namespace", namespace), metadata["name"]
        )

    @property
    def typed_name(self) -> str:
        """As kubectl takes it, with the group: several groups have a kind of this name."""
        return f"{self.kind.lower()}.{self.api_version.partition('/')[0]}/{self.name}"

    @property
    def selector(self) -> str:
        """What picks its pods."""
        return f"app.kubernetes.io/instance={self.name},app.kubernetes.io/name={self.label}"

    @abstractmethod
    def wanted(self, spec: Mapping[str, Any]) -> int:
        """The number of pods that the resource asks for."""

    @abstractmethod
    def larger(self, spec: Mapping[str, Any]) -> tuple[dict[str, Any], str]:
        """The edit that the demo makes, and how to say it."""

    @abstractmethod
    def itself(self, pods: list[str], wanted: int) -> State:
        """What the application says, asked at one of the pods."""

    def resource(self) -> dict[str, Any]:
        """The custom resource as it is now."""
        found = self.cluster.get(self.api_version, self.kind, self.namespace, self.name)
        return found or {"spec": {}}

    def pods(self) -> list[dict[str, Any]]:
        """Its pods."""
        return self.cluster.pods(self.namespace, self.selector)

    def some_pod(self) -> str:
        """The name of one that is ready. Raises StopIteration where none is."""
        return next(str(p["metadata"]["name"]) for p in self.pods() if pod_is_ready(p))

    def state(self) -> State:
        """Ready when exactly the wanted pods are there and ready, and the application itself agrees."""
        wanted, pods = self.wanted(self.resource()["spec"]), self.pods()
        ready = [p["metadata"]["name"] for p in pods if pod_is_ready(p)]
        counted = f"{len(ready)}/{wanted} pods ready"
        if not ready:
            return State(False, counted)
        said = self.itself(ready, wanted)
        return State(said.ready and len(ready) == len(pods) == wanted, f"{counted}, {said.text}")

    def edit(self, spec: Mapping[str, Any]) -> None:
        """Change fields of the spec, as `kubectl edit` would."""
        self.cluster.patch(self.api_version, self.kind, self.namespace, self.name, {"spec": dict(spec)})

    def ask(self, pod: str, port: int, path: str, **options: Any) -> Any:
        """An HTTP request to one of its pods."""
        return self.cluster.ask_pod(self.namespace, pod, port, path, **options)

    def kept(self, made: Gateway) -> Gateway:
        """The one that was made first for this cluster, with its connections."""
        return _GATEWAYS.setdefault((id(self.cluster), self.typed_name, self.namespace), made)

    def trouble(self) -> list[str]:
        """What a person would look at: conditions that are not as they should be, and pods that wait."""
        status = self.resource().get("status", {})
        lines = [
            f"{c['type']}={c.get('status', '')} {c.get('reason', '')}: {c.get('message', '')}"
            for c in status.get("conditions", [])
        ]
        return lines + [
            f"pod {p['metadata']['name']}: {why_not_ready(p)}" for p in self.pods() if not pod_is_ready(p)
        ]  # fmt: skip


class Etcd(Application):
    """An etcd cluster, asked through its gRPC gateway."""

    title = "etcd"
    label = "etcd"

    def wanted(self, spec: Mapping[str, Any]) -> int:
        """`spec.size`."""
        return int(spec.get("size", 0))

    def larger(self, spec: Mapping[str, Any]) -> tuple[dict[str, Any], str]:
        """Two more members, so that their number stays odd."""
        size = self.wanted(spec)
        return {"size": size + 2}, f"{size} to {size + 2} members"

    def itself(self, pods: list[str], wanted: int) -> State:
        """A leader, and as many voters as wanted."""
        members = self.call(pods[0], "/v3/cluster/member/list")["members"]
        voters = [m for m in members if not m.get("isLearner")]
        learners = f", {len(members) - len(voters)} learning" if len(members) > len(voters) else ""
        status = self.call(pods[0], "/v3/maintenance/status")
        leads = status.get("leader", "0") != "0"
        text = f"{len(voters)} voters{learners}" + ("" if leads else ", no leader")
        return State(leads and len(voters) == len(members) == wanted, text)

    def put(self, key: str, value: str) -> None:
        """Write one key."""
        self.call(self.some_pod(), "/v3/kv/put", {"key": _coded(key), "value": _coded(value)})

    def read(self, key: str) -> str | None:
        """A linearizable read, so answered by a quorum."""
        found = self.call(self.some_pod(), "/v3/kv/range", {"key": _coded(key)}).get("kvs", [])
        return base64.b64decode(found[0]["value"]).decode() if found else None

    def keys(self, prefix: str) -> set[str]:
        """All keys that begin so."""
        end = prefix[:-1] + chr(ord(prefix[-1]) + 1)
        asked = {"key": _coded(prefix), "range_end": _coded(end), "keys_only": True}
        found = self.call(self.some_pod(), "/v3/kv/range", asked).get("kvs", [])
        return {base64.b64decode(kv["key"]).decode() for kv in found}

    def call(self, pod: str, path: str, body: Mapping[str, Any] | None = None) -> Any:
        """One call of etcd's API."""
        return self.kept(gateway.etcd(self.cluster, self.namespace, self.name)).ask("POST", pod, path, body or {})


class Elasticsearch(Application):
    """An Elasticsearch cluster, asked through its HTTP API."""

    title = "Elasticsearch"
    label = "elasticsearch"
    roles = ("client-node-replicas", "master-node-replicas", "data-node-replicas")

    def wanted(self, spec: Mapping[str, Any]) -> int:
        """The sum over the roles, or over the node sets."""
        if "nodeSets" in spec:
            return sum(int(node_set["count"]) for node_set in spec["nodeSets"])
        return sum(int(spec.get(role, 0)) for role in self.roles)

    def larger(self, spec: Mapping[str, Any]) -> tuple[dict[str, Any], str]:
        """One more data node, or one more node in the last node set."""
        if "nodeSets" in spec:
            *others, last = spec["nodeSets"]
            count = last["count"]
            return {"nodeSets": [*others, last | {"count": count + 1}]}, f"{count} to {count + 1} nodes"
        nodes = int(spec["data-node-replicas"])
        return {"data-node-replicas": nodes + 1}, f"{nodes} to {nodes + 1} data nodes"

    def smaller(self, spec: Mapping[str, Any]) -> tuple[dict[str, Any], str]:
        """Two data nodes and one client, where more are."""
        nodes, clients = int(spec["data-node-replicas"]), int(spec["client-node-replicas"])
        words = f"{nodes} to 2 data nodes, {clients} clients to 1"
        return {"data-node-replicas": 2, "client-node-replicas": 1}, words

    def login(self) -> Login | None:
        """How elastic gets in; None where there are no passwords."""
        return login(self.cluster, self.api_version, self.namespace, self.name)

    def itself(self, pods: list[str], wanted: int) -> State:
        """Green, with as many nodes as wanted."""
        health = self.call("GET", "/_cluster/health?timeout=1s", pod=pods[0])
        nodes, color = health["number_of_nodes"], health["status"]
        moving = health["relocating_shards"] + health["initializing_shards"]
        text = f"{nodes} nodes, {color}" + (f", {moving} shards moving" if moving else "")
        return State(color == "green" and nodes == wanted, text)

    def call(self, method: str, path: str, body: Mapping[str, Any] | None = None, pod: str | None = None) -> Any:
        """One call of Elasticsearch's API, at any node that is ready."""
        http = self.kept(gateway.elasticsearch(self.cluster, self.api_version, self.namespace, self.name))
        return http.ask(method, pod or self.some_pod(), path, body)

    def versions(self) -> list[str]:
        """What each node that has joined says that it runs."""
        return sorted(row["version"] for row in self.call("GET", "/_cat/nodes?format=json&h=version"))

    def count(self, index: str) -> int:
        """The documents that a search finds now."""
        self.call("POST", f"/{index}/_refresh")
        return int(self.call("GET", f"/{index}/_count")["count"])


class Prometheus(Application):
    """A Prometheus, asked through its HTTP API."""

    title = "Prometheus"
    label = "prometheus"

    @property
    def first_pod(self) -> str:
        """The replica that snapshots are taken of."""
        return f"prometheus-{self.name}-0"

    def wanted(self, spec: Mapping[str, Any]) -> int:
        """Replicas of each shard."""
        return int(spec.get("replicas", 1)) * int(spec.get("shards", 1))

    def larger(self, spec: Mapping[str, Any]) -> tuple[dict[str, Any], str]:
        """One more replica."""
        replicas = int(spec.get("replicas", 1))
        return {"replicas": replicas + 1}, f"{replicas} to {replicas + 1} replicas"

    def itself(self, pods: list[str], wanted: int) -> State:
        """Every replica answers queries."""
        answers = [self.query("vector(1)", pod) for pod in pods]
        return State(all(answers), f"{len(answers)} answering queries")

    def query(self, expression: str, pod: str | None = None) -> list[dict[str, Any]]:
        """The samples of an instant query."""
        answer = self.ask(pod or self.some_pod(), PROMETHEUS_PORT, "/api/v1/query", query={"query": expression})
        return list(answer["data"]["result"])


class Alertmanager(Application):
    """An Alertmanager cluster, asked through its HTTP API."""

    title = "Alertmanager"
    label = "alertmanager"

    def wanted(self, spec: Mapping[str, Any]) -> int:
        """`spec.replicas`."""
        return int(spec.get("replicas", 1))

    def larger(self, spec: Mapping[str, Any]) -> tuple[dict[str, Any], str]:
        """One more member."""
        replicas = self.wanted(spec)
        return {"replicas": replicas + 1}, f"{replicas} to {replicas + 1} members"

    def itself(self, pods: list[str], wanted: int) -> State:
        """Every member knows all members."""
        known = [len(self.ask(pod, ALERTMANAGER_PORT, "/api/v2/status")["cluster"].get("peers", [])) for pod in pods]
        return State(known == [wanted] * len(pods), f"{min(known)} members known")

    def alerts(self) -> State:
        """The alert that always fires has reached every member."""
        pods = [str(p["metadata"]["name"]) for p in self.pods() if pod_is_ready(p)]
        told = [pod for pod in pods if self._knows(pod, "Watchdog")]
        return State(bool(pods) and told == pods, f"{len(told)}/{len(pods)} members know that it fires")

    def _knows(self, pod: str, alert: str) -> bool:
        found = self.ask(pod, ALERTMANAGER_PORT, "/api/v2/alerts")
        return any(one["labels"]["alertname"] == alert for one in found)


_GATEWAYS: dict[tuple[int, str, str], Gateway] = {}
"""Their connections are kept: each costs a forwarded port and a handshake."""


def _coded(text: str) -> str:
    return base64.b64encode(text.encode()).decode()
