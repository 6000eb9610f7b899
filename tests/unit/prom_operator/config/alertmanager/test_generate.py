"""Many teams' receivers and routes in one configuration, none in the way of another."""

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


def test_a_team_gets_the_alerts_of_its_namespace_and_lets_them_go_on() -> None:
    result = configured(alertmanager_config("team"))
    assert result["route"] == {
        "receiver": "everybody",
        "routes": [{"receiver": "default/team/us", "matchers": ['namespace="default"'], "continue": True}],
    }
    assert result["receivers"] == [{"name": "everybody"}, {"name": "default/team/us", "webhook_configs": HOOK}]


def test_teams_come_before_the_own_routes_by_namespace_and_name() -> None:
    own = "route: {receiver: x, routes: [{receiver: x, match: {a: b}}]}\nreceivers: [{name: x}]\n"
    result = configured(alertmanager_config("b"), alertmanager_config("a"), own=own)
    assert [r["receiver"] for r in result["route"]["routes"]] == ["default/a/us", "default/b/us", "x"]


def test_an_administrator_may_let_teams_see_all_alerts() -> None:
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


def test_labels_that_must_be_alike_have_plain_names_until_0_28() -> None:
    """0.27 takes any name everywhere else, and refuses its whole configuration for one here."""
    team = alertmanager_config(spec={"inhibitRules": [{"equal": ["k8s.pod"]}]})
    assert "spec.inhibitRules[0].equal: 'k8s.pod' is not a label name" in skipped_message(team, version="v0.27.0")
    assert configured(team)["inhibit_rules"][0]["equal"] == ["k8s.pod"]


def test_without_a_route_only_the_inhibition_rules_count() -> None:
    team = alertmanager_config(spec={"route": None, "inhibitRules": [{"equal": ["a"]}]})
    result = configured(team)
    assert "routes" not in result["route"]
    assert [r["name"] for r in result["receivers"]] == ["everybody"]
    assert len(result["inhibit_rules"]) == 1


def test_both_versions_name_their_time_intervals() -> None:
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


def test_a_wrong_one_is_left_out_alone() -> None:
    wrong = alertmanager_config("wrong", {"route": {"receiver": "nobody"}})
    result = skipped_message(alertmanager_config("right"), wrong)
    assert result == (
        "InvalidRoute: left out: AlertmanagerConfig default/wrong: spec.route.receiver: "
        "there is no receiver 'default/wrong/nobody'"
    )
    routes = configured(alertmanager_config("right"), wrong)["route"]["routes"]
    assert [r["receiver"] for r in routes] == ["default/right/us"]


def test_without_a_selector_the_own_configuration_is_taken_letter_by_letter() -> None:
    own = "# ours\nroute: {receiver: x}\nreceivers: [{name: x}]"
    made = Cluster(alertmanager(), alertmanager_config())
    made.secret("alertmanager-a", alertmanager_yaml=own)
    assert config_text(made.plan("a", kind="Alertmanager")) == own


def test_the_own_configuration_keeps_what_python_would_read_otherwise() -> None:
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


def test_names_may_be_words_that_mean_something_to_python() -> None:
    """And a plain `=` is no mistake in YAML."""
    named = """
route: {receiver: 1, routes: [{receiver: off, mute_time_intervals: [no]}]}
receivers: [{name: 1}, {name: off}]
time_intervals: [{name: no}]
templates: [=]
"""
    assert "receiver: off" in config_text(planned(alertmanager_config(), own=named))


def test_nobody_is_told_where_nothing_is_configured() -> None:
    made = Cluster(alertmanager(**SELECTING))
    result = yaml.safe_load(config_text(made.plan("a", kind="Alertmanager")))
    assert result == {"route": {"receiver": "null"}, "receivers": [{"name": "null"}]}


def test_who_is_told_stays_when_the_configuration_goes() -> None:
    """Secrets are deleted by mistake; prometheus-operator then goes on with a configuration that tells nobody."""
    told = {"status": {"conditions": [{"type": "Configured", "status": "True"}]}}
    made = Cluster({**alertmanager(**SELECTING), **told})
    plan = made.plan("a", kind="Alertmanager")
    assert (plan.refused, plan.steps, plan.reasons[0].code) == (True, (), "SecretMissing")
    made.secret_there("alertmanager-a")
    assert not made.plan("a", kind="Alertmanager").refused, "it was not read yet"
    made.secret("alertmanager-a", alertmanager_yaml=BASE_CONFIG)
    assert "everybody" in config_text(made.plan("a", kind="Alertmanager"))


def test_an_own_configuration_that_alertmanager_would_refuse_changes_nothing() -> None:
    where = "Secret default/alertmanager-a, alertmanager.yaml"
    assert refusal(own="route: {receiver: x}") == f"InvalidRoute: {where}: route.receiver: there is no receiver 'x'"
    assert refusal(own="a: [") == f"InvalidYAML: {where}: not YAML in line 2"
    assert refusal(own="[]") == f"InvalidYAML: {where}: not a mapping"
    assert refusal(own="route: []") == f"InvalidRoute: {where}: route: needs a receiver for what no other route takes"
    assert "$(HOME)" in refusal(own=f"# $(HOME)\n{BASE_CONFIG}")
    assert "global.pagerduty_url: is not a URL" in refusal(own=f"global: {{pagerduty_url: example.com}}\n{BASE_CONFIG}")


@pytest.mark.parametrize(
    ("settings", "integration"),
    [
        ("slack_app_token: t", "slack_configs: [{channel: c}]"),
        ("", "slack_configs: [{channel: c, app_token: t}]"),
        ("telegram_bot_token: t", "telegram_configs: [{chat_id: 1}]"),
        ("", "webhook_configs: [{url: 'http://h/{{ .GroupLabels.team }}'}]"),
    ],
)
def test_what_later_releases_take_is_taken(settings: str, integration: str) -> None:
    own = f"global: {{{settings}}}\nroute: {{receiver: x}}\nreceivers: [{{name: x, {integration}}}]"
    assert refusal(own=own, version="v0.31.0") == ""


def test_an_alertmanager_config_takes_the_place_of_the_own_configuration() -> None:
    settings = {
        "smtp": {"from": "a@b.c", "smartHost": {"host": "mail", "port": "25"}, "requireTLS": False},
        "slackApiUrl": {"name": "s", "key": "url"},
        "telegram": {"apiURL": "https://t.example.com"},
    }
    configuration = {
        "name": "base", "global": settings, "templates": [{"configMap": {"name": "t", "key": "mail.tmpl"}}],
    }  # fmt: skip
    made = cluster(alertmanager_config("base"), alertmanager_config("team"), alertmanagerConfiguration=configuration)
    made.secret("s", url="https://hooks.example.com\n")
    made.config_map("t", mail_tmpl="")
    result = yaml.safe_load(config_text(made.plan("a", kind="Alertmanager")))
    assert result["global"] == {
        "smtp_from": "a@b.c", "smtp_smarthost": "mail:25", "smtp_require_tls": False,
        "slack_api_url": "https://hooks.example.com", "telegram_api_url": "https://t.example.com",
    }  # fmt: skip
    assert result["route"]["receiver"] == "default/base/us"
    assert "matchers" not in result["route"]
    assert [r["receiver"] for r in result["route"]["routes"]] == ["default/team/us"]
    assert result["templates"] == ["/etc/alertmanager/templates/mail.tmpl"]
    assert "there is no AlertmanagerConfig default/gone" in refusal(alertmanagerConfiguration={"name": "gone"})


def test_members_wait_for_no_template_that_is_missing() -> None:
    """A pod that mounts it would never start, and the only member may be the one that gave way to it."""
    desired = {"name": "base", "templates": [{"configMap": {"name": "t", "key": "mail.tmpl"}}]}
    result = refusal(alertmanager_config("base"), alertmanagerConfiguration=desired)
    assert result.startswith(
        "ReferenceMissing: spec.alertmanagerConfiguration.templates: ConfigMap default/t, key mail"
    )
