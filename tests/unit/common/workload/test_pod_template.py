from __future__ import annotations

import copy
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from common.workload.pod_template import merge_pod_template

GENERATED: dict[str, Any] = {
    "metadata": {"labels": {"app": "etcd"}, "annotations": {"a": "ours"}},
    "spec": {
        "securityContext": {"runAsNonRoot": True, "fsGroup": 1000},
        "terminationGracePeriodSeconds": 60,
        "tolerations": [{"key": "ours"}],
        "containers": [
            {
                "name": "etcd",
                "image": "etcd:1",
                "args": ["--a", "--b"],
                "env": [{"name": "A", "value": "1"}, {"name": "B", "value": "2"}],
                "ports": [{"name": "client", "containerPort": 2379}],
                "volumeMounts": [{"name": "data", "mountPath": "/data"}],
                "resources": {"requests": {"cpu": "1", "memory": "1Gi"}},
                "readinessProbe": {"httpGet": {"path": "/health", "port": 2381}, "periodSeconds": 5},
            }
        ],
        "volumes": [{"name": "config", "configMap": {"name": "c"}}],
        "topologySpreadConstraints": [{"topologyKey": "zone", "whenUnsatisfiable": "DoNotSchedule", "maxSkew": 1}],
    },
}


def pod(**spec: Any) -> dict[str, Any]:
    return dict(merge_pod_template(GENERATED, {"spec": spec})["spec"])


def container(**fields: Any) -> dict[str, Any]:
    return dict(pod(containers=[{"name": "etcd", **fields}])["containers"][0])


@pytest.mark.parametrize(
    "nothing",
    [None, {}, {"spec": {}}, {"metadata": {}}, {"spec": {"containers": []}}, {"spec": None}, {"metadata": None}],
)
def test_an_empty_template_changes_nothing(nothing: dict[str, Any] | None) -> None:
    assert merge_pod_template(GENERATED, nothing) == GENERATED


def test_maps_are_merged() -> None:
    assert pod(securityContext={"fsGroup": 5})["securityContext"] == {"runAsNonRoot": True, "fsGroup": 5}
    assert container(resources={"requests": {"cpu": "2"}})["resources"] == {"requests": {"cpu": "2", "memory": "1Gi"}}


def test_containers_are_merged_by_name() -> None:
    containers = pod(containers=[{"name": "sidecar", "image": "s"}, {"name": "etcd", "image": "etcd:2"}])["containers"]
    assert [c["name"] for c in containers] == ["etcd", "sidecar"]
    assert containers[0]["image"] == "etcd:2"
    assert containers[0]["args"] == ["--a", "--b"]


def test_null_removes_a_field() -> None:
    assert "image" not in container(image=None)
    assert "terminationGracePeriodSeconds" not in pod(terminationGracePeriodSeconds=None)
    assert "securityContext" not in pod(securityContext={"$patch": "delete"})
    assert pod(nodeSelector={"a": None})["nodeSelector"] == {}


@pytest.mark.parametrize(
    ("field", "theirs", "merged"),
    [
        ("args", ["--c"], ["--c"]),
        ("env", [{"name": "B", "value": "3"}, {"name": "C"}],
         [{"name": "A", "value": "1"}, {"name": "B", "value": "3"}, {"name": "C"}]),
        ("env", [{"name": "A", "valueFrom": {"fieldRef": {}}}],
         [{"name": "A", "valueFrom": {"fieldRef": {}}}, {"name": "B", "value": "2"}]),
        ("env", [{"name": "A", "$patch": "delete"}], [{"name": "B", "value": "2"}]),
        ("ports", [{"containerPort": 2379, "protocol": "TCP", "hostPort": 1}],
         [{"name": "client", "containerPort": 2379, "protocol": "TCP", "hostPort": 1}]),
        ("ports", [{"containerPort": 2379, "protocol": "UDP"}],
         [{"name": "client", "containerPort": 2379}, {"containerPort": 2379, "protocol": "UDP"}]),
        ("volumeMounts", [{"name": "other", "mountPath": "/data"}], [{"name": "other", "mountPath": "/data"}]),
        ("readinessProbe", {"tcpSocket": {"port": 1}}, {"tcpSocket": {"port": 1}, "periodSeconds": 5}),
        ("readinessProbe", {"periodSeconds": 1}, {"httpGet": {"path": "/health", "port": 2381}, "periodSeconds": 1}),
        ("readinessProbe", {"$patch": "replace", "exec": {}}, {"exec": {}}),
    ],
)  # fmt: skip
def test_container_fields_are_merged(field: str, theirs: Any, merged: Any) -> None:
    assert container(**{field: theirs})[field] == merged


@pytest.mark.parametrize(
    ("field", "theirs", "merged"),
    [
        ("tolerations", [{"key": "theirs"}], [{"key": "theirs"}]),
        ("volumes", [{"name": "config", "emptyDir": {}}], [{"name": "config", "emptyDir": {}}]),
        ("volumes", [{"name": "config", "configMap": {"optional": True}}],
         [{"name": "config", "configMap": {"name": "c", "optional": True}}]),
        ("volumes", [{"$patch": "replace"}, {"name": "v"}], [{"name": "v"}]),
        ("volumes", [{"name": "config", "$patch": "delete"}, {"name": "config", "secret": {"secretName": "s"}}],
         [{"name": "config", "secret": {"secretName": "s"}}]),
        ("imagePullSecrets", [{"name": "s"}], [{"name": "s"}]),
        ("hostAliases", [{"ip": "::1", "hostnames": ["a"]}], [{"ip": "::1", "hostnames": ["a"]}]),
        ("topologySpreadConstraints",
         [{"topologyKey": "zone", "whenUnsatisfiable": "DoNotSchedule", "maxSkew": 2},
          {"topologyKey": "zone", "whenUnsatisfiable": "ScheduleAnyway"}],
         [{"topologyKey": "zone", "whenUnsatisfiable": "DoNotSchedule", "maxSkew": 2},
          {"topologyKey": "zone", "whenUnsatisfiable": "ScheduleAnyway"}]),
    ],
)  # fmt: skip
def test_pod_fields_are_merged(field: str, theirs: Any, merged: Any) -> None:
    assert pod(**{field: theirs})[field] == merged


@pytest.mark.parametrize("labels", [{"app": "mine", "b": "c"}, {"app": None, "b": "c"}])
def test_selector_labels_cannot_be_overridden(labels: dict[str, Any]) -> None:
    merged = merge_pod_template(GENERATED, {"metadata": {"labels": labels, "annotations": {"a": "theirs"}}})
    assert merged["metadata"] == {"labels": {"app": "etcd", "b": "c"}, "annotations": {"a": "theirs"}}


@pytest.mark.parametrize("metadata", [None, "x", [], {"labels": None}, {"labels": "x"}])
def test_labels_survive_malformed_metadata(metadata: Any) -> None:
    assert merge_pod_template(GENERATED, {"metadata": metadata})["metadata"]["labels"] == {"app": "etcd"}


@pytest.mark.parametrize("containers", ["x", [5], [{"image": "i"}], [{"name": {"a": 1}}], [None]])
def test_malformed_containers_are_left_to_the_api_server(containers: Any) -> None:
    written = pod(containers=containers)["containers"]
    assert written == containers or written[-1] == containers[-1]


json_values = st.recursive(
    st.none() | st.booleans() | st.integers() | st.text(max_size=3),
    lambda inner: (
        st.lists(inner, max_size=3)
        | st.dictionaries(
            st.sampled_from(["spec", "metadata", "labels", "containers", "name", "env", "volumes", "$patch"]),
            inner,
            max_size=4,
        )
    ),
    max_leaves=20,
)


@given(st.dictionaries(st.sampled_from(["spec", "metadata"]), json_values))
def test_no_input_raises_or_is_modified(user: dict[str, Any]) -> None:
    ours = copy.deepcopy(GENERATED)
    theirs = copy.deepcopy(user)
    once = merge_pod_template(GENERATED, user)
    assert (ours, theirs) == (GENERATED, user)
    assert once["metadata"]["labels"].items() >= GENERATED["metadata"]["labels"].items()


@pytest.mark.parametrize(("given", "expected"), [({}, False), ({"runAsNonRoot": True}, True)])
def test_a_container_that_asks_for_root_can_start(given, expected):
    generated = {"spec": {"securityContext": {"runAsNonRoot": True, "runAsUser": 1000}, "containers": [{"name": "a"}]}}
    root = {"runAsUser": 0, **given}
    merged = merge_pod_template(generated, {"spec": {"initContainers": [{"name": "sysctl", "securityContext": root}]}})
    assert merged["spec"]["initContainers"][0]["securityContext"]["runAsNonRoot"] is expected
    assert (merged["spec"]["securityContext"]["runAsNonRoot"], merged["spec"]["containers"]) == (True, [{"name": "a"}])
    whole = merge_pod_template(generated, {"spec": {"securityContext": root}})
    assert whole["spec"]["securityContext"]["runAsNonRoot"] is expected
