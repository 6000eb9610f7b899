"""Real-world manifests can be planned offline, and malformed ones produce a one-line error."""

from __future__ import annotations

import asyncio
import base64
import gzip
from pathlib import Path
from typing import Any

import pytest
import yaml

from common.control.commands.plan_command import show_plan
from prom_operator.operator import operator

GOLDEN = Path(__file__).parents[2] / "golden" / "prom"
EXAMPLES = Path(__file__).parents[3] / "deploy" / "prometheus" / "examples"


def planned(*paths: Path) -> int:
    return asyncio.run(show_plan(operator(), [str(path) for path in paths], "yaml"))


def jobs(result: str) -> list[dict[str, Any]]:
    """Return the scrape jobs of the Prometheus `k8s`."""
    objects = {
        (s["object"]["kind"], s["object"]["metadata"]["name"]): s["object"] for s in yaml.safe_load(result)["steps"]
    }
    text = gzip.decompress(base64.b64decode(objects["Secret", "prometheus-k8s"]["data"]["prometheus.yaml.gz"])).decode()
    found: list[dict[str, Any]] = yaml.safe_load(text)["scrape_configs"]
    return found


@pytest.mark.parametrize("path", sorted([*GOLDEN.glob("v1/*.yaml"), *EXAMPLES.glob("*.yaml")]), ids=lambda p: p.stem)
def test_golden(path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    assert planned(path) == 0
    result = capsys.readouterr()
    assert result.err == ""
    plan = yaml.safe_load(result.out)
    kinds = {step["object"]["kind"] for step in plan["steps"]}
    if "triad.dev/restore-from" in path.read_text():
        assert kinds == {"Job", "CronJob"}, "no server starts before the search for a backup"
        return
    assert {"StatefulSet", "Service"} <= kinds and kinds & {"Secret", "ConfigMap"}
    complete = next(c for c in plan["status"]["conditions"] if c["type"] == "ConfigurationComplete")
    assert complete["status"] == "True", complete["message"]


@pytest.mark.parametrize(
    ("name", "kind", "phase"), [("nightly", "CronJob", "Scheduled"), ("look-back", "Job", "Restoring")]
)
def test_golden_triad_manifests(name: str, kind: str, phase: str, capsys: pytest.CaptureFixture[str]) -> None:
    assert planned(GOLDEN / "data.triad.dev" / "v1" / f"{name}.yaml") == 0
    result = capsys.readouterr()
    assert result.err == ""
    plan = yaml.safe_load(result.out)
    assert kind in {step.get("object", {}).get("kind") for step in plan["steps"]}
    assert f"phase: {phase}\n" in result.out


@pytest.mark.parametrize("path", sorted(GOLDEN.glob("hostile/*.yaml")), ids=lambda p: p.stem)
def test_hostile(path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    assert planned(path) == 1
    result = capsys.readouterr()
    assert len(result.err.splitlines()) == 1
    assert result.err.startswith("prometheus-operator: ")
    steps: list[Any] = (yaml.safe_load(result.out) or {}).get("steps", []) if result.out else []
    assert steps == []


def test_monitors_in_the_files_reach_the_configuration(capsys: pytest.CaptureFixture[str]) -> None:
    planned(GOLDEN / "v1" / "kube-prometheus.yaml")
    result = capsys.readouterr().out
    assert [j["job_name"] for j in jobs(result)] == [f"serviceMonitor/monitoring/kubelet/{i}" for i in range(2)]
    rules = (s["object"] for s in yaml.safe_load(result)["steps"] if s["object"]["kind"] == "ConfigMap")
    assert [len(item["data"]) for item in rules] == [1]


def test_alertmanager_configs_of_both_api_versions_are_merged(capsys: pytest.CaptureFixture[str]) -> None:
    """The API server also serves a v1beta1 object as v1alpha1, which the operator watches."""
    planned(GOLDEN / "v1" / "alertmanager.yaml")
    assert "Merged 2 AlertmanagerConfigs" in capsys.readouterr().out


def test_kubelets_are_found_without_a_service(capsys: pytest.CaptureFixture[str]) -> None:
    """The jobs match kube-prometheus' ServiceMonitor, with the labels that its dashboards and alerts use."""
    planned(GOLDEN / "v1" / "kube-prometheus.yaml", EXAMPLES.parent / "kubelets.yaml")
    *others, first, containers, probes = jobs(capsys.readouterr().out)
    assert len(others) == 2
    assert [j.get("metrics_path") for j in (first, containers, probes)] == [
        "/metrics", "/metrics/cadvisor", "/metrics/probes",
    ]  # fmt: skip
    labels = {r.get("target_label") for r in containers["relabel_configs"]}
    assert {"job", "instance", "node", "metrics_path", "namespace", "service", "endpoint"} <= labels
