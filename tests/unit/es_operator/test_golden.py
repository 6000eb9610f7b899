"""Plans manifests of every API version offline, from the file alone. These manifests must keep working."""

from __future__ import annotations

from collections import Counter
from pathlib import Path
from typing import Any

import pytest
import yaml

from common.control.commands.cli import main
from es_operator.operator import OPERATOR

GOLDEN = Path(__file__).parents[2] / "golden" / "es"
EXAMPLES = Path(__file__).parents[3] / "deploy" / "elasticsearch" / "examples"
GOOD = sorted(GOLDEN.glob("*/v*/*.yaml")) + sorted(EXAMPLES.glob("*.yaml"))
HOSTILE = sorted((GOLDEN / "hostile").glob("*.yaml"))
ZONES = ["us-east-1c", "us-east-1d", "us-east-1e"]


def errors(stderr: str) -> list[str]:
    return [line for line in stderr.splitlines() if ": Warning: " not in line]


def planned(path: Path, capsys: pytest.CaptureFixture[str]) -> dict[str, Any]:
    assert main(OPERATOR, ["plan", "-f", str(path)]) == 0
    output = capsys.readouterr()
    assert errors(output.err) == []
    plan: dict[str, Any] = yaml.safe_load(output.out)
    return plan


def objects(plan: dict[str, Any], kind: str = "") -> list[dict[str, Any]]:
    """Return the applied objects, except those of the companion applications."""
    applied = [s["object"] for s in plan["steps"] if s["action"] == "apply" and not is_auxiliary(s["object"])]
    return [o for o in applied if not kind or o["kind"] == kind]


def is_auxiliary(manifest: dict[str, Any]) -> bool:
    return "triad.dev/beside" in manifest["metadata"].get("labels", {})


def companions(plan: dict[str, Any]) -> dict[tuple[str, str], dict[str, Any]]:
    applied = [s["object"] for s in plan["steps"] if s["action"] == "apply" and is_auxiliary(s["object"])]
    return {(o["kind"], o["metadata"]["name"]): o for o in applied}


def called(plan: dict[str, Any]) -> list[str]:
    return [s["object"]["call"] for s in plan["steps"] if s["action"] == "call"]


def conditions(plan: dict[str, Any]) -> dict[str, dict[str, Any]]:
    return {c["type"]: c for c in plan["status"]["conditions"]}


def test_every_api_version_has_manifests() -> None:
    versions = {p.parent.relative_to(GOLDEN).as_posix() for p in GOOD if p.is_relative_to(GOLDEN)}
    assert versions == {k.resource.api_version for k in OPERATOR.kinds}
    assert len(HOSTILE) > 40


@pytest.mark.parametrize("path", GOOD, ids=lambda p: f"{p.parent.name}-{p.stem}")
def test_golden_manifest_plans_a_complete_cluster(path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    plan = planned(path, capsys)
    *_, resource = yaml.safe_load_all(path.read_text())
    if resource["spec"].get("paused"):
        assert objects(plan) == []
        return
    if resource["spec"].get("restoreFrom", {}).get("optional"):
        assert [o["kind"] for o in objects(plan)] == ["Job"], (
            "only the search for a backup precedes an optional restore"
        )
        return
    kinds = Counter(o["kind"] for o in objects(plan))
    assert objects(plan)[0]["kind"] == "ConfigMap", "the initial masters are recorded before any pod can start"
    assert (kinds["ConfigMap"], kinds["PodDisruptionBudget"]) == (1, 1)
    assert kinds["Service"] == (3 if resource["apiVersion"].startswith("enterprises") else 2)
    desired = sum(s.get("count", 1) for s in resource["spec"].get("nodeSets", [])) + sum(
        count for field, count in resource["spec"].items() if field.endswith("-node-replicas")
    )
    assert sum(o["spec"]["replicas"] for o in objects(plan) if o["kind"] in ("StatefulSet", "Deployment")) == desired
    for manifest in objects(plan):
        assert "finalizers" not in manifest["metadata"]
        if manifest["kind"] == "StorageClass":
            continue
        (owner,) = manifest["metadata"]["ownerReferences"]
        assert (owner["apiVersion"], owner["kind"]) == (resource["apiVersion"], resource["kind"])


@pytest.mark.parametrize("path", HOSTILE, ids=lambda p: p.stem)
def test_invalid_manifest_is_refused_in_one_line(path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    assert main(OPERATOR, ["plan", "-f", str(path)]) == 1
    output = capsys.readouterr()
    (line,) = errors(output.err)
    assert line.startswith("es-operator: ")
    assert line.isprintable()
    assert len(line) < 500


def test_legacy_example_manifest(capsys: pytest.CaptureFixture[str]) -> None:
    plan = planned(GOLDEN / "enterprises.upmc.com/v1/example-2017.yaml", capsys)
    names = [o["metadata"]["name"] for o in objects(plan, "StatefulSet")]
    assert names == [f"es-{role}-example-es-cluster-{zone}" for role in ("master", "data") for zone in ZONES]
    (clients,) = objects(plan, "Deployment")
    assert (clients["metadata"]["name"], clients["spec"]["replicas"]) == ("es-client-example-es-cluster", 3)
    assert {o["metadata"]["name"] for o in objects(plan, "Service")} == {
        "elasticsearch-example-es-cluster", "elasticsearch-discovery-example-es-cluster",
        "es-data-svc-example-es-cluster",
    }  # fmt: skip
    classes = objects(plan, "StorageClass")
    assert [c["metadata"]["name"] for c in classes] == ZONES
    assert classes[0]["provisioner"] == "kubernetes.io/aws-ebs"
    assert classes[0]["parameters"] == {"type": "gp2", "encrypted": "true"}
    for stateful_set in objects(plan, "StatefulSet"):
        (claim,) = stateful_set["spec"]["volumeClaimTemplates"]
        assert claim["metadata"]["name"] == "es-data"
        assert claim["spec"]["storageClassName"] in ZONES
        (container,) = stateful_set["spec"]["template"]["spec"]["containers"]
        assert {"name": "ES_JAVA_OPTS", "value": "-Xms512m -Xmx512m"} in container["env"]
        assert {"name": "es-data", "mountPath": "/data"} in container["volumeMounts"]
    reported = conditions(plan)
    assert reported["MasterLossSurvivable"]["reason"] == "TooFewMasters"
    assert "Add 1 more" in reported["MasterLossSurvivable"]["message"]
    assert "FieldsNotActedOn" not in reported
    assert reported["VersionTested"]["status"] == "False"
    assert "elasticsearch:6.8.23, which can read its data" in reported["VersionTested"]["message"]
    assert (reported["Encrypted"]["status"], reported["Encrypted"]["reason"]) == ("False", "VersionWithout")
    assert "Elasticsearch 6.1.3" in reported["Encrypted"]["message"]
    assert called(plan) == ["KeepKeys"], "without TLS there are no certificates and no passwords"
    assert set(companions(plan)) == {
        ("Deployment", "kibana-example-es-cluster"), ("Service", "kibana-example-es-cluster"),
        ("ConfigMap", "example-es-cluster-cerebro"), ("Deployment", "cerebro-example-es-cluster"),
        ("Service", "cerebro-example-es-cluster"),
    }  # fmt: skip


def test_kibana_and_cerebro_with_a_tls_cluster(capsys: pytest.CaptureFixture[str]) -> None:
    plan = planned(GOLDEN / "enterprises.upmc.com/v1/everything.yaml", capsys)
    assert called(plan) == ["MakeAuthority", "Certify", "WriteUsers", "MoveKeys", "KeepKeys"]
    found = companions(plan)
    kibana = found["Deployment", "kibana-everything"]["spec"]["template"]
    assert kibana["spec"]["serviceAccountName"] == "kibana"
    assert kibana["spec"]["imagePullSecrets"] == [{"name": "registry"}]
    (container,) = kibana["spec"]["containers"]
    assert (container["image"], container["imagePullPolicy"]) == ("upmcenterprises/kibana:6.1.3", "IfNotPresent")
    variables = {v["name"]: v.get("value", v.get("valueFrom")) for v in container["env"]}
    assert variables["ELASTICSEARCH_URL"] == "https://elasticsearch-everything:9200"
    assert variables["ELASTICSEARCH_PASSWORD"] == {
        "secretKeyRef": {"name": "es-kibana-user-everything", "key": "password"}
    }
    for name in ("kibana-everything", "cerebro-everything"):
        service = found["Service", name]["spec"]
        labels = found["Deployment", name]["spec"]["template"]["metadata"]["labels"]
        assert service["selector"].items() <= labels.items(), "only this cluster's pods are selected"
        assert labels["component"] == "elasticsearch-everything"
        assert "triad.dev/kind" not in labels, "it would be mistaken for a node"
        assert service["ports"][0]["port"] == 80
    sources = found["Deployment", "cerebro-everything"]["spec"]["template"]["spec"]["volumes"][0]["projected"][
        "sources"
    ]
    assert sources[1] == {"configMap": {"name": "cerebro", "optional": True}}
    settings = found["ConfigMap", "everything-cerebro"]["data"]["application.conf"]
    assert 'host = "https://elasticsearch-everything:9200"' in settings


def test_ignored_legacy_fields_are_reported(capsys: pytest.CaptureFixture[str]) -> None:
    plan = planned(GOLDEN / "enterprises.upmc.com/v1/everything.yaml", capsys)
    named = conditions(plan)["FieldsNotActedOn"]["message"]
    assert "statsd-host (the official images have no StatsD plugin)" in named
    (data, *_) = [o for o in objects(plan, "StatefulSet") if o["metadata"]["name"].startswith("es-data")]
    (container,) = data["spec"]["template"]["spec"]["containers"]
    assert {"name": "ES_JAVA_OPTS", "value": "-Xms3g -Xmx3g"} in container["env"], "the heap comes from `scaling`"
    assert container["resources"]["limits"] == {"memory": "6Gi"}
    assert {"name": "STATSD_HOST", "value": "statsd.monitoring.svc"} in container["env"]
    plain = conditions(plan)["CredentialsInSecrets"]["message"]
    assert "snapshot.repo-authentication.secret-key" in plain
    text = yaml.safe_dump(plan)
    for secret in ("changeme", "AKIAEXAMPLE", "not-a-real-key"):
        assert secret not in text
    (service,) = [o for o in objects(plan, "Service") if o["metadata"]["name"] == "elasticsearch-everything"]
    assert (service["spec"]["type"], service["spec"]["ports"][0]["nodePort"]) == ("NodePort", 30920)


def test_user_pod_template_is_merged(capsys: pytest.CaptureFixture[str]) -> None:
    plan = planned(GOLDEN / "data.triad.dev/v1/tiers.yaml", capsys)
    hot = next(o for o in objects(plan, "StatefulSet") if o["metadata"]["name"] == "observability-es-hot-eu-west-1b")
    template = hot["spec"]["template"]
    assert template["metadata"]["labels"]["team"] == "observability"
    assert template["spec"]["priorityClassName"] == "high"
    main_container, shipper = template["spec"]["containers"]
    assert {"name": "TZ", "value": "UTC"} in main_container["env"]
    assert {"name": "ES_JAVA_OPTS", "value": "-Xms4g -Xmx4g -XX:+UseG1GC"} in main_container["env"]
    assert shipper["name"] == "log-shipper"
    required = template["spec"]["affinity"]["nodeAffinity"]["requiredDuringSchedulingIgnoredDuringExecution"]
    assert required["nodeSelectorTerms"][0]["matchExpressions"][0]["values"] == ["eu-west-1b"]
    assert hot["spec"]["persistentVolumeClaimRetentionPolicy"] == {"whenDeleted": "Delete"}
