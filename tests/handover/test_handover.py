"""A running Prometheus goes from prometheus-operator to triad and back, on a fresh local cluster.

prometheus-operator runs on this machine with its own CRDs, and triad in the cluster from its manifest.
"""

import time
from contextlib import contextmanager

import pytest

from deploy.install.images import make_images
from deploy.install.operators import operators
from deploy.install.waiting import State, eventually
from deploy.local.builds import OLDER_PROMETHEUS_OPERATOR, PROMETHEUS_OPERATOR_VERSION, PROMETHEUS_VERSION
from tests.e2e.conftest import cluster, kubeconfig
from tests.e2e.installed import Installed
from tests.e2e.prom.conftest import READY_WITHIN, Server, account
from tests.e2e.prom.test_prom import ITSELF, SERVICE, STORAGE
from tests.parity import live

__all__ = ["cluster", "kubeconfig"]

pytestmark = pytest.mark.timeout(1800)

RELOADED_WITHIN = 300  # seconds; the reloader of 0.85 can take three minutes to notice a change
RELOADER = "quay.io/prometheus-operator/prometheus-config-reloader"
# The release, its build, its reloader's image, and the spec that makes it run a current Prometheus.
RELEASES = (
    (PROMETHEUS_OPERATOR_VERSION, live.ORACLE, "config-reloader", {}),
    (
        OLDER_PROMETHEUS_OPERATOR,
        live.OLDER_ORACLE,
        f"config-reloader-{OLDER_PROMETHEUS_OPERATOR}",
        {"version": f"v{PROMETHEUS_VERSION}"},
    ),
)


@contextmanager
def triad(cluster):
    operator = Installed(next(each for each in operators() if each.manifest.parent.name == "prometheus"), cluster)
    try:
        operator.reinstall()
        yield
    finally:
        operator.uninstall()


def reconciled(server, reason=None):
    resource = server.resource()
    found = next((c for c in resource.get("status", {}).get("conditions", ()) if c["type"] == "Reconciled"), {})
    current = (found.get("status"), found.get("observedGeneration")) == ("True", resource["metadata"]["generation"])
    return State(current and reason in (None, found.get("reason")), str(found))


def reload(server, label):
    """Wait until Prometheus has loaded a file that the running operator wrote."""
    server.edit(externalLabels={"written": label})

    def loaded():
        # Any change of the pod makes the kubelet refresh its volumes, which otherwise takes over a minute.
        touched = {"metadata": {"annotations": {"refreshed": str(int(time.time()) // 5)}}}
        server.cluster.patch("v1", "Pod", server.namespace, f"prometheus-{server.name}-0", touched)
        return State(f"written: {label}" in server.configuration(), "not loaded yet")

    eventually(loaded, RELOADED_WITHIN, f"the configuration {label}")
    assert server.ask("/api/v1/status/runtimeinfo")["reloadConfigSuccess"] is True
    eventually(lambda: reconciled(server), READY_WITHIN)


def reported(server):
    """Return the version, retention and targets from the API, once both targets have been scraped again."""
    since = time.time()

    def scraped():
        fresh = server.query(f"up == 1 and timestamp(up) > {since + 6}")  # new targets are applied every five seconds
        return State(len(fresh) >= 2, str(server.targets()))

    eventually(scraped, READY_WITHIN, "a scrape of each target")
    targets = server.ask("/api/v1/targets")["activeTargets"]
    (limit,) = server.query('max(prometheus_tsdb_retention_limit_seconds{job="prometheus-operated"})')
    return {
        "version": server.ask("/api/v1/status/buildinfo")["version"],
        "retention": server.ask("/api/v1/status/runtimeinfo")["storageRetention"],
        "retention seconds": int(limit["value"][1]),
        "targets": {t["scrapePool"]: (t["scrapeUrl"], t["labels"], t["health"]) for t in targets},
    }


def processes(server):
    return [pod["metadata"]["uid"] for pod in server.pods()], server.restarts()


@pytest.mark.parametrize(("release", "build", "reloader", "spec"), RELEASES, ids=[item[0] for item in RELEASES])
def test_retention_and_targets_survive_a_handover_and_back(
    cluster, kubeconfig, tmp_path, release, build, reloader, spec
):
    def theirs(log):
        flag = f"--prometheus-config-reloader={RELOADER}:v{release}"
        return live.prometheus_operator(kubeconfig, tmp_path / log, flag, build=build)

    make_images(kubeconfig, "operators", "prometheus", "config-reloader", reloader)
    live.Server(kubeconfig).install_types(build)
    server = Server(cluster, f"handover-{release.replace('.', '-')}")
    cluster.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": server.namespace}})
    account(cluster, server.namespace)
    server.apply("PodMonitor", "itself", ITSELF)
    server.apply("ServiceMonitor", "service", SERVICE)

    with theirs("first.log"):
        server.create(retention="1y", storage=STORAGE, securityContext={"fsGroup": 2000}, **spec)
        server.wait()
        eventually(lambda: reconciled(server), READY_WITHIN)
        before = reported(server)
        started = processes(server)
    assert (before["version"], before["retention"]) == (PROMETHEUS_VERSION, "1y")
    assert (before["retention seconds"], len(before["targets"])) == (365 * 86400, 2)

    with triad(cluster):
        eventually(lambda: reconciled(server, "PodsKept"), READY_WITHIN, "adoption")
        reload(server, "by-triad")
        assert (reported(server), processes(server)) == (before, started)

    with theirs("again.log"):
        reload(server, "by-prometheus-operator")
        assert (reported(server), processes(server)) == (before, started)

    with triad(cluster):
        eventually(lambda: reconciled(server, "PodsKept"), READY_WITHIN, "the second adoption")
        server.edit(podMetadata={"annotations": {"replaced": "by-triad"}})
        eventually(lambda: State(processes(server)[0] not in ([], started[0]), "the same pod"), READY_WITHIN)
        server.wait()
        assert server.ask("/api/v1/status/buildinfo")["version"] == before["version"]
        assert server.ask("/api/v1/status/runtimeinfo")["storageRetention"] == before["retention"]
        cluster.delete("v1", "Namespace", None, server.namespace)
