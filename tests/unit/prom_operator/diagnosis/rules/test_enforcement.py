import pytest

from prom_operator.api.rules import PrometheusRuleSpec, Rule, RuleGroup
from prom_operator.config.errors import ResourceRef
from prom_operator.config.rule_files.generate import SelectedRule
from prom_operator.diagnosis.rules.enforcement import diagnose_enforcement


def diagnose(matcher, label="namespace"):
    group = RuleGroup("g", rules=(Rule(alert="Down", expr=f"up{{{matcher}}} == 0"),))
    source = SelectedRule("shop", "alerts", "uid", PrometheusRuleSpec((group,)))
    return list(diagnose_enforcement(source, ResourceRef("Prometheus", "monitoring", "main"), label))


@pytest.mark.parametrize("matcher", ['namespace="db"', 'namespace=~"db|mail"', 'namespace!="shop"'])
def test_a_matcher_that_excludes_the_own_namespace_is_replaced(matcher):
    (diagnosis,) = diagnose(matcher)
    assert f'replaces {matcher} with namespace="shop" in Down' in diagnosis.message
    assert diagnose(matcher, label="") == []


@pytest.mark.parametrize(
    "matcher", ['namespace="shop"', 'namespace=~"db|shop"', 'namespace=~".+"', 'namespace!="db"', 'job="db"']
)
def test_a_matcher_that_may_include_it_raises_nothing(matcher):
    assert diagnose(matcher) == []
