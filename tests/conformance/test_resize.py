"""An edit of CPU or memory restarts only the pods that need it, and `triad plan` says which."""

from contextlib import ExitStack
from unittest.mock import patch

import pytest

from common.engine.forecast.result import Forecast
from common.kube.client import Client
from common.kube.errors import Forbidden, Unreachable
from common.kube.resource import CONTROLLER_REVISION, POD, RESOURCE_QUOTA
from common.testing.kubernetes.documents import at
from common.testing.kubernetes.pods import ProcessExit
from tests.conformance.replicated.adapter import Cache
from tests.conformance.resizing import ADAPTERS, USED_BYTES, is_pending, running_cluster

MORE_CPU = {"cpu": "300m"}


@pytest.fixture(params=ADAPTERS)
def cluster(request):
    with running_cluster(ADAPTERS[request.param]) as running:
        yield running


@pytest.fixture
def cache():
    with running_cluster(ADAPTERS["replicated"]) as running:
        yield running


def pods_of(effects):
    return sorted(effect.pod for effect in effects)


def test_a_cpu_edit_needs_no_window_and_never_restarts(cluster):
    cluster.scenario.request("close-window")
    plan = cluster.resize(requests=MORE_CPU)
    assert (pods_of(plan.resizes), plan.restarts, plan.unknown, plan.deferred_until) == (cluster.names, (), (), "")
    cluster.await_request()
    assert cluster.operations() == {"Resize": "Running"}
    assert (cluster.condition("Ready")["status"], cluster.condition("Ready")["reason"]) == ("False", "ResizingInPlace")
    cluster.scenario.hold()
    assert cluster.actual("requests", "cpu") == {"300m"}
    assert cluster.condition("Ready")["reason"] == "Settled"
    assert "Until its next restart" in cluster.condition()["message"]
    cluster.scenario.finish()
    assert cluster.restarted() == []

    cluster.api.delete(POD, cluster.names[2])
    cluster.scenario.wait(10)
    cluster.scenario.settle()
    assert cluster.actual("requests", "cpu") == {"300m"}
    assert cluster.restarted() == cluster.names[2:]


def test_a_pod_with_another_pending_change_stays_outdated(cluster):
    cluster.scenario.request("close-window")
    cluster.scenario.request("restart")
    cluster.scenario.hold()
    plan = cluster.resize(requests=MORE_CPU)
    assert (plan.resizes, pods_of(plan.restarts)) == ((), cluster.names)
    cluster.scenario.finish()
    assert (cluster.restarted(), cluster.spec_writes) == (cluster.names, [])


@pytest.mark.parametrize("refusal", ["Infeasible", "Deferred", "Error", ""])
def test_a_refused_resize_is_withdrawn_and_waits_for_the_window(cluster, refusal):
    name = cluster.names[1]
    cluster.kubelet.resize_refusals[name] = refusal
    cluster.scenario.request("close-window")
    cluster.resize(requests=MORE_CPU)
    cluster.scenario.wait(300)
    assert cluster.operations() == {"Restart": "ClosedWindow"}
    assert (refusal or "within 60 seconds") in cluster.condition()["message"]
    assert cluster.spec_writes.count(name) == 2
    assert not any(map(is_pending, cluster.members()))
    cluster.scenario.finish()
    assert cluster.restarted() == [name]


@pytest.mark.parametrize(("seconds", "cpu"), [(0, "100m"), (0, "200m"), (200, "100m"), (200, "200m")])
def test_an_edit_midway_or_after_a_refusal_restarts_nothing(cluster, seconds, cpu):
    cluster.scenario.request("close-window")
    cluster.kubelet.resize_refusals[cluster.names[0]] = "Deferred"
    cluster.resize(requests={"cpu": "300m", "memory": "300Mi"})
    cluster.await_request()
    cluster.scenario.wait(seconds)
    cluster.kubelet.resize_refusals.clear()
    assert cluster.resize(requests={"cpu": cpu, "memory": "256Mi"}).restarts == ()
    cluster.scenario.finish()
    assert (cluster.restarted(), cluster.actual("requests", "memory")) == ([], {"256Mi"})


def test_a_new_limit_that_is_reverted_midway_takes_a_restart(cluster):
    cluster.resize(limits={"cpu": "1"})
    cluster.await_request()
    assert pods_of(cluster.resize(limits={"cpu": None}).restarts) == cluster.names
    cluster.scenario.finish()
    assert cluster.actual("limits", "cpu") == {None}


def test_memory_is_not_lowered_below_what_is_in_use_even_in_an_evicted_pod(cluster):
    cluster.resize(limits={"memory": "512Mi"})
    assert cluster.plan_rejects("uses 600Mi")
    cluster.scenario.wait(30)
    cluster.api.delete(POD, cluster.names[2])
    cluster.scenario.wait(100)
    assert "limits.memory to at least 660Mi" in cluster.condition("Stalled")["message"]
    assert (cluster.spec_writes, cluster.actual("limits", "memory")) == ([], {"1Gi"})
    assert pods_of(cluster.resize(limits={"memory": "660Mi"}).resizes) == cluster.names
    cluster.scenario.finish()
    assert (cluster.restarted(), cluster.actual("limits", "memory")) == (cluster.names[2:], {"660Mi"})


def test_an_edit_is_rejected_until_the_quota_admits_all_pods(cluster):
    cluster.allow_cpu("899m")
    cluster.resize(requests=MORE_CPU)
    assert cluster.plan_rejects("ResourceQuota team")
    cluster.scenario.wait(30)
    cluster.api.delete(POD, cluster.names[2])
    cluster.scenario.wait(100)
    assert "ResourceQuota team allows 899m of cpu" in cluster.condition("Stalled")["message"]
    assert (cluster.spec_writes, cluster.actual("requests", "cpu")) == ([], {"100m"})
    cluster.allow_cpu("900m")
    cluster.scenario.finish()
    assert cluster.restarted() == cluster.names[2:]


def defer_restart(cluster, **resources):
    cluster.scenario.request("close-window")
    cluster.kubelet.resize_refusals.update(dict.fromkeys(cluster.names, "Infeasible"))
    cluster.resize(**resources)
    cluster.scenario.wait(60)


def test_no_pod_is_deleted_if_the_quota_was_used_up_before_the_window(cluster):
    defer_restart(cluster, requests=MORE_CPU)
    cluster.allow_cpu("900m", used="800m")
    cluster.scenario.lift("close-window")
    cluster.scenario.wait(100)
    assert cluster.condition("Stalled")["reason"] == "ResourcesNotAdmitted"
    assert (cluster.restarted(), cluster.operations()) == ([], {"Restart": "Waiting"})
    cluster.allow_cpu("900m")
    cluster.scenario.finish()
    assert cluster.restarted() == cluster.names


@pytest.mark.parametrize("name", ADAPTERS)
def test_an_older_kubernetes_restarts(name):
    with running_cluster(ADAPTERS[name], supports_resize=False) as cluster:
        assert "Kubernetes 1.33" in " ".join(cluster.resize(requests=MORE_CPU).messages)
        cluster.scenario.finish()
        assert (cluster.restarted(), cluster.condition()) == (cluster.names, {})


@pytest.mark.parametrize(
    ("method", "resource"), [("resize_pod", "default"), ("merge_patch", POD), ("get", CONTROLLER_REVISION)]
)
def test_a_missing_permission_is_reported_and_restarts(cache, method, resource):
    allowed = getattr(Client, method)
    denied = []

    async def deny(client, first, *arguments, **options):
        if first != resource:
            return await allowed(client, first, *arguments, **options)
        denied.append(arguments)
        raise Forbidden(403, "Forbidden", "RBAC denies it")

    cache.api.resize_policies.append(lambda pod: pod)  # the plan's fallback applies
    cache.scenario.request("close-window")
    with patch.object(Client, method, deny):
        cache.resize(requests=MORE_CPU)
        cache.scenario.wait(300)
        assert "RBAC" in cache.condition()["message"]
        assert method == "get" or len(denied) == 3
        cache.scenario.finish()
    assert cache.restarted() == cache.names


@pytest.mark.parametrize("reverts", [False, True])
def test_a_request_whose_answer_is_lost_is_continued_or_taken_back(cache, reverts):
    send = Client.resize_pod

    async def lose_answer(*arguments):
        await send(*arguments)
        raise Unreachable("timeout")

    with patch.object(Client, "resize_pod", lose_answer):
        cache.resize(requests=MORE_CPU)
        cache.await_request()
    if reverts:
        cache.resize(requests={"cpu": "100m"})
    cache.scenario.finish()
    assert cache.restarted() == []


def test_an_autoscaler_has_the_last_word(cache):
    def autoscale(memory):
        container = {"name": Cache.app.name, "resources": {"requests": {"memory": memory}}}
        cache.api.resize("db-0", {"spec": {"containers": [container]}})

    autoscale("300Mi")
    cache.resize(requests=MORE_CPU)
    cache.scenario.settle()
    assert cache.actual("requests", "memory") == {"256Mi", "300Mi"}
    cache.resize(requests={"memory": "400Mi"})
    cache.await_request()
    autoscale("350Mi")
    cache.scenario.finish()
    assert (cache.restarted(), cache.actual("requests", "memory")) == ([], {"400Mi", "350Mi"})


def test_a_sidecar_is_resized_next_to_an_injected_container(cache):
    def with_sidecar(cpu):
        sidecar = {"name": "proxy", "image": "proxy", "restartPolicy": "Always", "resources": {"limits": {"cpu": cpu}}}
        cache.edit(podTemplate={"spec": {"initContainers": [sidecar]}})
        cache.scenario.finish()
        return {pod.uid for pod in cache.members()}

    def inject(new):
        if new["kind"] != "Pod":
            return new
        return {**new, "spec": {**new["spec"], "containers": [*new["spec"]["containers"], {"name": "mesh"}]}}

    cache.api.policies.append(inject)
    assert with_sidecar("1") == with_sidecar("2")
    assert {at(pod.resources, "proxy", "requests", "cpu") for pod in cache.members()} == {"2"}


def test_an_sdk_application_restarts_for_memory_by_default():
    with running_cluster(Cache) as cluster:
        assert "may size itself from its memory" in " ".join(cluster.resize(limits={"memory": "2Gi"}).messages)
        cluster.scenario.finish()
        assert cluster.restarted() == cluster.names


def test_a_new_heap_restarts_whatever_the_old_one_uses():
    with running_cluster(ADAPTERS["elasticsearch"]) as cluster:
        plan = cluster.edit(heap=None, resources={"limits": {"memory": "600Mi"}})
        assert "the heap size changes" in " ".join(plan.messages)
        cluster.scenario.finish()
        plan = cluster.resize(limits={"memory": "512Mi"})
        assert "the heap is sized from the memory limit" in " ".join(plan.messages)
        cluster.scenario.finish()
        assert (cluster.spec_writes, cluster.actual("limits", "memory")) == ([], {"512Mi"})


def test_a_broken_pod_is_not_deleted_if_it_could_not_come_back(cluster):
    def crash(pod):
        if pod.name == cluster.names[1]:
            raise ProcessExit("crashed")
        return True

    defer_restart(cluster, requests=MORE_CPU)
    cluster.allow_cpu("300m")
    adapter = cluster.scenario.adapter
    adapter.stop(cluster.members()[1])
    with patch.object(adapter, "is_ready", crash), patch.object(adapter, "start", crash):
        cluster.scenario.kubernetes.sync()
        cluster.scenario.wait(100)
        assert cluster.restarted() == []
    cluster.api.delete(RESOURCE_QUOTA, "team")
    cluster.scenario.wait(40)
    assert cluster.restarted() == cluster.names[1:2]


@pytest.mark.parametrize("grows_later", [False, True])
def test_a_missing_measurement_does_not_end_the_wait_for_more_memory(cache, grows_later):
    with patch("tests.conformance.resizing.USED_BYTES", 1 if grows_later else USED_BYTES):
        defer_restart(cache, limits={"memory": "512Mi"})
    cache.scenario.lift("close-window")
    cache.scenario.wait(30)
    with patch("tests.conformance.resizing.USED_BYTES", 0):
        cache.scenario.wait(200)
    assert cache.condition("Stalled")["reason"] == "MemoryInUse"
    assert cache.resize(limits={"memory": "1Gi"}) == Forecast()
    cache.scenario.finish()
    assert (cache.restarted(), cache.condition()) == ([], {})


def test_members_from_before_the_learner_guard_are_resized():
    with ExitStack() as stack:
        with patch("etcd_operator.membership.learner_guard.desired_guard", return_value=None):
            cluster = stack.enter_context(running_cluster(ADAPTERS["etcd"]))
        for action in ("resize", "scale-up", "resize", "resize"):
            cluster.scenario.request(action)
            cluster.scenario.finish()
        assert [pod.uid for pod in cluster.members()[:3]] == list(cluster.uids.values())


def test_an_edit_that_reverts_and_opens_the_window_restarts_nothing(cluster):
    defer_restart(cluster, requests=MORE_CPU)
    del cluster.user.manifest["spec"]["maintenanceWindows"]
    assert cluster.resize(requests={"cpu": "100m"}).restarts == ()
    cluster.scenario.finish()
    assert cluster.restarted() == []
