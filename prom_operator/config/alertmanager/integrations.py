"""Validate the integrations of a receiver.

Source: Alertmanager, config/notifiers.go and config.go; prometheus/common, config/http_config.go.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, NamedTuple

from prom_operator.config.errors import ConfigError
from prom_operator.config.references import NOT_READ
from prom_operator.config.syntax import parse_url

Section = Mapping[str, Any]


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
    "jira_configs": (
        Requirement(("project",)),
        Requirement(("issue_type",)),
        Requirement(("api_url",), "jira_api_url"),
    ),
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
UNREAD_GLOBALS: Section = {
    name: NOT_READ
    for needs in REQUIREMENTS.values()
    for need in needs
    for name in (need.global_field, need.alternative)
    if name
}
"""Placeholder global section for `plan`, which reads no Secrets: every global default is assumed to be set."""
_URLS = frozenset({"api_url", "webhook_url"})
_WITH_URL = frozenset({"pagerduty_configs", "webhook_configs"})
_RESERVED = frozenset({
    "routing_key", "message_type", "state_message", "entity_display_name", "monitoring_tool", "entity_id",
    "entity_state",
})  # fmt: skip
_RESPONDERS = frozenset({"team", "teams", "user", "escalation", "schedule"})
_PARSE_MODES = frozenset({"", "Markdown", "MarkdownV2", "HTML"})


def check_integration(kind: str, spec: Section, settings: Section, path: str) -> None:
    """Raise ConfigError if Alertmanager would reject the integration."""
    for need in REQUIREMENTS.get(kind, ()):
        shared = (need.global_field, need.alternative)
        if not any(_is_set(spec, name) for name in need.fields) and not any(_is_set(settings, name) for name in shared):
            also = f" unless global.{need.global_field} is set" if need.global_field else ""
            raise ConfigError("InvalidReceiver", f"{path}: {' or '.join(need.fields)} is required{also}")
    for name, value in spec.items():
        if value and spec.get(f"{name}_file"):
            raise ConfigError("InvalidReceiver", f"{path}: set only one of {name} and {name}_file")
        if isinstance(value, str) and _is_url(kind, name):
            # Newer versions allow a template in a webhook URL.
            check_url(value.partition("{{")[0], f"{path}.{name}")
    if spec.get("http_config"):
        check_http(spec["http_config"], f"{path}.http_config")
    if spec.get("tls_config"):
        check_tls(spec["tls_config"], f"{path}.tls_config")
    if problem := _integration_error(kind, spec):
        raise ConfigError("InvalidReceiver", f"{path}{problem}")


def check_globals(spec: Section) -> None:
    """Check that the global section has valid URLs and does not set both a field and its `_file` variant."""
    for name, value in spec.items():
        if value and spec.get(f"{name}_file"):
            raise ConfigError("InvalidReceiver", f"global: set only one of {name} and {name}_file")
        if isinstance(value, str) and name.endswith("_url"):
            check_url(value, f"global.{name}")


def _is_url(kind: str, name: str) -> bool:
    return name in _URLS and kind != "sns_configs" if name != "url" else kind in _WITH_URL


def _is_set(spec: Section, name: str) -> bool:
    return bool(spec.get(name) or spec.get(f"{name}_file"))


def _integration_error(kind: str, spec: Section) -> str:
    """Return an integration-specific error to append to the integration's path, or an empty string."""
    match kind:
        case "webex_configs" if not (spec.get("http_config") or {}).get("authorization"):
            return ".http_config.authorization: Required, but missing"
        case "telegram_configs" if spec.get("parse_mode", "") not in _PARSE_MODES:
            return f".parse_mode: {spec['parse_mode']!r} must be Markdown, MarkdownV2 or HTML"
        case "wechat_configs" if spec.get("message_type") not in (None, "", "text", "markdown"):
            return f".message_type: {spec['message_type']!r} must be text or markdown"
        case "victorops_configs" if taken := sorted(_RESERVED & set(spec.get("custom_fields") or ())):
            return f".custom_fields: {taken[0]} is a reserved field name"
        case "sns_configs" if _has_partial_keys(spec.get("sigv4") or {}):
            return ".sigv4: access_key and secret_key must be set together"
        case "sns_configs" if sum(1 for n in ("target_arn", "topic_arn", "phone_number") if spec.get(n)) % 2 == 0:
            return ": set exactly one of target_arn, topic_arn and phone_number"
        case "email_configs":
            return _email_error(spec)
        case "opsgenie_configs":
            return next(filter(None, map(_responder_error, spec.get("responders") or ())), "")
        case "slack_configs":
            return _slack_error(spec)
    return ""


def _has_partial_keys(sigv4: Section) -> bool:
    return bool(sigv4.get("access_key")) != bool(sigv4.get("secret_key"))


def _email_error(spec: Section) -> str:
    headers = [name.lower() for name in spec.get("headers") or ()]
    if len(set(headers)) != len(headers):
        return ".headers: duplicate header name (names are case-insensitive)"
    host, colon, port = str(spec.get("smarthost") or "x:25").rpartition(":")
    bracketed = host.startswith("[") and host.endswith("]")
    if not colon or not port or "]" in port or (not bracketed and set(host) & set(":[]")):
        return f".smarthost: {spec['smarthost']!r} is not an address such as mail.example.com:587"
    return ""


def _slack_error(spec: Section) -> str:
    """Check that required fields are not empty; the CRD schema only checks that they are present."""
    for action in spec.get("actions") or ():
        if not action.get("type") or not action.get("text"):
            return ".actions: each action requires a type and a text"
        if not action.get("url") and not action.get("name"):
            return ".actions: each action requires a url or a name"
        if action.get("confirm") and not action["confirm"].get("text"):
            return ".actions.confirm: text is required"
    if not all(field.get("title") and field.get("value") for field in spec.get("fields") or ()):
        return ".fields: each field requires a title and a value"
    return ""


def _responder_error(responder: Section) -> str:
    if not any(responder.get(name) for name in ("id", "name", "username")):
        return ".responders: each responder requires an id, a name or a username"
    kind = str(responder.get("type", ""))
    if "{{" not in kind and kind.lower() not in _RESPONDERS:
        return f".responders: type {kind!r} must be one of {', '.join(sorted(_RESPONDERS))}"
    return ""


def check_http(spec: Section, path: str) -> None:
    """Validate the credentials, proxy and TLS settings of an `http_config`."""
    config = [n for n in ("basic_auth", "authorization", "oauth2", "bearer_token", "bearer_token_file") if spec.get(n)]
    if len(config) > 1:
        raise ConfigError("ConflictingCredentials", f"{path}: set only one of {' and '.join(config)}")
    if str((spec.get("authorization") or {}).get("type", "")).strip().lower() == "basic":
        raise ConfigError("InvalidAuthorization", f"{path}.authorization.type: cannot be Basic; use basicAuth")
    if oauth2 := spec.get("oauth2"):
        if not oauth2.get("client_id") or not oauth2.get("token_url"):
            raise ConfigError("InvalidAuthorization", f"{path}.oauth2: client_id and token_url are required")
        check_url(oauth2["token_url"], f"{path}.oauth2.token_url")
        _check_proxy(oauth2, f"{path}.oauth2")
        check_tls(oauth2.get("tls_config") or {}, f"{path}.oauth2.tls_config")
    _check_proxy(spec, path)
    check_tls(spec.get("tls_config") or {}, f"{path}.tls_config")


def _check_proxy(spec: Section, path: str) -> None:
    url, environment = spec.get("proxy_url"), spec.get("proxy_from_environment")
    if url:
        check_url(url, f"{path}.proxy_url", absolute=False)
    if environment and (url or spec.get("no_proxy")):
        raise ConfigError("InvalidProxy", f"{path}: proxy_from_environment conflicts with proxy_url and no_proxy")
    if not url and spec.get("no_proxy"):
        raise ConfigError("InvalidProxy", f"{path}: no_proxy requires proxy_url")
    if not url and not environment and spec.get("proxy_connect_header"):
        raise ConfigError("InvalidProxy", f"{path}: proxy_connect_header requires a proxy")


def check_tls(spec: Section, path: str) -> None:
    """Validate the client certificate and the version range of a `tls_config`."""
    if bool(spec.get("cert_file")) != bool(spec.get("key_file")):
        raise ConfigError("InvalidTLS", f"{path}: the client certificate and key must be set together")
    low, high = spec.get("min_version"), spec.get("max_version")
    if low and high and low > high:
        raise ConfigError("InvalidTLS", f"{path}: minVersion {low} is higher than maxVersion {high}")


def check_url(text: str, path: str, *, absolute: bool = True) -> None:
    """Validate a URL; an `absolute` one needs a scheme and a host. The message omits it because it may be secret."""
    if text == NOT_READ:
        return
    parts = parse_url(text)
    if parts is None or (absolute and not (parts.scheme in ("http", "https") and parts.netloc)):
        raise ConfigError("InvalidURL", f"{path}: must be a URL such as https://host/path")
