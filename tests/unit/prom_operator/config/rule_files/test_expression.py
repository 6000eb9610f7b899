"""The version and the feature flags of a Prometheus decide which expressions its rules may have."""

from typing import Any

import pytest

from tests.support.prom.observations import rules, skipped_message

FEATURES = ["promql-experimental-functions,promql-extended-range-selectors", "promql-binop-fill-modifiers"]


def skipped(expression: str, **spec: Any) -> str:
    return skipped_message(rules("r", {"alert": "A", "expr": expression}), **spec)


@pytest.mark.parametrize(
    "expression",
    [
        "rate(jobs_total[2 * 5m])",
        "histogram_count(latency </ 0.5)",
        "increase(jobs_total[5m] anchored)",
        "a + fill(0) b",
        'info(up, {zone=~".*"})',
    ],
)
@pytest.mark.parametrize("label", ["", "namespace"])
def test_new_syntax_is_accepted(expression: str, label: str) -> None:
    assert skipped(expression, version="v3.14.0", enableFeatures=FEATURES, enforcedNamespaceLabel=label) == ""


@pytest.mark.parametrize(
    ("expression", "message"),
    [
        ("first_over_time(up[5m])", "line 1, column 1: first_over_time() is experimental"),
        ("up > max_of(1, 2)", "line 1, column 6: max_of() is experimental"),
        ("start_timestamp(up)", "line 1, column 1: start_timestamp() requires Prometheus 3.14 or later"),
        (" ", "must not be empty"),
    ],
)
def test_expression_that_the_server_would_reject_is_skipped(expression: str, message: str) -> None:
    assert f"groups[0].rules[0].expr: {message}" in skipped(expression, version="v3.13.2")


def test_feature_flag_in_additional_args_counts() -> None:
    assert skipped("limitk(1, up)", additionalArgs=[{"name": "enable-feature", "value": FEATURES[0]}]) == ""


def test_expression_that_cannot_be_restricted_is_skipped() -> None:
    assert skipped("info(up)", enableFeatures=FEATURES) == ""
    assert "target_info of all namespaces" in skipped("info(up)", enableFeatures=FEATURES, enforcedNamespaceLabel="ns")
