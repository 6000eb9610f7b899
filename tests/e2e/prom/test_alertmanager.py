"""A real Alertmanager cluster: alerts are routed to their team, and members replicate silences."""

from __future__ import annotations

from datetime import UTC, datetime, timedelta
from typing import Any

from deploy.install.cluster import Cluster, pod_is_ready
from deploy.install.waiting import State, eventually
from tests.e2e.prom.conftest import GROUP, READY_WITHIN, Server

PORT = 9093
TEAM = {
    "route": {"receiver": "us", "matchers": [{"name": "severity", "value": "page"}]},
    "receivers": [{"name": "us", "webhookConfigs": [{"url": "http://localhost:9/"}]}],
}


class Alertmanager:
    """An Alertmanager named `a` and a client for its HTTP API."""

    def __init__(self, cluster: Cluster, namespace: str) -> None:
        self.cluster = cluster
        self.namespace = namespace

    def apply(self, **spec: Any) -> None:
        """Apply an Alertmanager that selects the AlertmanagerConfigs of its namespace."""
        metadata = {"name": "a"}
        spec = {"alertmanagerConfigSelector": {}, **spec}
        self.cluster.apply(
            {"apiVersion": GROUP, "kind": "Alertmanager", "metadata": metadata, "spec": spec}, self.namespace
        )

    def team(self, name: str, spec: Any) -> None:
        """Apply an AlertmanagerConfig."""
        manifest = {"apiVersion": "monitoring.coreos.com/v1alpha1", "kind": "AlertmanagerConfig"}
        self.cluster.apply({**manifest, "metadata": {"name": name}, "spec": spec}, self.namespace)

    def pods(self) -> list[dict[str, Any]]:
        """Return its pods, sorted by name."""
        return self.cluster.pods(self.namespace, "alertmanager=a")

    def ask(self, member: int, path: str, **given: Any) -> Any:
        """Return a member's API response."""
        return self.cluster.ask_pod(self.namespace, f"alertmanager-a-{member}", PORT, f"/api/v2/{path}", **given)

    def together(self, members: int) -> State:
        """Whether all members are ready and each lists all peers. A single member does not gossip."""
        ready = sum(map(pod_is_ready, self.pods()))
        if ready != members:
            return State(False, f"{ready} of {members} ready")
        known = [len(self.ask(i, "status")["cluster"].get("peers", [])) for i in range(members)]
        return State(known == ([members] * members if members > 1 else [0]), f"peer counts: {known}")

    def wait(self, members: int) -> None:
        """Wait until the members have formed a cluster, or time out."""
        eventually(lambda: self.together(members), READY_WITHIN, f"a cluster of {members} members")

    def add_silence(self, comment: str) -> None:
        """Create a silence of one hour on the first member."""
        now = datetime.now(UTC)
        silence = {
            "matchers": [{"name": "a", "value": "b", "isRegex": False, "isEqual": True}],
            "startsAt": now.isoformat(),
            "endsAt": (now + timedelta(hours=1)).isoformat(),
            "createdBy": "test",
            "comment": comment,
        }
        self.ask(0, "silences", method="POST", body=silence)

    def silences(self, member: int) -> list[str]:
        """Return the comments of the active silences."""
        return [s["comment"] for s in self.ask(member, "silences") if s["status"]["state"] == "active"]


def test_a_firing_rule_reaches_its_team(cluster: Cluster, server: Server) -> None:
    alertmanager = Alertmanager(cluster, server.namespace)
    alertmanager.apply(replicas=2)
    alertmanager.team("team", TEAM)
    alertmanager.team("wrong", {**TEAM, "route": {"receiver": "nobody"}})
    server.create(alerting={"alertmanagers": [{"name": "alertmanager-operated", "port": "web"}]})
    # The namespace label routes the alert to the team, as it would for an alert on a series of that namespace.
    labels = {"severity": "page", "namespace": server.namespace}
    always = {"alert": "Always", "expr": "vector(1)", "labels": labels}
    server.apply("PrometheusRule", "r", {"groups": [{"name": "g", "rules": [always]}]})
    alertmanager.wait(2)
    server.wait()

    def alerted() -> State:
        alerts = [alertmanager.ask(i, "alerts") for i in range(2)]
        found = [[r["name"] for a in item for r in a["receivers"]] for item in alerts]
        return State(found == [[f"{server.namespace}/team/us"]] * 2, f"receivers {found}")

    eventually(alerted, 90)


def test_the_shortest_manifest_keeps_its_silences_without_a_peer(cluster: Cluster, namespace: str) -> None:
    alertmanager = Alertmanager(cluster, namespace)
    alertmanager.apply()
    alertmanager.wait(1)
    alertmanager.add_silence("night")
    (before,) = (pod["metadata"]["uid"] for pod in alertmanager.pods())
    alertmanager.apply(logLevel="debug")

    def replaced() -> State:
        return State(before not in [pod["metadata"]["uid"] for pod in alertmanager.pods()], "the same pod")

    eventually(replaced, READY_WITHIN)
    alertmanager.wait(1)
    assert alertmanager.silences(0) == ["night"]


def test_silences_outlive_every_pod(cluster: Cluster, namespace: str) -> None:
    alertmanager = Alertmanager(cluster, namespace)
    volatile = {"storage": {"emptyDir": {}}, "minReadySeconds": 0}
    alertmanager.apply(replicas=2, **volatile)
    alertmanager.wait(2)
    alertmanager.add_silence("night")
    eventually(lambda: State(alertmanager.silences(1) == ["night"], "the silence is not replicated yet"), 30)

    first = {p["metadata"]["uid"] for p in alertmanager.pods()}
    alertmanager.apply(replicas=3, **volatile)
    alertmanager.wait(3)
    assert first < {p["metadata"]["uid"] for p in alertmanager.pods()}, "scaling up must not restart any pod"

    # There are no volumes, so a restarted member can only get the silence from its peers.
    alertmanager.apply(replicas=3, podMetadata={"labels": {"changed": "yes"}}, **volatile)

    def recreated() -> State:
        left = first & {p["metadata"]["uid"] for p in alertmanager.pods()}
        return State(not left, f"{len(left)} to go")

    eventually(recreated, 180)
    alertmanager.wait(3)
    assert [alertmanager.silences(i) for i in range(3)] == [["night"]] * 3
