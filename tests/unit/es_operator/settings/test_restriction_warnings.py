"""The verdict, which `triad plan` prints, warns about blocks and allocation filters without a cluster."""

import pytest

from common.control.verdict import condition_findings
from common.sdk import Key, Reason
from es_operator.api.v1_config import KIND
from es_operator.config.observation import COMPONENT, SETTING, TEMPLATE, ConfigObservation, Item
from es_operator.config.rules import analyze
from tests.support.es.observations import condition, new, node_set, spec_of

HOSTS = "cluster.routing.allocation.exclude._host"


@pytest.mark.parametrize(
    ("item", "body", "reasons"),
    [
        (Item(SETTING, "cluster.blocks.read_only"), True, ["BlockConfigured"]),
        (Item(SETTING, "cluster.blocks.create_index"), "true", ["BlockConfigured"]),
        (Item(SETTING, "cluster.blocks.read_only"), "false", []),
        (Item(SETTING, HOSTS), ["*"], ["AllocationRestricted"]),
        (Item(SETTING, HOSTS), "", []),
        (Item(TEMPLATE, "a"), {"template": {"settings": {"index": {"blocks.write": True}}}}, ["BlockConfigured"]),
        (Item(COMPONENT, "a"), {"template": {"settings": {"blocks.read_only": "true"}}}, ["BlockConfigured"]),
        (Item(TEMPLATE, "a"), {"template": {"settings": "invalid"}}, []),
    ],
)
def test_item_gets_a_warning(item, body, reasons):
    absent = Reason("ClusterNotReady", "")
    plan = analyze(ConfigObservation(key=Key(KIND.key, "ns", "shop"), desired={item: body}, unavailable=absent))
    found = [(finding.reason, finding.field, finding.error) for finding in condition_findings(plan.conditions)]
    assert found == [(reason, str(item), False) for reason in reasons]


def test_node_settings_get_a_warning():
    spec = spec_of(node_set(config={HOSTS: "*"}), config={"cluster": {"blocks.read_only": True}})
    fields = [finding.field for finding in condition(new(spec), "Unrestricted").findings]
    assert fields == ["spec.config[cluster.blocks.read_only]", f"spec.nodeSets[0].config[{HOSTS}]"]
    assert condition(new(), "Unrestricted") is None
