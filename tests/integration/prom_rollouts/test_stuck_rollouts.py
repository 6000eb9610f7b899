"""A fixed edit replaces the pod that a bad one left down, although the real StatefulSet controller does not.

The controller manager must have the feature gate MaxUnavailableStatefulSet and be older than 1.37. There is no
kubelet: the test reports a pod as ready unless it has the bad image.
"""

from __future__ import annotations

from contextlib import suppress

import pytest
from kubernetes.client import ApiException

from tests.integration.prom.conftest import Space
from tests.support.waiting import eventually

KINDS = ("Prometheus", "PrometheusAgent", "Alertmanager", "ThanosRuler")
READY = {"status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}}


def run_pods(space: Space) -> list[str]:
    """Start the pods that can start, and return the image of each pod."""
    pods = space.core.list_namespaced_pod(space.name).items
    for pod in pods:
        if pod.spec.containers[0].image != "bad" and pod.status.phase != "Running":
            with suppress(ApiException):
                patch = {**READY, "metadata": {"uid": pod.metadata.uid}}
                space.core.patch_namespaced_pod_status(pod.metadata.name, space.name, patch)
    return [pod.spec.containers[0].image for pod in pods]


def settle(space: Space, kind: str, *images: str) -> None:
    def settled() -> bool:
        status = space.read(kind, "p").get("status", {})
        return run_pods(space) == list(images) and status.get("availableReplicas") == len(images) - images.count("bad")

    eventually(settled, lambda: f"pods: {run_pods(space)}, expected: {images}", 60)


def create(space: Space, kind: str, **spec: object) -> None:
    more = {"queryEndpoints": ["query:9090"]} if kind == "ThanosRuler" else {}
    space.create(kind, "p", {"replicas": 2, "minReadySeconds": 0, **more, **spec})


def uids(space: Space) -> list[str]:
    return [pod.metadata.uid for pod in space.core.list_namespaced_pod(space.name).items]


@pytest.mark.parametrize("fix", ["good", "better"])
@pytest.mark.parametrize(("kind", "policy"), [*((kind, "Parallel") for kind in KINDS), ("Prometheus", "OrderedReady")])
def test_a_bad_edit_is_reverted_or_fixed(space, start, kind, policy, fix):
    start(space)
    create(space, kind, image="good", podManagementPolicy=policy)
    settle(space, kind, "good", "good")
    first = uids(space)[0]
    space.edit(kind, "p", {"spec": {"image": "bad"}})
    settle(space, kind, "good", "bad")
    space.edit(kind, "p", {"spec": {"image": fix}})
    settle(space, kind, fix, fix)
    assert (uids(space)[0] == first) == (fix == "good")
    eventually(lambda: any("Deleting pod" in event for event in space.events("p")), lambda: space.events("p"))


@pytest.mark.parametrize(("policy", "down"), [("Parallel", 2), ("OrderedReady", 1)])
def test_a_server_that_never_started_is_fixed(space, start, policy, down):
    start(space)
    create(space, "Prometheus", image="bad", podManagementPolicy=policy)
    settle(space, "Prometheus", *["bad"] * down)
    space.edit("Prometheus", "p", {"spec": {"image": "good"}})
    settle(space, "Prometheus", "good", "good")
