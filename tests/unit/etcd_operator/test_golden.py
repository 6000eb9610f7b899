"""Golden manifests of every API version, each planned offline from its file alone."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
import yaml

from common.control.commands.cli import main
from etcd_operator.operator import OPERATOR

GOLDEN = Path(__file__).parents[2] / "golden" / "etcd"
EXAMPLES = Path(__file__).parents[3] / "deploy" / "etcd" / "examples"
GOOD = sorted(GOLDEN.glob("*/v*/*.yaml")) + sorted(EXAMPLES.glob("*.yaml"))
HOSTILE = sorted((GOLDEN / "hostile").glob("*.yaml"))
COMPLETE = ["ConfigMap", "Service", "Service", "PodDisruptionBudget", "StatefulSet"]


def planned(path: Path, capsys: pytest.CaptureFixture[str]) -> dict[str, Any]:
    assert main(OPERATOR, ["plan", "-f", str(path)]) == 0
    output = capsys.readouterr()
    assert output.err == ""
    plan: dict[str, Any] = yaml.safe_load(output.out)
    return plan


def test_every_api_version_has_golden_manifests() -> None:
    assert {p.parent.relative_to(GOLDEN).as_posix() for p in GOOD if p.is_relative_to(GOLDEN)} == {
        k.resource.api_version for k in OPERATOR.kinds
    }
    assert len(HOSTILE) > 20


def scheduled(spec: dict[str, Any]) -> int:
    """Count the schedules of a resource of any version. Drills are not planned until a snapshot exists."""
    return len(spec.get("snapshots", ())) + int(spec.get("backup", {}).get("storageType") == "S3")


@pytest.mark.parametrize("path", GOOD, ids=lambda p: f"{p.parent.name}-{p.stem}")
def test_golden_manifest_plans_the_whole_cluster(path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    plan = planned(path, capsys)
    resource = next(w for w in yaml.safe_load_all(path.read_text()) if w["kind"] != "Secret")
    objects = [s["object"] for s in plan["steps"] if s["action"] == "apply"]
    assert "PRIVATE KEY" not in yaml.dump(plan)
    restored = "restore" in resource["spec"]
    searches = resource["spec"].get("restoreFrom") == {"optional": True}
    jobs = ["Job"] * restored + ["CronJob"] * scheduled(resource["spec"]) + ["Job"] * searches
    assert [o["kind"] for o in objects] == ([] if resource["spec"].get("paused") else COMPLETE + jobs)
    for manifest in objects:
        assert manifest["metadata"]["labels"]["app.kubernetes.io/instance"] == resource["metadata"]["name"]
        (owner,) = manifest["metadata"]["ownerReferences"]
        assert (owner["apiVersion"], owner["kind"]) == (resource["apiVersion"], resource["kind"])
        assert "finalizers" not in manifest["metadata"]
    for manifest in objects:
        if manifest["kind"] == "StatefulSet":
            # Nothing starts until the snapshot to restore from has been selected.
            assert manifest["spec"]["replicas"] == (0 if restored or searches else resource["spec"].get("size", 3))


@pytest.mark.parametrize("path", HOSTILE, ids=lambda p: p.stem)
def test_invalid_manifest_is_rejected_in_one_line(path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    assert main(OPERATOR, ["plan", "-f", str(path)]) == 1
    output = capsys.readouterr()
    (line,) = output.err.splitlines()
    assert line.startswith("etcd-operator: ")
    assert line.isprintable()
    assert "kind: StatefulSet" not in output.out


def conditions(path: str, capsys: pytest.CaptureFixture[str]) -> dict[str, Any]:
    return {c["type"]: c for c in planned(GOLDEN / path, capsys)["status"]["conditions"]}


def test_ignored_fields_are_reported(capsys: pytest.CaptureFixture[str]) -> None:
    assert "FieldsNotActedOn" not in conditions("etcd.coreos.com/v1beta1/backup-s3-restore.yaml", capsys)
    message = conditions("etcd.coreos.com/v1beta1/backup-pv.yaml", capsys)["FieldsNotActedOn"]["message"]
    assert "spec.backup (PersistentVolume is not supported" in message
    message = conditions("etcd.database.coreos.com/v1beta2/pod-policy.yaml", capsys)["FieldsNotActedOn"]["message"]
    assert "spec.pod.busyboxImage" in message
    assert "spec.pod.DNSTimeoutInSecond" in message


def test_legacy_types_without_volumes_report_the_risk(capsys: pytest.CaptureFixture[str]) -> None:
    assert conditions("etcd.coreos.com/v1beta1/seed.yaml", capsys)["AtRisk"]["reason"] == "EphemeralStorage"
    assert "AtRisk" not in conditions("etcd.database.coreos.com/v1beta2/persistent.yaml", capsys)
