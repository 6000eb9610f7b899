from __future__ import annotations

import json
from pathlib import Path

from common.control.offline import load_world
from common.kube.resource import CONFIG_MAP
from etcd_operator.operator import OPERATOR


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
