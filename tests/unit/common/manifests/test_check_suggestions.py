"""Following a suggestion removes the finding, and adds none."""

import copy
import re

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from common.manifests.check import check_documents
from common.manifests.document import Document, Position
from common.manifests.read import read_manifests
from common.resources.spelling import _SYNONYMS
from common.resources.validate import format_path
from tests.unit.common.manifests.test_check import KINDS, ROOT

SERVED = {kind.resource.kind: kind.resource.api_version for kind in reversed(KINDS)}
EXAMPLES = [d.object for d in read_manifests([str(ROOT / "deploy/*/examples")]) if d.kind in SERVED]
VALUES = st.sampled_from([3, 8080, 0.5, True, "3", "0", "true", "1g", "10 GB", "30 days", "A_b", {"a": 1}, ["a"]])


def findings(manifest):
    return check_documents([Document(manifest, "", Position(0))], KINDS)


def of(kind, **spec):
    api_version = SERVED.get(kind, "data.triad.dev/v1")
    return findings({"apiVersion": api_version, "kind": kind, "metadata": {"name": "a"}, "spec": spec})


def fields(value, path=("spec",)):
    """Yield the path of each field, and the mapping that has it."""
    if isinstance(value, dict):
        for name, item in value.items():
            yield (*path, name), value
            yield from fields(item, (*path, name))
    elif isinstance(value, list):
        for index, item in enumerate(value):
            yield from fields(item, (*path, index))


def misspellings(name):
    yield from (name[:index] + name[index + 1 :] for index in range(1, len(name)))
    yield from (f"{name}s", name.upper(), name.replace("max", "min"))
    yield from (synonym for group in _SYNONYMS if name in group for synonym in group)


def follow(message, parent, name):
    """Edit the field as the message says, and return whether it suggests anything."""
    value = parent[name]
    meant = re.search(r"[Dd]id you mean (\S+?)(?: or \S+)*\?", message)
    if meant and "nknown field" in message:
        outer, _, inner = meant[1].rpartition(".")
        target = parent.setdefault(outer, {}) if outer else parent
        assert inner not in target
        target[inner] = parent.pop(name)
    elif meant:
        parent[name] = meant[1]
    elif "ut the value in quotes" in message:
        parent[name] = str(value).lower()
    elif "Remove the quotes" in message:
        parent[name] = int(value) if value.isdecimal() else value == "true"
    elif "with a dash" in message:
        parent[name] = [value]
    else:
        return False
    return True


@settings(max_examples=1000, deadline=None)
@given(st.data())
def test_suggestion_works(data):
    manifest = copy.deepcopy(data.draw(st.sampled_from([example for example in EXAMPLES if example.get("spec")])))
    path, parent = data.draw(st.sampled_from(list(fields(manifest["spec"]))))
    name = data.draw(st.just(path[-1]) | st.sampled_from(list(misspellings(path[-1]))))
    parent[name] = copy.deepcopy(data.draw(st.just(parent.pop(path[-1])) | VALUES))
    before = findings(manifest)
    finding = next((found for found in before if found.field == format_path((*path[:-1], name))), None)
    if finding is not None and follow(finding.message, parent, name):
        assert set(findings(manifest)) <= set(before) - {finding}


@pytest.mark.parametrize(
    "spec",
    [
        {"storage": {"minSize": "1Gi"}},
        {"storage": {"replicas": 3}},
        {"persistence": {"enabled": True}},
        {"members": ["a", "b"]},
        {"replicas": 3, "size": 5},
        {"schedule": "@daily"},
    ],
)
def test_field_that_would_not_work_is_not_suggested(spec):
    assert [found.message for found in of("EtcdCluster", version="3.6.16", **spec)] == ["Unknown field"]


def test_month_is_not_taken_for_a_minute():
    (finding,) = of("EtcdCluster", version="3.6.16", tls={"validity": "3M"})
    assert "Did you mean" not in finding.message


def test_kind_is_suggested_only_if_the_spec_fits():
    (finding,) = of("Elasticsearch", version="8.19.0", nodeSets=[{"name": "all", "count": 1}])
    assert finding.message.endswith("Did you mean ElasticsearchCluster?")
    (finding,) = of("EtcdBackup2", clusterName="db")
    assert finding.error and "Did you mean" not in finding.message


@pytest.mark.parametrize("port", [8080, "8080"])
@pytest.mark.parametrize(
    ("kind", "field", "remedy"),
    [("ServiceMonitor", "endpoints", "targetPort"), ("PodMonitor", "podMetricsEndpoints", "portNumber")],
)
def test_port_number_in_place_of_a_name(kind, field, remedy, port):
    (finding,) = of(kind, selector={}, **{field: [{"port": port}]})
    assert remedy in finding.message and "quotes" not in finding.message
    assert finding.error == isinstance(port, int)
    assert of(kind, selector={}, **{field: [{remedy: 8080}, {"port": "http-8080"}]}) == []


@pytest.mark.parametrize(
    ("kind", "spec"),
    [
        ("ServiceMonitor", {"selector": {}, "endpoints": [{"targetPort": "8080"}]}),
        ("Prometheus", {"alerting": {"alertmanagers": [{"name": "a", "port": "9093"}]}}),
        ("Alertmanager", {"portName": 9093}),
    ],
)
def test_other_fields_that_take_the_name_of_a_port(kind, spec):
    (finding,) = of(kind, **spec)
    assert "is taken as the name of a port" in finding.message
