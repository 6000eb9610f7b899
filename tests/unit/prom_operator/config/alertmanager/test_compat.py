"""Fields that the Alertmanager version lacks are omitted and reported."""

from typing import Any

from common.control.plan import Plan
from tests.support.prom.alertmanager import config_text, planned
from tests.support.prom.observations import alertmanager_config

HOOK = {"url": "https://hook.example/", "payload": '{"text": "zzz"}'}
LABELS = [{"key": "tier", "value": "gold"}]


def team(hook: dict[str, Any] = HOOK, **route: Any) -> dict[str, Any]:
    receivers = [{"name": "us", "webhookConfigs": [hook]}]
    return alertmanager_config(spec={"route": {"receiver": "us", **route}, "receivers": receivers})


def ignored(plan: Plan) -> str:
    return next((c.message for c in plan.conditions if c.type == "FieldsNotActedOn"), "")


def test_supported_fields_are_written_and_not_reported() -> None:
    plan = planned(team(routes=[{"labels": LABELS, "groupby": ["a"]}]), version="v0.34.0", hostNetwork=True)
    assert all(word in config_text(plan) for word in ("zzz", "tier: gold", "group_by"))
    assert ignored(plan) == ""


def test_newer_fields_of_an_alertmanager_config_are_named() -> None:
    plan = planned(team(routes=[{"routes": [{"labels": LABELS}]}]), version="v0.31.0")
    assert "hook.example" in config_text(plan)
    assert "zzz" not in config_text(plan)
    assert "gold" not in config_text(plan)
    assert ignored(plan).endswith(
        "in AlertmanagerConfig default/team: spec.receivers[0].webhookConfigs[0].payload (requires Alertmanager 0.32), "
        "spec.route.routes[0].routes[0].labels (requires Alertmanager 0.34)"
    )


def test_template_that_an_old_version_takes_literally_is_named() -> None:
    plan = planned(team({"url": "https://hook.example/{{ .Status }}"}), version="v0.30.0")
    assert "{{ .Status }}" in config_text(plan)
    assert "the template in spec.receivers[0].webhookConfigs[0].url (requires Alertmanager 0.31)" in ignored(plan)


def test_newer_fields_of_the_alertmanager_are_named() -> None:
    base = {"name": "team", "global": {"smtp": {"forceImplicitTLS": False}}}
    plan = planned(
        alertmanager_config(), version="v0.29.0", clusterPeerName="a", retention="0", alertmanagerConfiguration=base
    )
    assert "implicit" not in config_text(plan)
    assert ignored(plan).endswith(
        ": spec.alertmanagerConfiguration.global.smtp.forceImplicitTLS (requires Alertmanager 0.31), "
        "spec.clusterPeerName (requires Alertmanager 0.30), spec.retention (must be positive)"
    )
