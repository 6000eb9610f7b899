"""Whatever is added to a source appears in the manifest or in the report."""

import json
from functools import cache

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from es_operator.cli.migrate import find
from tests.support.es.migration import Reads, add_settings, node_container, pod
from tests.support.es.sources import SOURCES, Source

KINDS = ("Elasticsearch", "StatefulSet", "Service", "PodDisruptionBudget")
SETTING_PREFIXES = (
    "",
    "cluster.",
    "discovery.",
    "http.",
    "network.",
    "node.",
    "node.attr.",
    "path.",
    "transport.",
    "xpack.security.",
    "xpack.security.http.ssl.",
    "xpack.security.transport.ssl.keystore.",
    "xpack.security.authc.realms.file.",
    "xpack.security.authc.realms.native.native1.",
)
VARIABLE_PREFIXES = ("", "ELASTICSEARCH_", "BITNAMI_", "PROBE_", "ES_SETTING_", "discovery.")
NAME_PREFIXES = ("", "elastic-internal-", "keystore-", "custom-init-scripts-")
VALUES = st.sampled_from(["text", 0, 7, False, True]) | st.builds(dict, inner=st.just(["item"]))


@cache
def encoded(kind):
    return json.dumps(SOURCES[kind]("ns").objects)


def fresh(kind):
    return Source("search", json.loads(encoded(kind)), "", "")


def maps(value):
    """A selector is skipped, because another one makes the object that of other pods."""
    if isinstance(value, dict):
        yield value
        yield from maps([part for name, part in value.items() if name != "selector"])
    elif isinstance(value, list):
        for item in value:
            yield from maps(item)


def places(source):
    return list(maps([found for found in source.objects if found["kind"] in KINDS]))


def add_field(draw, source, name):
    found = places(source)
    found[draw(st.integers(0, len(found) - 1))][name] = draw(VALUES)


def add_setting(draw, source, name):
    add_settings(source, {draw(st.sampled_from(SETTING_PREFIXES)) + name: draw(VALUES)})


def add_variable(draw, source, name):
    container = draw(st.sampled_from([node_container(source), *pod(source).get("initContainers", ())]))
    container.setdefault("env", []).append({"name": draw(st.sampled_from(VARIABLE_PREFIXES)) + name, "value": "text"})


def add_volume(draw, source, name):
    pod(source)["volumes"].append({"name": draw(st.sampled_from(NAME_PREFIXES)) + name, "emptyDir": {}})


def add_mount(draw, source, name):
    volume = draw(st.sampled_from([volume["name"] for volume in pod(source)["volumes"]]))
    node_container(source)["volumeMounts"].append({"name": volume, "mountPath": f"/{name}"})


def add_container(draw, source, name):
    container = {"name": draw(st.sampled_from(NAME_PREFIXES)) + name, "image": "tool"}
    pod(source).setdefault(draw(st.sampled_from(["containers", "initContainers"])), []).append(container)


EDITS = st.sampled_from([add_field, add_setting, add_variable, add_volume, add_mount, add_container])


def output(source):
    return str(find(Reads(source.objects), "ns", source.name))


@pytest.mark.parametrize("kind", SOURCES)
@settings(deadline=None, max_examples=50)
@given(edits=st.lists(EDITS, min_size=1, max_size=8), data=st.data())
def test_random_additions_are_carried_over_or_named(kind, edits, data):
    source = fresh(kind)
    names = [f"added{number}" for number in range(len(edits))]
    for edit, name in zip(edits, names, strict=True):
        edit(data.draw, source, name)
    text = output(source)
    assert [name for name in names if name not in text] == []


@pytest.mark.parametrize("kind", SOURCES)
def test_a_field_in_any_map_is_carried_over_or_named(kind):
    lost = []
    for index in range(len(places(fresh(kind)))):
        source = fresh(kind)
        place = places(source)[index]
        place["addedField"] = "text"
        if "addedField" not in output(source):
            lost.append(place)
    assert lost == []
