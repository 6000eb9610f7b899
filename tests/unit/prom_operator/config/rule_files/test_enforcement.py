"""Namespace enforcement restricts every selector and preserves the rest of the expression."""

import promql_parser
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from prom_operator.config.rule_files.enforcement import EnforcementError, enforce_label


@pytest.mark.parametrize(
    ("written", "read"),
    [
        ("up", 'up{ns="a"}'),
        ("up{}", 'up{ns="a"}'),
        ("up{job='x',}", "up{job='x',ns=\"a\"}"),
        ('{__name__=~"up.*"}', '{__name__=~"up.*",ns="a"}'),
        ('up{ns="other"}', 'up{ns="a"}'),
        ('up{ns=~".*", job="x"}', 'up{ns="a", job="x"}'),
        ("sum by (ns) (rate(up[5m] offset 1m))", 'sum by (ns) (rate(up{ns="a"}[5m] offset 1m))'),
        ("sum(up) without (ns) > bool 1", 'sum(up{ns="a"}) without (ns) > bool 1'),
        ("a / on (x) group_left (y) b", 'a{ns="a"} / on (x) group_left (y) b{ns="a"}'),
        ("a < on (x) group_left sum(b)", 'a{ns="a"} < on (x) group_left sum(b{ns="a"})'),
        ("a / ignoring (x) group_right b", 'a{ns="a"} / ignoring (x) group_right b{ns="a"}'),
        ("a and ignoring (x) b or vector(1)", 'a{ns="a"} and ignoring (x) b{ns="a"} or vector(1)'),
        ("topk(scalar(a), b)", 'topk(scalar(a{ns="a"}), b{ns="a"})'),
        ("max_over_time((a + b)[1h:5m])", 'max_over_time((a{ns="a"} + b{ns="a"})[1h:5m])'),
        ("a @ end() - a offset -1d", 'a{ns="a"} @ end() - a{ns="a"} offset -1d'),
        ("a @ -100 + a @ 1e3", 'a{ns="a"} @ -100 + a{ns="a"} @ 1e3'),
        ("sum + count # up {", 'sum{ns="a"} + count{ns="a"} # up {'),
        ("label_replace(up, 'a', '{', 'b', '}')", "label_replace(up{ns=\"a\"}, 'a', '{', 'b', '}')"),
        ("1 + Inf", "1 + Inf"),
    ],
)
def test_every_selector_gets_the_matcher(written: str, read: str) -> None:
    assert enforce_label(written, "ns", "a") == read


names = st.sampled_from(["up", "sum", "by", "offset", "on", "a:b", "inf", "bool", "and", "group_left"])
matchers = st.sampled_from(["", "{}", '{a="b"}', "{ns!='a'}", '{a="}"}', '{ns="x",a=~"{"}', '{a="b",}', "{a='\\''}"])
selectors = st.builds(str.__add__, names, matchers)


def _grown(inner: st.SearchStrategy[str]) -> st.SearchStrategy[str]:
    wraps = [
        "({})",
        "sum by (ns) ({})",
        "avg({}) by (on)",
        "-{}",
        "rate({}[5m])",
        "abs({})",
        "({})[1h:5m]",
        "{} offset 1m",
    ]
    operators = ["+", "and", "== bool", "/ on (ns) group_left (up)", "unless ignoring (up)", "or", "^"]
    return st.builds(str.format, st.sampled_from(wraps), inner) | st.builds(
        " ".join, st.tuples(inner, st.sampled_from(operators), inner)
    )


@settings(max_examples=400, deadline=None)
@given(st.recursive(selectors, _grown, max_leaves=6))
def test_no_selector_escapes_enforcement(written: str) -> None:
    """Every valid expression is either restricted or rejected with EnforcementError, which is safe and rare."""
    try:
        promql_parser.parse(written)
    except ValueError:
        return
    try:
        new = enforce_label(written, "ns", "a")
    except EnforcementError:
        return
    selectors_: list[promql_parser.VectorSelector] = []
    promql_parser.walk(
        promql_parser.parse(new),
        pre_visit=lambda node: selectors_.append(node) if isinstance(node, promql_parser.VectorSelector) else None,
    )
    for selector in selectors_:
        assert [(m.name, m.value) for m in selector.matchers.matchers if m.name == "ns"] == [("ns", "a")]
