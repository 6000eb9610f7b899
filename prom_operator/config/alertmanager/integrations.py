"""Validate the integrations of a receiver.

Source: Alertmanager, config/notifiers.go and config.go.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import NamedTuple

from common.sdk import JsonMapping, Version
from common.sdk.workload import NOT_READ
from prom_operator.config.alertmanager.compat import URL_TEMPLATES_SINCE, requirement
from prom_operator.config.alertmanager.templates import plain_template_error
from prom_operator.config.errors import ConfigError
from prom_operator.config.strict.connections import (
    check_http,
    check_sigv4,
    check_tls,
    check_url,
    has_authorization,
    is_url,
    split_host_port,
)


class Requirement(NamedTuple):
    """One of `fields`, its `<name>_file` variant, or a field of the global section must be set."""

    fields: tuple[str, ...]
    global_field: str = ""
    alternative: str = ""
    """A second global field that also satisfies the requirement."""


_WEBHOOK_URL = (Requirement(("webhook_url",)),)
REQUIREMENTS: Mapping[str, tuple[Requirement, ...]] = {
    "discord_configs": _WEBHOOK_URL,
    "email_configs": (
        Requirement(("to",)),
        Requirement(("smarthost",), "smtp_smarthost"),
        Requirement(("from",), "smtp_from"),
    ),
    "incidentio_configs": (Requirement(("url",)),),
    "jira_configs": (
        Requirement(("project",)),
        Requirement(("issue_type",)),
        Requirement(("api_url",), "jira_api_url"),
    ),
    "mattermost_configs": (Requirement(("webhook_url",), "mattermost_webhook_url"),),
    "msteams_configs": _WEBHOOK_URL,
    "msteamsv2_configs": _WEBHOOK_URL,
    "opsgenie_configs": (Requirement(("api_key",), "opsgenie_api_key"),),
    "pagerduty_configs": (Requirement(("routing_key", "service_key")),),
    "pushover_configs": (Requirement(("user_key",)), Requirement(("token",))),
    "rocketchat_configs": (
        Requirement(("token",), "rocketchat_token"),
        Requirement(("token_id",), "rocketchat_token_id"),
    ),
    "slack_configs": (Requirement(("api_url", "app_token"), "slack_api_url", "slack_app_token"),),
    "telegram_configs": (Requirement(("bot_token",), "telegram_bot_token"), Requirement(("chat_id",))),
    "victorops_configs": (Requirement(("routing_key",)), Requirement(("api_key",), "victorops_api_key")),
    "webex_configs": (Requirement(("room_id",)),),
    "webhook_configs": (Requirement(("url",)),),
    "wechat_configs": (
        Requirement(("api_secret",), "wechat_api_secret"),
        Requirement(("corp_id",), "wechat_api_corp_id"),
    ),
}
UNREAD_GLOBALS: JsonMapping = {
    name: NOT_READ
    for needs in REQUIREMENTS.values()
    for need in needs
    for name in (need.global_field, need.alternative)
    if name
}
"""Placeholder global section for `plan`, which reads no Secrets: every global default is assumed to be set."""
_URLS = frozenset({"api_url", "webhook_url"})
SLACK_BOT_URL = "https://slack.com/api/chat.postMessage"
_RESERVED = frozenset({
    "routing_key", "message_type", "state_message", "entity_display_name", "monitoring_tool", "entity_id",
    "entity_state",
})  # fmt: skip
_RESPONDERS = {"team": (0, 0), "teams": (0, 24), "user": (0, 0), "escalation": (0, 0), "schedule": (0, 0)}
_OPTIONAL_SECRET_SINCE = (0, 27)
_RESPONDER_TEMPLATES_SINCE = (0, 25)
_SLACK_INHERITED_UPDATES_SINCE = (0, 35)
_PARSE_MODES = frozenset({"", "Markdown", "MarkdownV2", "HTML"})


class _Fault(NamedTuple):
    field: str
    """Empty if it is about the whole integration."""
    problem: str

    def below(self, path: str) -> ConfigError:
        return ConfigError.at("InvalidReceiver", f"{path}.{self.field}" if self.field else path, self.problem)


def check_integration(kind: str, spec: JsonMapping, settings: JsonMapping, version: Version, path: str) -> None:
    """Raise ConfigError if Alertmanager would reject the integration."""
    if getattr(spec, "unchecked", False):
        return
    for need in REQUIREMENTS.get(kind, ()):
        shared = (need.global_field, need.alternative)
        if not any(_is_set(spec, name) for name in need.fields) and not any(_is_set(settings, name) for name in shared):
            also = f" unless global.{need.global_field} is set" if need.global_field else ""
            raise ConfigError.at("InvalidReceiver", path, f"{' or '.join(need.fields)} is required{also}")
    _check_settings(spec, version, path)
    for name, value in spec.items():
        if value and (kind, name) == ("webhook_configs", "url"):
            _check_webhook_url(value, version, f"{path}.url")
        elif isinstance(value, str) and _is_url(kind, name):
            check_url(value, f"{path}.{name}")
    if fault := _integration_error(kind, spec, settings, version):
        raise fault.below(path)


def check_globals(spec: JsonMapping, version: Version) -> None:
    """Raise ConfigError if Alertmanager would reject the global section."""
    _check_settings(spec, version, "global")
    for name, value in spec.items():
        if isinstance(value, str) and name.endswith("_url"):
            check_url(value, f"global.{name}")
    url = spec.get("slack_api_url") or spec.get("slack_api_url_file")
    if _is_set(spec, "slack_app_token") and url and url not in (spec.get("slack_app_url", SLACK_BOT_URL), NOT_READ):
        raise ConfigError.at("InvalidReceiver", "global", "set only one of slack_app_token and slack_api_url")
    if fault := _smarthost_error(spec, "smtp_smarthost"):
        raise fault.below("global")


def _check_settings(spec: JsonMapping, version: Version, path: str) -> None:
    for name, value in spec.items():
        if value and spec.get(f"{name}_file"):
            raise ConfigError.at("InvalidReceiver", path, f"set only one of {name} and {name}_file")
        if value and name == "http_config":
            check_http(value, f"{path}.{name}", needs_secret=version < _OPTIONAL_SECRET_SINCE)
        if value and name == "sigv4":
            check_sigv4(value, f"{path}.{name}")
        if value and name in ("tls_config", "smtp_tls_config"):
            check_tls(value, f"{path}.{name}")


def _check_webhook_url(text: str, version: Version, path: str) -> None:
    """Older versions take a template literally. The messages quote nothing, because the URL may be secret."""
    if "{{" not in text:
        check_url(text, path)
    elif version < URL_TEMPLATES_SINCE:
        if not is_url(text):
            raise ConfigError.at("InvalidURL", path, f"a template {requirement(URL_TEMPLATES_SINCE)}, not {version}")
    elif plain_template_error(text, version):
        advice = "check its syntax, and use only Go's own functions, such as urlquery"
        raise ConfigError.at("InvalidTemplate", path, f"invalid template; {advice}")


def _is_url(kind: str, name: str) -> bool:
    return name in _URLS and kind != "sns_configs" if name != "url" else kind == "pagerduty_configs"


def _is_set(spec: JsonMapping, name: str) -> bool:
    return bool(spec.get(name) or spec.get(f"{name}_file"))


def _integration_error(kind: str, spec: JsonMapping, settings: JsonMapping, version: Version) -> _Fault | None:
    match kind:
        case "webex_configs" if not has_authorization(spec.get("http_config")):
            return _Fault("http_config.authorization", "Required, but missing")
        case "telegram_configs" if spec.get("parse_mode", "") not in _PARSE_MODES:
            return _Fault("parse_mode", f"{spec['parse_mode']!r} must be Markdown, MarkdownV2 or HTML")
        case "wechat_configs" if spec.get("message_type") not in (None, "", "text", "markdown"):
            return _Fault("message_type", f"{spec['message_type']!r} must be text or markdown")
        case "victorops_configs" if taken := sorted(_RESERVED & set(spec.get("custom_fields") or ())):
            return _Fault("custom_fields", f"{taken[0]} is a reserved field name")
        case "pushover_configs" if spec.get("html") and spec.get("monospace"):
            return _Fault("", "set only one of html and monospace")
        case "webhook_configs" if (spec.get("max_alerts") or 0) < 0:
            return _Fault("max_alerts", "must not be negative")
        case "jira_configs" if spec.get("api_type", "auto") not in ("auto", "cloud", "datacenter"):
            return _Fault("api_type", "must be auto, cloud or datacenter")
        case "incidentio_configs" if _is_set(spec, "alert_source_token") and has_authorization(spec.get("http_config")):
            return _Fault("", "set only one of alert_source_token and http_config.authorization")
    return _nested_error(kind, spec, settings, version)


def _nested_error(kind: str, spec: JsonMapping, settings: JsonMapping, version: Version) -> _Fault | None:
    match kind:
        case "mattermost_configs":
            return next(
                filter(None, (_fields_error(part or {}) for part in (spec, *spec.get("attachments", ())))), None
            )
        case "sns_configs":
            return _sns_error(spec)
        case "email_configs":
            return _email_error(spec)
        case "opsgenie_configs":
            return next(
                filter(None, (_responder_error(item or {}, version) for item in spec.get("responders") or ())), None
            )
        case "slack_configs":
            return (
                _slack_error(spec) or _slack_token_error(spec, settings) or _slack_update_error(spec, settings, version)
            )
    return None


def _sns_error(spec: JsonMapping) -> _Fault | None:
    if sum(1 for name in ("target_arn", "topic_arn", "phone_number") if spec.get(name)) % 2 == 0:
        return _Fault("", "set exactly one of target_arn, topic_arn and phone_number")
    return None


def _email_error(spec: JsonMapping) -> _Fault | None:
    headers = [name.lower() for name in spec.get("headers") or ()]
    if len(set(headers)) != len(headers):
        return _Fault("headers", "duplicate header name (names are case-insensitive)")
    if (spec.get("threading") or {}).get("enabled") and {"references", "in-reply-to"} & set(headers):
        return _Fault("headers", "References and In-Reply-To conflict with threading")
    return _smarthost_error(spec, "smarthost")


def _smarthost_error(spec: JsonMapping, name: str) -> _Fault | None:
    if spec.get(name) and split_host_port(str(spec[name])) is None:
        return _Fault(name, f"{spec[name]!r} is not an address such as mail.example.com:587")
    return None


def _slack_update_error(spec: JsonMapping, settings: JsonMapping, version: Version) -> _Fault | None:
    """Only Slack's API for bots can update a message. An app token selects that API."""
    url = spec.get("api_url") or spec.get("api_url_file")
    if not url and version >= _SLACK_INHERITED_UPDATES_SINCE:
        has_token = _is_set(spec, "app_token") or _is_set(settings, "slack_app_token")
        url = SLACK_BOT_URL if has_token else settings.get("slack_api_url")
    if spec.get("update_message") and url not in (SLACK_BOT_URL, NOT_READ):
        return _Fault("update_message", f"requires a bot token, and {SLACK_BOT_URL} as api_url")
    return None


def _slack_token_error(spec: JsonMapping, settings: JsonMapping) -> _Fault | None:
    if _is_set(spec, "api_url") and _is_set(spec, "app_token"):
        return _Fault("", "set only one of api_url and app_token")
    if _is_set(spec, "api_url") or _is_set(spec, "app_token") or _is_set(settings, "slack_api_url"):
        return None
    if has_authorization(spec.get("http_config", settings.get("http_config"))):
        return _Fault("", "http_config.authorization conflicts with global.slack_app_token; set api_url")
    return None


def _slack_error(spec: JsonMapping) -> _Fault | None:
    """Check that required fields are not empty; the CRD schema only checks that they are present."""
    for action in (action for action in spec.get("actions") or () if action is not None):
        if not action.get("type") or not action.get("text"):
            return _Fault("actions", "each action requires a type and a text")
        if not action.get("url") and not action.get("name"):
            return _Fault("actions", "each action requires a url or a name")
        if action.get("confirm") and not action["confirm"].get("text"):
            return _Fault("actions.confirm", "text is required")
    return _fields_error(spec)


def _fields_error(spec: JsonMapping) -> _Fault | None:
    if not all(field.get("title") and field.get("value") for field in spec.get("fields") or () if field is not None):
        return _Fault("fields", "each field requires a title and a value")
    return None


def _responder_error(responder: JsonMapping, version: Version) -> _Fault | None:
    if not any(responder.get(name) for name in ("id", "name", "username")):
        return _Fault("responders", "each responder requires an id, a name or a username")
    kind = str(responder.get("type", ""))
    if "{{" not in kind and kind.lower() not in _RESPONDERS:
        return _Fault("responders", f"type {kind!r} must be one of {', '.join(sorted(_RESPONDERS))}")
    if version < (since := _RESPONDER_TEMPLATES_SINCE if "{{" in kind else _RESPONDERS[kind.lower()]):
        return _Fault("responders", f"type {kind!r} {requirement(since)}")
    problem = plain_template_error(kind, version)
    return _Fault("responders", f"type {kind!r}: {problem}") if problem else None
