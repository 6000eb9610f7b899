import pytest

from common.features.rehearsal.selectors import placement_selectors, selector_of
from common.kube.resource import DISRUPTION_BUDGET, SERVICE


@pytest.mark.parametrize(
    ("operator", "selected"),
    [("In", ["a"]), ("NotIn", ["b", None]), ("Exists", ["a", "b"]), ("DoesNotExist", [None])],
)
def test_expressions(operator, selected):
    term = {"key": "team", "operator": operator, "values": ["a"]}
    selector = selector_of(DISRUPTION_BUDGET, "db", {"selector": {"matchExpressions": [term]}})
    assert [team for team in ("a", "b", None) if selector.selects({"team": team} if team else {})] == selected


def test_an_empty_selector_of_a_service_selects_nothing():
    assert selector_of(SERVICE, "external", {"selector": {}}) is None


def test_only_placement_that_repels_counts():
    affinity = {name: [{"labelSelector": {"matchLabels": {name: "x"}}}] for name in ("podAffinity", "podAntiAffinity")}
    assert [found.required_keys for found in placement_selectors({"affinity": affinity})] == [{"podAntiAffinity"}]
