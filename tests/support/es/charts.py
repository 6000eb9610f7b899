"""A real Helm release of the stand-in for Elastic's chart, with one node, on its own or as a subchart."""

import json
import subprocess

import yaml

from deploy.local.tools import tool
from tests.support.es.sources import elastic_chart, make

NODES = "logs-master"
ROLE = {"example.com/role": "snapshots"}


def one_node_source(namespace):
    """Its pod also needs a ServiceAccount and a ConfigMap of the release."""
    source = elastic_chart(namespace)
    source.objects = [found for found in source.objects if "owner" not in found["metadata"]["labels"]]
    stateful_set = source.get("StatefulSet", NODES)
    stateful_set["spec"]["replicas"] = 1
    pod = stateful_set["spec"]["template"]["spec"]
    pod["serviceAccountName"] = NODES
    pod["volumes"].append({"name": "words", "configMap": {"name": "words"}})
    node = pod["containers"][0]
    node["volumeMounts"].append({"name": "words", "mountPath": "/words"})
    next(entry for entry in node["env"] if entry["name"] == "cluster.initial_master_nodes")["value"] = f"{NODES}-0"
    labels = stateful_set["metadata"]["labels"]
    source.objects += [make("ServiceAccount", NODES, labels), make("ConfigMap", "words", labels, data={"stop": "the"})]
    for found in source.objects:
        found["metadata"]["annotations"] = ROLE if found["kind"] == "ServiceAccount" else {}
    return source


def write_chart(folder, objects, **fields):
    (folder / "templates").mkdir(parents=True)
    (folder / "Chart.yaml").write_text(
        json.dumps({"apiVersion": "v2", "name": folder.name, "version": "1.0.0", **fields})
    )
    for number, found in enumerate(objects):
        (folder / "templates" / f"{number}.yaml").write_text(yaml.safe_dump(found))
    return folder


def write_parent_chart(folder, objects):
    write_chart(folder / "charts" / "elasticsearch", objects)
    dependency = {"name": "elasticsearch", "version": "1.0.0", "condition": "elasticsearch.enabled"}
    return write_chart(folder, [make("ConfigMap", "shop", {})], dependencies=[dependency])


def run_helm(program, kubeconfig, namespace, *arguments, succeeds=True):
    command = [tool(program), f"--kubeconfig={kubeconfig}", f"--namespace={namespace}", *arguments]
    done = subprocess.run(command, capture_output=True, text=True)
    assert (done.returncode == 0) == succeeds, done.stdout + done.stderr
    return done.stdout + done.stderr
