"""The table of node labels, the script that reads it, and the affinity."""

import os
import shutil
import subprocess

import msgspec
import pytest
import yaml

from common.kube.objects import Object, ObjectMeta, StatefulSet
from common.sdk import World
from es_operator.cluster.state import NODE_LABELS_KEY
from es_operator.node_attributes.observation import NodeLabels, exposed_labels
from es_operator.node_attributes.observe import observe_node_labels
from es_operator.operator import OPERATOR
from es_operator.settings.observation import AWARENESS_SETTING
from es_operator.workload.observe import parse_stateful_set
from tests.support.es.node_attributes import LABELED, ZONE, ZONE_LABEL, applied, deployed, labels
from tests.support.es.observations import asks_for, new, node_set, replaced, spec_of

ZONED = spec_of(node_set(**ZONE))
REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"


def pod_spec(observed):
    return applied(observed, "StatefulSet")["spec"]["template"]["spec"]


def table(observed):
    return applied(observed, "ConfigMap")["data"].get(NODE_LABELS_KEY)


def start(observed, host, root):
    """Run the init container's script below `root`, and return the settings that the node would read."""
    if subprocess.run(["bash", "-c", "((BASH_VERSINFO >= 4))"]).returncode or not shutil.which("sha256sum"):
        pytest.skip("The script is for the image's bash and coreutils. On macOS: brew install bash coreutils")
    pod = pod_spec(observed)
    container = pod["initContainers"][0]
    program = observed.hub.distribution
    folders = {mount["name"]: root / mount["mountPath"][1:] for mount in container["volumeMounts"]}
    for folder in (*folders.values(), root / f"usr/share/{program}/config"):
        folder.mkdir(parents=True)
    data = applied(observed, "ConfigMap")["data"]
    for item in next(volume for volume in pod["volumes"] if volume["name"] == "config")["configMap"]["items"]:
        (folders["config"] / item["path"]).write_text(data[item["key"]])
    command = [part.replace("/mnt/", f"{root}/mnt/").replace("/usr/", f"{root}/usr/") for part in container["command"]]
    subprocess.run(command, env=os.environ | {"K8S_NODE_NAME": host}, check=True, capture_output=True, text=True)
    mount = next(m for m in pod["containers"][0]["volumeMounts"] if m["mountPath"].endswith(f"{program}.yml"))
    return yaml.safe_load((folders[mount["name"]] / mount["subPath"]).read_text())


@pytest.mark.parametrize("release", [{}, {"distribution": "opensearch", "version": "2.19.1"}])
@pytest.mark.parametrize(("host", "zone"), [("host-0", "a"), ("host-1", "007"), ("host-2", "a")])
def test_pod_gets_the_value_of_any_kubernetes_node_from_the_config_map(release, host, zone, tmp_path):
    text = "$(id) `id` \\n %s & *"
    spec = ZONED | release | {"config": {"node.attr.note": text}}
    settings = start(new(spec, node_labels=labels("a", "007", "a")), host, tmp_path)
    assert settings["node.attr.zone"] == zone
    assert settings["node.attr.note"] == text
    assert settings["node.name"] == "${POD_NAME}"


@pytest.mark.parametrize("host", ["host-1", "unknown"])
def test_pod_does_not_start_without_the_value(host, tmp_path):
    with pytest.raises(subprocess.CalledProcessError) as failure:
        start(new(ZONED, node_labels=labels("a", None)), host, tmp_path)
    assert f"{ZONE_LABEL} of Kubernetes node {host}" in failure.value.stderr


@pytest.mark.parametrize(("other", "awareness"), [(ZONE, "zone"), ({"zones": ["a"]}, "zone"), ({}, None)])
def test_awareness_needs_a_zone_on_all_data_nodes(other, awareness, tmp_path):
    observed = new(spec_of(node_set(**ZONE), node_set("other", **other)), node_labels=LABELED)
    assert start(observed, "host-0", tmp_path).get(AWARENESS_SETTING) == awareness


def test_new_kubernetes_node_changes_the_table_and_restarts_no_pod():
    before = deployed(ZONED)
    after = replaced(before, node_labels=labels("a", "b", "c", "d"))
    assert table(after) != table(before)
    assert applied(after, "StatefulSet") == applied(before, "StatefulSet")


def test_table_is_kept_without_access_to_nodes_and_for_the_pods_of_a_removed_node_set():
    observed = deployed(ZONED)
    assert table(replaced(observed, node_labels=NodeLabels(by_operator=True))) == table(observed)
    assert table(asks_for(observed, spec_of(node_set("next")))) == table(observed)
    assert table(deployed(spec_of())) is None


def test_table_is_rebuilt_for_a_removed_node_set_after_the_config_map_is_deleted():
    observed = deployed(ZONED)
    workload = parse_stateful_set(
        msgspec.json.decode(msgspec.json.encode(applied(observed, "StatefulSet")), type=StatefulSet)
    )
    removed = replaced(asks_for(observed, spec_of(node_set("next"))), record=None, workloads=(workload,))
    world = World(OPERATOR.kinds, OPERATOR.watches, clock=lambda: 0.0)
    assert observe_node_labels(removed.hub, None, removed.workloads, world).by_node is not None
    assert table(removed) == table(observed)


def test_only_topology_labels_are_exposed():
    hidden = {"kubernetes.io/hostname": "host-0", "example.com/customer": "acme", "topology.triad.dev/rack": ""}
    node = Object(metadata=ObjectMeta(name="host-0", labels={ZONE_LABEL: "a", **hidden}))
    assert exposed_labels(node) == {ZONE_LABEL: "a"}
    assert "host" not in table(deployed(ZONED))


def test_each_affinity_term_requires_the_label_once():
    exists = {"key": ZONE_LABEL, "operator": "Exists"}
    pool = {"key": "pool", "operator": "In", "values": ["search"]}
    terms = [{"matchExpressions": [pool]}, {"matchExpressions": [exists]}]
    template = {"spec": {"affinity": {"nodeAffinity": {REQUIRED: {"nodeSelectorTerms": terms}}}}}
    affinity = pod_spec(new(spec_of(node_set(**ZONE, podTemplate=template)), node_labels=LABELED))["affinity"]
    merged = affinity["nodeAffinity"][REQUIRED]["nodeSelectorTerms"]
    assert [term["matchExpressions"] for term in merged] == [[pool, exists], [exists]]
    assert "podAntiAffinity" in affinity
