"""Check with promtool and simulated time series that the shipped alerts fire exactly when they should."""

from __future__ import annotations

import subprocess
from pathlib import Path

import pytest
import yaml

from common.resources.decode import decode
from common.workload.version import Version
from prom_operator.api.rules import PROMETHEUS_RULE_KIND
from prom_operator.config.rule_files.generate import SelectedRule, rule_file
from tests.integration.prom.test_alert_scenarios import SCENARIOS
from tests.integration.prom.test_promtool import promtool  # noqa: F401 - a fixture

MONITORING = Path(__file__).parents[3] / "deploy" / "monitoring"
PLAYED = Path(__file__).parent / "alerts"
RUNBOOKS = "".join(page.read_text() for page in (Path(__file__).parents[3] / "docs").glob("*runbooks.md"))

pytestmark = pytest.mark.timeout(1500)  # without a cache, promtool is built first


def alerts_of(file: Path) -> set[str]:
    groups = yaml.safe_load(file.read_text())["spec"]["groups"]
    return {rule["alert"] for group in groups for rule in group["rules"] if "alert" in rule}


@pytest.mark.parametrize(
    "file", [MONITORING / file.name for file in sorted(PLAYED.iterdir())], ids=lambda file: file.stem
)
def test_alerts(file: Path, promtool: str, tmp_path: Path) -> None:  # noqa: F811
    resource = decode(PROMETHEUS_RULE_KIND, yaml.safe_load(file.read_text()))
    written = rule_file(SelectedRule("default", file.stem, "u", resource.spec), Version(3, 5, 0), "")
    assert isinstance(written, str), written
    (tmp_path / file.name).write_text(written)
    played = (PLAYED / file.name).read_text()
    (tmp_path / "test.yaml").write_text(played)
    done = subprocess.run([promtool, "test", "rules", tmp_path / "test.yaml"], capture_output=True, text=True)
    assert done.returncode == 0, done.stdout + done.stderr


def test_every_alert_fires_in_a_test_and_has_a_runbook() -> None:
    fired = {
        item["alertname"]
        for played in PLAYED.iterdir()
        for t in yaml.safe_load(played.read_text())["tests"]
        for item in t["alert_rule_test"]
        if item.get("exp_alerts")
    }
    fired |= {alert for scenario in SCENARIOS for alerts in scenario["firing"].values() for alert in alerts}
    assert fired == {alert for file in MONITORING.glob("*.yaml") for alert in alerts_of(file)}
    undocumented = {alert for alert in fired if f"### {alert}\n" not in RUNBOOKS}
    assert not undocumented
