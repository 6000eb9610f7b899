"""OpenSearch support: the API of Elasticsearch 7.10.2 with different names."""

from __future__ import annotations

from typing import Any

import pytest

from common.control.plan import Apply, Refused
from es_operator.analyze import analyze
from es_operator.api.v1 import NodeSet
from es_operator.api.versions import Version, parse_version, upgrade_error
from es_operator.keystore.act_file import encode_keystore
from es_operator.keystore.objects import keystore_format
from es_operator.settings.objects import java_options
from es_operator.upgrade.observe import _is_compatible
from tests.support.es.observations import new, node_set, spec_of


def opensearch(version: str = "2.19.1", *node_sets: dict[str, Any], **more: Any) -> dict[str, Any]:
    return spec_of(*node_sets, version=version, distribution="opensearch", **more)


def objects(spec: dict[str, Any]) -> dict[str, Any]:
    """Return the objects of a new cluster, by kind."""
    steps = analyze(new(spec)).steps
    return {s.action.object["kind"]: s.action.object for s in steps if isinstance(s.action, Apply)}


def settings(spec: dict[str, Any]) -> str:
    files: dict[str, str] = objects(spec)["ConfigMap"]["data"]
    return next(text for name, text in files.items() if name.endswith(".yml"))


def test_pods_use_the_opensearch_image_and_paths() -> None:
    pod = objects(opensearch(nodeSets=[node_set(heap="1g")]))["StatefulSet"]["spec"]["template"]["spec"]
    (node,) = pod["containers"]
    assert node["image"] == "docker.io/opensearchproject/opensearch:2.19.1"
    assert {m["mountPath"] for m in node["volumeMounts"]} == {
        f"/usr/share/opensearch/{at}" for at in ("config", "config/keystore", "config/opensearch.yml", "data")
    }
    environment = {e["name"]: e.get("value") for e in node["env"]}
    assert environment["OPENSEARCH_JAVA_OPTS"] == "-Xms1g -Xmx1g"
    assert environment["DISABLE_SECURITY_PLUGIN"] == "true"
    assert "elasticsearch/" not in str(pod)


def test_master_is_called_cluster_manager_from_2_0() -> None:
    nodes = [{"name": "all", "count": 3, "roles": ["master", "data", "ingest"]}]
    now, before = (settings(opensearch(version, nodeSets=nodes)) for version in ("2.19.1", "1.3.20"))
    assert 'node.roles: ["cluster_manager","data","ingest"]' in now
    assert "cluster.initial_cluster_manager_nodes: " in now
    assert 'node.roles: ["master","data","ingest"]' in before
    assert "cluster.initial_master_nodes: " in before
    assert "xpack" not in now + before


def test_heap_is_set_explicitly() -> None:
    assert java_options(Version(2, 19, 1), NodeSet(name="a", resources=_limited("2Gi"))) == "-Xms1024m -Xmx1024m"


def _limited(memory: str) -> Any:
    return new(spec_of(node_set(resources={"limits": {"memory": memory}}))).hub.node_sets[0].resources


def test_keystore_uses_the_opensearch_name() -> None:
    file = encode_keystore({"keystore.seed": "x"}, keystore_format(Version(2, 19, 1)), "opensearch")
    assert file[5:24] == b"opensearch.keystore"
    assert keystore_format(Version(2, 19, 1)) == 4


def test_plain_http_of_a_version_without_tls_is_reported() -> None:
    encrypted = next(c for c in analyze(new(opensearch("1.3.20"))).conditions if c.type == "Encrypted")
    assert encrypted.status == "False"
    assert "OpenSearch security plugin" in encrypted.message


@pytest.mark.parametrize(
    ("spec", "code"),
    [
        (opensearch("8.19.0"), "VersionUnknown"),
        (opensearch("0.9.0"), "VersionUnknown"),
        (spec_of(version="2.19.1"), "VersionTooOld"),
        (opensearch("2.19.1", node_set(roles=["master", "data_hot"])), "RoleUnknown"),
        (opensearch("2.19.1", node_set(roles=["master", "data", "transform"])), "RoleUnknown"),
        (opensearch(config={"cluster.initial_cluster_manager_nodes": ["x"]}), "SettingReserved"),
    ],
)
def test_elasticsearch_only_features_are_refused(spec: dict[str, Any], code: str) -> None:
    with pytest.raises(Refused) as refused:
        analyze(new(spec))
    assert refused.value.reason.code == code


@pytest.mark.parametrize(
    ("oldest", "desired", "allowed"),
    [
        ("2.18.0", "2.19.1", True),
        ("1.3.20", "2.19.1", True),
        ("2.19.1", "3.2.0", True),
        ("2.11.0", "3.2.0", False),
        ("1.3.20", "3.2.0", False),
        ("2.19.1", "2.18.0", False),
        ("3.2.0", "4.0.0", False),
    ],
)
def test_upgrade_path(oldest: str, desired: str, allowed: bool) -> None:
    from_ = parse_version(oldest)
    to = parse_version(desired)
    assert from_ is not None
    assert to is not None
    why_not = upgrade_error(from_, to)
    assert (why_not == "") == allowed, why_not
    assert "Elasticsearch" not in why_not


@pytest.mark.parametrize(
    ("created", "desired", "opens"),
    [
        (136408427, "3.2.0", True),  # via 2.19.6
        (135248027, "3.2.0", False),  # via 1.3.2
        (135248027, "2.19.1", True),
        (7100299, "2.19.1", True),
        (7100299, "3.2.0", False),
        (6082399, "2.19.1", False),
    ],
)
def test_index_compatibility_with_the_next_major(created: int, desired: str, opens: bool) -> None:
    to = parse_version(desired)
    assert to is not None
    assert _is_compatible({"index.version.created": str(created)}, to) is opens
