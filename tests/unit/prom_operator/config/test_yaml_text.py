import contextlib
import math

import pytest
import yaml
from hypothesis import given
from hypothesis import strategies as st

from common.workload.yaml_loader import Loader
from prom_operator.config.errors import ConfigError
from prom_operator.config.yaml_text import MAX_YAML_DEPTH, dump_items, dump_yaml, load_yaml, quote, scalar

HOSTILE = [
    "", " ", "no", "Yes", "null", "~", "1", "1e3", "0x1f", ".inf", "1:30", "2026-01-01", "a: b", "- a", "#", "a #b",
    "{{ x }}", "{% x %}", "&a", "*a", "!!python/object", "'", '"', "\\", "a\nb", "a\r\nb", "\t", "\0", "\x7f", "\x85",
    "\u2028", "\u2029", "\ufeff", "é", "日本", "😀", "x" * 300, "$(POD_NAME)", "%a", "@a", "`", "|", ">", "? a", "---",
]  # fmt: skip

scalars = st.none() | st.booleans() | st.integers() | st.floats(allow_nan=False, allow_infinity=False) | st.text()
values = st.recursive(
    scalars, lambda inner: st.lists(inner, max_size=4) | st.dictionaries(st.text(), inner, max_size=4), max_leaves=20
)


def load(text: str) -> object:
    return yaml.load(text, yaml.CSafeLoader)


@pytest.mark.parametrize("text", HOSTILE)
def test_ambiguous_string_round_trips(text: str) -> None:
    assert load(dump_yaml({"a": text, text: "b"})) == {"a": text, text: "b"}


@given(st.text(alphabet=st.characters(exclude_categories=["Cs"])))
def test_any_string_round_trips(text: str) -> None:
    assert load(f"a: {scalar(text)}") == {"a": text}


@given(st.dictionaries(st.text(), values, max_size=5))
def test_any_value_round_trips(value: dict[str, object]) -> None:
    assert load(dump_yaml(value)) == _rounded(value) if value else True


def _rounded(value: object) -> object:
    """YAML 1.1 reads `1e+16` as a string because it has no dot. Go does not, and no generator writes such a value."""
    if isinstance(value, float):
        return load(repr(value)) if math.isfinite(value) else value
    if isinstance(value, dict):
        return {k: _rounded(v) for k, v in value.items()}
    return [_rounded(v) for v in value] if isinstance(value, list) else value


@given(st.lists(st.dictionaries(st.text(min_size=1), values, min_size=1, max_size=3), max_size=4))
def test_lists_can_be_joined(entries: list[dict[str, object]]) -> None:
    joined = "a:\n" + "".join(dump_items([e]) for e in entries)
    assert load(joined) == {"a": _rounded(entries) or None}


def test_common_values_are_unquoted() -> None:
    assert dump_yaml({"scrape_interval": "31s", "job_name": "serviceMonitor/a/b/0", "names": ["x"]}) == (
        "scrape_interval: 31s\njob_name: serviceMonitor/a/b/0\nnames:\n- x\n"
    )


def test_quote_escapes_unprintable_characters() -> None:
    assert quote("\x85\u2028\ud800") == r'"\u0085\u2028\ud800"'


@pytest.mark.parametrize("text", ["null", "~"])
def test_strings_that_go_takes_for_null_are_tagged(text: str) -> None:
    assert scalar(text) == f'!!str "{text}"'


@pytest.mark.parametrize(
    ("text", "value"),
    [
        ("", None),
        ("a: 1\n---\n", {"a": 1}),
        ("---\na: 1\n---\nb: 2\n", {"a": 1}),
        ("[&a 1, *a, &a 2, *a]", [1, 1, 2, 2]),
        ("a: &a {b: 1}\nc: {<<: *a, d: '2'}", {"a": {"b": 1}, "c": {"b": 1, "d": "2"}}),
    ],
)
def test_documents_are_loaded_as_in_go(text: str, value: object) -> None:
    assert load_yaml(text, "field") == value


def _chain(members: str, length: int) -> str:
    return "- &a0 []\n" + "".join(f"- &a{i + 1} [{members.format(i)}]\n" for i in range(length))


@pytest.mark.parametrize(
    ("text", "message"),
    [
        pytest.param("[" * 500, "nested more than 100 levels deep in line 1", id="nested"),
        pytest.param(_chain("*a{0}", 200), "nested more than 100 levels", id="nested aliases"),
        pytest.param(_chain("*a{0}, *a{0}", 50), "more than 500000 values", id="many values"),
        pytest.param(f"- &a {'x' * 100_000}\n" + "- *a\n" * 1000, "characters", id="long values"),
        ("&a [*a]", "undefined or recursive YAML alias"),
        ("a: *b", "undefined or recursive YAML alias"),
        ("a: !!binary c2VjcmV0", "unsupported YAML tag"),
        ("a: !!int secret", "invalid YAML"),
        ("a: !!bool secret", "invalid YAML"),
        ("a: 0x_", "invalid YAML"),
        ("a:\n- secret\n b: [", "invalid YAML in line 3"),
    ],
)
def test_unusable_documents_are_reported(text: str, message: str) -> None:
    with pytest.raises(ConfigError, match=message) as raised:
        load_yaml(text, "field")
    assert "secret" not in raised.value.message


def test_the_deepest_document_can_be_written_again() -> None:
    text = "{a: " * MAX_YAML_DEPTH + "1" + "}" * MAX_YAML_DEPTH
    assert load(dump_yaml(load_yaml(text, "field"))) == load(text)


_PIECES = st.sampled_from([
    *"[]{}:,-?|>'\"#\n\t\0 a1", ": ", "- ", "\n  ", "&a ", "*a", "<<: ", "---\n", "! ", "!!int ", "!!float ", "!!bool ",
    "!!timestamp ", "!!str ", "!!map ", "!!seq ", "0x", "_", "\ud800",
])  # fmt: skip


@given(st.lists(_PIECES, max_size=12).map("".join))
def test_any_text_is_loaded_like_pyyaml_does_or_reported(text: str) -> None:
    expected = []
    with contextlib.suppress(Exception):
        expected.append(yaml.load(text, Loader))
    try:
        value = load_yaml(text, "field")
    except ConfigError as error:
        assert not expected or "recursive" in error.message
    else:
        assert expected in ([], [value])
