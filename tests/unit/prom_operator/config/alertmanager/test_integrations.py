"""Each integration in Alertmanager's own words, and what it cannot do without."""

from typing import Any

import pytest
import yaml

from tests.support.prom.alertmanager import cluster, config_text, skipped_message
from tests.support.prom.observations import alertmanager_config, find_applied

KEY = {"name": "s", "key": "k"}
URL = {"name": "s", "key": "url"}
SLACK: dict[str, Any] = {"apiURL": URL}


def receiver(kind: str, version: str = "v0.28.1", **given: Any) -> Any:
    """The one integration of a receiver; what is wrong with it, where it is left out."""
    made = cluster(alertmanager_config(spec={"receivers": [{"name": "us", kind: [given]}]}), version=version)
    made.secret("s", k="secret", url=" https://h.example.com/s\n")
    plan = made.plan("a", kind="Alertmanager")
    complete = next(c for c in plan.conditions if c.type == "ConfigurationComplete")
    if complete.status == "False":
        return complete.message.partition("spec.")[2]
    (result,) = (v for k, v in yaml.safe_load(config_text(plan))["receivers"][1].items() if k != "name")
    return result[0]


@pytest.mark.parametrize(
    ("kind", "given", "said"),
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
def test_said_in_alertmanagers_words(kind: str, given: dict[str, Any], said: dict[str, Any]) -> None:
    assert receiver(kind, **given) == said


@pytest.mark.parametrize(
    ("kind", "given", "wrong"),
    [
        ("slackConfigs", {}, "api_url or app_token is not set, and global.slack_api_url neither"),
        ("slackConfigs", SLACK | {"actions": [{"type": "", "text": "t", "url": "https://a"}]}, "a type and a text"),
        ("slackConfigs", SLACK | {"actions": [{"type": "button", "text": "t"}]}, "a url or a name"),
        ("slackConfigs",
         SLACK | {"actions": [{"type": "button", "text": "t", "url": "https://a", "confirm": {"text": ""}}]},
         ".actions.confirm: needs a text"),
        ("slackConfigs", SLACK | {"fields": [{"title": "t", "value": ""}]}, "a title and a value"),
        ("emailConfigs", {"to": "a@b.c"}, "smarthost is not set, and global.smtp_smarthost neither"),
        ("emailConfigs", {"to": "a", "from": "b", "smarthost": "mail"}, "'mail' is not an address such as"),
        ("webhookConfigs", {"url": "hook"}, "is not a URL such as"),
        ("webhookConfigs", {"url": "http://${team}.example.com/"}, "is not a URL such as"),
        ("webhookConfigs",
         {"url": "http://a", "httpConfig": {"basicAuth": {"username": KEY}, "bearerTokenSecret": KEY}},
         "basic_auth and bearer_token are set: keep one of them"),
        ("pagerdutyConfigs", {"routingKey": {"name": "gone", "key": "k"}}, "Secret default/gone, key k: it"),
        ("telegramConfigs", {"botToken": KEY}, "chat_id is not set"),
        ("opsgenieConfigs", {"apiKey": KEY, "responders": [{"type": "boss", "id": "1"}]}, "'boss' is none of"),
        ("victoropsConfigs", {"apiKey": KEY, "routingKey": "r", "customFields": [{"key": "entity_id", "value": "x"}]},
         "entity_id is a field of its own"),
        ("webexConfigs", {"roomID": "r"}, "http_config.authorization: Required, but missing"),
        ("snsConfigs", {"topicARN": "t", "phoneNumber": "1"}, "one of target_arn, topic_arn and phone_number"),
    ],
)  # fmt: skip
def test_left_out_where_alertmanager_would_refuse_everything(kind: str, given: dict[str, Any], wrong: str) -> None:
    result = receiver(kind, **given)
    assert isinstance(result, str)
    assert wrong in result


def test_an_older_alertmanager_is_not_told_what_it_does_not_know() -> None:
    telegram: dict[str, Any] = {"botToken": KEY, "chatID": 1, "messageThreadID": 2}
    assert receiver("telegramConfigs", **telegram)["message_thread_id"] == 2
    assert "message_thread_id" not in receiver("telegramConfigs", "v0.27.0", **telegram)
    assert "needs Alertmanager 0.24, not 0.23.0" in receiver("telegramConfigs", "v0.23.0", **telegram)
    assert "needs Alertmanager 0.23, not 0.22.2" in receiver("snsConfigs", "v0.22.2", topicARN="t")


def test_a_message_never_holds_a_secret() -> None:
    made = cluster(alertmanager_config(spec={"receivers": [{"name": "us", "webhookConfigs": [{"urlSecret": KEY}]}]}))
    made.secret("s", k="hunter2")
    plan = made.plan("a", kind="Alertmanager")
    assert "InvalidURL" in str(plan.conditions)
    assert "hunter2" not in str(plan.conditions)


def test_certificates_become_files() -> None:
    tls = {"ca": {"secret": KEY}, "serverName": "n"}
    hook = {"url": "https://a", "httpConfig": {"tlsConfig": tls}}
    made = cluster(alertmanager_config(spec={"receivers": [{"name": "us", "webhookConfigs": [hook]}]}))
    made.secret("s", k="PEM")
    plan = made.plan("a", kind="Alertmanager")
    result = yaml.safe_load(config_text(plan))["receivers"][1]["webhook_configs"][0]["http_config"]["tls_config"]
    (file,) = find_applied(plan, "Secret", "alertmanager-a-tls-assets-0")["data"]
    assert result == {"ca_file": f"/etc/alertmanager/certs/{file}", "server_name": "n", "insecure_skip_verify": False}


def test_a_misspelt_route_does_not_get_everything() -> None:
    route = {"receiver": "us", "routes": [{"receiver": "us", "matcher": [{"name": "a", "value": "b"}]}]}
    assert "spec.route.routes[0]: Object contains unknown field matcher" in skipped_message(
        alertmanager_config(spec={"route": route})
    )


def test_the_way_to_a_token_is_as_the_resource_says() -> None:
    proxy = {"proxyUrl": "http://proxy:3128", "noProxy": "t"}
    oauth2 = {"clientId": {"secret": KEY}, "clientSecret": KEY, "tokenUrl": "https://t/", **proxy}
    token = receiver("webhookConfigs", url="https://a", httpConfig={"oauth2": oauth2})["http_config"]["oauth2"]
    assert (token["proxy_url"], token["no_proxy"]) == ("http://proxy:3128", "t")


def test_a_setting_of_tokens_that_is_news_is_left_out() -> None:
    oauth2 = {"clientId": {"secret": KEY}, "clientSecret": KEY, "tokenUrl": "https://t/", "tlsConfig": {}}
    for version, known in (("v0.23.0", False), ("v0.24.0", True)):
        result = receiver("webhookConfigs", url="https://a", httpConfig={"oauth2": oauth2}, version=version)
        assert ("tls_config" in result["http_config"]["oauth2"]) is known
