"""ECK's node labels and zone awareness become nodeAttributes, or a blocker."""

import base64
import json

import pytest
import yaml

from es_operator.cli.migrate.zones import LABELS_ANNOTATION
from es_operator.settings.observation import AWARENESS_SETTING
from tests.support.es.migration import migrate, node_container
from tests.support.es.node_attributes import ZONE, ZONE_LABEL

AWARE = {"node.attr.zone": "${ZONE}", AWARENESS_SETTING: "k8s_node_name,zone"}


def reference(label=ZONE_LABEL):
    return {"fieldRef": {"apiVersion": "v1", "fieldPath": f"metadata.annotations['{label}']"}}


VARIABLE = {"name": "ZONE", "valueFrom": reference()}
HELPER = {"name": "helper", "image": "helper", "env": [VARIABLE]}


def converted(settings=AWARE, *, label=ZONE_LABEL, variable="ZONE", awareness=None, **pod_fields):
    """Migrate a cluster that has the label in its annotation, or else has `awareness` as its zoneAwareness."""

    def edit(source):
        (resource,) = source.of_kind("Elasticsearch")
        if awareness is None:
            resource["metadata"]["annotations"] = {LABELS_ANNOTATION: f"kubernetes.io/arch, {label}"}
        else:
            resource["spec"]["nodeSets"][0]["zoneAwareness"] = awareness
        data = next(found["data"] for found in source.of_kind("Secret") if "elasticsearch.yml" in found["data"])
        rendered = yaml.safe_load(base64.b64decode(data["elasticsearch.yml"])) | settings
        data["elasticsearch.yml"] = base64.b64encode(json.dumps(rendered).encode()).decode()
        node_container(source)["env"].append({"name": variable, "valueFrom": reference(label)})
        pod = source.of_kind("StatefulSet")[0]["spec"]["template"]["spec"]
        for name, value in pod_fields.items():
            pod[name] = pod.get(name, []) + value if isinstance(value, list) else value

    return migrate("eck", edit)[1]


def node_set(result):
    return result.manifest["spec"]["nodeSets"][0]


@pytest.mark.parametrize(
    "source",
    [
        {},
        {"awareness": {}},
        {"initContainers": [HELPER]},
        {"settings": AWARE | {"node.attr.zone": "${ZONE:none}"}},
        {"settings": {AWARENESS_SETTING: AWARE[AWARENESS_SETTING]}, "variable": "node.attr.zone"},
    ],
)
def test_attribute_no_longer_depends_on_the_annotation(source):
    result = converted(**source)
    assert result.blockers == []
    assert node_set(result)["nodeAttributes"] == ZONE["nodeAttributes"]
    assert node_set(result)["config"][AWARENESS_SETTING] == AWARE[AWARENESS_SETTING]
    assert "node.attr.zone" not in node_set(result)["config"]
    assert "metadata.annotations" not in json.dumps(node_set(result))
    assert LABELS_ANNOTATION not in str(result)


def test_zone_awareness_keeps_its_placement():
    label = "topology.kubernetes.io/region"
    selected = {"elasticsearch.k8s.elastic.co/statefulset-name": "search-es-default"}
    spread = {"maxSkew": 1, "topologyKey": label, "labelSelector": {"matchLabels": selected}}
    terms = [{"matchExpressions": [{"key": label, "operator": "In", "values": ["a", "b"]}]}]
    affinity = {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": terms}}}
    placement = {"affinity": affinity, "topologySpreadConstraints": [spread]}
    result = converted(label=label, awareness={"topologyKey": label, "zones": ["a", "b"]}, **placement)
    template = node_set(result)["podTemplate"]
    assert node_set(result)["nodeAttributes"] == [{"name": "zone", "nodeLabel": label}]
    assert placement.items() <= template["spec"].items()
    assert selected.items() <= template["metadata"]["labels"].items()
    assert "zoneAwareness" not in str(result)


@pytest.mark.parametrize(
    ("source", "expected"),
    [
        ({"label": "example.com/rack"}, "exposes only topology labels"),
        ({"settings": {"node.attr.zone": "eu-${ZONE}"}}, "The variable ZONE in container elasticsearch"),
        ({"settings": AWARE | {"node.attr.rack": "${ZONE}-1"}}, "node.attr.rack uses ZONE"),
        ({"containers": [HELPER]}, "The variable ZONE in container helper"),
        ({"initContainers": [HELPER | {"command": ["sh", "-c", "echo $ZONE"]}]}, "helper uses ZONE"),
        ({"volumes": [{"name": "place", "downwardAPI": {"items": [reference()]}}]}, "The volume place"),
        ({"awareness": {}, "variable": "OTHER", "settings": {}}, "has not applied zoneAwareness"),
    ],
)
def test_use_that_cannot_be_carried_over_blocks(source, expected):
    assert expected in " ".join(converted(**source).blockers)
