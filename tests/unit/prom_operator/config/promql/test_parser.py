"""Messages, limits and version boundaries. tests/integration/prom/test_promql.py compares verdicts with promtool's."""

import pytest

from common.workload.version import Version
from prom_operator.config.promql import durations
from prom_operator.config.promql.dialect import Dialect, thanos_flags
from prom_operator.config.promql.lexer import PromQLError
from prom_operator.config.promql.parser import MAX_DEPTH, parse
from tests.support.prom.expressions import FLAGS


def problem(expression: str, version: tuple[int, int] = (3, 16), *flags: str) -> str:
    try:
        parse(expression, Dialect(Version(*version, 0), frozenset(flags)))
    except PromQLError as error:
        return error.located(expression)
    return ""


@pytest.mark.parametrize(
    ("expression", "message"),
    [
        ("foo{", "line 1, column 5: unexpected end of input, expected a label name"),
        ("sum(\n  rate(x)\n)", "line 2, column 3: argument 1 of rate() needs type range vector, got instant vector"),
        ("rate(x[$__interval])", "line 1, column 8: unexpected '$', expected a duration such as 5m"),
        ("nosuch(x)", "unknown function 'nosuch'"),
        ("clamp(x, 1)", "clamp() takes 3 argument(s), got 2"),
        ("round()", "round() takes at least 1 argument(s), got 0"),
        ("1 > 2", "column 3: a comparison of two scalars needs the bool modifier"),
        ("x and 1", "and needs type instant vector on both sides"),
        ("x[5m] + 1", "+ needs type scalar or instant vector, got range vector"),
        ("x * on (a) group_left (a) y", "a label must not be in both on and group_left"),
        ("sum(x)[5m]", "for a subquery, add a colon"),
        ("sum(x) offset 5m", "offset must follow a selector or a subquery"),
        ('{a=~"[^[]*"}', "a selector needs a metric name or a matcher that excludes the empty string"),
        ('x{a=~".*+"}', "column 6: regex '.*+': bad repetition operator"),
        (r'x{a=~"\d+"}', r"write a backslash as \\"),
        ('x{a="b}', "the string has no closing quote"),
        ("1__0", "bad number or duration '1__0'"),
        ("x[1m1h]", "write it like 1h30m"),
        ("x[5m / 0]", "division by zero"),
        ("http.requests", "add promql-unquoted-utf8-names to enableFeatures, or quote the name"),
    ],
)
def test_message_says_what_is_wrong_and_where(expression: str, message: str) -> None:
    assert message in problem(expression)


@pytest.mark.parametrize(
    "expression",
    [
        r"x{name=~`.+\.service`}",
        r"x{a!~'[\\w-.]*', b='c\''}",
        r"x{a=~`\pL{1000}`}",
        "sum by (info) (x @ start()) + info{start='1'} + offset offset 1m",
        "x and 1 > y",
        "1 < bool 2 ^ -x",
    ],
)
@pytest.mark.parametrize("version", [(2, 42), (3, 16), (4, 0)])
def test_unusual_expression_is_valid(expression: str, version: tuple[int, int]) -> None:
    assert problem(expression, version) == ""


@pytest.mark.parametrize(
    ("expression", "since"),
    [
        ("present_over_time(x[1h])", (2, 29)),
        ('{"a.b"}', (2, 51)),
        ("0x_1F + 1_0.5_5e1_0", (2, 54)),
        ("x[300]", (2, 54)),
        ("x > 5m", (2, 54)),
        ("limitk(1, x)", (2, 54)),
        ('sum by ("a") (x)', (2, 55)),
        ("x offset 0s", (3, 4)),
        ("x[2 * 5m]", (3, 4)),
        ("x[step()]", (3, 6)),
        ("first_over_time(x[5m])", (3, 7)),
        ("x[5m] anchored", (3, 7)),
        ("x + fill(0) y", (3, 10)),
        ("x </ 1", (3, 11)),
        ("x > start()", (3, 12)),
        ("x[max_of(1m, 2m)]", (3, 13)),
        ("start_timestamp(x)", (3, 14)),
        ("integral(x[5m])", (3, 16)),
    ],
)
def test_message_names_the_first_version(expression: str, since: tuple[int, int]) -> None:
    major, minor = since
    assert problem(expression, since, *FLAGS) == ""
    assert f"requires Prometheus {major}.{minor} or later" in problem(expression, (major, minor - 1), *FLAGS)


@pytest.mark.parametrize(
    ("expression", "flag", "last", "stable"),
    [
        ('sum by ("a.b") (x)', "utf8-names", (2, 55), (3, 0)),
        ("x[2 * 5m]", "promql-duration-expr", (3, 13), (3, 14)),
        ("first_over_time(x[5m])", "promql-experimental-functions", (3, 13), (3, 14)),
        ("x smoothed", "promql-extended-range-selectors", (3, 15), (3, 16)),
    ],
)
def test_flag_is_needed_until_the_feature_is_stable(
    expression: str, flag: str, last: tuple[int, int], stable: tuple[int, int]
) -> None:
    assert f"add {flag} to enableFeatures, or use Prometheus {stable[0]}.{stable[1]}" in problem(expression, last)
    assert problem(expression, last, flag) == problem(expression, stable) == ""


def test_message_names_the_replacement_of_a_removed_function() -> None:
    assert problem("holt_winters(x[1h], 0.5, 0.5)", (2, 55)) == ""
    assert "use double_exponential_smoothing()" in problem("holt_winters(x[1h], 0.5, 0.5)", (3, 0))
    assert "removed in Prometheus 3.13; use min_of()" in problem("x[min(1m, 2m)]", (3, 13), *FLAGS)


@pytest.mark.parametrize(
    ("expression", "thanos", "features", "arguments", "message"),
    [
        ("xrate(x[5m])", 42, [], ["query.enable-x-functions"], ""),
        ("xrate(x[5m])", 42, [], [], "query.enable-x-functions in additionalArgs"),
        ("limitk(1, x)", 39, FLAGS[:1], [], ""),
        ("limitk(1, x)", 38, FLAGS[:1], [], "use Thanos 0.39 or later"),
        ("limitk(1, x)", 42, FLAGS[1:2], [], "enableFeatures: [promql-experimental-functions]"),
        ("x[2 * 5m]", 42, FLAGS[1:2], [], "Thanos cannot enable it"),
    ],
)
def test_thanos_has_flags_of_its_own(
    expression: str, thanos: int, features: list[str], arguments: list[str], message: str
) -> None:
    found = problem(expression, (3, 9), *thanos_flags(Version(0, thanos, 0), features, arguments))
    assert message in found if message else not found


@pytest.mark.parametrize("operator", [" or ", " ^ ", " - -"])
def test_operator_chain_has_no_limit(operator: str) -> None:
    assert problem(operator.join(["x"] * 10_000)) == ""


@pytest.mark.parametrize(
    ("template", "opening", "limit"), [("{}x{}", "abs(", MAX_DEPTH), ("x[{}1{}]", "(", durations.MAX_DEPTH)]
)
def test_nesting_has_a_stated_limit(template: str, opening: str, limit: int) -> None:
    assert problem(template.format(opening * limit, ")" * limit)) == ""
    assert f"more than {limit} nested parentheses" in problem(template.format(opening * 100_000, ")" * 100_000))


@pytest.mark.parametrize("piece", ["[", '"\\', "'a", "1_", "1e", "0x", "1m", "é", "-", " ", "#\n"])
def test_huge_invalid_expression_gets_a_short_message(piece: str) -> None:
    """With a pattern that backtracks, this test would not finish."""
    assert 0 < len(problem("x + " + piece * 200_000 + "$")) < 300
