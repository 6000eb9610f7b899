"""Compare the generated configuration with recorded output of prometheus-operator."""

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
UPSTREAM_OMITS: dict[str, dict[str, Any]] = {
    "pushover_configs": {"sound": "s"},
    "telegram_configs": {"disable_notifications": True},
    "rocketchat_configs": {"api_url": "https://r", "channel": "c", "title": "t"},
}
"""Fields that users set but prometheus-operator omits."""
UPSTREAM_DEFAULTS = {"rocketchat_configs": {"short_fields": False, "link_names": False}}
"""Defaults that prometheus-operator writes explicitly."""


@pytest.mark.parametrize("title", CASES)
def test_config_matches_prometheus_operator(title: str) -> None:
    case = CASES[title]
    team = alertmanager_config("c", {"route": None, **case["AlertmanagerConfig"]})
    world = cluster(team, own=case.get("own", ""), **case.get("Alertmanager", {}))
    world.secret("credentials", **CREDENTIALS)
    world.config_map("settings", ca="x")
    ours = yaml.load(config_text(world.plan("a", kind="Alertmanager")), yaml.CSafeLoader)
    for receiver in ours["receivers"]:
        for kind, dropped in UPSTREAM_OMITS.items():
            for item in receiver.get(kind, ()):
                assert all(item.pop(name) == value for name, value in dropped.items())
                item |= UPSTREAM_DEFAULTS.get(kind, {})
    assert ours == case["written"]
