"""Clients and readiness checks for the applications.

The checks count pods and query the application instead of trusting the resource's status, so they catch an operator
that reports readiness too early.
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

STREAMER_PORT = 8080
PROMETHEUS_PORT = 9090
ALERTMANAGER_PORT = 9093


@dataclass(frozen=True)
class Application(ABC):
    """A custom resource and the application that it describes."""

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
        """Return the application that a manifest describes."""
        metadata = manifest["metadata"]
        return cls(
            cluster, manifest["apiVersion"], manifest["kind"], metadata.get("namespace", namespace), metadata["name"]
        )

    @property
    def typed_name(self) -> str:
        """The `kind.group/name` for kubectl. The group is needed because several groups have the same kind."""
        return f"{self.kind.lower()}.{self.api_version.partition('/')[0]}/{self.name}"

    @property
    def selector(self) -> str:
        """The label selector of its pods."""
        return f"app.kubernetes.io/instance={self.name},app.kubernetes.io/name={self.label}"

    @abstractmethod
    def desired_pods(self, spec: Mapping[str, Any]) -> int:
        """Return the desired number of pods."""

    @abstractmethod
    def scale_up_patch(self, spec: Mapping[str, Any]) -> tuple[dict[str, Any], str]:
        """Return a spec patch that scales the application up, and a description of it."""

    @abstractmethod
    def health_of(self, pods: list[str], desired_pods: int) -> State:
        """Check the application's own view of its health, given the ready pods and the desired pod count."""

    def resource(self) -> dict[str, Any]:
        """Fetch the custom resource. A missing one has an empty spec."""
        found = self.cluster.get(self.api_version, self.kind, self.namespace, self.name)
        return found or {"spec": {}}

    def pods(self) -> list[dict[str, Any]]:
        """List the application's pods."""
        return self.cluster.pods(self.namespace, self.selector)

    def ready_pod(self) -> str:
        """Return the name of a ready pod. Raises StopIteration if there is none."""
        return next(str(p["metadata"]["name"]) for p in self.pods() if pod_is_ready(p))

    def state(self) -> State:
        """Check that exactly the desired number of pods exist and are ready, and that the application is healthy."""
        desired_pods = self.desired_pods(self.resource()["spec"])
        pods = self.pods()
        ready = [p["metadata"]["name"] for p in pods if pod_is_ready(p)]
        counted = f"{len(ready)}/{desired_pods} pods ready"
        if not ready:
            return State(False, counted)
        health = self.health_of(ready, desired_pods)
        return State(health.ready and len(ready) == len(pods) == desired_pods, f"{counted}, {health.text}")

    def edit(self, spec: Mapping[str, Any]) -> None:
        """Merge-patch the spec."""
        self.cluster.patch(self.api_version, self.kind, self.namespace, self.name, {"spec": dict(spec)})

    def ask(self, pod: str, port: int, path: str, **options: Any) -> Any:
        """Send an HTTP request to a pod and return the decoded response."""
        return self.cluster.ask_pod(self.namespace, pod, port, path, **options)

    def cached_gateway(self, created: Gateway) -> Gateway:
        """Return the first gateway that was created for this application, so that its connections are reused."""
        return _GATEWAYS.setdefault((id(self.cluster), self.typed_name, self.namespace), created)

    def trouble(self) -> list[str]:
        """Describe the resource's conditions and the pods that are not ready."""
        status = self.resource().get("status", {})
        lines = [
            f"{c['type']}={c.get('status', '')} {c.get('reason', '')}: {c.get('message', '')}"
            for c in status.get("conditions", [])
        ]
        return lines + [
            f"pod {p['metadata']['name']}: {why_not_ready(p)}" for p in self.pods() if not pod_is_ready(p)
        ]  # fmt: skip


class Etcd(Application):
    """An etcd cluster, accessed through its gRPC gateway."""

    title = "etcd"
    label = "etcd"

    def desired_pods(self, spec: Mapping[str, Any]) -> int:
        """Return `spec.size`."""
        return int(spec.get("size", 0))

    def scale_up_patch(self, spec: Mapping[str, Any]) -> tuple[dict[str, Any], str]:
        """Add two members, so that the size stays odd."""
        size = self.desired_pods(spec)
        return {"size": size + 2}, f"{size} to {size + 2} members"

    def health_of(self, pods: list[str], desired_pods: int) -> State:
        """Check that there is a leader, no learner, and the desired number of voters."""
        members = self.call(pods[0], "/v3/cluster/member/list")["members"]
        voters = [m for m in members if not m.get("isLearner")]
        learners = f", {len(members) - len(voters)} learners" if len(members) > len(voters) else ""
        status = self.call(pods[0], "/v3/maintenance/status")
        has_leader = status.get("leader", "0") != "0"
        text = f"{len(voters)} voters{learners}" + ("" if has_leader else ", no leader")
        return State(has_leader and len(voters) == len(members) == desired_pods, text)

    def put(self, key: str, value: str) -> None:
        """Write one key."""
        self.call(self.ready_pod(), "/v3/kv/put", {"key": _base64(key), "value": _base64(value)})

    def read(self, key: str) -> str | None:
        """Read one key. The read is linearizable, so it needs a quorum."""
        found = self.call(self.ready_pod(), "/v3/kv/range", {"key": _base64(key)}).get("kvs", [])
        return base64.b64decode(found[0]["value"]).decode() if found else None

    def keys(self, prefix: str) -> set[str]:
        """Return all keys with this prefix."""
        found = self.call(self.ready_pod(), "/v3/kv/range", {**_key_range(prefix), "keys_only": True}).get("kvs", [])
        return {base64.b64decode(kv["key"]).decode() for kv in found}

    def delete_keys(self, prefix: str) -> int:
        """Delete all keys with this prefix, and return the revision of the deletion."""
        return int(self.call(self.ready_pod(), "/v3/kv/deleterange", _key_range(prefix))["header"]["revision"])

    def streamed(self, revision: int = 1) -> State:
        """Check that the continuous backup can restore a revision. The status of the resource would report it later."""
        selector = f"app.kubernetes.io/instance={self.name},app.kubernetes.io/name=etcd-stream"
        pods = [pod["metadata"]["name"] for pod in self.cluster.pods(self.namespace, selector) if pod_is_ready(pod)]
        report = self.ask(pods[0], STREAMER_PORT, "/status") if pods else {}
        if not report.get("streaming"):
            return State(False, report.get("message") or "the streamer is starting")
        stored = report["storedRevision"]
        return State(stored >= revision, f"timeline {report['timeline']} is in S3 up to revision {stored}")

    def call(self, pod: str, path: str, body: Mapping[str, Any] | None = None) -> Any:
        """Call the etcd API on one member."""
        return self.cached_gateway(gateway.etcd(self.cluster, self.namespace, self.name)).ask(
            "POST", pod, path, body or {}
        )


class Elasticsearch(Application):
    """An Elasticsearch cluster, accessed through its HTTP API."""

    title = "Elasticsearch"
    label = "elasticsearch"
    roles = ("client-node-replicas", "master-node-replicas", "data-node-replicas")

    def desired_pods(self, spec: Mapping[str, Any]) -> int:
        """Sum the counts of the node sets, or of the roles in a legacy spec."""
        if "nodeSets" in spec:
            return sum(int(node_set["count"]) for node_set in spec["nodeSets"])
        return sum(int(spec.get(role, 0)) for role in self.roles)

    def scale_up_patch(self, spec: Mapping[str, Any]) -> tuple[dict[str, Any], str]:
        """Add a node to the last node set, or a data node in a legacy spec."""
        if "nodeSets" in spec:
            *others, last = spec["nodeSets"]
            count = last["count"]
            return {"nodeSets": [*others, last | {"count": count + 1}]}, f"{count} to {count + 1} nodes"
        nodes = int(spec["data-node-replicas"])
        return {"data-node-replicas": nodes + 1}, f"{nodes} to {nodes + 1} data nodes"

    def scale_down_patch(self, spec: Mapping[str, Any]) -> tuple[dict[str, Any], str]:
        """Return a patch that scales a legacy spec to two data nodes and one client node, and its description."""
        nodes = int(spec["data-node-replicas"])
        clients = int(spec["client-node-replicas"])
        description = f"{nodes} to 2 data nodes, {clients} to 1 client nodes"
        return {"data-node-replicas": 2, "client-node-replicas": 1}, description

    def login(self) -> Login | None:
        """Return the credentials of the elastic user, or None if security is disabled."""
        return login(self.cluster, self.api_version, self.namespace, self.name)

    def health_of(self, pods: list[str], desired_pods: int) -> State:
        """Check that the cluster is green and has the desired number of nodes."""
        health = self.call("GET", "/_cluster/health?timeout=1s", pod=pods[0])
        nodes = health["number_of_nodes"]
        color = health["status"]
        moving = health["relocating_shards"] + health["initializing_shards"]
        text = f"{nodes} nodes, {color}" + (f", {moving} shards moving" if moving else "")
        return State(color == "green" and nodes == desired_pods, text)

    def call(self, method: str, path: str, body: Mapping[str, Any] | None = None, pod: str | None = None) -> Any:
        """Call the Elasticsearch API, by default on any ready node."""
        http = self.cached_gateway(gateway.elasticsearch(self.cluster, self.api_version, self.namespace, self.name))
        return http.ask(method, pod or self.ready_pod(), path, body)

    def versions(self) -> list[str]:
        """Return the version of each node that has joined the cluster."""
        return sorted(row["version"] for row in self.call("GET", "/_cat/nodes?format=json&h=version"))

    def count(self, index: str) -> int:
        """Refresh an index and count its documents."""
        self.call("POST", f"/{index}/_refresh")
        return int(self.call("GET", f"/{index}/_count")["count"])


class Prometheus(Application):
    """A Prometheus, accessed through its HTTP API."""

    title = "Prometheus"
    label = "prometheus"

    @property
    def selector(self) -> str:
        """The label selector of its pods, which have another name while it is a copy."""
        return f"app.kubernetes.io/instance={self.name},app.kubernetes.io/name in (prometheus,prometheus-copy)"

    @property
    def first_pod(self) -> str:
        """The replica that snapshots are taken of."""
        return f"prometheus-{self.name}-0"

    def desired_pods(self, spec: Mapping[str, Any]) -> int:
        """Multiply replicas by shards."""
        return int(spec.get("replicas", 1)) * int(spec.get("shards", 1))

    def scale_up_patch(self, spec: Mapping[str, Any]) -> tuple[dict[str, Any], str]:
        """Add one replica."""
        replicas = int(spec.get("replicas", 1))
        return {"replicas": replicas + 1}, f"{replicas} to {replicas + 1} replicas"

    def health_of(self, pods: list[str], desired_pods: int) -> State:
        """Check that every replica answers queries."""
        answers = [self.query("vector(1)", pod) for pod in pods]
        return State(all(answers), f"{len(answers)} answering queries")

    def query(self, expression: str, pod: str | None = None) -> list[dict[str, Any]]:
        """Run an instant query and return its samples."""
        answer = self.ask(pod or self.ready_pod(), PROMETHEUS_PORT, "/api/v1/query", query={"query": expression})
        return list(answer["data"]["result"])


class Alertmanager(Application):
    """An Alertmanager cluster, accessed through its HTTP API."""

    title = "Alertmanager"
    label = "alertmanager"

    def desired_pods(self, spec: Mapping[str, Any]) -> int:
        """Return `spec.replicas`."""
        return int(spec.get("replicas", 1))

    def scale_up_patch(self, spec: Mapping[str, Any]) -> tuple[dict[str, Any], str]:
        """Add one replica."""
        replicas = self.desired_pods(spec)
        return {"replicas": replicas + 1}, f"{replicas} to {replicas + 1} members"

    def health_of(self, pods: list[str], desired_pods: int) -> State:
        """Check that every member sees all of its peers."""
        known = [len(self.ask(pod, ALERTMANAGER_PORT, "/api/v2/status")["cluster"].get("peers", [])) for pod in pods]
        return State(known == [desired_pods] * len(pods), f"{min(known)} members joined")

    def alerts(self) -> State:
        """Check that the Watchdog alert has reached every member."""
        pods = [str(p["metadata"]["name"]) for p in self.pods() if pod_is_ready(p)]
        received = [pod for pod in pods if self._has_alert(pod, "Watchdog")]
        return State(bool(pods) and received == pods, f"{len(received)}/{len(pods)} members received Watchdog")

    def _has_alert(self, pod: str, alert: str) -> bool:
        found = self.ask(pod, ALERTMANAGER_PORT, "/api/v2/alerts")
        return any(one["labels"]["alertname"] == alert for one in found)


_GATEWAYS: dict[tuple[int, str, str], Gateway] = {}
"""Cached because each new connection needs a port forward and a TLS handshake."""


def _key_range(prefix: str) -> dict[str, str]:
    return {"key": _base64(prefix), "range_end": _base64(prefix[:-1] + chr(ord(prefix[-1]) + 1))}


def _base64(text: str) -> str:
    return base64.b64encode(text.encode()).decode()
