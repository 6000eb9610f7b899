"""The real StatefulSet controller keeps the last live replica. There is no kubelet, so the test reports the pods."""

import pytest

from tests.integration.prom_rollouts.test_stuck_rollouts import create, run_pods, settle, uids
from tests.support.waiting import eventually

NODE_OFF = [{"type": "Ready", "status": "False"}, {"type": "ContainersReady", "status": "True"}]
PARTITIONED = {"type": "RollingUpdate", "rollingUpdate": {"partition": 0}}


def report(space, pod, conditions):
    space.core.patch_namespaced_pod_status(pod, space.name, {"status": {"conditions": conditions}})


def test_an_edit_waits_while_the_node_of_the_other_replica_is_off(space, start):
    start(space)
    create(space, "Prometheus", image="good", storage={"emptyDir": {}})
    settle(space, "Prometheus", "good", "good")
    before = uids(space)
    report(space, "prometheus-p-0", NODE_OFF)
    eventually(
        lambda: space.condition("p", "Available").get("status") == "False", lambda: space.condition("p", "Available")
    )
    space.edit("Prometheus", "p", {"spec": {"image": "better"}})
    eventually(
        lambda: space.condition("p", "Reconciled").get("reason") == "OperationWaits",
        lambda: space.condition("p", "Reconciled"),
    )
    assert uids(space) == before

    report(space, "prometheus-p-0", [{"type": "Ready", "status": "True"}])
    settle(space, "Prometheus", "better", "better")


@pytest.mark.parametrize("patched", [False, True], ids=["as applied", "with a partition of another manager"])
def test_an_edit_reaches_the_broken_replica_first(space, start, patched):
    start(space)
    create(space, "Prometheus", image="good", storage={"emptyDir": {}})
    settle(space, "Prometheus", "good", "good")
    if patched:
        space.apps.patch_namespaced_stateful_set("prometheus-p", space.name, {"spec": {"updateStrategy": PARTITIONED}})
    broken, live = uids(space)
    report(space, "prometheus-p-0", [{"type": "Ready", "status": "False"}])
    eventually(
        lambda: space.condition("p", "Available").get("status") == "False", lambda: space.condition("p", "Available")
    )
    space.edit("Prometheus", "p", {"spec": {"image": "better"}})
    eventually(lambda: len(found := uids(space)) == 2 and broken not in found, lambda: uids(space))
    assert uids(space)[1] == live
    assert run_pods(space) == ["better", "good"]
    settle(space, "Prometheus", "better", "better")
    assert space.stateful_set().spec.update_strategy.type == "RollingUpdate"


def test_replicas_get_their_first_pvc_one_at_a_time(space, start):
    start(space)
    create(space, "Prometheus", image="good", storage={"emptyDir": {}})
    settle(space, "Prometheus", "good", "good")
    first, second = uids(space)
    claim = {"spec": {"resources": {"requests": {"storage": "1Gi"}}}}
    space.edit("Prometheus", "p", {"spec": {"storage": {"emptyDir": None, "volumeClaimTemplate": claim}}})
    eventually(lambda: len(found := uids(space)) == 2 and first not in found, lambda: uids(space))
    eventually(
        lambda: "Waiting for prometheus-p-0" in space.condition("p", "Reconciled").get("message", ""),
        lambda: space.condition("p", "Reconciled"),
    )
    assert uids(space)[1] == second

    run_pods(space)
    eventually(lambda: len(found := uids(space)) == 2 and second not in found, lambda: uids(space))
    settle(space, "Prometheus", "good", "good")
