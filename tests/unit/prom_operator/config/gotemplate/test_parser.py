"""The corners of Go's template syntax. The integration tests compare generated templates with promtool."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from prom_operator.config.gotemplate.parser import MAX_DEPTH, template_error
from tests.support.prom.templates import FRAGMENTS


@pytest.mark.parametrize(
    "text",
    [
        "{{ 1 | }}",
        "{{ $x = 1 }}{{ $x }}",
        "{{ ($x := 1).a }}{{ $x }}",
        "{{ if 1 }}{{ $x := 1 }}{{ else }}{{ $x }}{{ end }}",
        "{{ range $i, $e := . }}{{ range . }}{{ else }}{{ break }}{{ end }}{{ end }}",
        '{{ define "a" }} {{/* empty */}} {{ end }}{{ define "a" }}x{{ end }}{{ define "a" }}{{ end }}',
        '{{ define "" }}x{{ end }}',
        "{{ print 0x1p-2 089i 1+2i 1_000 18446744073709551615 '\\'' `\\d` }}",
        "{{- .é٣ -}}",
        "{{ own . }}",
    ],
)
def test_valid_template(text: str) -> None:
    assert template_error(text, {"own"}) is None


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("{{ .a }", "unclosed action"),
        ("a\nb\n{{ other }}", "line 3: unknown function other"),
        ("{{ .a-b }}", "invalid syntax at '.a-'"),
        ("{{ .a² }}", "invalid character in name"),
        ("{{ print(1) }}", "unexpected '('"),
        ('{{ "a".b }}', "unexpected '.b'"),
        ("{{ 089 }}", "invalid number 089"),
        ("{{ 1e999 }}", "invalid number"),
        ("{{ 18446744073709551616 }}", "invalid number"),
        ("{{ 'ab' }}", "put strings in double quotes"),
        (r'{{ "\ud800" }}', "invalid escape"),
        ("{{/* a */ }}", "unclosed comment"),
        ("{{ with $a, $b := . }}{{ end }}", "undefined variable $a"),
        ("{{ with 1 }}{{ else if 1 }}{{ end }}", "{{ else if }} cannot follow {{ with }}"),
        ("{{ range . }}{{ else }}{{ break }}{{ end }}", "outside {{ range }}"),
        ('{{ $x := 1 }}{{ block "a" $x }}{{ $x }}{{ end }}', "undefined variable $x"),
        ('{{ if 1 }}{{ define "a" }}{{ end }}{{ end }}', "cannot be inside another block"),
        ('{{ define "a" }}x{{ end }}{{ block "\\x61" . }}y{{ end }}', "template 'a' is defined twice"),
    ],
)
def test_invalid_template(text: str, message: str) -> None:
    assert message in str(template_error(text, ()))


def test_letters_depend_on_the_unicode_version_of_go() -> None:
    assert template_error("{{ .\u0870 }}", (), go=(1, 21)) is None
    assert "invalid character" in str(template_error("{{ .\u0870 }}", (), go=(1, 19)))
    assert "invalid character" in str(template_error("{{ .\u1c89 }}", (), go=(1, 25)))


@pytest.mark.parametrize("depth", [MAX_DEPTH, MAX_DEPTH + 1])
def test_nesting_is_limited(depth: int) -> None:
    blocks = template_error("{{ if 1 }}" * depth + "{{ end }}" * depth, ())
    parentheses = template_error("{{" + "(" * depth + "1" + ")" * depth + "}}", ())
    limits = ("more than 1000 nested blocks", "more than 1000 nested parentheses")
    assert (blocks, parentheses) == (limits if depth > MAX_DEPTH else (None, None))


def test_long_chains_are_not_nesting() -> None:
    branches = "".join(f"{{{{ else if $v{i} := 1 }}}}" for i in range(5 * MAX_DEPTH))
    assert template_error(f"{{{{ if 1 }}}}{branches}{{{{ end }}}}", ()) is None


@given(st.lists(st.sampled_from(FRAGMENTS) | st.text(max_size=2), max_size=15).map("".join))
def test_any_text_gets_a_short_verdict(text: str) -> None:
    assert len(template_error(f"{{{{{text}", ()) or "") < 500
