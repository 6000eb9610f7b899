"""The CRDs of the legacy kinds admit and keep what their original operators accepted."""

from __future__ import annotations

from typing import Any

import pytest
from kubernetes.client.exceptions import ApiException

from common.control.spec.legacy import ANNOTATION, APPLIED
from tests.integration.etcd.conftest import V1BETA1, V1BETA2, Etcds
from tests.support.waiting import eventually


@pytest.mark.parametrize(("api_version", "name"), [(V1BETA2, "case2"), (V1BETA1, "case1")])
def test_keys_in_another_case_reach_the_operator(etcds: Etcds, api_version: str, name: str) -> None:
    spec = {
        "Size": 3,
        "version": "",
        "Version": "3.5.35",
        "pod": {"NodeSelector": {"disk": "ssd"}, "lables": {"a": "b"}},
    }
    assert etcds.create(name, api_version, **spec)["spec"] == spec
    eventually(
        lambda: "did you mean labels?" in etcds.condition(name, "FieldsNotActedOn", api_version).get("message", "")
    )
    stateful_set = etcds.complete(name)[f"StatefulSet/{name}"]
    assert stateful_set["metadata"]["annotations"][ANNOTATION] == APPLIED
    pod = stateful_set["spec"]["template"]["spec"]
    assert (pod["nodeSelector"], pod["containers"][0]["image"]) == ({"disk": "ssd"}, "quay.io/coreos/etcd:v3.5.35")


def test_malformed_value_is_still_rejected(etcds: Etcds) -> None:
    with pytest.raises(ApiException, match=r"spec\.version"):
        etcds.create("malformed", V1BETA2, size=3, version="latest")


def test_missing_size_is_reported(etcds: Etcds) -> None:
    etcds.create("sizeless", V1BETA2, version="3.5.35")
    eventually(lambda: "spec.size: Required" in etcds.condition("sizeless", "Accepted", V1BETA2).get("message", ""))


@pytest.mark.parametrize(
    ("kind", "spec"),
    [
        ("EtcdBackup", {"StorageType": "S3", "etcdEndpoints": ["http://db-client:2379"]}),
        ("EtcdRestore", {"backupStorageType": "", "EtcdCluster": {"name": "absent"}}),
    ],
)
def test_backup_and_restore_name_unknown_fields(etcds: Etcds, kind: str, spec: dict[str, Any]) -> None:
    s3 = {"path": "backups/db", "awsSecret": "", "region": "eu-west-1"}
    manifest = {"apiVersion": V1BETA2, "kind": kind, "metadata": {"name": "absent"}, "spec": {**spec, "s3": s3}}
    etcds.cluster.apply(manifest, etcds.namespace)

    def messages() -> dict[str, str]:
        found = etcds.cluster.get(V1BETA2, kind, etcds.namespace, "absent") or {}
        return {c["type"]: c["message"] for c in found.get("status", {}).get("conditions", ())}

    eventually(lambda: messages().get("FieldsNotActedOn") == "Ignoring spec.s3.region (unknown field)", messages)
    assert messages()["Accepted"] == ""
