import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from prom_operator.config.promql.selectors import Matcher, Selector, vector_selectors


@pytest.mark.parametrize(
    ("expression", "found"),
    [
        ("up", [Selector("up")]),
        ("sum by (or) (rate(a[5m] offset 1h)) / on (x) group_left (y) b{}", [Selector("a"), Selector("b")]),
        ("a{x='1', y!~`\\d`,}", [Selector("a", (Matcher("x", "=", "1"), Matcher("y", "!~", r"\d")))]),
        ('{__name__="a", x!=""}', [Selector("a", (Matcher("x", "!=", ""),))]),
        ('{"a.b", "c.d"="\\n"}', [Selector("a.b", (Matcher("c.d", "=", "\n"),))]),
        ('{__name__=~"a|b"}', [Selector("", (Matcher("__name__", "=~", "a|b"),))]),
        ("holt_winters(a[5m], 0.1, 0.1)", [Selector("a")]),
        ("xrate(a[5m]) # b", [Selector("a")]),
        ('label_replace(vector(1), "a", "up{}", "b", "")', []),
        ("sum(a", []),
    ],
)
def test_selectors_are_listed_with_their_matchers(expression, found):
    assert vector_selectors(expression) == found


@pytest.mark.parametrize(
    ("expression", "roles"),
    [
        ("a > b and c", "required required required"),
        ("absent(a == 1) * b", "absent required"),
        ("absent_over_time((a or b)[5m:])", "absent absent"),
        ("a / (b or vector(1))", "required alternative"),
        ("a * b OR c", "alternative alternative alternative"),
        ("a unless on (x) b * sum(c) and d", "required exception exception required"),
        ("a unless b or c", "alternative exception alternative"),
        ("topk(scalar(a or b), c)", "alternative alternative required"),
        ("or{unless='x'} + sum by (or) (b)", "required required"),
    ],
)
def test_a_selector_is_required_unless_the_expression_expects_it_to_be_empty(expression, roles):
    assert [selector.role for selector in vector_selectors(expression)] == roles.split()


def test_only_a_finite_positive_matcher_has_literals():
    (selector,) = vector_selectors('a{b="x.y", c=~"p|q", d=~"5..", e!="x"}')
    assert [matcher.literals for matcher in selector.matchers] == [("x.y",), ("p", "q"), (), ()]


@settings(max_examples=200, derandomize=True)
@given(st.text(min_size=1), st.text(min_size=1), st.binary())
def test_the_text_of_a_selector_is_read_as_the_same_selector(metric, label, value):
    matcher = Matcher(label, "!=", value.decode(errors="surrogateescape"))
    selector = Selector(metric + ".", (matcher,))
    assert vector_selectors(str(selector)) == [selector]
