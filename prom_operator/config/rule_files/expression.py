"""Validate the expression of a rule for the server that loads it. One invalid expression fails the whole reload."""

from __future__ import annotations

from collections.abc import Mapping

from common.sdk import Version
from prom_operator.api.v1 import CommonSpec
from prom_operator.config.errors import ConfigError
from prom_operator.config.prometheus.context import PrometheusContext
from prom_operator.config.promql.dialect import Dialect
from prom_operator.config.promql.lexer import PromQLError
from prom_operator.config.promql.parser import parse
from prom_operator.config.rule_files.enforcement import EnforcementError, enforce_label


def enabled_features(context: PrometheusContext) -> frozenset[str]:
    """Return the feature flags that the server runs with, from enableFeatures or additionalArgs."""
    spec = context.spec
    if not isinstance(spec, CommonSpec):
        return frozenset()
    added = [argument.value or "" for argument in spec.additional_args if argument.name == "enable-feature"]
    return frozenset(",".join([*spec.enable_features, *added]).split(","))


def checked_expression(
    text: str, path: str, version: Version, features: frozenset[str], enforced: Mapping[str, str]
) -> str:
    """Return the expression of the rule at `path`, restricted to the `enforced` labels, or raise ConfigError."""
    if not text.strip():
        raise ConfigError.at("InvalidExpression", f"{path}.expr", "must not be empty")
    dialect = Dialect(version, features)
    try:
        if not enforced:
            parse(text, dialect)
        for label, value in enforced.items():
            text = enforce_label(parse(text, dialect), label, value)
    except PromQLError as error:
        code = "NotConfined" if isinstance(error, EnforcementError) else "InvalidExpression"
        raise ConfigError.at(code, f"{path}.expr", error.located(text)) from None
    return text
