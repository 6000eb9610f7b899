"""Compare what triad publishes of mutated, handwritten configurations with what amtool and promtool accept."""

import os
import re
import subprocess
from pathlib import Path
from random import Random

import yaml

from prom_operator.api.shared import SecretKey
from prom_operator.api.v1 import PrometheusSpec
from prom_operator.config.alertmanager.context import AlertmanagerContext
from prom_operator.config.errors import ConfigError
from prom_operator.config.prometheus.additional import Review
from prom_operator.config.prometheus.context import PrometheusContext
from prom_operator.config.prometheus.generate import server_config
from prom_operator.config.references import Reference, Resolver
from prom_operator.config.strict.decode import RELEASES, struct_fields
from prom_operator.config.version import parse
from tests.integration.prom.amtool import amtool_errors
from tests.support.mutations import dumped, mistyped, mutated
from tests.support.prom.alertmanager import validate_config
from tests.support.prom.promtool import promtool

VALUES = (
    None, "", "x", "a b", "a-b", "...", "(", "a|b", "{{ .x }}", "{{", "true", True, False, 0, 1, -1, 1.5, "5", "0",
    "0s", "30s", "2m", "5 minutes", "1d", "10MB", "10M", "http://h.example.com", "h.example.com", "h.example.com:25",
    "http://h:x", "ftp://h", "/run/file", "a=b", 'a="b', "a=~(", "a b=c", "a.b=c", "{a=b,}", "=b", "25:00",
    "friday:monday", "may", "3:1", "Mars/Phobos", "TLS13", "basic", "pod", "replace", "labelkeep", "v1", "utf8", "team",
    [], {}, ["x"], ["a", "a"], [None], [{}], {"a": "b"}, {"a-b": "c"}, {"a": ["b"]},
)  # fmt: skip
SERVER_IS_STRICTER = re.compile("certificate and key must be set together|minVersion .* is higher than")
"""The server refuses these when it creates the client. The tools of older releases do not get that far."""
TOOL_IS_STRICTER = re.compile(r"instance \d+ in group \d+|requires a region")
"""promtool also relabels static targets, but the server loads the file and only lacks that target. Older releases read
a missing region from the instance metadata, which works on AWS."""
_ROOTS = {
    "additionalScrapeConfigs": ("prometheus.ScrapeConfig", "scrape_configs:\n{}"),
    "additionalAlertManagerConfigs": ("prometheus.AlertmanagerConfig", "alerting:\n alertmanagers:\n{}"),
    "additionalAlertRelabelConfigs": ("relabel.Config", "alerting:\n alert_relabel_configs:\n{}"),
}


def _seeds(name):
    return list(yaml.safe_load_all(Path(__file__).with_name(f"handwritten_{name}.yaml").read_text()))


def _fields(application, root):
    """Return a function that lists the fields of the newest release at a path, so that older ones meet them too."""

    def at(path):
        type_ = root
        try:
            for step in (step for step in path if isinstance(step, str)):
                type_ = struct_fields(application, RELEASES[application][-1], type_)[0][step].removeprefix("[]")
            return struct_fields(application, RELEASES[application][-1], type_)[0]
        except KeyError:
            return ()

    return at


def _mutation(random, seed, fields):
    text = dumped(mutated(random, seed, VALUES, fields))
    return mistyped(random, dumped(seed)) if random.random() < 0.1 else text


def alertmanager_disagreements(version, count, folder, seed=0):
    """Return the differences, and the number of configurations that amtool refused."""
    seeds = _seeds("alertmanager")
    random = Random(f"{version} {seed}")
    usable = [
        s for s, error in zip(seeds, amtool_errors(version, list(map(dumped, seeds)), folder), strict=True) if not error
    ]
    assert len(usable) >= 3 and (len(usable) == len(seeds) or parse(version) < (0, 34))
    fields = _fields("alertmanager", "alertmanager.Config")
    texts = [_mutation(random, random.choice(usable), fields) for _ in range(count)]
    context = AlertmanagerContext(namespace="ns", version=parse(version))
    errors = amtool_errors(version, texts, folder)
    wrong = []
    for text, theirs in zip(texts, errors, strict=True):
        try:
            ours = validate_config(text, context, "base") and ""
        except ConfigError as error:
            ours = error.message
        if bool(ours) != bool(theirs) and not SERVER_IS_STRICTER.search(ours):
            wrong.append(f"ours: {ours or 'valid'}\namtool: {theirs.strip() or 'valid'}\n{text}")
    return wrong, sum(map(bool, errors))


def _generated(version, field, text):
    """Return the configuration that triad publishes, if any, and its error."""
    attribute = re.sub("[A-Z]", lambda letter: f"_{letter[0].lower()}", field)
    spec = PrometheusSpec(**{attribute: SecretKey(name="s", key="k")})
    context = PrometheusContext("ns", parse(version), 1, spec)
    review = Review(context)
    values = Resolver("ns", {Reference("Secret", "ns", "s", "k"): text})
    try:
        config = server_config("p", spec, context, [], [], values, review=review)
    except ConfigError as error:
        return "", error.message
    return config, "; ".join(finding.message for finding in review.findings)


def _promtool_errors(version, texts, folder):
    """The SDK of AWS would ask the instance metadata for a missing region."""
    program = promtool(version)
    environment = os.environ | {"AWS_EC2_METADATA_DISABLED": "true", "AWS_REGION": "x"}
    for i, text in enumerate(texts):
        (folder / f"{i}.yaml").write_text(text, encoding="utf-8")
    errors = []
    while len(errors) < len(texts):  # a panic ends the run at the file that caused it
        command = [program, "check", "config", "--syntax-only", *(f"{i}.yaml" for i in range(len(errors), len(texts)))]
        done = subprocess.run(command, cwd=folder, env=environment, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        results = re.split(r"(?m)^Checking \d+\.yaml", done.stdout.decode(errors="replace"))[1:]
        assert results, done.stdout
        errors += ["" if "SUCCESS" in result and "FAILED" not in result else result for result in results]
    return errors


def _literal(field, text):
    entries = "".join(f" {line}" for line in text.splitlines(keepends=True))
    return "global: {scrape_interval: 30s}\n" + _ROOTS[field][1].format(entries)


def prometheus_disagreements(version, count, folder, seed=0):
    """Return the differences, and the number of fragments that promtool refused."""
    seeds = [next(iter(s.items())) for s in _seeds("jobs")]
    random = Random(f"{version} {seed}")
    errors = _promtool_errors(version, [_literal(field, dumped(entries)) for field, entries in seeds], folder)
    usable = [entry for entry, error in zip(seeds, errors, strict=True) if not error]
    assert len(usable) >= len(seeds) - (parse(version) < (3, 5)), errors
    chosen = (random.choice(usable) for _ in range(count))
    samples = [(f, _mutation(random, entries, _fields("prometheus", _ROOTS[f][0]))) for f, entries in chosen]
    ours = [_generated(version, field, text) for field, text in samples]
    as_written = _promtool_errors(version, [_literal(*sample) for sample in samples], folder)
    as_published = _promtool_errors(version, [config for config, _ in ours], folder)
    wrong = [
        f"ours: {error or 'valid'}\npromtool: {published.strip() or 'valid'}\n{text}"
        for (_, text), (_, error), written, published in zip(samples, ours, as_written, as_published, strict=True)
        if (published and not TOOL_IS_STRICTER.search(published))
        or (error and not written and not SERVER_IS_STRICTER.search(error))
    ]
    return wrong, sum(map(bool, as_written))
