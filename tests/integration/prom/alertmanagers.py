"""Seeded random AlertmanagerConfigs, generated from their types. Most values are valid, and some are mutated."""

from __future__ import annotations

from random import Random
from typing import Any

from msgspec import inspect as types

from prom_operator.api.alertmanager_config import AlertmanagerConfigSpec, Route
from prom_operator.api.notifiers import HttpConfig, SecretUrl
from prom_operator.api.shared import SecretKey, SecretOrConfigMap

SECRETS = {
    "word": "secret", "empty": "", "url": " https://h.example.com/s \n", "template": "https://{{ .Receiver }}/",
    "slack": "https://slack.com/api/chat.postMessage",
}  # fmt: skip
"""The Secret `s`, apart from its certificates `ca`, `cert` and `key`."""
URLS = ("https://h.example.com/p?a=b#c", "http://h:9/", "http://u:p@[::1]:80/a b", "HTTP://h/%41")
TEMPLATES = (
    "https://{{ .CommonLabels.team }}.example.com/", "http://h/{{ .Status | urlquery }}", "{{ .Status | toUpper }}",
    'http://h/{{ if eq .Status "firing" }}a{{ else }}b{{ end }}', "{{ range $i, $a := .Alerts }}{{ $i }}{{ end }}",
)  # fmt: skip
DURATIONS = ("30s", "1h30m", "1d", "500ms", "0", "0s", "290y", "300y")
NAMES = ("alertname", "job", "_a1", "k8s.pod", "a:b", "é", "a b")
VALUES: dict[str, tuple[Any, ...]] = {
    **dict.fromkeys(("apiURL", "apiUrl", "proxyUrl", "proxyURL", "tokenUrl"), URLS),
    **dict.fromkeys(("ttl", "retry", "expire", "timeout", "groupWait", "groupInterval", "repeatInterval"), DURATIONS),
    **dict.fromkeys(("startTime", "endTime"), ("00:00", "08:30", "17:00", "23:59", "24:00")),
    **dict.fromkeys(("start", "end"), (1, 1, 5, 28, 31, 32, 0, -1, -5, -31)),
    "url": (*URLS, *TEMPLATES), "payload": ('{"text": "{{ .Status }}"}', "a: b", *TEMPLATES),
    "smarthost": ("mail:25", "[::1]:465", ":25", "mail:smtp"), "chatID": (5, -100, 0), "maxAlerts": (3, 0, -1),
    "messageType": ("text", "markdown"), "parseMode": ("HTML", "Markdown", "MarkdownV2"),
    "type": ("team", "User", "teams", "schedule", "Basic", "{{ .Status }}", "{{ .Status | toLower }}"),
    "key": (*NAMES, "References", "subject", "Subject", "entity_id"),
    "name": NAMES, "equal": NAMES, "groupBy": (*NAMES, "..."), "matchType": ("=", "!=", "=~", "!~"),
    "value": ("a", "a|b.*", r"\d+", 'a"b', "a\\", "a\nb", "a,b", "{a}", " a ", "(?i)a", "[a-z]{2}", *TEMPLATES[:2]),
    "weekdays": ("monday", "Monday:friday", "saturday:sunday", "sunday:saturday"),
    "months": ("1", "january:3", "March:december", "12:1"), "years": ("2026", "2026:2028", "2028:2026"),
    "receiver": ("us",), "muteTimeIntervals": ("night",), "activeTimeIntervals": ("night",),
}  # fmt: skip
WORDS = ("a", "a@b.c", "on", "1e3", "null", "{{ .x", "a: b #c", " é\t", "'", "\x7f\u2028")
PIECES = (*"{}[]()\\\"':/?#%@ .,-*|0a\n\t", "{{", "}}", "%zz", "\u0663", "\x00", "\u00a0", "é")
USUAL = frozenset({
    "apiKey", "apiSecret", "apiURL", "botToken", "chatID", "corpID", "credentials", "end", "endTime", "from", "id",
    "routingKey", "smarthost", "start", "startTime", "to", "token", "tokenID", "topicARN", "url", "userKey",
    "webhookURL", "webhookUrl",
})  # fmt: skip
"""Fields that are nearly always set, because little is valid without them."""

_SPEC = {item.encode_name: item.type for item in types.type_info(AlertmanagerConfigSpec).fields}
_ROUTE = types.type_info(Route)
_INTEGRATIONS = {f.encode_name: f.type.item_type for f in _SPEC["receivers"].item_type.fields if f.name != "name"}


def random_spec(random: Random) -> dict[str, Any]:
    """Return a spec that varies one integration, route, inhibition rule or time interval."""
    spec: dict[str, Any] = {
        "route": {"receiver": "us"}, "receivers": [{"name": "us"}], "muteTimeIntervals": [{"name": "night"}],
    }  # fmt: skip
    match random.choice((*_INTEGRATIONS, *["webhookConfigs", "slackConfigs", "route", "time"] * 3, "inhibit")):
        case "route":
            spec["route"]["routes"] = [_value(_ROUTE, "", random)]
        case "inhibit":
            spec["inhibitRules"] = _value(_SPEC["inhibitRules"], "", random)
        case "time":
            interval = {**_value(_SPEC["timeIntervals"], "", random)[0], "name": "day"}
            spec.setdefault(random.choice(("muteTimeIntervals", "timeIntervals")), []).append(interval)
        case kind:
            spec["receivers"][0][kind] = [_value(_INTEGRATIONS[kind], "", random)]
    return spec


def _value(type_: Any, name: str, random: Random) -> Any:
    match type_:
        case types.Metadata(type=inner) | types.UnionType(types=(inner, *_)):
            return _value(inner, name, random)
        case types.StructType():
            return _struct(type_, name, random)
        case types.VarTupleType(item_type=item):
            return [_value(item, name, random) for _ in range(random.choice((1, 1, 2)))]
        case types.ListType():
            return [_value(_ROUTE, "", random)]
        case types.DictType(value_type=value):
            return {random.choice(WORDS): _value(value, "", random)}
        case types.BoolType():
            return random.random() < 0.7
        case types.IntType():
            return random.choice(VALUES.get(name, (1,)))
        case types.LiteralType(values=values):
            return random.choice(values)
    return _mutated(random.choice(VALUES.get(name, WORDS)), random)


def _struct(type_: types.StructType, name: str, random: Random) -> Any:
    if issubclass(type_.cls, SecretKey):
        keys = ("url", "url", "slack", "slack", "template") if type_.cls is SecretUrl else (*["word"] * 19, "empty")
        return {"name": "s", "key": "key" if name == "keySecret" else random.choice(keys)}
    if type_.cls is SecretOrConfigMap:
        return {"secret": {"name": "s", "key": name if name in ("ca", "cert") else "word"}}
    # Most credentials and proxy settings are mutually exclusive.
    rarely = 0.12 if type_.cls is HttpConfig else 0.8 if len(type_.fields) < 5 else 0.25
    return {
        item.encode_name: _value(item.type, item.encode_name, random)
        for item in type_.fields
        if item.required or random.random() < (0.9 if item.encode_name in USUAL else rarely)
    }


def _mutated(text: str, random: Random) -> str:
    while random.random() < 0.15:
        at = random.randrange(len(text) + 1)
        text = text[:at] + random.choice((*PIECES, "", "", "", "")) + text[at + random.randrange(3) :]
    return text
