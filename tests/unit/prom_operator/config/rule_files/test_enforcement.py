"""Namespace enforcement restricts every selector and preserves the rest of the expression.

tests/integration/prom/test_promql.py checks the same with the syntax trees of a real Prometheus.
"""

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from common.workload.version import Version
from prom_operator.config.promql.dialect import Dialect
from prom_operator.config.promql.lexer import PromQLError
from prom_operator.config.promql.parser import parse
from prom_operator.config.rule_files.enforcement import EnforcementError, enforce_label
from tests.support.prom.expressions import FLAGS, expressions

NEWEST = Dialect(Version(3, 16, 0), frozenset(FLAGS))


def enforced(expression: str, label: str = "ns", dialect: Dialect = NEWEST) -> str:
    return enforce_label(parse(expression, dialect), label, "a")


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
        ("up{a='b' # }\n}", "up{a='b' # }\n,ns=\"a\"}"),
        ("up{ns='x',ns!='y'}", 'up{ns="a",ns="a"}'),
        ('{"a.b", "ns"="x"}', '{"a.b", "ns"="x",ns="a"}'),
        ("a.b + 温度", 'a.b{ns="a"} + 温度{ns="a"}'),
        ("rate(a[max_of(step(), 5m) * 2] anchored)", 'rate(a{ns="a"}[max_of(step(), 5m) * 2] anchored)'),
        ("a offset -(1m + 1) + b smoothed", 'a{ns="a"} offset -(1m + 1) + b{ns="a"} smoothed'),
        ("fill + fill_left(0) fill </ anchored", 'fill{ns="a"} + fill_left(0) fill{ns="a"} </ anchored{ns="a"}'),
        ('info(up, {zone=~".*"})', 'info(up{ns="a"}, {zone=~".*",ns="a"})'),
        ('info(up, {ns="other"})', 'info(up{ns="a"}, {ns="a"})'),
    ],
)
def test_every_selector_gets_the_matcher(written: str, read: str) -> None:
    assert enforced(written) == read


def test_info_without_matchers_is_refused() -> None:
    """Its implicit selector would copy the labels of another namespace's target_info."""
    with pytest.raises(EnforcementError, match="name the labels to add"):
        enforced("info(up)")


def test_label_that_needs_quotes_is_quoted() -> None:
    assert enforced("up", "k8s.ns") == 'up{"k8s.ns"="a"}'


@pytest.mark.parametrize(("label", "version"), [("k8s.ns", Version(2, 50, 0)), ("__name__", NEWEST.version)])
def test_label_that_would_make_the_expression_invalid_is_refused(label: str, version: Version) -> None:
    with pytest.raises(EnforcementError, match="change enforcedNamespaceLabel"):
        enforced("up", label, Dialect(version))


@st.composite
def damaged_expressions(draw: st.DrawFn) -> str:
    (text,) = expressions(draw(st.integers(0, 2**32)), 1)
    at = draw(st.integers(0, len(text)))
    return text[:at] + draw(st.just("") | st.text(st.characters(), max_size=3)) + text[at:]


pieces = st.sampled_from([*"a1 ()[]{},:@-+=~\"'`#\\\n.é", "5m", "sum", " offset ", " by ", "info(", "fill(", "step()"])
dialects = st.builds(
    Dialect,
    st.builds(Version, st.just(2), st.integers(0, 55), st.just(0))
    | st.builds(Version, st.just(3), st.integers(0, 17), st.just(0)),
    st.frozensets(st.sampled_from(FLAGS)),
)


@settings(max_examples=500, deadline=None)
@given(damaged_expressions() | st.lists(pieces).map("".join) | st.text(), dialects)
def test_any_text_is_rejected_or_restricted(text: str, dialect: Dialect) -> None:
    try:
        before = parse(text, dialect)
        result = enforce_label(before, "namespace", "a")
    except PromQLError as error:
        assert 0 <= error.offset <= len(text)
        assert len(error.located(text).encode()) < 1000
        return
    after = parse(result, dialect)
    assert len(after.selectors) == len(before.selectors)
    for first, last in after.selectors:
        assert 'namespace="a"' in "".join(after.tokens.items[first:last])
    assert enforce_label(after, "namespace", "a") == result
