"""Builders for routes, and seeded random routes and alerts."""

from __future__ import annotations

from itertools import count
from random import Random
from typing import Any

import msgspec

from common.sdk import Version
from prom_operator.api.alertmanager_config import AlertmanagerConfigSpec
from prom_operator.api.ignored import ignored_fields
from prom_operator.config.alertmanager.context import AlertmanagerContext
from prom_operator.config.alertmanager.fragment import SelectedConfig
from prom_operator.config.alertmanager.matcher_syntax import parse_matchers
from prom_operator.diagnosis.routes.resource import Membership

CONTEXT = AlertmanagerContext(namespace="monitoring", version=Version(0, 34, 0))
NAMES = ("severity", "team", "zone")
VALUES = ("", "a", "b", "ab", "A", "a.b", "10", "on", "a b")
ODD_VALUES = ("a\nb", 'a"b', "a\\b", "a,b", "é", "{a}")
PATTERNS = (
    "a", "a|b", "a|", "", ".*", ".+", "^(a|ab)$", "^a|b$", "a.*", "a.b", r"a\.b", "(?i)a", "[ab]+", "[^a]*", r"\d+",
    "(?s)a.b", "a?b?", r"\w{2}", "(a)|(b)", "a)|(b",
)  # fmt: skip
STACK_CONFIG = """
global: {resolve_timeout: 5m}
inhibit_rules:
  - {source_matchers: [severity = critical], target_matchers: [severity =~ warning|info], equal: [namespace, alertname]}
  - {source_matchers: [severity = warning], target_matchers: [severity = info], equal: [namespace, alertname]}
  - {source_matchers: [alertname = InfoInhibitor], target_matchers: [severity = info], equal: [namespace]}
  - {target_matchers: [alertname = InfoInhibitor]}
route:
  receiver: "null"
  group_by: [namespace]
  routes: [{receiver: "null", matchers: ['alertname = "Watchdog"']}]
receivers: [{name: "null"}]
templates: [/etc/alertmanager/config/*.tmpl]
"""
"""The routes and inhibition rules that kube-prometheus-stack has by default."""


def route(receiver: str, *matchers: str, **fields: Any) -> dict[str, Any]:
    """Build a route of an AlertmanagerConfig from matchers in Alertmanager's syntax."""
    parsed = [matcher for text in matchers for matcher in parse_matchers(text, CONTEXT)]
    written = [{"name": name, "matchType": operator, "value": value} for name, operator, value in parsed]
    return {"receiver": receiver, "matchers": written, **fields}


def webhook(name: str, url: str = "http://hook.example.com/") -> dict[str, Any]:
    return {"name": name, "webhookConfigs": [{"url": url}]}


def member(spec: dict[str, Any], namespace: str = "shop", strategy: str = "", *, is_base: bool = False) -> Membership:
    """Put the AlertmanagerConfig `team` into the Alertmanager monitoring/main."""
    decoded = msgspec.convert(spec, AlertmanagerConfigSpec)
    config = SelectedConfig(namespace, "team", decoded, ignored_fields(spec, AlertmanagerConfigSpec))
    return Membership(config, "main", msgspec.structs.replace(CONTEXT, strategy=strategy), is_base)


def random_configuration(random: Random, values: tuple[str, ...] = VALUES) -> dict[str, Any]:
    """Return an alertmanager.yaml whose routes use every syntax of matchers."""
    numbers = count()

    def children(depth: int) -> list[dict[str, Any]]:
        return [child(depth + 1) for _ in range(random.randrange(1, 6) if random.random() < 0.5**depth else 0)]

    def child(depth: int) -> dict[str, Any]:
        section: dict[str, Any] = {"continue": random.random() < 0.4, "routes": children(depth)}
        if random.random() < 0.8:
            section["receiver"] = f"r{next(numbers)}"
        for name in random.choices(NAMES, k=random.choice((0, 1, 1, 1, 1, 2, 3))):
            operator = random.choice(("=", "!=", "=~", "!~"))
            value = random.choice(PATTERNS if "~" in operator else values)
            if operator in ("=", "=~") and random.random() < 0.4:
                section.setdefault("match" if operator == "=" else "match_re", {})[name] = value
            else:
                section.setdefault("matchers", []).append(_written(name, operator, value, random))
        return section

    root = {"receiver": "root", "routes": children(0)}
    return {"route": root, "receivers": [{"name": name} for name in ("root", *map("r{}".format, range(next(numbers))))]}


def random_labels(random: Random, values: tuple[str, ...] = VALUES) -> dict[str, str]:
    return {name: random.choice(values) for name in NAMES if random.random() < 0.8}


def quoted(text: str) -> str:
    return '"' + text.replace("\\", r"\\").replace('"', r"\"").replace("\n", r"\n") + '"'


def _written(name: str, operator: str, value: str, random: Random) -> str:
    forms = [
        f"{name}{operator}{quoted(value)}",
        f"{{ {name} {operator} {quoted(value)}, }}",
        f"{quoted(name)}{operator}{quoted(value).replace('é', r'\u00e9').replace('A', r'\x41')}",
        f'{name}{operator}{quoted(value)},{random.choice(NAMES)}!="b"',
    ]
    if not set(value) & set('",{}\n'):
        forms.append(f"{name} {operator} {value}")
    return random.choice(forms)
