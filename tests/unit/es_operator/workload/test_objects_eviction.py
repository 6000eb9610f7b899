"""Kubernetes nodes that are drained in turn: the disruption budget, the preStop hook and allocation awareness."""

import msgspec
import pytest

from common.control.plan import Apply
from common.kube.objects import StatefulSet
from es_operator.analyze import analyze
from es_operator.cluster.calls import SetAwareness
from es_operator.settings.observation import ALLOCATION_SETTING, AWARENESS_SETTING, EXCLUDE_SETTING
from es_operator.workload.observe import parse_stateful_set
from tests.support.es.observations import (
    asks_for,
    emptying,
    health,
    new,
    next_calls,
    node_set,
    replaced,
    running,
    spec_of,
    with_cluster,
)

MASTERS = node_set("m", 3, roles=["master"])
DATA = node_set("d", 4, roles=["data"])
SPEC = spec_of(MASTERS, DATA)
ENABLED = {AWARENESS_SETTING: "k8s_node"}


def applied(observed, kind):
    manifests = (step.action.object for step in analyze(observed).steps if isinstance(step.action, Apply))
    return {manifest["metadata"]["name"]: manifest for manifest in manifests if manifest["kind"] == kind}


def container(manifest):
    return manifest["spec"]["template"]["spec"]["containers"][0]


def with_pods(observed, **changes):
    return replaced(observed, pods=tuple(msgspec.structs.replace(pod, **changes) for pod in observed.pods))


def placed(machines, spec=SPEC):
    """A healthy cluster whose last pods run on these Kubernetes nodes, one letter each."""
    observed = running(spec)
    letters = machines.rjust(len(observed.pods), "z")
    pods = (msgspec.structs.replace(pod, node_name=letter) for pod, letter in zip(observed.pods, letters, strict=True))
    return replaced(observed, pods=tuple(pods))


def awareness_calls(observed):
    return [call for call in next_calls(observed) if isinstance(call, SetAwareness)]


def test_no_eviction_is_allowed_while_a_ready_master_has_not_joined():
    observed = running(SPEC)
    assert applied(observed, "PodDisruptionBudget")["c-es"]["spec"]["maxUnavailable"] == 1
    observed = with_cluster(observed, nodes=tuple(node for node in observed.cluster.nodes if node.name != "c-es-m-2"))
    assert applied(observed, "PodDisruptionBudget")["c-es"]["spec"]["maxUnavailable"] == 0


def test_new_pods_wait_before_they_stop_and_know_their_kubernetes_node():
    observed = new(SPEC)
    made = container(applied(observed, "StatefulSet")["c-es-d"])
    assert "sleep" in made["lifecycle"]["preStop"]["exec"]["command"]
    assert {"name": "K8S_NODE_NAME", "valueFrom": {"fieldRef": {"fieldPath": "spec.nodeName"}}} in made["env"]
    files = [
        text for key, text in applied(observed, "ConfigMap")["c-es-config"]["data"].items() if key.endswith(".yml")
    ]
    assert ['node.attr.k8s_node: "${K8S_NODE_NAME}"' in text for text in files] == [True, True]


def created_by_0_1_0():
    """The cluster after the upgraded operator has reconciled it once."""
    observed = with_pods(running(SPEC), old_defaults=True)
    observed = replaced(
        observed, workloads=tuple(msgspec.structs.replace(w, old_defaults=True) for w in observed.workloads)
    )
    stored = (msgspec.json.encode(manifest) for manifest in applied(observed, "StatefulSet").values())
    return replaced(
        observed, workloads=tuple(parse_stateful_set(msgspec.json.decode(s, type=StatefulSet)) for s in stored)
    )


def hooks(observed):
    return {name: "lifecycle" in container(manifest) for name, manifest in applied(observed, "StatefulSet").items()}


def test_an_existing_node_set_gets_the_new_defaults_with_its_next_rollout_only():
    observed = created_by_0_1_0()
    assert hooks(observed) == {"c-es-m": False, "c-es-d": False}
    assert hooks(asks_for(observed, spec_of(MASTERS, DATA | {"count": 5}))) == {"c-es-m": False, "c-es-d": False}
    edited = asks_for(observed, spec_of(MASTERS, DATA | {"heap": "1g"}))
    assert hooks(edited) == {"c-es-m": False, "c-es-d": True}
    files = applied(edited, "ConfigMap")["c-es-config"]["data"]
    for name, manifest in applied(edited, "StatefulSet").items():
        (volume,) = (v for v in manifest["spec"]["template"]["spec"]["volumes"] if v["name"] == "config")
        assert ("K8S_NODE_NAME" in files[volume["configMap"]["items"][0]["key"]]) is (name == "c-es-d")


def test_new_resources_keep_the_old_defaults_so_that_the_pods_can_be_resized():
    edited = asks_for(created_by_0_1_0(), spec_of(MASTERS, DATA | {"resources": {"requests": {"cpu": "2"}}}))
    assert hooks(edited) == {"c-es-m": False, "c-es-d": False}


def test_a_stateful_set_that_is_recreated_over_old_pods_does_not_restart_them():
    assert hooks(replaced(created_by_0_1_0(), workloads=())) == {"c-es-m": False, "c-es-d": False}


@pytest.mark.parametrize(("machines", "enabled"), [("aabc", True), ("aabb", True), ("aaaa", False), ("abcd", False)])
def test_awareness_is_enabled_where_it_makes_a_difference(machines, enabled):
    assert awareness_calls(placed(machines)) == [SetAwareness("k8s_node")] * enabled
    assert awareness_calls(with_cluster(placed(machines), settings=ENABLED)) == []


OBSTACLES = {
    "old pods": lambda: with_pods(placed("aabc"), old_defaults=True),
    "unassigned replicas": lambda: with_cluster(placed("aaab"), health=health("yellow", unassigned_shards=1)),
    "manual drain": lambda: with_cluster(placed("aabc"), settings={EXCLUDE_SETTING: "c-es-d-3"}),
    "stuck drain": lambda: with_cluster(
        asks_for(placed("aaab"), spec_of(MASTERS, DATA | {"count": 3})),
        settings=emptying("c-es-d-3"),
        explanation="there are too many copies of the shard",
    ),
    "zones": lambda: placed("aabc", spec_of(MASTERS, DATA | {"zones": ["x", "y"]})),
    "own attributes": lambda: placed("aabc", spec_of(MASTERS, DATA, config={AWARENESS_SETTING: "rack"})),
    "tier on one node": lambda: placed(
        "abcc", spec_of(MASTERS, DATA | {"count": 2}, node_set("w", 2, roles=["data", "ingest"]))
    ),
}


@pytest.mark.parametrize("obstacle", OBSTACLES)
def test_awareness_is_off_where_it_could_strand_a_shard(obstacle):
    observed = OBSTACLES[obstacle]()
    assert awareness_calls(observed) == []
    assert awareness_calls(with_cluster(observed, settings=observed.cluster.settings | ENABLED)) == [SetAwareness(None)]


def test_awareness_stays_on_while_a_node_restarts():
    observed = with_cluster(
        placed("aabc"), health=health("yellow"), settings=ENABLED | {ALLOCATION_SETTING: "primaries"}
    )
    observed = with_cluster(observed, nodes=observed.cluster.nodes[:-1])
    assert awareness_calls(observed) == []


def test_awareness_attributes_that_a_user_set_are_left_alone():
    for colour in ("green", "yellow"):
        assert (
            awareness_calls(with_cluster(placed("aabc"), health=health(colour), settings={AWARENESS_SETTING: "rack"}))
            == []
        )
