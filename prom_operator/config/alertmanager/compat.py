"""The Alertmanager version that introduced each field.

Older versions get a configuration without the field, because one unknown field makes them reject the whole file.
Source: Alertmanager, CHANGELOG.md.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from functools import cache
from typing import Any

from msgspec import Struct
from msgspec.structs import FieldInfo, fields, replace

from common.sdk import Version
from prom_operator.api import alertmanager, notifiers
from prom_operator.api.alertmanager_config import Route
from prom_operator.api.shared import OAuth2, SafeTlsConfig

NEWEST_KNOWN = (0, 35)
"""Later releases may have template functions and feature flags that we do not know."""
URL_TEMPLATES_SINCE = (0, 31)
_PROXY = {"no_proxy": (0, 26), "proxy_from_environment": (0, 26), "proxy_connect_header": (0, 26)}
_SINCE: Mapping[type, Mapping[str, tuple[int, int]]] = {
    alertmanager.AlertmanagerSpec: {
        "cluster_tls": (0, 24), "cluster_label": (0, 26), "enable_features": (0, 27), "limits": (0, 28),
        "cluster_peer_name": (0, 30),
    },
    alertmanager.Global: {"mattermost": (0, 32)},
    alertmanager.GlobalSmtp: {"tls_config": (0, 28), "force_implicit_tls": (0, 31)},
    alertmanager.GlobalTelegram: {"bot_token": (0, 31), "bot_token_file": (0, 31)},
    notifiers.Discord: {"content": (0, 28), "username": (0, 28), "avatar_url": (0, 28)},
    notifiers.Email: {"threading": (0, 30), "force_implicit_tls": (0, 31)},
    notifiers.HttpConfig: {**_PROXY, "enable_http2": (0, 25)},
    notifiers.MsTeams: {"summary": (0, 27)},
    notifiers.OpsGenie: {"entity": (0, 24), "actions": (0, 24), "update_alerts": (0, 24)},
    notifiers.PagerDuty: {"source": (0, 25), "timeout": (0, 30)},
    notifiers.Pushover: {
        "device": (0, 26), "user_key_file": (0, 26), "token_file": (0, 26), "ttl": (0, 27), "monospace": (0, 29),
    },
    notifiers.Sigv4: {"external_id": (0, 34)},
    notifiers.Slack: {"timeout": (0, 30), "message_text": (0, 31), "update_message": (0, 32)},
    notifiers.Sns: {"use_aws_http_client": (0, 33)},
    notifiers.Telegram: {"bot_token_file": (0, 26), "message_thread_id": (0, 28)},
    notifiers.Webhook: {"timeout": (0, 28), "payload": (0, 32)},
    OAuth2: {**_PROXY, "tls_config": (0, 24), "proxy_url": (0, 25)},
    Route: {"active_time_intervals": (0, 24), "labels": (0, 34)},
    SafeTlsConfig: {"min_version": (0, 25), "max_version": (0, 25)},
}  # fmt: skip


def supported[Part: Struct](part: Part, version: Version) -> Part:
    """Return a struct without those of its own fields that the version lacks."""
    too_new = {name for name, since in _SINCE.get(type(part), {}).items() if version < since}
    return replace(part, **{f.name: default for f, default in _defaults(type(part)) if f.name in too_new})


def unsupported_fields(part: object, version: Version, path: str) -> Iterator[str]:
    """Yield the path of each field, at any depth, that is set but has no effect with the version."""
    if isinstance(part, tuple):
        for i, item in enumerate(part):
            yield from unsupported_fields(item, version, f"{path}[{i}]")
    elif isinstance(part, Struct):
        releases = _SINCE.get(type(part), {})
        for item, value in set_fields(part):
            location = f"{path}.{item.encode_name}"
            if version < releases.get(item.name, ()):
                yield f"{location} ({requirement(releases[item.name])})"
            else:
                yield from unsupported_fields(value, version, location)
        if isinstance(part, notifiers.Webhook) and "{{" in part.url and version < URL_TEMPLATES_SINCE:
            yield f"the template in {path}.url ({requirement(URL_TEMPLATES_SINCE)})"


def requirement(since: tuple[int, int]) -> str:
    """Return the words for a minimum version."""
    return f"requires Alertmanager {since[0]}.{since[1]}"


def set_fields(part: Struct) -> Iterator[tuple[FieldInfo, Any]]:
    """Yield the fields that differ from their defaults, with their values."""
    for item, default in _defaults(type(part)):
        if (value := getattr(part, item.name)) != default:
            yield item, value


@cache
def _defaults(type_: type[Struct]) -> tuple[tuple[FieldInfo, object], ...]:
    return tuple((f, f.default_factory() if callable(f.default_factory) else f.default) for f in fields(type_))
