"""Conversion and validation of receiver integrations."""

from typing import Any

import pytest
import yaml

from tests.parity.credentials import credentials
from tests.support.prom.alertmanager import cluster, config_text, skipped_message
from tests.support.prom.observations import alertmanager_config, find_applied

KEY = {"name": "s", "key": "k"}
URL = {"name": "s", "key": "url"}
SLACK: dict[str, Any] = {"apiURL": URL}


def receiver(kind: str, version: str = "v0.28.1", **given: Any) -> Any:
    """Return the generated integration, or the error message if the AlertmanagerConfig is skipped."""
    world = cluster(alertmanager_config(spec={"receivers": [{"name": "us", kind: [given]}]}), version=version)
    world.secret("s", k="secret", url=" https://h.example.com/s\n")
    plan = world.plan("a", kind="Alertmanager")
    complete = next(c for c in plan.conditions if c.type == "ConfigurationComplete")
    if complete.status == "False":
        return complete.message.partition("spec.")[2]
    (result,) = (v for k, v in yaml.safe_load(config_text(plan))["receivers"][1].items() if k != "name")
    return result[0]


@pytest.mark.parametrize(
    ("kind", "given", "expected"),
    [
        (
            "slackConfigs",
            {"apiURL": URL, "sendResolved": False, "fields": [{"title": "t", "value": "v", "short": True}]},
            {
                "api_url": "https://h.example.com/s", "send_resolved": False,
                "fields": [{"title": "t", "value": "v", "short": True}],
            },
        ),
        (
            "pagerdutyConfigs",
            {
                "routingKey": KEY, "class": "c", "details": [{"key": "a", "value": "b"}],
                "pagerDutyLinkConfigs": [{"href": "h", "alt": "text"}],
            },
            {"routing_key": "secret", "class": "c", "details": {"a": "b"}, "links": [{"href": "h", "text": "text"}]},
        ),
        (
            "emailConfigs",
            {"to": "a@b.c", "from": "d@e.f", "smarthost": "mail:25", "html": "", "requireTLS": False},
            {"to": "a@b.c", "from": "d@e.f", "smarthost": "mail:25", "html": "", "require_tls": False},
        ),
        ("webhookConfigs", {"url": "http://a", "urlSecret": URL}, {"url": "https://h.example.com/s"}),
        ("webhookConfigs", {"url": "http://a", "timeout": "1d"}, {"url": "http://a", "timeout": "86400s"}),
        ("webhookConfigs", {"url": "http://[::1]:80/a b"}, {"url": "http://[::1]:80/a b"}),
        ("discordConfigs", {"apiURL": URL}, {"webhook_url": "https://h.example.com/s"}),
        (
            "pushoverConfigs",
            {"userKey": KEY, "token": KEY, "sound": "s"},
            {"user_key": "secret", "token": "secret", "sound": "s"},
        ),
        (
            "snsConfigs",
            {"topicARN": "t", "sigv4": {"region": "r", "accessKey": KEY, "secretKey": KEY}},
            {"topic_arn": "t", "sigv4": {"region": "r", "access_key": "secret", "secret_key": "secret"}},
        ),
        (
            "webexConfigs",
            {"roomID": "r", "httpConfig": {"authorization": {"credentials": KEY}, "proxyURL": "http://p:1"}},
            {
                "room_id": "r",
                "http_config": {"authorization": {"type": "Bearer", "credentials": "secret"}, "proxy_url": "http://p:1"},
            },
        ),
    ],
    ids=lambda value: value if isinstance(value, str) else "",
)  # fmt: skip
def test_integration_is_converted(kind: str, given: dict[str, Any], expected: dict[str, Any]) -> None:
    assert receiver(kind, **given) == expected


@pytest.mark.parametrize(
    ("kind", "given", "wrong"),
    [
        ("slackConfigs", {}, "api_url or app_token is required unless global.slack_api_url is set"),
        ("slackConfigs", SLACK | {"actions": [{"type": "", "text": "t", "url": "https://a"}]}, "a type and a text"),
        ("slackConfigs", SLACK | {"actions": [{"type": "button", "text": "t"}]}, "a url or a name"),
        ("slackConfigs",
         SLACK | {"actions": [{"type": "button", "text": "t", "url": "https://a", "confirm": {"text": ""}}]},
         ".actions.confirm: text is required"),
        ("slackConfigs", SLACK | {"fields": [{"title": "t", "value": ""}]}, "a title and a value"),
        ("emailConfigs", {"to": "a@b.c"}, "smarthost is required unless global.smtp_smarthost is set"),
        ("emailConfigs", {"to": "a", "from": "b", "smarthost": "mail"}, "'mail' is not an address such as"),
        ("webhookConfigs", {"url": "http://user@/"}, "must be a URL such as"),
        ("webhookConfigs", {"url": "hook"}, "must be a URL such as"),
        ("webhookConfigs", {"url": "http://${team}.example.com/"}, "must be a URL such as"),
        ("webhookConfigs",
         {"url": "http://a", "httpConfig": {"basicAuth": {"username": KEY}, "bearerTokenSecret": KEY}},
         "set only one of basic_auth and bearer_token"),
        ("pagerdutyConfigs", {"routingKey": {"name": "gone", "key": "k"}}, "Secret default/gone, key k not found"),
        ("telegramConfigs", {"botToken": KEY}, "chat_id is required"),
        ("opsgenieConfigs", {"apiKey": KEY, "responders": [{"type": "boss", "id": "1"}]}, "'boss' must be one of"),
        ("victoropsConfigs", {"apiKey": KEY, "routingKey": "r", "customFields": [{"key": "entity_id", "value": "x"}]},
         "entity_id is a reserved field name"),
        ("webhookConfigs", {"url": "http://a", "httpConfig": {"tlsConfig": {"ca": {"secret": KEY}}}},
         "tlsConfig.ca: no valid PEM certificate"),
        ("webhookConfigs", {"url": "http://a", "maxAlerts": -1}, "max_alerts: must not be negative"),
        ("webexConfigs", {"roomID": "r"}, "http_config.authorization: Required, but missing"),
        ("snsConfigs", {"topicARN": "t", "phoneNumber": "1"}, "one of target_arn, topic_arn and phone_number"),
    ],
)  # fmt: skip
def test_invalid_integration_is_skipped(kind: str, given: dict[str, Any], wrong: str) -> None:
    result = receiver(kind, **given)
    assert isinstance(result, str)
    assert wrong in result


def test_older_versions_get_no_unsupported_settings() -> None:
    telegram: dict[str, Any] = {"botToken": KEY, "chatID": 1, "messageThreadID": 2}
    assert receiver("telegramConfigs", **telegram)["message_thread_id"] == 2
    assert "message_thread_id" not in receiver("telegramConfigs", "v0.27.0", **telegram)
    assert "requires Alertmanager 0.24, not 0.23.0" in receiver("telegramConfigs", "v0.23.0", **telegram)
    assert "requires Alertmanager 0.23, not 0.22.2" in receiver("snsConfigs", "v0.22.2", topicARN="t")


def test_error_message_contains_no_secret() -> None:
    world = cluster(alertmanager_config(spec={"receivers": [{"name": "us", "webhookConfigs": [{"urlSecret": KEY}]}]}))
    world.secret("s", k="hunter2")
    plan = world.plan("a", kind="Alertmanager")
    assert "InvalidURL" in str(plan.conditions)
    assert "hunter2" not in str(plan.conditions)


def test_certificates_become_files() -> None:
    tls = {"ca": {"secret": KEY}, "serverName": "n"}
    hook = {"url": "https://a", "httpConfig": {"tlsConfig": tls}}
    world = cluster(alertmanager_config(spec={"receivers": [{"name": "us", "webhookConfigs": [hook]}]}))
    world.secret("s", k=credentials("default")[0]["stringData"]["ca"])
    plan = world.plan("a", kind="Alertmanager")
    result = yaml.safe_load(config_text(plan))["receivers"][1]["webhook_configs"][0]["http_config"]["tls_config"]
    (file,) = find_applied(plan, "Secret", "alertmanager-a-tls-assets-0")["data"]
    assert result == {"ca_file": f"/etc/alertmanager/certs/{file}", "server_name": "n", "insecure_skip_verify": False}


def test_unknown_field_in_child_route_is_rejected() -> None:
    route = {"receiver": "us", "routes": [{"receiver": "us", "matcher": [{"name": "a", "value": "b"}]}]}
    assert "spec.route.routes[0]: Object contains unknown field matcher" in skipped_message(
        alertmanager_config(spec={"route": route})
    )


def test_oauth2_proxy_settings_are_written() -> None:
    proxy = {"proxyUrl": "http://proxy:3128", "noProxy": "t"}
    oauth2 = {"clientId": {"secret": KEY}, "clientSecret": KEY, "tokenUrl": "https://t/", **proxy}
    token = receiver("webhookConfigs", url="https://a", httpConfig={"oauth2": oauth2})["http_config"]["oauth2"]
    assert (token["proxy_url"], token["no_proxy"]) == ("http://proxy:3128", "t")


def test_oauth2_tls_config_is_omitted_before_0_24() -> None:
    oauth2 = {"clientId": {"secret": KEY}, "clientSecret": KEY, "tokenUrl": "https://t/", "tlsConfig": {}}
    for version, known in (("v0.23.0", False), ("v0.24.0", True)):
        result = receiver("webhookConfigs", url="https://a", httpConfig={"oauth2": oauth2}, version=version)
        assert ("tls_config" in result["http_config"]["oauth2"]) is known
