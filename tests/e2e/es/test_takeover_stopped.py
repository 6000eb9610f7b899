"""A takeover of one node that breaks: it stops although the commit is requested, goes back, and is corrected."""

import copy
import shlex

import yaml

from deploy.install.images import make_images
from deploy.install.waiting import State, eventually
from tests.e2e.es.takeover_sources import SourceCluster
from tests.e2e.es.test_takeover import await_condition, identity, migrated
from tests.support.cli import Triad
from tests.support.es import sources

GROUP = "search-es-default"
POD = f"{GROUP}-0"
OWN_LABELS = "app.kubernetes.io/managed-by=es-operator,app.kubernetes.io/instance=search"


def with_failing_init_container(document):
    broken = copy.deepcopy(document)
    container = {"name": "words", "image": sources.IMAGE, "command": ["sh", "-c", "exit 1"]}
    pod = broken["spec"]["nodeSets"][0]["podTemplate"].setdefault("spec", {})
    pod["initContainers"] = [{**container, "securityContext": sources.RESTRICTED, "resources": sources.RESOURCES}]
    return broken


def with_empty_attribute(document):
    broken = copy.deepcopy(document)
    broken["spec"]["nodeSets"][0]["config"]["node.attr.k8s_node_name"] = "${UNSET:}"
    return broken


def await_message(search, type_, text):
    def message():
        return search.condition(type_).get("message", "")

    eventually(lambda: State(text in message(), message()), 300, f"{type_} to say {text}")
    print(message())
    return message()


def run_commands(kubectl, message):
    for command in message.split("`")[1].split(" && "):
        kubectl(*shlex.split(command)[1:])


def go_back(search, kubectl, message):
    """Follow the message and the manual, and do what ECK does when it manages the cluster again."""
    run_commands(kubectl, message)
    search.apply_as_source(search.source.get("StatefulSet", GROUP))
    kubectl("delete", "pod", "-n", search.namespace, POD)
    search.await_nodes()
    for record in search.rest().ask("GET", "/_nodes/shutdown")["nodes"]:
        search.rest().ask("DELETE", f"/_nodes/{record['node_id']}/shutdown")
    kinds = "service,secret,configmap,deployment,cronjob,pdb,networkpolicy"
    kubectl("delete", "-n", search.namespace, kinds, "-l", OWN_LABELS)


def test_a_broken_takeover_stops_goes_back_and_is_corrected(cluster, namespace, kubeconfig, kubectl, tmp_path):
    make_images(kubeconfig, "elasticsearch-8.19.0")
    triad = Triad(kubeconfig)
    search = SourceCluster(cluster, namespace, sources.eck(namespace, count=1))
    search.start()
    search.rest().ask("PUT", "/kept", {"settings": {"number_of_replicas": 0}}, timeout=60)
    search.rest().ask("PUT", "/kept/_doc/1?refresh=true", {"number": 1}, timeout=60)
    before = identity(search)
    manifest, _ = migrated(search, triad, tmp_path)
    document = yaml.safe_load(manifest.read_text())
    document["spec"]["takeover"]["commit"] = True

    kubectl("autoscale", "-n", namespace, "statefulset", GROUP, "--max=1")
    cluster.apply(with_failing_init_container(document), namespace)
    run_commands(kubectl, await_message(search, "Accepted", "ECK still manages"))
    run_commands(kubectl, await_message(search, "Accepted", "HorizontalPodAutoscaler"))
    message = await_message(search, "TakenOver", f"{POD} cannot start (init container words")
    assert search.condition("Ready")["status"] == "False"
    go_back(search, kubectl, message)
    assert identity(search) == before

    cluster.apply(with_empty_attribute(document), namespace)
    run_commands(kubectl, await_message(search, "Accepted", "ECK still manages"))
    await_message(search, "TakenOver", f"{POD} has lost node.attr.k8s_node_name")
    assert search.condition("Ready")["reason"] == "TakeoverStopped"
    for command in ("status", "why"):
        assert "TakeoverStopped" in triad(command, search.name, "-n", namespace, code=None).stdout

    cluster.apply(document, namespace)
    await_condition(search, "TakenOver", "Committed")
    assert "ownerReferences" not in search.get("PersistentVolumeClaim", f"elasticsearch-data-{POD}")["metadata"]
    assert identity(search) == before
    assert search.rest().ask("GET", "/kept/_count")["count"] == 1
