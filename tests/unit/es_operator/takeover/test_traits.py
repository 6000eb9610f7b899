"""The edits that would take something from a node before the commit."""

import pytest

from es_operator.analyze import analyze
from tests.support.es.observations import asks_for, node_set
from tests.support.es.takeovers import NODES, takeover_spec, taking_over

FROM_ANNOTATION = {"valueFrom": {"fieldRef": {"fieldPath": "metadata.annotations['example.com/rack']"}}}


def rack_from(variable, **metadata):
    container = {"name": "elasticsearch", "env": [{"name": "RACK", **variable}]}
    template = {"metadata": metadata, "spec": {"containers": [container]}}
    return takeover_spec(node_set(config={"node.attr.rack": "${RACK}"}, podTemplate=template))


@pytest.mark.parametrize(
    ("spec", "expected"),
    [
        (takeover_spec(node_set(roles=["master", "data"])), "has the roles [data, ingest, master]"),
        (takeover_spec(plugins=[]), "has the plugin analysis-icu"),
        (takeover_spec(config={}), "has node.attr.host"),
        (rack_from({"value": "b"}), "has node.attr.rack=a, but the spec gives it 'b'"),
        (rack_from(FROM_ANNOTATION), "from the pod annotation example.com/rack, which nothing writes"),
    ],
)
def test_an_edit_that_departs_from_the_baseline_is_rejected(spec, expected):
    (reason,) = analyze(asks_for(taking_over(*NODES), spec)).reasons
    assert reason.code == "TakeoverUnfinished"
    assert expected in reason.message


@pytest.mark.parametrize(
    "spec",
    [
        rack_from({"value": "a"}),
        rack_from(FROM_ANNOTATION, annotations={"example.com/rack": "a"}),
        takeover_spec(node_set(roles=["master", "data", "data_hot", "ingest", "ml"])),
        takeover_spec(node_set(count=5)),
    ],
)
def test_other_edits_are_accepted(spec):
    assert not analyze(asks_for(taking_over(*NODES), spec)).refused
