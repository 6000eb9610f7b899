"""What the PromQL of each Prometheus release includes. Source: the verdicts of promql/parser of each minor release."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Final, NamedTuple

from common.sdk import Version

EXPERIMENTAL_FUNCTIONS = "promql-experimental-functions"
DURATION_EXPRESSIONS = "promql-duration-expr"
THANOS = "thanos"
"""Not a real feature flag: marks the dialect of a Thanos ruler."""
X_FUNCTIONS = "query.enable-x-functions"
"""A command-line flag of Thanos, which a dialect lists among its feature flags."""
_NEVER = (1_000_000,)


class Feature(NamedTuple):
    """A part of the language, and the releases that have it."""

    name: str
    """The subject of an error message."""
    since: tuple[int, ...] = (0,)
    flag: str = ""
    """The feature flag that it needs from `flagged` until `stable`."""
    stable: tuple[int, ...] = _NEVER
    flagged: tuple[int, ...] = (0,)
    removed: tuple[int, ...] = _NEVER
    instead: str = ""
    """What to write where it is not available."""


def _duration_feature(name: str, since: tuple[int, ...], flagged: tuple[int, ...] = (0,)) -> Feature:
    return Feature(name, since, DURATION_EXPRESSIONS, stable=(3, 14), flagged=flagged)


class Syntax:
    """The features other than functions and aggregations."""

    SUBQUERY: Final = Feature("a subquery", (2, 7))
    COMPOUND_DURATION: Final = Feature("a duration with several units", (2, 21))
    AT: Final = Feature("the @ modifier", (2, 25))
    NEGATIVE_OFFSET: Final = Feature("a negative offset", (2, 26))
    ATAN2: Final = Feature("atan2", (2, 31))
    QUOTED_NAME: Final = Feature("a quoted name", (2, 51))
    REGEX_OPEN_QUOTE: Final = Feature(r"\Q without \E", (2, 52))
    REGEX_BYTES: Final = Feature("invalid UTF-8 in a regular expression", (2, 52))
    REGEX_SHORT_NAMED_GROUP: Final = Feature("(?<name>", (2, 53))
    UNDERSCORE: Final = Feature("an underscore in a number", (2, 54))
    NUMBER_AS_DURATION: Final = Feature("a duration without a unit", (2, 54))
    DURATION_AS_NUMBER: Final = Feature("a duration in place of a number", (2, 54))
    QUOTED_GROUPING: Final = Feature("a quoted name in a list of labels", (2, 55))
    UTF8_GROUPING: Final = Feature("such a name in a list of labels", (2, 55), "utf8-names", stable=(3, 0))
    ZERO_DURATION: Final = Feature("a duration of zero", (3, 4))
    SIGNED_DURATION: Final = Feature("this sign before a duration", (3, 4))
    DURATION_ARITHMETIC: Final = _duration_feature("a duration expression", (3, 4))
    STEP: Final = _duration_feature("step() in a duration", (3, 6), flagged=(3, 12))
    MIN_MAX: Final = _duration_feature("min() or max() in a duration", (3, 6), flagged=(3, 12))._replace(
        removed=(3, 13), instead="min_of() or max_of()"
    )
    RANGE_MODIFIER: Final = Feature("anchored or smoothed", (3, 7), "promql-extended-range-selectors", stable=(3, 16))
    RANGE: Final = _duration_feature("range() in a duration", (3, 10), flagged=(3, 12))
    FILL: Final = Feature("a fill modifier", (3, 10), "promql-binop-fill-modifiers")
    TRIM: Final = Feature("a trim operator", (3, 11))
    RANGE_AFTER_NUMBER: Final = Feature("range() after a number in brackets", (3, 12))
    MIN_MAX_OF: Final = _duration_feature("min_of() or max_of() in a duration", (3, 13))
    SIGNED_PARENTHESES: Final = Feature("a sign before an offset in parentheses", (3, 13))
    SUBQUERY_WITHOUT_NUMBER: Final = Feature("a subquery range without a number", (3, 16))
    UNQUOTED_UTF8: Final = Feature("a dot or non-ASCII letter in a name", (3, 16), "promql-unquoted-utf8-names")


FEATURE_FLAGS = (
    EXPERIMENTAL_FUNCTIONS,
    DURATION_EXPRESSIONS,
    *(feature.flag for feature in (Syntax.RANGE_MODIFIER, Syntax.FILL, Syntax.UNQUOTED_UTF8)),
)


class Dialect(NamedTuple):
    """The PromQL that one server accepts. A version newer than any known one has all features that were not removed."""

    version: Version
    flags: frozenset[str] = frozenset()

    def has(self, feature: Feature) -> bool:
        """Whether the server accepts a feature."""
        if not feature.since <= self.version < feature.removed:
            return False
        return not (feature.flag and feature.flagged <= self.version < feature.stable) or feature.flag in self.flags

    def remedy(self, feature: Feature) -> str:
        """Say why the server does not accept a feature, and what it needs."""
        thanos = THANOS in self.flags
        if feature.flag == X_FUNCTIONS:
            return f"{feature.name} requires a ThanosRuler with {X_FUNCTIONS} in additionalArgs"
        server = f"this Thanos has the PromQL of {self.version}" if thanos else f"this is {self.version}"
        if self.version >= feature.removed:
            return f"{feature.name} was removed in Prometheus {_release(feature.removed)}; use {feature.instead}"
        if self.version < feature.since:
            flag = f" with {feature.flag} in enableFeatures" if feature.flag else ""
            return f"{feature.name} requires Prometheus {_release(feature.since)} or later{flag} ({server})"
        if thanos and feature.flag != EXPERIMENTAL_FUNCTIONS:
            return f"{feature.name} is experimental, and Thanos cannot enable it"
        if thanos:
            return f"{feature.name} is experimental; use Thanos 0.39 or later with enableFeatures: [{feature.flag}]"
        upgrade = "" if feature.stable == _NEVER else f", or use Prometheus {_release(feature.stable)} or later"
        return f"{feature.name} is experimental; add {feature.flag} to enableFeatures{upgrade}"


def thanos_flags(thanos: Version, features: Iterable[str], arguments: Iterable[str]) -> tuple[str, ...]:
    """Return the flags of a Thanos ruler's dialect, given its feature flags and the names of its other arguments.

    Thanos knows one PromQL feature flag. Source: Thanos, cmd/thanos/rule.go.
    """
    flags = [THANOS]
    if thanos >= (0, 39) and EXPERIMENTAL_FUNCTIONS in features:
        flags.append(EXPERIMENTAL_FUNCTIONS)
    if X_FUNCTIONS in arguments:
        flags.append(X_FUNCTIONS)
    return tuple(flags)


def _release(numbers: tuple[int, ...]) -> str:
    return ".".join(map(str, numbers))
