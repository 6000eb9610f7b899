import pytest

from common.workload.version import Version
from prom_operator.config.rule_files.template import template_error
from tests.support.prom.observations import rules, skipped_message

LATEST = Version(9, 0, 0)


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
        "{{ with $x := $labels.job }}{{ $x }}{{ else with gt $value 1.0 }}b{{ else }}{{ $x = `c` }}{{ end }}",
        "{{ if eq (printf `%c` 'a') `a` }}{{ end }}",
        "{{`{{ $labels.job }}`}}",
        '{{ "{{" }} $value {{ "}}" }}',
        "{{ 1.5e+3 }}",
        "{{/* don't */}}{{ $value }}",
    ],
)
def test_valid_templates(text: str) -> None:
    assert template_error(text, LATEST) is None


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
    assert template_error(text, LATEST) is not None


def test_template_functions_depend_on_version() -> None:
    assert (
        template_error("{{ toTime $value }}", Version(2, 37, 0)) == "function toTime requires Prometheus 2.38 or later"
    )
    assert template_error("{{ now }}", Version(3, 5, 0)) == "function now requires Prometheus 3.6 or later"
    assert template_error("{{ now }}", LATEST) is None


@pytest.mark.parametrize(
    ("text", "older", "newer"),
    [
        ("{{ with $value }}{{ else with $labels }}{{ end }}", Version(2, 54, 1), Version(2, 55, 0)),
        ("{{ range $labels }}{{ break }}{{ end }}", Version(2, 34, 0), Version(2, 35, 0)),
        ("{{ $value\n| humanize }}", Version(2, 25, 0), Version(2, 26, 0)),
    ],
)
def test_syntax_depends_on_the_go_release_of_the_version(text: str, older: Version, newer: Version) -> None:
    assert "requires a newer version" in str(template_error(text, older))
    assert template_error(text, newer) is None


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (r'{{ reReplaceAll ":\d+" "" $labels.instance }}', r'invalid escape \d in ":\d+"; double the backslash'),
        ("{{ $labels.job. }}", "unexpected '.'"),
        ('{{ $value | "%.2f" }}', '"%.2f" cannot follow a pipe'),
        ('{{ define "__alert_A" }}x{{ end }}', "template '__alert_A' is defined twice"),
    ],
)
def test_rule_with_a_typo_in_a_template_is_skipped(text: str, expected: str) -> None:
    rule = rules("r", {"alert": "A", "expr": "up == 0", "annotations": {"a": text}})
    assert f"groups[0].rules[0].annotations.a: {expected}" in skipped_message(rule, version="v2.42.0")
