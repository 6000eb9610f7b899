"""Compare our verdict on random AlertmanagerConfigs with that of amtool."""

from __future__ import annotations

import json
import os
import re
import subprocess
from collections.abc import Iterator, Sequence
from pathlib import Path
from random import Random
from typing import Any, NamedTuple

import msgspec

from deploy.local.releases import binaries
from prom_operator.api.alertmanager_config import AlertmanagerConfigSpec, Matcher, Route, TimePeriod
from prom_operator.config.alertmanager.context import AlertmanagerContext
from prom_operator.config.alertmanager.fragment import SelectedConfig, config_fragment
from prom_operator.config.alertmanager.generate import NULL_RECEIVER_CONFIG, merge_config
from prom_operator.config.alertmanager.templates import FUNCTIONS_SINCE, notification_template_error
from prom_operator.config.alertmanager.writer import SectionWriter
from prom_operator.config.errors import ConfigError
from prom_operator.config.references import Reference, Resolver
from prom_operator.config.version import parse
from prom_operator.config.yaml_text import dump_yaml
from tests.integration.prom.alertmanagers import SECRETS, random_spec
from tests.parity.credentials import credentials
from tests.support.prom.alertmanager import validate_config

GLOBALS: Sequence[tuple[tuple[int, int], dict[str, Any]]] = (
    ((0, 0), {}),
    ((0, 0), {"slack_api_url": "https://h/", "smtp_from": "a@b.c", "smtp_smarthost": "m:25", "opsgenie_api_key": "k"}),
    ((0, 0), {"slack_api_url": SECRETS["slack"], "victorops_api_key": "k", "wechat_api_secret": "k"}),
    ((0, 31), {"slack_app_token": "t", "telegram_bot_token": "t", "rocketchat_token": "t"}),
    ((0, 31), {"slack_app_token": "t", "http_config": {"authorization": {"credentials": "t"}}}),
)
"""Global sections of the base configuration, each with the first version that accepts it."""
STRICTER = {
    r"certificate and key must be set together": "Alertmanager fails when it creates the client, which amtool does not",
    r"minVersion .* is higher than": "Alertmanager fails when it creates the client, which amtool does not",
    r"oauth2.token_url: must be a URL": "no token can be fetched",
    r"authorization.credentials: Required": "prometheus-operator rejects it too",
    r"\.matchType: ": "a matcher with another operator would mean something else",
    r"groupBy: duplicate": "prometheus-operator rejects it too",
    r'rocketchat_configs.*token(_id)? is required.*"empty"': "an empty token cannot work",
    r'must be a URL.*"\w+://[^/"]*(\[|\]|:[^/"@]*:)': "recent Go releases reject such a host",
    r"labels\[\d\].value": "prometheus-operator rejects it too",
    r"(months|years|weekdays)\[\d\]: .* is not a range": "the CRD of prometheus-operator rejects it too",
    r"\.(ttl|retry|expire|timeout): .* is not a duration": "the CRD rejects it, or it does not fit in 64 bits",
}
"""Our errors that need no confirmation from amtool, and why. A pattern sees the message, then the spec as JSON."""


class Sample(NamedTuple):
    """An AlertmanagerConfig, our error or "", and the configuration for amtool to judge."""

    spec: dict[str, Any]
    error: str
    text: str


def amtool_errors(version: str, texts: Sequence[str], folder: Path) -> list[str]:
    """Return amtool's error for each configuration, or an empty string."""
    for i, text in enumerate(texts):
        (folder / f"{i}.yaml").write_text(text, encoding="utf-8")
    amtool = binaries("alertmanager", version) / "amtool"
    environment = {"AWS_EC2_METADATA_DISABLED": "true"}
    errors: list[str] = []
    while len(errors) < len(texts):  # a panic ends the run at the file that caused it
        command = [amtool, "check-config", *(f"{i}.yaml" for i in range(len(errors), len(texts)))]
        done = subprocess.run(command, cwd=folder, env=os.environ | environment, capture_output=True)
        results = re.split(r"(?m)^Checking '\d+\.yaml'", done.stdout.decode(errors="replace"))[1:]
        assert results, done.stderr
        errors += ["" if "SUCCESS" in result and "FAILED" not in result else result or "panic" for result in results]
    return errors


def assert_same_verdicts(version: str, count: int, folder: Path) -> None:
    """Check that amtool accepts what we generate, and rejects the literal translation of what we skip."""
    samples = list(_samples(version, count))
    errors = amtool_errors(version, [sample.text for sample in samples], folder)
    wrong = [
        f"ours: {sample.error or 'valid'}\namtool: {error.strip() or 'valid'}\n{json.dumps(sample.spec)}"
        for sample, error in zip(samples, errors, strict=True)
        if bool(sample.error) != bool(error)
    ]
    assert not wrong, f"{len(wrong)} verdicts differ:\n\n" + "\n\n".join(wrong[:20])
    assert 0.2 < sum(map(bool, errors)) / len(errors) < 0.8, "the samples should be a mix of valid and invalid ones"


def assert_same_functions(version: str, folder: Path) -> None:
    """Check that a template file may call exactly the functions that we allow for the version."""
    templates = {name: f"{{{{ {name} }}}}" for name in (*FUNCTIONS_SINCE, "humanize", "printf")}
    for name, text in templates.items():
        (folder / f"{name}.tmpl").write_text(text)
    configs = [f"{NULL_RECEIVER_CONFIG}templates: [{name}.tmpl]" for name in templates]
    theirs = [name for name, error in zip(templates, amtool_errors(version, configs, folder), strict=True) if not error]
    assert [name for name, text in templates.items() if not notification_template_error(text, parse(version))] == theirs


def _samples(version: str, count: int) -> Iterator[Sample]:
    context = AlertmanagerContext(namespace="ns", version=parse(version), file_system_mode="AllowAll")
    secrets = {**credentials("ns")[0]["stringData"], **SECRETS}
    values = {Reference("Secret", "ns", "s", key): value for key, value in secrets.items()}
    random = Random(version)
    while count:
        settings = random.choice([section for since, section in GLOBALS if context.version >= since])
        base = dump_yaml({"global": settings, "route": {"receiver": "base"}, "receivers": [{"name": "base"}]})
        raw = random_spec(random)
        try:
            spec = msgspec.convert(raw, AlertmanagerConfigSpec)
        except msgspec.ValidationError:
            continue  # the API server rejects it
        inherited = validate_config(base, context, "base").settings
        try:
            fragment = config_fragment(SelectedConfig("ns", "c", spec), context, inherited, values)
            yield Sample(raw, "", merge_config(base, [fragment]))
        except ConfigError as error:
            if any(re.search(pattern, error.message + json.dumps(raw), re.DOTALL) for pattern in STRICTER):
                continue
            try:
                yield Sample(raw, error.message, _literal(spec, settings, context, Resolver("ns", values)))
            except ConfigError:
                continue  # it also has one of the STRICTER errors
        count -= 1


def _literal(spec: AlertmanagerConfigSpec, settings: Any, context: AlertmanagerContext, values: Resolver) -> str:
    """Translate a spec without validating it."""
    writer = SectionWriter(context.version, values)
    rules = [
        {"source_matchers": _matchers(r.source_match), "target_matchers": _matchers(r.target_match), "equal": r.equal}
        for r in spec.inhibit_rules
    ]
    intervals = [
        {"name": item.name, "time_intervals": [_period(period) for period in item.time_intervals]}
        for item in (*spec.mute_time_intervals, *spec.time_intervals)
    ]
    receivers = [writer.section(item, "") for item in spec.receivers]
    lists = {"receivers": receivers, "inhibit_rules": rules, "mute_time_intervals": intervals}
    return dump_yaml({"global": settings, "route": _route(spec.route, writer, context), **lists})


def _route(spec: Route, writer: SectionWriter, context: AlertmanagerContext) -> dict[str, Any]:
    children = [_route(msgspec.convert(child, Route), writer, context) for child in spec.routes]
    return {**writer.section(spec, ""), "matchers": _matchers(spec.matchers), "routes": children}


def _matchers(spec: Sequence[Matcher]) -> list[str]:
    def quoted(text: str) -> str:
        return '"' + text.replace("\\", r"\\").replace('"', r"\"").replace("\n", r"\n") + '"'

    return [
        (m.name if re.fullmatch(r"[a-zA-Z_:][\w:]*", m.name, re.ASCII) else quoted(m.name))
        + (m.match_type or ("=~" if m.regex else "="))
        + quoted(m.value)
        for m in spec
    ]


def _period(spec: TimePeriod) -> dict[str, Any]:
    return {
        "times": [{"start_time": item.start_time, "end_time": item.end_time} for item in spec.times],
        "days_of_month": [f"{item.start}:{item.end}" for item in spec.days_of_month],
        **{name: getattr(spec, name) for name in ("weekdays", "months", "years")},
    }
