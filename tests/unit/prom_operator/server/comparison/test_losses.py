"""Differences between replicas that are no loss. tests/integration/prom_releases compares real servers."""

import msgspec
import pytest

from prom_operator.config.promql.selectors import Selector
from prom_operator.server.comparison.losses import RuleGroup, Scope, Target, comparable, lost_targets, rule_checks


def targets(**pools):
    listed = [{"scrapePool": pool, "health": health} for pool, all_ in pools.items() for health in all_.split()]
    return msgspec.convert(listed, list[Target])


def groups(query, health="ok", interval=30, folder="0"):
    rule = {"name": "r", "query": query, "type": "recording", "health": health}
    return msgspec.convert(
        [{"name": "g", "file": f"/{folder}/f", "interval": interval, "rules": [rule]}], list[RuleGroup]
    )


@pytest.mark.parametrize(
    ("new", "same_config", "lost"),
    [
        ({"a": "up up", "b": "down"}, True, []),
        ({"a": "up", "b": "up"}, True, ["a"]),
        ({"a": "up unknown"}, True, ["a"]),
        ({"a": "up"}, False, []),
        ({"c": "up"}, False, []),
        ({"a": "up down"}, False, ["a"]),
        ({}, False, ["a"]),
    ],
)
def test_a_missing_target_counts_only_under_the_same_configuration(new, same_config, lost):
    old = targets(a="up up", b="down")
    assert list(lost_targets(targets(**new), old, Scope(), same_config=same_config)) == lost


@pytest.mark.parametrize(
    ("query", "scope", "has_output"),
    [
        ('sum(x{a!="b"})', Scope(has_history=True), True),
        ("sum(x)", Scope(), False),
        ("sum(x)", Scope(has_history=True, receives_samples=True), False),
        ("x != 0", Scope(has_history=True), False),
        ("x offset 1h", Scope(has_history=True), False),
        ("count(ALERTS)", Scope(has_history=True), False),
    ],
)
def test_a_result_is_compared_only_if_it_follows_from_the_scraped_series(query, scope, has_output):
    (check,) = rule_checks(groups(query), groups(query, folder="1"), scope).values()
    assert (check.output is not None) == has_output


def test_a_rule_that_fails_everywhere_or_is_not_due_is_no_loss():
    assert not rule_checks(groups("x", "err"), groups("x", "err"), Scope())
    (check,) = rule_checks(groups("x", "unknown", 3600), groups("x", interval=3600), Scope(has_history=True)).values()
    assert (check.failure, check.output) == ("", None)


def test_the_pods_own_series_are_compared_only_between_versions():
    assert "localhost" in comparable(Selector("x"), Scope())
    assert comparable(Selector("x"), Scope(changes_version=True)) == "x"
