from typing import Any

import pytest
import yaml
from hypothesis import given
from hypothesis import strategies as st

from common.workload.version import Version
from prom_operator.config.packing import CHUNK_BYTES, pack_files
from prom_operator.config.rule_files import template
from tests.support.prom.observations import (
    EVERYTHING,
    Cluster,
    applied,
    find_applied,
    prometheus,
    resource,
    rules,
    skipped_message,
)

LATEST = Version(9, 0, 0)
ALERT = {
    "alert": "Down",
    "expr": "up == 0",
    "for": "5m",
    "keep_firing_for": "1m",
    "labels": {"severity": "page"},
    "annotations": {"summary": "{{ $labels.job }} is down"},
}


def files_of(*manifests: Any, **spec: Any) -> dict[str, Any]:
    plan = Cluster(prometheus(**{**EVERYTHING, **spec}), *manifests).plan()
    found: dict[str, Any] = {}
    for manifest in applied(plan):
        if manifest["kind"] == "ConfigMap":
            found |= {name: yaml.safe_load(text) for name, text in manifest["data"].items()}
    return found


def test_rule_file_is_rendered() -> None:
    files = files_of(rules("r", ALERT, {"record": "a:b", "expr": 1}))
    assert files == {
        "default-r-uid-r.yaml": {"groups": [{"name": "g", "rules": [ALERT, {"record": "a:b", "expr": "1"}]}]}
    }


def test_reloader_watches_the_rule_directory() -> None:
    plan = Cluster(prometheus(**EVERYTHING)).plan()
    assert find_applied(plan, "ConfigMap", "prometheus-p-rulefiles-0")["data"] == {}
    pods = find_applied(plan, "StatefulSet", "prometheus-p")["spec"]["template"]["spec"]
    reloader = next(c for c in pods["containers"] if c["name"] == "config-reloader")
    assert "--watched-dir=/etc/prometheus/rules/prometheus-p-rulefiles-0" in reloader["args"]


def test_no_rules_are_mounted_where_none_are_selected() -> None:
    plan = Cluster(prometheus()).plan()
    assert not [m for m in applied(plan) if m["kind"] == "ConfigMap"]


def test_enforced_namespace_label_is_set() -> None:
    files = files_of(
        rules("r", {"record": "a", "expr": "b", "labels": {"tenant": "x"}}), enforcedNamespaceLabel="tenant"
    )
    assert files["default-r-uid-r.yaml"]["groups"][0]["rules"][0]["labels"] == {"tenant": "default"}


@pytest.mark.parametrize(
    ("rule", "expected"),
    [
        ({"record": "a", "expr": "foo{"}, "groups[0].rules[0].expr: unexpected end of input"),
        ({"record": "a", "expr": "sum(rate(x))"}, "expected type matrix"),
        ({"record": "a", "expr": ""}, "must not be empty"),
        ({"record": "a", "expr": "nosuch(x)"}, "unknown function"),
        ({"record": "a", "expr": 'rate(x{a=~".*+"}[5m])'}, "bad repetition operator"),
        ({"record": "a", "expr": r'x{a!~"\\u002F"}'}, "invalid escape sequence"),
        ({"expr": "up"}, "exactly one of record and alert"),
        ({"record": "a", "alert": "b", "expr": "up"}, "exactly one of record and alert"),
        ({"record": "a", "expr": "up", "for": "5m"}, "a recording rule cannot have"),
        ({"record": "a{b}", "expr": "up"}, "is not a valid metric name"),
        ({"alert": "a", "expr": "up", "for": "5 minutes"}, "for"),
        ({"alert": "a", "expr": "up", "labels": {"__name__": "x"}}, "'__name__' is not an allowed label name"),
        ({"alert": "a", "expr": "up", "annotations": {"x": "{{ $value "}}, "annotations.x: unclosed action"),
        ({"alert": "a", "expr": "up", "labels": {"x": "{{ nosuch }}"}}, "unknown function nosuch"),
        ({"alert": "a"}, "expr: Required, but missing"),
    ],
)
def test_invalid_rule_is_skipped_and_reported(rule: dict[str, Any], expected: str) -> None:
    message = skipped_message(rules("wrong", rule), rules("right", ALERT))
    assert "PrometheusRule default/wrong: " in message
    assert expected in message
    assert list(files_of(rules("wrong", rule), rules("right", ALERT))) == ["default-right-uid-right.yaml"]


@pytest.mark.parametrize(
    ("expression", "takes", "refuses"),
    [
        ("holt_winters(x[1h], 0.5, 0.5)", {"version": "v2.55.1"}, {"version": "v3.5.0"}),
        ("x > 1_000_000", {"version": "v2.54.0"}, {"version": "v2.53.0"}),
        ("0x_1F + 1_0.5_5e1_0 + .5_5", {}, {"version": "v2.53.0"}),
        ("present_over_time(x[1h])", {"version": "v2.29.0"}, {"version": "v2.28.0"}),
        ("limitk by (a) (1, x)", {"enableFeatures": ["a,promql-experimental-functions"]}, {}),
        ("info(x)", {"enableFeatures": ["promql-experimental-functions"]}, {"version": "v2.53.0"}),
    ],
)
def test_syntax_depends_on_version_and_features(
    expression: str, takes: dict[str, Any], refuses: dict[str, Any]
) -> None:
    """One unknown or disabled function makes Prometheus reject all rules."""
    rule = rules("r", {"record": "a", "expr": expression})
    assert skipped_message(rule, **takes) == ""
    assert "rules[0].expr: " in skipped_message(rule, **refuses)


@pytest.mark.parametrize("expression", ["sum by (info) (x @ start())", "info{start='1'}", 'x{a="holt_winters(1_000"}'])
def test_function_names_in_other_positions_are_accepted(expression: str) -> None:
    assert skipped_message(rules("r", {"record": "a", "expr": expression}), version="v2.53.0") == ""


@pytest.mark.parametrize(
    "expression",
    [
        r"x{name=~`.+\.service`}",
        r'x{a=~"[\\w-.]+"}',
        'x{a=~"[^[]+"}',
        r"x{a!~'[\\w-.]*', b='c\''}",
        'x{a=`"`} == 1_0',
        "x offset 0s",
    ],
)
def test_valid_promql_that_the_parser_rejects_is_accepted(expression: str) -> None:
    """For example, the parser interprets escapes in raw strings and uses a different regex library."""
    rule = rules("r", {"record": "a", "expr": expression})
    assert skipped_message(rule) == ""
    assert skipped_message(rule, enforcedNamespaceLabel="namespace") == ""


@pytest.mark.parametrize("expression", [r'x{a=~"\d-[^[]+"}', '{a=~"[^[]*"}', 'x{a=~"[^[]+", b=~"("}'])
def test_invalid_regex_matcher_is_rejected(expression: str) -> None:
    assert "rules[0].expr: " in skipped_message(rules("r", {"record": "a", "expr": expression}))


@pytest.mark.parametrize("number", ["1__0", "1_", "1_ + 1", "1_.5", "1_e5", "1_000m", "x[1_0m]"])
def test_misplaced_underscore_in_number_is_rejected(number: str) -> None:
    assert "bad number" in skipped_message(rules("r", {"record": "a", "expr": number}))


def test_duplicate_group_name_is_rejected() -> None:
    twice = resource("PrometheusRule", "r", {"groups": [{"name": "g", "rules": []}, {"name": "g", "rules": []}]})
    assert "duplicate group name 'g'" in skipped_message(twice)


@pytest.mark.parametrize(
    "text",
    [
        "plain",
        "{{ $labels.job }}",
        "{{ $value | humanizePercentage }}",
        '{{ printf "%.2f" $value }}',
        "{{- /* c */ -}}",
        "{{ with query \"up{job='x'}\" }}{{ . | first | value }}{{ end }}",
        "{{ if gt $value 1.5 }}a{{ else }}b{{ end }}",
        "{{ range $i, $e := query `up` }}{{ $e.Labels.job }}{{ end }}",
        '{{ (index $labels "a.b") }}',
        "{ {x} }",
        '{{ reReplaceAll "(.*):.*" "$1" $labels.instance }}',
        "{{ $x := 1 }}{{ $x }}",
        "{{.Labels.job}}",
        "{{ $externalURL }}",
        '{{ define "a" }}x{{ end }}{{ template "a" . }}',
        "{{ len $labels.SortedPairs }}",
        "{{ 1.0e3 }}",
        "{{ -1 }}",
        "{{ $value\n-}}",
        "{{ with $x := $labels.job }}{{ $x }}{{ else if gt $value 1.0 }}b{{ else }}{{ $x = `c` }}{{ end }}",
        "{{ if eq (printf `%c` 'a') `a` }}{{ end }}",
        "{{`{{ $labels.job }}`}}",
        '{{ "{{" }} $value {{ "}}" }}',
        "{{ 1.5e+3 }}",
        "{{/* don't */}}{{ $value }}",
    ],
)
def test_valid_templates(text: str) -> None:
    assert template.template_error(text, LATEST) is None


@pytest.mark.parametrize(
    "text",
    [
        "{{ x",
        "{{ }}",
        "{{ end }}",
        "{{ if $value }}x",
        "{{ else }}",
        "{{ nosuch $value }}",
        "{{ (1 }}",
        "{{ if }}x{{ end }}",
        '{{ "open }}',
        "{{ $value | nosuch }}",
        "{{ $label.job }}",
        "{{ if eq $labels.severity 'critical' }}x{{ end }}",
        "{{ if $value == 1.0 }}x{{ end }}",
        "{{ /* c */ }}",
        "{{ if $value }}a{{ else }}b{{ else }}c{{ end }}",
        "{{ range $i, $e := query `up` }}{{ end }}{{ $e }}",
        "{{ $value+1 }}",
        "{{ $value | | humanize }}",
        "{{ $value if }}",
        "{{ printf () }}",
    ],
)
def test_invalid_templates(text: str) -> None:
    assert template.template_error(text, LATEST) is not None


def test_template_functions_depend_on_version() -> None:
    assert (
        template.template_error("{{ toTime $value }}", Version(2, 37, 0))
        == "function toTime requires Prometheus 2.38 or later"
    )
    assert template.template_error("{{ now }}", Version(3, 5, 0)) == "function now requires Prometheus 3.6 or later"
    assert template.template_error("{{ now }}", LATEST) is None


@given(st.lists(st.integers(1, CHUNK_BYTES // 3), max_size=12))
def test_every_file_is_packed_once_and_no_chunk_overflows(lengths: list[int]) -> None:
    files = [(f"f{i:02}", "x" * length) for i, length in enumerate(lengths)]
    chunks = pack_files(files)
    assert [f for p in chunks for f in p.items()] == files
    assert all(sum(map(len, p.values())) <= CHUNK_BYTES for p in chunks)
    assert chunks


def test_large_rules_use_several_config_maps() -> None:
    long = "a" * (CHUNK_BYTES // 2)
    sets = [rules(f"r{i}", {"alert": "a", "expr": "up", "annotations": {"x": long}}) for i in range(3)]
    plan = Cluster(prometheus(**EVERYTHING), *sets).plan()
    names = [m["metadata"]["name"] for m in applied(plan) if m["kind"] == "ConfigMap"]
    assert names == ["prometheus-p-rulefiles-0", "prometheus-p-rulefiles-1", "prometheus-p-rulefiles-2"]


def test_an_expression_may_be_long() -> None:
    """Many alerts of kube-prometheus have more than 255 characters."""
    text = " or ".join(['sum(rate(x{a="b"}[5m])) > 1'] * 50)
    assert skipped_message(rules("long", {"alert": "A", "expr": text})) == ""


def test_an_expression_of_hundreds_of_operators() -> None:
    """Generated expressions can be this large. With the library's own `walk`, this test would not finish."""
    text = " or ".join(f'sum(rate(x{{a=~"{i}"}}[5m]))' for i in range(400))
    rule = rules("long", {"alert": "A", "expr": text})
    assert skipped_message(rule, enforcedNamespaceLabel="namespace") == ""
