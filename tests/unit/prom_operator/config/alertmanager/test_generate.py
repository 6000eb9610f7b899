"""Merging the receivers and routes of several teams into one Alertmanager configuration."""

import pytest
import yaml

from tests.support.prom.alertmanager import (
    BASE_CONFIG,
    SELECTING,
    cluster,
    config_text,
    configured,
    planned,
    refusal,
    skipped_message,
)
from tests.support.prom.observations import Cluster, alertmanager, alertmanager_config

HOOK = [{"url": "http://hook.example.com/"}]


def test_route_matches_its_namespace_and_continues() -> None:
    result = configured(alertmanager_config("team"))
    assert result["route"] == {
        "receiver": "everybody",
        "routes": [{"receiver": "default/team/us", "matchers": ['namespace="default"'], "continue": True}],
    }
    assert result["receivers"] == [{"name": "everybody"}, {"name": "default/team/us", "webhook_configs": HOOK}]


def test_fragment_routes_are_sorted_and_precede_base_routes() -> None:
    own = "route: {receiver: x, routes: [{receiver: x, match: {a: b}}]}\nreceivers: [{name: x}]\n"
    result = configured(alertmanager_config("b"), alertmanager_config("a"), own=own)
    assert [r["receiver"] for r in result["route"]["routes"]] == ["default/a/us", "default/b/us", "x"]


def test_matcher_strategy_can_disable_namespace_enforcement() -> None:
    for strategy in ("None", "OnNamespaceExceptForAlertmanagerNamespace"):
        result = configured(alertmanager_config(), alertmanagerConfigMatcherStrategy={"type": strategy})
        assert result["route"]["routes"] == [{"receiver": "default/team/us", "continue": True}]


def test_inhibition_stays_within_the_namespace() -> None:
    rule = {
        "sourceMatch": [{"name": "severity", "value": "critical"}],
        "targetMatch": [{"name": "severity", "value": "war.*", "matchType": "=~"}],
        "equal": ["alertname"],
    }
    result = configured(alertmanager_config(spec={"inhibitRules": [rule]}))
    assert result["inhibit_rules"] == [
        {
            "source_matchers": ['severity="critical"', 'namespace="default"'],
            "target_matchers": ['severity=~"war.*"', 'namespace="default"'],
            "equal": ["alertname"],
        }
    ]


def test_equal_labels_require_legacy_names_before_0_28() -> None:
    """Version 0.27 accepts UTF-8 names everywhere else, but rejects the whole configuration for one in `equal`."""
    team = alertmanager_config(spec={"inhibitRules": [{"equal": ["k8s.pod"]}]})
    assert "spec.inhibitRules[0].equal: 'k8s.pod' is not a valid label name" in skipped_message(team, version="v0.27.0")
    assert configured(team)["inhibit_rules"][0]["equal"] == ["k8s.pod"]


def test_config_without_route_adds_only_inhibition_rules() -> None:
    team = alertmanager_config(spec={"route": None, "inhibitRules": [{"equal": ["a"]}]})
    result = configured(team)
    assert "routes" not in result["route"]
    assert [r["name"] for r in result["receivers"]] == ["everybody"]
    assert len(result["inhibit_rules"]) == 1


def test_time_intervals_of_both_api_versions_are_qualified() -> None:
    night = {"name": "night", "timeIntervals": [{"times": [{"startTime": "00:00", "endTime": "06:00"}]}]}
    for name in ("muteTimeIntervals", "timeIntervals"):
        spec = {"route": {"receiver": "us", "muteTimeIntervals": ["night"]}, name: [night]}
        result = configured(alertmanager_config(spec=spec))
        assert result["route"]["routes"][0]["mute_time_intervals"] == ["default/team/night"]
        assert result["mute_time_intervals"] == [
            {
                "name": "default/team/night",
                "time_intervals": [{"times": [{"start_time": "00:00", "end_time": "06:00"}]}],
            }
        ]


def test_only_the_invalid_config_is_skipped() -> None:
    wrong = alertmanager_config("wrong", {"route": {"receiver": "nobody"}})
    result = skipped_message(alertmanager_config("right"), wrong)
    assert result == (
        "InvalidRoute: Skipped AlertmanagerConfig default/wrong: spec.route.receiver: undefined receiver "
        "'default/wrong/nobody'"
    )
    routes = configured(alertmanager_config("right"), wrong)["route"]["routes"]
    assert [r["receiver"] for r in routes] == ["default/right/us"]


def test_name_that_the_base_config_defines_is_skipped() -> None:
    own = f"{BASE_CONFIG}- name: default/team/us\n"
    assert "the base configuration also defines 'default/team/us'" in skipped_message(alertmanager_config(), own=own)


def test_base_config_is_used_verbatim_without_a_selector() -> None:
    own = "# ours\nroute: {receiver: x}\nreceivers: [{name: x}]"
    world = Cluster(alertmanager(), alertmanager_config())
    world.secret("alertmanager-a", alertmanager_yaml=own)
    assert config_text(world.plan("a", kind="Alertmanager")) == own


def test_merge_preserves_ambiguous_scalars() -> None:
    own = """
route:
  receiver: x
  routes:
  - match: {a: on, b: 1e3, c: "on"}
    match_re:
      d: 12:30
      e: 2026-01-01
receivers: [{name: x}]
"""
    text = config_text(planned(alertmanager_config(), own=own))
    for word in ("a: on", "b: 1e3", 'c: "on"', "d: 12:30", "e: 2026-01-01"):
        assert f"{word}," in text or f"{word}\n" in text or f"{word}}}" in text


def test_names_can_look_like_booleans_or_numbers() -> None:
    """An unquoted `=` is also valid YAML."""
    named = """
route: {receiver: 1, routes: [{receiver: off, mute_time_intervals: [no]}]}
receivers: [{name: 1}, {name: off}]
time_intervals: [{name: no}]
templates: [=]
"""
    assert "receiver: off" in config_text(planned(alertmanager_config(), own=named))


def test_default_config_has_a_null_receiver() -> None:
    world = Cluster(alertmanager(**SELECTING))
    result = yaml.safe_load(config_text(world.plan("a", kind="Alertmanager")))
    assert result == {"route": {"receiver": "null"}, "receivers": [{"name": "null"}]}


def test_config_is_kept_when_its_secret_is_deleted() -> None:
    """After an accidental deletion, prometheus-operator switches to a configuration that sends no notifications."""
    status = {"status": {"conditions": [{"type": "Configured", "status": "True"}]}}
    world = Cluster({**alertmanager(**SELECTING), **status})
    plan = world.plan("a", kind="Alertmanager")
    assert (plan.refused, plan.steps, plan.reasons[0].code) == (True, (), "SecretMissing")
    world.secret_there("alertmanager-a")
    assert not world.plan("a", kind="Alertmanager").refused, "the Secret has not been read yet"
    world.secret("alertmanager-a", alertmanager_yaml=BASE_CONFIG)
    assert "everybody" in config_text(world.plan("a", kind="Alertmanager"))


def test_invalid_base_config_is_rejected() -> None:
    where = "Secret default/alertmanager-a, alertmanager.yaml"
    assert refusal(own="route: {receiver: x}") == f"InvalidRoute: {where}: route.receiver: undefined receiver 'x'"
    assert refusal(own="a: [") == f"InvalidYAML: {where}: invalid YAML in line 2"
    assert refusal(own="[]") == f"InvalidYAML: {where}: must be a YAML mapping"
    assert refusal(own="route: {}") == f"InvalidRoute: {where}: route: the root route requires a default receiver"
    assert "global.smtp_smarthost: must be an address" in refusal(
        own=f"global: {{smtp_smarthost: mail}}\n{BASE_CONFIG}"
    )
    assert "global.http_config: no_proxy" in refusal(own=f"global: {{http_config: {{no_proxy: a}}}}\n{BASE_CONFIG}")
    assert ("global.pagerduty_url: must be a URL") in refusal(
        own=f"global: {{pagerduty_url: example.com}}\n{BASE_CONFIG}"
    )


@pytest.mark.parametrize(
    ("settings", "integration"),
    [
        ("slack_app_token: t", "slack_configs: [{channel: c}]"),
        ("", "slack_configs: [{channel: c, app_token: t}]"),
        ("telegram_bot_token: t", "telegram_configs: [{chat_id: 1}]"),
        ("", "webhook_configs: [{url: 'http://h/{{ .GroupLabels.team }}'}]"),
    ],
)
def test_settings_of_newer_versions_are_accepted(settings: str, integration: str) -> None:
    own = f"global: {{{settings}}}\nroute: {{receiver: x}}\nreceivers: [{{name: x, {integration}}}]"
    assert refusal(own=own, version="v0.31.0") == ""


def test_alertmanager_config_can_replace_the_base_config() -> None:
    settings = {
        "smtp": {"from": "a@b.c", "smartHost": {"host": "mail", "port": "25"}, "requireTLS": False},
        "slackApiUrl": {"name": "s", "key": "url"},
        "telegram": {"apiURL": "https://t.example.com"},
    }
    configuration = {
        "name": "base", "global": settings, "templates": [{"configMap": {"name": "t", "key": "mail.tmpl"}}],
    }  # fmt: skip
    world = cluster(alertmanager_config("base"), alertmanager_config("team"), alertmanagerConfiguration=configuration)
    world.secret("s", url="https://hooks.example.com\n")
    world.config_map("t", mail_tmpl="")
    result = yaml.safe_load(config_text(world.plan("a", kind="Alertmanager")))
    assert result["global"] == {
        "smtp_from": "a@b.c", "smtp_smarthost": "mail:25", "smtp_require_tls": False,
        "slack_api_url": "https://hooks.example.com", "telegram_api_url": "https://t.example.com",
    }  # fmt: skip
    assert result["route"]["receiver"] == "default/base/us"
    assert "matchers" not in result["route"]
    assert [r["receiver"] for r in result["route"]["routes"]] == ["default/team/us"]
    assert result["templates"] == ["/etc/alertmanager/config/mail.tmpl"]
    assert "AlertmanagerConfig default/gone not found" in refusal(alertmanagerConfiguration={"name": "gone"})


def test_missing_template_is_rejected() -> None:
    """A pod that mounts a missing template never starts, and it may have replaced the only replica."""
    desired = {"name": "base", "templates": [{"configMap": {"name": "t", "key": "mail.tmpl"}}]}
    result = refusal(alertmanager_config("base"), alertmanagerConfiguration=desired)
    assert result.startswith(
        "ReferenceMissing: spec.alertmanagerConfiguration.templates: ConfigMap default/t, key mail"
    )
