from __future__ import annotations

import json
from pathlib import Path

import pytest

from common.control.commands.offline import build_world, load_world, read_documents
from common.control.plan import Refused
from common.kube.resource import CONFIG_MAP
from etcd_operator.operator import OPERATOR
from prom_operator.operator import OPERATOR as PROMETHEUS


def test_a_missing_uid_is_taken_from_owner_references(tmp_path: Path) -> None:
    """The resource comes from Git, and its objects from `kubectl get -o yaml`."""
    resource = {"apiVersion": "data.triad.dev/v1", "kind": "EtcdCluster", "metadata": {"name": "db"}, "spec": {}}
    owner = {"apiVersion": "data.triad.dev/v1", "kind": "EtcdCluster", "name": "db", "uid": "live"}
    owned = {"name": "db-members", "namespace": "default", "ownerReferences": [owner]}
    objects = {"kind": "List", "items": [resource, {"apiVersion": "v1", "kind": "ConfigMap", "metadata": owned}]}
    file = tmp_path / "world.json"
    file.write_text(json.dumps(objects))
    world, [key] = load_world(OPERATOR, [str(file)])
    found = world.resource(key)
    assert found is not None
    assert found.metadata.uid == "live"


def test_null_metadata_fields_are_dropped(tmp_path: Path) -> None:
    """`kubectl create --dry-run=client -o yaml` writes a creationTimestamp of null, charts write empty annotations."""
    file = tmp_path / "world.yaml"
    metadata = "{name: a, namespace: null, creationTimestamp: null, labels: null, annotations: null}"
    file.write_text(
        f"apiVersion: data.triad.dev/v1\nkind: EtcdCluster\nmetadata: {metadata}\n---\n"
        f"apiVersion: v1\nkind: ConfigMap\nmetadata: {metadata}\n"
    )
    world, [key] = load_world(OPERATOR, [str(file)])
    assert key.namespace == "default"
    found = world.store(CONFIG_MAP).get("default", "a")
    assert found is not None
    assert found.metadata.labels == {}


def test_documents_without_a_namespace_get_the_chosen_one_and_stay_unchanged(tmp_path: Path) -> None:
    file = tmp_path / "world.yaml"
    header = "apiVersion: data.triad.dev/v1\nkind: EtcdCluster\nmetadata: "
    file.write_text(f"{header}{{name: a}}\n---\n{header}{{name: b, namespace: own}}\n")
    documents = read_documents([str(file)])
    _, sources = build_world(OPERATOR, documents, "team")
    assert [(key.namespace, document.line()) for key, document in sources.items()] == [("team", 1), ("own", 5)]
    assert documents[0].object["metadata"] == {"name": "a"}


def test_an_invalid_secret_is_reported_with_its_line_and_without_its_values(tmp_path: Path) -> None:
    file = tmp_path / "world.yaml"
    file.write_text(
        "apiVersion: v1\nkind: Secret\nmetadata:\n  labels: {a: 271828}\n  name: a\nstringData: {a: 271828}"
    )
    with pytest.raises(Refused) as raised:
        load_world(PROMETHEUS, [str(file)])
    assert raised.value.reason.message == f"{file}:4: metadata.labels[...]: Expected a string, but got an integer"
