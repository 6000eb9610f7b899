"""Decide what an updated replica has lost, from the answers of its API and of another replica's."""

from __future__ import annotations

import posixpath
from collections import Counter, defaultdict
from collections.abc import Container, Iterable, Iterator, Sequence
from itertools import pairwise
from typing import NamedTuple

from msgspec import Struct

from common.sdk import Version
from prom_operator.config.promql.dialect import Dialect
from prom_operator.config.promql.lexer import Tokens
from prom_operator.config.promql.literals import QUOTES
from prom_operator.config.promql.selectors import Matcher, Selector, vector_selectors
from prom_operator.config.syntax import duration_ms

SLOW_SECONDS = 120
"""No rollout waits for a target or a rule group with a longer interval."""
_ALERT_METRICS = ("ALERTS", "ALERTS_FOR_STATE")
_UNSTEADY_WORDS = frozenset({"<", "<=", ">", ">=", "==", "!=", "unless", "absent", "absent_over_time", "offset", "@"})
_NO_FALLBACK = "no fallback_scrape_protocol"
"""Part of the error for a missing or unknown Content-Type. Source: prometheus/prometheus, model/textparse."""
_NOT_ITSELF = Matcher("instance", "!~", r"(localhost|127\.0\.0\.1|\[::1\]):.*")


class _TargetLabels(Struct):
    job: str = ""


class Target(Struct, rename="camel"):
    """An active target."""

    health: str
    scrape_pool: str = ""
    labels: _TargetLabels | None = None
    scrape_interval: str = ""
    last_error: str = ""

    @property
    def job(self) -> str:
        """The label that its series have."""
        return "" if self.labels is None else self.labels.job

    @property
    def interval_seconds(self) -> float:
        """Releases before 2.30 do not report it; they get Prometheus's default."""
        return (duration_ms(self.scrape_interval) or 60_000) / 1000


class Rule(Struct):
    """A loaded rule."""

    name: str
    query: str
    type: str
    health: str


class RuleGroup(Struct):
    """A loaded group. Its interval is in seconds."""

    name: str
    file: str
    interval: float
    rules: list[Rule]


class Scope(Struct, frozen=True, kw_only=True):
    """What the replicas of a shard can be expected to have in common."""

    has_rules: bool = True
    has_history: bool = False
    """A pod keeps its samples when it is replaced."""
    receives_samples: bool = False
    """Clients push samples, each to only one replica."""
    changes_version: bool = False
    awaits_fallback: bool = False
    """The configuration gets a fallback scrape protocol once no replica runs Prometheus 2."""


def is_excused(target: Target, scope: Scope) -> bool:
    """Whether a target of the updated replica cannot be expected to be up yet."""
    is_slow = target.health == "unknown" and target.interval_seconds > SLOW_SECONDS
    return is_slow or (scope.awaits_fallback and _NO_FALLBACK in target.last_error)


def lost_targets(new: Sequence[Target], old: Iterable[Target], scope: Scope, *, same_config: bool) -> dict[str, str]:
    """Describe the jobs of which fewer targets are up in `new`, by name.

    Targets are counted, because their labels can depend on the pod and on the version. The replicas share one
    configuration, so a target that an edit removes leaves both, unless the old one has failed to reload.
    """
    expected = Counter(target.scrape_pool for target in old if target.health == "up")
    pools = defaultdict(list)
    for target in new:
        pools[target.scrape_pool].append(target)
    losses = {}
    for pool, count in expected.items():
        up = sum(target.health == "up" or is_excused(target, scope) for target in pools[pool])
        if up < count and (same_config or not new or up < len(pools[pool])):
            losses[pool] = f"job {pool} ({up} of {count} targets are up)"
    return losses


def incomparable_jobs(new: Sequence[Target], old: Iterable[Target], scope: Scope) -> set[str]:
    """Return the job labels whose series the updated replica is not expected to have."""
    removed = {target.job for target in old} - {target.job for target in new}
    return removed | {target.job for target in new if is_excused(target, scope)}


def longest_interval(intervals: Iterable[float]) -> float:
    """Return the longest of the intervals that a rollout waits for."""
    return max((seconds for seconds in intervals if seconds <= SLOW_SECONDS), default=0)


class RuleKey(NamedTuple):
    """Identifies a rule in all replicas. A rule file can move to another ConfigMap, and so to another folder."""

    file: str
    group: str
    position: int
    name: str

    def __str__(self) -> str:
        return f"rule {self.name} in group {self.group}"


class RuleCheck(NamedTuple):
    """What shows that a rule works in the updated replica."""

    failure: str
    """Set if its evaluation already shows that it does not."""
    selectors: tuple[Selector, ...]
    """Those that must have new samples if they have any in the old replica."""
    output: Selector | None
    """The same for its result, but only if all `selectors` have new samples. None if it is not compared."""


def rule_checks(new: Iterable[RuleGroup], old: Iterable[RuleGroup], scope: Scope) -> dict[RuleKey, RuleCheck]:
    """Return a check for each rule that both replicas have loaded.

    The result of a rule proves little: for five minutes after a restart it still comes from the samples of the previous
    pod, and most alerts have none. So its selectors are compared, by the samples that the new pod has scraped.
    """
    rules = dict(_by_key(new))
    derived = {*_ALERT_METRICS, *(rule.name for rule, _ in rules.values() if rule.type == "recording")}
    checks = {}
    for key, (before, _) in _by_key(old):
        if key not in rules or before.health != "ok":
            continue
        rule, interval = rules[key]
        selectors = [] if scope.receives_samples else vector_selectors(rule.query)
        scraped = [selector for selector in selectors if selector.metric and selector.metric not in derived]
        required = (selector for selector in scraped if selector.role == "required")
        is_due = interval <= SLOW_SECONDS
        has_output = rule.type == "recording" and is_due and scope.has_history and _is_steady(rule.query)
        checks[key] = RuleCheck(
            failure={"err": "its evaluation fails", "unknown": "not evaluated" if is_due else ""}.get(rule.health, ""),
            selectors=tuple(dict.fromkeys(required)),
            output=Selector(rule.name) if has_output and selectors and scraped == selectors else None,
        )
    return checks


def _by_key(groups: Iterable[RuleGroup]) -> Iterator[tuple[RuleKey, tuple[Rule, float]]]:
    for group in groups:
        for index, rule in enumerate(group.rules):
            yield RuleKey(posixpath.basename(group.file), group.name, index, rule.name), (rule, group.interval)


def comparable(selector: Selector, scope: Scope) -> str:
    """A pod that scrapes itself lacks the series that only appear with time. Only a new version can remove any."""
    return str(selector if scope.changes_version else selector._replace(matchers=(*selector.matchers, _NOT_ITSELF)))


def _is_steady(expression: str) -> bool:
    """Whether having a result depends neither on the values of samples nor on a gap in them."""
    words = Tokens(expression, Dialect(Version(3, 0, 0), frozenset())).items
    outside_matchers = (word for word, following in pairwise(words) if following[:1] not in QUOTES)
    return _UNSTEADY_WORDS.isdisjoint(outside_matchers)


def lost_result(check: RuleCheck, in_new: Container[Selector], in_old: Container[Selector]) -> str:
    """Return what is wrong with a rule, or an empty string. The containers have the selectors with new samples."""
    if check.failure:
        return check.failure
    missing = [selector for selector in check.selectors if selector not in in_new]
    if lost := [selector for selector in missing if selector in in_old]:
        return f"no new samples of {lost[0]}"
    if check.output is not None and not missing and check.output not in in_new and check.output in in_old:
        return "no result"
    return ""
