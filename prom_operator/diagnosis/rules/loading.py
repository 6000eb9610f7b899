"""What /api/v1/rules of Prometheus and Thanos says, and whether it has the current revision of a PrometheusRule."""

from __future__ import annotations

from collections.abc import Hashable, Sequence
from functools import cached_property

from msgspec import Struct

from common.sdk.control import Diagnosis, Link
from prom_operator.config.errors import ResourceRef
from prom_operator.config.promql.selectors import Selector, vector_selectors
from prom_operator.config.rule_files.generate import SelectedRule

LOADING = Link("Loading")
WITHOUT_ALERTS = {"exclude_alerts": "true"}
"""Omits the instances of each alert, of which there can be many thousands."""


class LoadedRule(Struct, frozen=True, rename="camel", dict=True):
    """A rule as the server evaluates it, which includes the enforced namespace."""

    name: str
    type: str = ""
    query: str = ""
    health: str = ""
    """`ok`, `err`, or `unknown` before the first evaluation."""
    last_error: str = ""
    state: str = ""
    labels: dict[str, str] = {}
    duration: float = 0
    """The `for` of an alert, in seconds."""

    @property
    def is_alert(self) -> bool:
        """Whether it is an alerting rule."""
        return self.type == "alerting"

    @cached_property
    def selectors(self) -> list[Selector]:
        """The selectors of its query."""
        return vector_selectors(self.query)

    def __str__(self) -> str:
        return f"{'alert' if self.is_alert else 'recording rule'} {self.name}"


class LoadedGroup(Struct, frozen=True):
    """A rule group, with the path of its file."""

    name: str
    file: str = ""
    rules: list[LoadedRule] = []


class PodRules(Struct, frozen=True, dict=True):
    """The rules of one pod."""

    groups: list[LoadedGroup] = []

    @cached_property
    def by_file(self) -> dict[str, list[LoadedGroup]]:
        """The groups by the name of their file, without its folder."""
        by_file: dict[str, list[LoadedGroup]] = {}
        for group in self.groups:
            by_file.setdefault(group.file.rpartition("/")[2], []).append(group)
        return by_file

    @cached_property
    def recorded(self) -> frozenset[str]:
        """The metrics that the recording rules produce."""
        return frozenset(rule.name for group in self.groups for rule in group.rules if not rule.is_alert)


class RulesResponse(Struct, frozen=True):
    """The whole response of one pod."""

    data: PodRules


type Located = tuple[str, LoadedRule]
"""A loaded rule, after its path in the PrometheusRule, such as `spec.groups[0].rules[1]`."""


def located_rules(source: SelectedRule, pod: PodRules, enforced_label: str) -> list[Located]:
    """Return the rules of a PrometheusRule that a pod has loaded with their current name and selectors.

    Their position cannot identify them, because Thanos may sort the rules of a group, and lists equal ones once.
    """
    loaded: dict[Hashable, list[LoadedRule]] = {}
    for loaded_group in pod.by_file.get(source.file, ()):
        for found in loaded_group.rules:
            key = (loaded_group.name, found.name, _outline(found.selectors, enforced_label))
            loaded.setdefault(key, []).append(found)
    located = []
    for group_index, group in enumerate(source.spec.groups):
        for index, rule in enumerate(group.rules):
            key = (group.name, rule.alert or rule.record, _outline(vector_selectors(str(rule.expr)), enforced_label))
            if alike := loaded.get(key):
                found = alike.pop(0) if len(alike) > 1 else alike[0]
                located.append((f"spec.groups[{group_index}].rules[{index}]", found))
    return located


def diagnose_loading(
    source: SelectedRule, server: ResourceRef, shards: Sequence[PodRules], enforced_label: str
) -> Diagnosis:
    """Compare the names and selectors of the rules with those that each shard has loaded."""
    rules = [rule for group in source.spec.groups for rule in group.rules]
    if not rules:
        return LOADING.note("NoRules", "It has no rules", field="spec.groups")
    remedy = (
        "A change takes up to two minutes. After that, make sure that the operator watches namespace "
        f"{source.namespace}, and run `triad why -n {server.namespace} {server.kind.lower()}/{server.name}`."
    )
    if not all(source.file in shard.by_file for shard in shards):
        return LOADING.failed("RuleNotLoaded", f"{server} has not loaded it", remedy)
    for shard in shards:
        loaded = sum(len(group.rules) for group in shard.by_file[source.file])
        if loaded > len(rules) or len(located_rules(source, shard, enforced_label)) < len(rules):
            return LOADING.warning("RuleOutdated", f"{server} evaluates an earlier revision of it", remedy)
    return LOADING.ok(f"{server} has loaded its {'rule' if len(rules) == 1 else f'{len(rules)} rules'}")


def _outline(selectors: Sequence[Selector], enforced_label: str) -> Hashable:
    """The server reformats an expression and sorts its matchers, so the texts cannot be compared."""
    return tuple(
        (selector.metric, frozenset(matcher for matcher in selector.matchers if matcher.label != enforced_label))
        for selector in selectors
    )
