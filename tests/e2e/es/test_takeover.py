"""Takeovers of real Elasticsearch nodes from the stand-ins in tests/support/es/sources, under client load."""

import shlex
import socket
import ssl
import time

import pytest
import yaml
from elasticsearch.helpers import bulk

from deploy.install.images import make_images
from deploy.install.waiting import State, eventually
from tests.e2e.es.conftest import KIND, SETTLED_WITHIN, V1
from tests.e2e.es.searcher import Searcher
from tests.e2e.es.takeover_sources import SourceCluster, killed_after_each_write
from tests.e2e.es.test_opensearch import status
from tests.support.cli import Triad
from tests.support.es.sources import ECK_API, PASSWORD, SOURCES

INDEX = "load"
IDLE_INDEX = "archive"
WATERMARK = "cluster.routing.allocation.disk.watermark"
PRELOADED = 90_000


@pytest.fixture
def without_installed_operator(cluster, operators):
    installation = next(found for found in operators if found.deployment == "es-operator")
    installation.delete_deployment(cluster)
    eventually(lambda: State(not installation.pods(cluster), ""), 60, "the installed operator to stop")
    yield
    installation.apply(cluster)
    installation.wait(cluster)


def started(kind, cluster, namespace, kubeconfig):
    make_images(kubeconfig, "elasticsearch-8.19.0", "elasticsearch-bitnami")
    search = SourceCluster(cluster, namespace, SOURCES[kind](namespace))
    search.start()
    # The test image gives a node without a PVC watermarks for the machine's disk, and the operator may ask that node.
    watermarks = {"low": "85%", "high": "90%", "flood_stage": "95%"}
    search.rest().ask("PUT", "/_cluster/settings", {"persistent": {WATERMARK: watermarks}})
    search.rest().ask("PUT", f"/{IDLE_INDEX}/_doc/1?refresh=true", {"number": 1}, timeout=60)
    return search


def migrated(search, triad, tmp_path):
    """Return the file with the output of `triad migrate`, and the kubectl commands that it lists."""
    done = triad("migrate", search.name, "-n", search.namespace)
    (tmp_path / "search.yaml").write_text(done.stdout)
    lines = (line.strip().removeprefix("- ") for line in done.stderr.splitlines())
    return tmp_path / "search.yaml", [shlex.split(line)[1:] for line in lines if line.startswith("kubectl ")]


def release(kubectl, commands):
    for command in commands:
        kubectl(*command)


def await_condition(search, type_, reason):
    def reached():
        conditions = search.read().get("status", {}).get("conditions", [])
        text = "; ".join(f"{c['type']} {c['reason']}: {c['message']}" for c in conditions)
        return State(search.condition(type_).get("reason") == reason, text)

    eventually(reached, SETTLED_WITHIN, f"{type_} with the reason {reason}")


def remove_chart(search):
    """Do what an upgrade to an empty chart and an uninstall do."""
    for found in search.source.objects:
        address = (found["apiVersion"], found["kind"], search.namespace, found["metadata"]["name"])
        live = search.cluster.get(*address)
        if live and "helm.sh/resource-policy" not in live["metadata"].get("annotations", {}):
            search.cluster.delete(*address)


def identity(search):
    """The node IDs are stored on the volumes. A node without a PVC gets a new one."""
    rows = search.rest().ask("GET", "/_cat/nodes?format=json&full_id=true&h=name,id,node.role")
    pvcs = search.cluster.list_("v1", "PersistentVolumeClaim", search.namespace)
    nodes = {row["name"]: (row["node.role"], row["id"] if "m" in row["node.role"] else "") for row in rows}
    return (
        nodes,
        {pvc["metadata"]["uid"] for pvc in pvcs},
        search.get("Service", search.source.service)["metadata"]["uid"],
    )


def recoveries(search):
    columns = "index,shard,type,target_node,start_time_millis,files_total,files_recovered"
    return search.rest().ask("GET", f"/_cat/recovery/{INDEX},{IDLE_INDEX}?format=json&h={columns}")


def preload(search, client):
    """Elasticsearch copies a shard in full if it lacks over a tenth of its documents, as in a new index."""
    numbers = range(-PRELOADED, 0)
    bulk(client, ({"_index": INDEX, "_id": number, "number": number} for number in numbers), chunk_size=5000)
    client.indices.flush(index=INDEX)

    def leases_are_current():
        shards = client.indices.stats(index=INDEX, level="shards")["indices"][INDEX]["shards"].values()
        lags = [
            copy["seq_no"]["max_seq_no"] - lease["retaining_seq_no"]
            for copies in shards
            for copy in copies
            for lease in copy["retention_leases"]["leases"]
        ]
        return State(max(lags) < 1000, str(lags))

    eventually(leases_are_current, 120, "the retention leases to pass the preloaded documents")


def transport_certificate(pod):
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = False
    context.verify_mode = ssl.CERT_NONE
    with socket.create_connection((pod["status"]["podIP"], 9300), 5) as plain, context.wrap_socket(plain) as connection:
        return connection.getpeercert(binary_form=True)


@pytest.mark.usefixtures("without_installed_operator")
@pytest.mark.parametrize("kind", SOURCES)
def test_a_cluster_is_taken_over_although_the_operator_is_killed_after_each_write(
    kind, cluster, namespace, kubeconfig, kubectl, tmp_path
):
    search = started(kind, cluster, namespace, kubeconfig)
    triad = Triad(kubeconfig)
    manifest, commands = migrated(search, triad, tmp_path)
    if search.is_eck:
        search.publish_desired_nodes()
    release(kubectl, commands)
    before = identity(search)
    first = {pod["metadata"]["uid"] for pod in search.source_pods()}
    certificates = set(map(transport_certificate, search.source_pods()))

    (planned,) = triad.json("plan", "-n", namespace, "-f", manifest)["resources"]
    assert sorted(restart["pod"] for restart in planned["restarts"]) == sorted(search.source.pods), planned
    assert (planned["added"], planned["dataLoss"], planned["unknown"], planned["blocked"]) == ([], [], [], None)

    with (
        killed_after_each_write(kubeconfig, namespace, tmp_path) as kills,
        search.watched(INDEX) as health,
        search.client() as client,
        Searcher(client, INDEX) as searcher,
    ):
        preload(search, client)
        began = time.time()
        kubectl("apply", "-f", str(manifest))
        await_condition(search, "TakenOver", "AwaitingCommit")
        search.settle()
        search.edit(takeover={"commit": True})
        if search.is_eck:
            await_condition(search, "TakenOver", "Committed")
            cluster.delete(ECK_API, "Elasticsearch", namespace, search.name)
            kubectl(
                "delete", "secret", "-n", namespace, "-l", f"eck.k8s.elastic.co/owner-name={search.name}"
            )  # as ECK does
        else:
            await_condition(search, "TakenOver", "HelmReleaseExists")
            search.settle(lambda: "helm uninstall" in search.condition("TakenOver")["message"])
            remove_chart(search)
        search.edit(takeover=None)
        search.settle(lambda: certificates.isdisjoint(map(transport_certificate, search.source_pods())))

    print(f"{kind}: killed {len(kills)} times; searches: {searcher.metrics.summary()}")
    assert searcher.metrics.answered_at
    assert not searcher.metrics.lost_at, searcher.metrics.failures
    assert {"patch pods", "delete statefulsets", "apply statefulsets", "delete pods", "patch services"} <= {
        kill.partition("/")[0] for kill in kills
    }
    assert identity(search) == before
    assert first.isdisjoint(pod["metadata"]["uid"] for pod in search.source_pods())
    assert health.fewest_nodes >= len(search.source.pods) - 1
    recovered = recoveries(search)
    print(f"{kind}: files copied for each shard copy: {[row['files_recovered'] for row in recovered]}")
    assert [row for row in recovered if int(row["start_time_millis"]) < began * 1000] == []
    assert [row for row in recovered if row["files_recovered"] != "0"] == []
    assert [found["metadata"]["name"] for found in cluster.list_("policy/v1", "PodDisruptionBudget", namespace)] == [
        "search-es"
    ]
    assert search.condition("Ready")["status"] == "True"
    if search.is_eck:
        assert search.get("Secret", "search-es-default-es-config") is None
        assert all(
            search.get("Secret", f"search-es-{name}")
            for name in ("elastic-user", "http-certs-public", "http-certs-internal", "http-ca-internal")
        )
        assert status(search, "elastic", PASSWORD, "GET /_internal/desired_nodes/_latest") == 404
        assert status(search, "shop", "for-the-shop", f"GET /{INDEX}/_count") == 200


def test_the_source_is_untouched_until_it_lets_go_and_can_take_its_pods_back(
    cluster, namespace, kubeconfig, kubectl, tmp_path
):
    search = started("eck", cluster, namespace, kubeconfig)
    triad = Triad(kubeconfig)
    manifest, commands = migrated(search, triad, tmp_path)
    before = identity(search)
    original = search.get("StatefulSet", "search-es-default")["metadata"]["uid"]
    document = yaml.safe_load(manifest.read_text())
    cluster.apply({**document, "spec": {**document["spec"], "clusterName": "another"}}, namespace)
    await_condition(search, "Accepted", "SourceMismatch")
    cluster.apply(document, namespace)
    await_condition(search, "Accepted", "SourceNotReleased")
    assert search.get("StatefulSet", "search-es-default")["metadata"]["uid"] == original
    assert not search.pods()

    with search.watched(INDEX):
        release(kubectl, commands)
        await_condition(search, "TakenOver", "AwaitingCommit")
        search.settle()

        # The commands of the manual, and then what ECK does when it manages the cluster again.
        kubectl("delete", "-n", namespace, "elasticsearchclusters.data.triad.dev", "search", "--cascade=orphan")
        kubectl(
            "delete",
            "-n",
            namespace,
            "statefulset",
            "-l",
            "app.kubernetes.io/managed-by=es-operator,app.kubernetes.io/instance=search",
            "--cascade=orphan",
        )
        search.apply_as_source(search.source.get("StatefulSet", "search-es-default"))
        for pod in search.source.pods:
            search.publish_seed_hosts()
            kubectl("delete", "pod", "-n", namespace, pod)
            search.await_nodes()
    assert identity(search) == before
    assert not search.pods()
    assert cluster.get(V1, KIND, namespace, "search") is None
