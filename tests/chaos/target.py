"""The etcd cluster under test: its members, its operator and its health."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import Any

from kubernetes.client.exceptions import ApiException
from urllib3.exceptions import HTTPError

from deploy.demo.applications import Etcd
from deploy.install.cluster import Cluster, pod_is_ready
from deploy.install.waiting import State
from tests.chaos.node import Node, container_process
from tests.chaos.operator import Operator


class NotApplicable(Exception):
    """The current state does not allow the fault, and nothing was changed."""


@dataclass
class Target:
    """The target of faults."""

    etcd: Etcd
    operator: Operator
    node: Node | None
    volumes_lost: set[str] = field(default_factory=set)
    """The members whose volume was deleted."""

    @property
    def cluster(self) -> Cluster:
        """The Kubernetes cluster."""
        return self.etcd.cluster

    def pods(self) -> list[dict[str, Any]]:
        """Return the pods that are not terminating. Raises NotApplicable if there are none."""
        try:
            pods = [p for p in self.etcd.pods() if "deletionTimestamp" not in p["metadata"]]
        except (ApiException, HTTPError, OSError) as error:
            raise NotApplicable(f"the API server does not respond: {type(error).__name__}") from None
        if not pods:
            raise NotApplicable("there are no pods")
        return pods

    def pod_at(self, place: float) -> dict[str, Any]:
        """Return the pod that `place`, between 0 and 1, selects."""
        pods = self.pods()
        return pods[int(place * len(pods))]

    def leader(self) -> dict[str, Any]:
        """Return the leader's pod. Raises NotApplicable if no member reports a leader."""
        pods = self.pods()
        for pod in pods:
            response = self.query(pod, "/v3/maintenance/status")
            if response and (leader := response.get("leader")):
                names = {
                    m["ID"]: m.get("name")
                    for m in (self.query(pod, "/v3/cluster/member/list") or {}).get("members", [])
                }
                for other in pods:
                    if other["metadata"]["name"] == names.get(leader):
                        return other
        raise NotApplicable("no member reports a leader")

    def query(self, pod: dict[str, Any], path: str, body: dict[str, str] | None = None) -> dict[str, Any] | None:
        """Return a member's response, or None if it does not respond."""
        try:
            return dict(self.etcd.call(pod["metadata"]["name"], path, body))
        except ApiException, HTTPError, OSError, ValueError:
            return None

    def member_ids(self) -> dict[str, str]:
        """Return the member IDs by name."""
        for pod in self.pods():
            if response := self.query(pod, "/v3/cluster/member/list"):
                return {m.get("name", ""): m["ID"] for m in response["members"]}
        raise NotApplicable("no member returns the member list")

    def process(self, pod: dict[str, Any]) -> int:
        """Return the PID of etcd in a pod."""
        for status in pod["status"].get("containerStatuses", []):
            if status["name"] == "etcd" and "running" in status["state"]:
                try:
                    return container_process(status["containerID"])
                except ProcessLookupError as error:
                    raise NotApplicable(str(error)) from None
        raise NotApplicable(f"{pod['metadata']['name']} is not running")

    def healthy(self) -> State:
        """Check that exactly the desired members exist, and that each responds, votes and has a leader."""
        wanted = self.etcd.desired_pods(self.etcd.resource()["spec"])
        pods = self.etcd.pods()
        answers = [self.query(p, "/v3/maintenance/status") for p in pods if pod_is_ready(p)]
        led = [a for a in answers if a and a.get("leader", "0") != "0" and not a.get("isLearner")]
        text = f"{len(led)} of {wanted} members are healthy"
        if not (len(led) == len(pods) == wanted):
            return State(False, text)
        response = self.etcd.health_of([p["metadata"]["name"] for p in pods], wanted)
        return State(response.ready, f"{text}, {response.text}")

    def has_quorum_without(self, pod: dict[str, Any]) -> bool:
        """Return whether the other members respond and form a quorum."""
        members = self.member_ids()
        others = [p for p in self.pods() if p["metadata"]["name"] != pod["metadata"]["name"]]
        answers = [self.query(p, "/v3/maintenance/status") for p in others]
        led = [
            a for a in answers if a and a.get("leader", "0") != "0" and not a.get("isLearner") and not a.get("errors")
        ]
        return len(led) > len(members) // 2
