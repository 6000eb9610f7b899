"""What prometheus-operator wrote for the same resources, setting by setting."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
import yaml

from tests.support.prom.alertmanager import cluster, config_text
from tests.support.prom.observations import alertmanager_config

RECORDED = Path(__file__).parents[4] / "golden" / "prom" / "alertmanager-configs.yaml"
CASES = yaml.load(RECORDED.read_text(), yaml.CSafeLoader)
CREDENTIALS = {"username": "u", "password": "p", "token": "t", "url": "https://hooks.example.com/x"}
DROPPED_BY_THEM: dict[str, dict[str, Any]] = {
    "pushover_configs": {"sound": "s"},
    "telegram_configs": {"disable_notifications": True},
    "rocketchat_configs": {"api_url": "https://r", "channel": "c", "title": "t"},
}
"""What users set and prometheus-operator leaves out."""
SAID_BY_THEM = {"rocketchat_configs": {"short_fields": False, "link_names": False}}
"""Defaults that it writes out."""


@pytest.mark.parametrize("title", CASES)
def test_written_alike(title: str) -> None:
    case = CASES[title]
    team = alertmanager_config("c", {"route": None, **case["AlertmanagerConfig"]})
    made = cluster(team, own=case.get("own", ""), **case.get("Alertmanager", {}))
    made.secret("credentials", **CREDENTIALS)
    made.config_map("settings", ca="x")
    ours = yaml.load(config_text(made.plan("a", kind="Alertmanager")), yaml.CSafeLoader)
    for receiver in ours["receivers"]:
        for kind, dropped in DROPPED_BY_THEM.items():
            for item in receiver.get(kind, ()):
                assert all(item.pop(name) == value for name, value in dropped.items())
                item |= SAID_BY_THEM.get(kind, {})
    assert ours == case["written"]
