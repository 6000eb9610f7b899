from common.control.isolation.copies import copy_protections
from common.resources.decode import decode
from common.workload.network.policies import parse_policy
from prom_operator.api import v1
from tests.support.network_policies import Peer, admits

NAME = "app.kubernetes.io/name"
INSTANCE = "app.kubernetes.io/instance"
COPY = decode(
    v1.KIND, {"metadata": {"name": "e", "uid": "1", "annotations": {"triad.dev/copy-of": "main"}}, "spec": {}}
)
COPY_POD = {NAME: "prometheus-copy", INSTANCE: "e"}
GRAFANA = Peer({"app": "grafana"})


def stateful_set(labels):
    return {"selector": {"matchLabels": labels}, "template": {"metadata": {"labels": labels}}}


def admitting_grafana(name, labels):
    ingress = [{"from": [{"podSelector": {"matchLabels": GRAFANA.labels}}]}]
    return parse_policy(name, {"podSelector": {"matchLabels": labels}, "ingress": ingress})


def generated(*policies, copies=None, originals=None):
    copies = copies or {"prometheus-e": stateful_set(COPY_POD)}
    return [one.policy for one in copy_protections("operator", COPY, copies, originals or {}, policies)]


def test_the_policy_of_a_deleted_original_still_counts():
    found = generated(admitting_grafana("data", {NAME: "prometheus", INSTANCE: "main"}))
    assert admits(found, COPY_POD, GRAFANA, 9090)
    assert not admits(found, COPY_POD, Peer({"app": "stranger"}), 9090)


def test_no_policy_is_needed_if_the_copy_is_selected_as_the_original_is():
    assert not generated(admitting_grafana("all", {}), admitting_grafana("unrelated", {INSTANCE: "other"}))


def test_a_policy_for_the_copy_alone_is_not_widened():
    closed = parse_policy("closed", {"podSelector": {"matchLabels": {INSTANCE: "e"}}})
    assert not generated(admitting_grafana("data", {INSTANCE: "main"}), closed)


def test_each_stateful_set_gets_the_rules_of_its_counterpart():
    copies = {f"prometheus-e-shard-{n}": stateful_set({**COPY_POD, "shard": n}) for n in "12"}
    originals = {f"prometheus-main-shard-{n}": stateful_set({INSTANCE: "main", "shard": n}) for n in "12"}
    policy = admitting_grafana("second", {INSTANCE: "main", "shard": "2"})
    (found,) = generated(policy, copies=copies, originals=originals)
    assert found["spec"]["podSelector"] == {"matchLabels": {**COPY_POD, "shard": "2"}}
