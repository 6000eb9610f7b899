"""A pruned PVC and an invalid edit cost a running Prometheus neither its data nor its reconciliation."""

from common.helm.keep import PRUNE_PROTECTION
from deploy.install.waiting import State, eventually
from tests.e2e.prom.test_prom import ITSELF, STORAGE, up
from tests.e2e.recreation import backup

STATEFUL_SET = "prometheus-p"
POD = "prometheus-p-0"
CLAIM = "prometheus-p-db-prometheus-p-0"
TIMEOUT_SECONDS = 90


def await_condition(server, type_, status):
    """Wait for a condition of the current generation, and return its reason."""

    def current():
        resource = server.resource()
        conditions = resource.get("status", {}).get("conditions", ())
        found = next((item for item in conditions if item["type"] == type_), {})
        return found if found.get("observedGeneration") == resource["metadata"]["generation"] else {}

    eventually(lambda: State(current().get("status") == status, str(current())), TIMEOUT_SECONDS, f"{type_}={status}")
    return current()["reason"]


def get(server, api_version, kind, name):
    return server.cluster.get(api_version, kind, server.namespace, name)


def test_pruned_pvc_keeps_its_pod_until_it_is_rescued(server, kubectl):
    cluster = server.cluster
    namespace = server.namespace
    server.create(storage=STORAGE)
    server.apply("PodMonitor", "itself", ITSELF)
    server.wait()
    eventually(lambda: State(bool(server.query("up")), "no samples"), TIMEOUT_SECONDS)
    moment = server.query("timestamp(up)")[0]["value"][1]
    eventually(lambda: State(bool(server.query(f"timestamp(up) > {moment}")), "no later sample"), TIMEOUT_SECONDS)
    samples = server.ask("/api/v1/query", query="up[10m]", time=moment)["result"]
    assert samples
    (pod,) = server.pods()
    template = get(server, "apps/v1", "StatefulSet", STATEFUL_SET)["spec"]["template"]
    annotations = get(server, "v1", "PersistentVolumeClaim", CLAIM)["metadata"]["annotations"]
    assert annotations.items() >= PRUNE_PROTECTION.items()

    with backup.retained_volumes(cluster, namespace) as volumes:
        cluster.delete("v1", "PersistentVolumeClaim", namespace, CLAIM)
        server.edit(podMetadata={"labels": {"team": "a"}})
        assert await_condition(server, "AtRisk", "True") == "PVCTerminating"
        assert get(server, "apps/v1", "StatefulSet", STATEFUL_SET)["spec"]["template"] == template

        # Another tool starts a rollout; the partition stops it.
        kubectl("-n", namespace, "rollout", "restart", f"statefulset/{STATEFUL_SET}")

        def observed():
            live = get(server, "apps/v1", "StatefulSet", STATEFUL_SET)
            return State(live["status"]["observedGeneration"] == live["metadata"]["generation"], str(live["status"]))

        eventually(observed, TIMEOUT_SECONDS)
        (same,) = server.pods()
        assert (same["metadata"]["uid"], same["metadata"].get("deletionTimestamp")) == (pod["metadata"]["uid"], None)

        # The rescue steps of docs/emergencies/pvc-terminating.md.
        server.edit(paused=True)
        kubectl("-n", namespace, "delete", "statefulset", STATEFUL_SET, "--cascade=orphan")
        kubectl("-n", namespace, "delete", "pod", POD)
        backup.await_gone(cluster, "v1", "PersistentVolumeClaim", namespace, CLAIM)
        backup.release(cluster, volumes[CLAIM])
        server.edit(paused=False)
        server.wait()
        assert backup.bound_volumes(cluster, namespace) == volumes
    await_condition(server, "AtRisk", "False")
    assert server.pods()[0]["metadata"]["labels"]["team"] == "a"
    assert server.ask("/api/v1/query", query="up[10m]", time=moment)["result"] == samples


def test_an_invalid_edit_blocks_only_itself(server):
    cluster = server.cluster
    namespace = server.namespace
    server.create()
    server.wait()
    await_condition(server, "Available", "True")
    # The operator finds this edit invalid only after it has read the Secret.
    secret = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "more"}, "stringData": {"jobs": "no list"}}
    cluster.apply(secret, namespace)
    server.edit(additionalScrapeConfigs={"name": "more", "key": "jobs"})
    await_condition(server, "Accepted", "False")

    server.apply("PodMonitor", "itself", ITSELF)
    eventually(lambda: up(server, f"podMonitor/{namespace}/itself/0"), TIMEOUT_SECONDS)
    cluster.delete("apps/v1", "StatefulSet", namespace, STATEFUL_SET)
    await_condition(server, "Available", "False")
    await_condition(server, "Available", "True")
    await_condition(server, "Accepted", "False")

    def outage_warnings():
        events = cluster.list_("v1", "Event", namespace)
        return [item for item in events if item["type"] == "Warning" and item.get("action") == "Available"]

    eventually(lambda: State(bool(outage_warnings()), "no Warning"), TIMEOUT_SECONDS)
    assert len(outage_warnings()) == 1
