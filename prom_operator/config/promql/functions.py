"""The signatures of functions and aggregations, and the releases that have them."""

from __future__ import annotations

from typing import Any, NamedTuple

from prom_operator.config.promql.dialect import EXPERIMENTAL_FUNCTIONS, X_FUNCTIONS, Feature

SCALAR = "scalar"
STRING = "string"
VECTOR = "instant vector"
MATRIX = "range vector"
UNLIMITED = 2**63


class Signature(NamedTuple):
    """What a function or an aggregation takes and returns."""

    feature: Feature
    parameters: tuple[str, ...]
    """The last one also gives the type of any further argument."""
    min_arguments: int
    max_arguments: int
    result: str


def _table(
    names: str, *parameters: str, last_up_to: int = 0, result: str = VECTOR, **releases: Any
) -> dict[str, Signature]:
    """With `last_up_to`, the last parameter is optional, and may be given that many times."""
    fewest = len(parameters) - bool(last_up_to)
    return {
        name: Signature(Feature(f"{name}()", **releases), parameters, fewest, fewest + last_up_to, result)
        for name in names.split()
    }


def _experimental(names: str, *parameters: str, **options: Any) -> dict[str, Signature]:
    return _table(names, *parameters, flag=EXPERIMENTAL_FUNCTIONS, **options)


AGGREGATIONS = {
    **_table("avg count max min stddev stdvar sum", VECTOR),
    **_table("bottomk quantile topk", SCALAR, VECTOR),
    **_table("count_values", STRING, VECTOR),
    **_table("group", VECTOR, since=(2, 20)),
    **_experimental("limitk limit_ratio", SCALAR, VECTOR, since=(2, 54)),
}

FUNCTIONS = {
    **_table("abs absent ceil exp floor ln log10 log2 sort sort_desc sqrt timestamp", VECTOR),
    **_table("changes delta deriv idelta increase irate rate resets", MATRIX),
    **_table("avg_over_time count_over_time max_over_time min_over_time sum_over_time", MATRIX),
    **_table("stddev_over_time stdvar_over_time", MATRIX),
    **_table("day_of_month day_of_week days_in_month hour minute month year", VECTOR, last_up_to=1),
    **_table("clamp_max clamp_min", VECTOR, SCALAR),
    **_table("histogram_quantile", SCALAR, VECTOR),
    **_table("holt_winters", MATRIX, SCALAR, SCALAR, removed=(3, 0), instead="double_exponential_smoothing()"),
    **_table("label_join", VECTOR, STRING, STRING, STRING, last_up_to=UNLIMITED),
    **_table("label_replace", VECTOR, STRING, STRING, STRING, STRING),
    **_table("predict_linear", MATRIX, SCALAR),
    **_table("quantile_over_time", SCALAR, MATRIX),
    **_table("round", VECTOR, SCALAR, last_up_to=1),
    **_table("scalar", VECTOR, result=SCALAR),
    **_table("time", result=SCALAR),
    **_table("vector", SCALAR),
    **_table("absent_over_time", MATRIX, since=(2, 16)),
    **_table("clamp", VECTOR, SCALAR, SCALAR, since=(2, 26)),
    **_table("last_over_time", MATRIX, since=(2, 26)),
    **_table("sgn", VECTOR, since=(2, 26)),
    **_table("present_over_time", MATRIX, since=(2, 29)),
    **_table("acos acosh asin asinh atan atanh cos cosh deg rad sin sinh tan tanh", VECTOR, since=(2, 31)),
    **_table("pi", result=SCALAR, since=(2, 31)),
    **_table("day_of_year", VECTOR, last_up_to=1, since=(2, 36)),
    **_table("histogram_count histogram_sum", VECTOR, since=(2, 40)),
    **_table("histogram_fraction", SCALAR, SCALAR, VECTOR, since=(2, 40)),
    **_table("histogram_stddev histogram_stdvar", VECTOR, since=(2, 47)),
    **_experimental("mad_over_time", MATRIX, since=(2, 49)),
    **_experimental("sort_by_label sort_by_label_desc", VECTOR, STRING, last_up_to=UNLIMITED, since=(2, 49)),
    **_table("histogram_avg", VECTOR, since=(2, 51)),
    **_experimental("info", VECTOR, VECTOR, last_up_to=1, since=(2, 55)),
    **_experimental("double_exponential_smoothing", MATRIX, SCALAR, SCALAR, since=(3, 0)),
    **_experimental("ts_of_last_over_time ts_of_max_over_time ts_of_min_over_time", MATRIX, since=(3, 5)),
    **_experimental("first_over_time", MATRIX, since=(3, 7), stable=(3, 14)),
    **_experimental("ts_of_first_over_time", MATRIX, since=(3, 7)),
    **_experimental("histogram_quantiles", VECTOR, STRING, SCALAR, SCALAR, last_up_to=9, since=(3, 11)),
    **_experimental("end range start step", result=SCALAR, since=(3, 12)),
    **_experimental("max_of min_of", SCALAR, SCALAR, result=SCALAR, since=(3, 13)),
    **_experimental("start_timestamp", VECTOR, since=(3, 14)),
    **_experimental("integral", MATRIX, SCALAR, last_up_to=1, since=(3, 16)),
    **_table("xdelta xincrease xrate", MATRIX, flag=X_FUNCTIONS),
}
