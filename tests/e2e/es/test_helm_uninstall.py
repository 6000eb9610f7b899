"""A real node outlives the Helm release that it was taken over from, and can restart without it."""

from functools import partial

from deploy.install.images import make_images
from tests.e2e.es.takeover_sources import SourceCluster
from tests.e2e.es.test_takeover import await_condition, migrated
from tests.support.cli import Triad
from tests.support.es.charts import NODES, one_node_source, run_helm, write_chart


def test_the_node_keeps_running_and_restarts_later(cluster, namespace, kubeconfig, kubectl, tmp_path):
    make_images(kubeconfig, "elasticsearch-8.19.0")
    helm = partial(run_helm, "helm", kubeconfig, namespace)
    source = one_node_source(namespace)
    helm("install", "search", write_chart(tmp_path / "elasticsearch", source.objects))
    search = SourceCluster(cluster, namespace, source)
    search.start()
    search.rest().ask("PUT", "/orders", {"settings": {"number_of_replicas": 0}}, timeout=60)
    search.rest().ask("PUT", "/orders/_doc/1?refresh=true", {"number": 1}, timeout=60)
    manifest, _ = migrated(search, Triad(kubeconfig), tmp_path)
    kubectl("apply", "-f", str(manifest))
    search.edit(takeover={"commit": True})
    await_condition(search, "TakenOver", "HelmReleaseExists")
    search.settle(lambda: "helm uninstall" in search.condition("TakenOver")["message"])
    (before,) = search.source_pods()

    helm("uninstall", "search")
    await_condition(search, "TakenOver", "Committed")
    search.settle(lambda: search.get("ServiceAccount", NODES) is not None)
    (after,) = search.source_pods()
    assert after["metadata"]["uid"] == before["metadata"]["uid"]
    assert after["status"]["containerStatuses"][0]["state"] == before["status"]["containerStatuses"][0]["state"]

    kubectl("delete", "pod", "-n", namespace, f"{NODES}-0")
    search.await_nodes()
    assert search.rest().ask("GET", "/orders/_count")["count"] == 1
