from itertools import product
from random import Random

import pytest

from prom_operator.diagnosis.routes.reachability import unreachable_routes
from prom_operator.diagnosis.routes.tree import read_route
from tests.support.prom.routes import CONTEXT, NAMES, VALUES, random_configuration


def siblings(*matchers, **fields):
    routes = [{"matchers": [text], **fields} for text in matchers]
    return unreachable_routes(read_route({"receiver": "r", "routes": routes}, CONTEXT))


@pytest.mark.parametrize(
    "matchers",
    ["a=1,a=2", "a=1,a!=1", "a=1,a=~2|3", "a=~^(1|2)$,a=~3|4", "a=x,a=~y.*", "a=~x.*,a!~x.*", "a!~.*", 'a!~.+,a!=""'],
)
def test_conflicting_matchers(matchers):
    (found,) = siblings(f"b=1,{matchers}")
    assert {matcher.name for matcher in found.conflict} == {"a"}


@pytest.mark.parametrize(
    "matchers", ["a=1,b=2", "a=~1|2,a!=1", "a=~x.*,a=~.*y", 'a=""', r"a=x,a=~\pL", "a=~(1)|(2),a=2"]
)
def test_matchers_that_may_be_satisfied(matchers):
    assert siblings(matchers) == ()


@pytest.mark.parametrize(
    ("routes", "earlier"),
    [
        (("", "a=1"), [0]),
        (("b=1", "a=1", "a=1,b=2"), [1]),
        (("a=~1|2", "a=2"), [0]),
        (("a=~.+", "a=~x|y"), [0]),
        (("a=~.*", "b=1"), [0]),
        (("a=1", "a=2", "a=~1|2"), [0, 1]),
        (("a=1", "a!=1", ""), [0, 1]),
    ],
)
def test_shadowed_route(routes, earlier):
    (found,) = siblings(*routes)
    assert found.position == (len(routes) - 1,)
    assert found.shadowed_by == tuple((i,) for i in earlier)
    assert siblings(*routes, **{"continue": True}) == ()


@pytest.mark.parametrize("routes", [("a=1,b=2", "a=1"), ("a=1", "a=~1|2"), ("a=~.+", "b=1"), ("a=~x.*", "a=~.*y")])
def test_route_that_keeps_some_alerts(routes):
    assert siblings(*routes) == ()


def test_no_alert_reaches_a_route_that_is_called_unreachable():
    random = Random(1)
    alerts = [dict(zip(NAMES, values, strict=True)) for values in product(VALUES, repeat=len(NAMES))]
    claims = []
    for _ in range(60):
        root = read_route(random_configuration(random)["route"], CONTEXT)
        if found := unreachable_routes(root):
            reached = {id(route) for labels in alerts for route in root.destinations(labels)}
            assert not reached & {id(route) for item in found for route in item.route.walk()}
            claims += found
    assert sum(bool(item.conflict) for item in claims) > 10
    assert sum(bool(item.shadowed_by) for item in claims) > 10


def test_an_exponential_search_ends_with_what_it_has_proven():
    pairs = [f"a{i}=1,b{i}=1" for i in range(40)]
    (found,) = siblings("c=1,c=2", *pairs, "d=1", "d!=1", "")
    assert found.position == (0,)
