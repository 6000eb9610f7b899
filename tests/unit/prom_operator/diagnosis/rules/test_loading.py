import msgspec

from prom_operator.api.rules import PrometheusRuleSpec, Rule, RuleGroup
from prom_operator.config.errors import ResourceRef
from prom_operator.config.rule_files.generate import SelectedRule
from prom_operator.diagnosis.rules.loading import PodRules, diagnose_loading, located_rules

RULES = (Rule(record="b", expr="x{z='1',y='2'}"), Rule(record="b", expr="w"), Rule(record="a", expr="sum(x)"))
SOURCE = SelectedRule("shop", "orders", "uid", PrometheusRuleSpec((RuleGroup("g", rules=RULES),)))
SORTED = [("a", "sum(x)"), ("b", "w"), ("b", 'x{y="2",z="1"}')]


def response(rules):
    listed = [{"name": name, "query": query} for name, query in rules]
    groups = [{"name": "g", "file": "/etc/rules/0/shop-orders-uid.yaml", "rules": listed}]
    return msgspec.convert({"groups": groups}, PodRules)


def reason(*shards):
    return diagnose_loading(SOURCE, ResourceRef("ThanosRuler", "a", "b"), [response(s) for s in shards], "").reason


def test_rules_are_found_in_the_order_of_thanos():
    located = [(path, rule.query) for path, rule in located_rules(SOURCE, response(SORTED), "")]
    assert located == [(f"spec.groups[0].rules[{n}]", query) for n, (_, query) in enumerate(reversed(SORTED))]
    assert reason(SORTED) == ""


def test_one_shard_with_a_missing_or_a_removed_rule_is_outdated():
    assert reason(SORTED, SORTED[1:]) == "RuleOutdated"
    assert reason(SORTED, [*SORTED, ("c", "x")]) == "RuleOutdated"
