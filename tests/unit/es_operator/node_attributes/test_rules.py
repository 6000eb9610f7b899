"""Attributes from Kubernetes node labels: what is rejected, what blocks a restart, and what is reported."""

import pytest
from msgspec.structs import replace

from common.control.verdict import rejection_finding
from common.sdk import Apply, Refused
from es_operator.analyze import analyze
from es_operator.cluster.calls import SetAwareness
from es_operator.node_attributes.observation import NodeLabels
from es_operator.node_attributes.rules import CONDITION
from es_operator.rollout.predicates import restart_blockers
from es_operator.settings.observation import AWARENESS_SETTING
from tests.support.es.node_attributes import LABELED, ZONE, ZONE_LABEL, deployed, labels
from tests.support.es.observations import (
    asks_for,
    condition,
    new,
    next_calls,
    node_set,
    outdated,
    replaced,
    spec_of,
    with_cluster,
)

ZONED = spec_of(node_set(**ZONE))
UNREADABLE = NodeLabels(by_operator=True)
UNAVAILABLE = [(labels("a", "b", None), "NodeLabelMissing"), (UNREADABLE, "NodesUnreadable")]


def rejected(observed):
    finding = rejection_finding(analyze(observed))
    return finding and finding.reason


def test_attribute_can_be_added_to_a_running_cluster():
    observed = asks_for(deployed(spec_of()), ZONED)
    assert rejected(observed) is None
    assert condition(observed, CONDITION) is None


@pytest.mark.parametrize(("node_labels", "reason"), UNAVAILABLE)
def test_unavailable_label_is_rejected_before_any_template_changes(node_labels, reason):
    plan = analyze(replaced(asks_for(deployed(spec_of()), ZONED), node_labels=node_labels))
    assert rejection_finding(plan).reason == reason
    assert rejection_finding(plan).field == "spec.nodeSets[0].nodeAttributes"
    assert not any(isinstance(step.action, Apply) for step in plan.steps)


@pytest.mark.parametrize(("node_labels", "reason"), UNAVAILABLE)
def test_label_that_is_lost_later_blocks_the_restart_but_not_the_management(node_labels, reason):
    observed = outdated(replaced(deployed(ZONED), node_labels=node_labels))
    assert rejected(observed) is None
    assert rejected(replaced(observed, record=None)) is None
    assert rejected(replaced(observed, workloads=())) is None
    assert restart_blockers(observed)["c-es-all-2"].code == reason
    assert condition(observed, CONDITION).reason == reason


def test_new_cluster_waits_for_a_labeled_node():
    observed = new(ZONED, node_labels=labels(None))
    assert rejected(observed) is None
    assert f"no Kubernetes node has {ZONE_LABEL}" in condition(observed, CONDITION).message


@pytest.mark.parametrize("node_labels", [NodeLabels(), replace(LABELED, by_operator=False)])
def test_plan_does_not_take_the_permissions_of_its_user_for_those_of_the_operator(node_labels):
    observed = replaced(asks_for(deployed(spec_of()), ZONED), node_labels=node_labels)
    assert rejected(observed) is None
    assert condition(observed, CONDITION).reason == "NodeLabelsNotChecked"
    assert condition(replaced(deployed(ZONED), node_labels=node_labels), CONDITION) is None


@pytest.mark.parametrize(
    "spec",
    [
        spec_of(node_set(**ZONE, zones=["a"])),
        spec_of(node_set(**ZONE, config={"node": {"attr.zone": "a"}})),
        spec_of(node_set(**ZONE), config={"node.attr.zone": "a"}),
        spec_of(node_set(nodeAttributes=[{"name": "k8s_node", "nodeLabel": ZONE_LABEL}])),
    ],
)
def test_attribute_with_two_sources_is_rejected(spec):
    with pytest.raises(Refused, match="is already set by"):
        analyze(new(spec, node_labels=LABELED))


def test_attribute_is_removed_only_after_the_masters_stop_using_it():
    unaware = {"config": {AWARENESS_SETTING: []}}
    assert rejected(asks_for(deployed(ZONED), spec_of())) == "AwarenessAttributeMissing"
    assert rejected(asks_for(deployed(ZONED), spec_of(**unaware))) == "AwarenessAttributeMissing"
    prepared = asks_for(deployed(ZONED | unaware), spec_of())
    assert rejected(prepared) is None
    assert rejected(with_cluster(prepared, settings={AWARENESS_SETTING: "rack,zone"})) == "AwarenessAttributeMissing"


def test_awareness_by_kubernetes_node_yields_to_the_zone():
    observed = with_cluster(deployed(ZONED), settings={AWARENESS_SETTING: "k8s_node"})
    assert next_calls(observed) == [SetAwareness(None)]


def test_data_nodes_without_the_awareness_attribute_are_reported():
    spec = spec_of(node_set(**ZONE), node_set("more", roles=["data"]), config={AWARENESS_SETTING: "zone"})
    (finding,) = condition(new(spec, node_labels=LABELED), CONDITION).findings
    assert finding.reason == "AwarenessAttributeMissing"
    assert finding.field == "spec.nodeSets[1].nodeAttributes"
