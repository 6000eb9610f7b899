import pytest

from prom_operator.diagnosis.routes.resource import diagnose_spec
from tests.support.prom.routes import member, route, webhook

EXCEPT_OWN = "OnNamespaceExceptForAlertmanagerNamespace"


def checks(top, *receivers, **options):
    return list(diagnose_spec(member({"route": top, "receivers": list(receivers) or [webhook("pager")]}, **options)))


def problems(*arguments, **options):
    return [check for check in checks(*arguments, **options) if check.is_problem]


@pytest.mark.parametrize(
    ("namespace", "strategy", "lifted_by"),
    [("monitoring", "", EXCEPT_OWN), ("monitoring", "OnNamespace", EXCEPT_OWN), ("billing", EXCEPT_OWN, "None")],
)
def test_route_for_another_namespace_never_matches(namespace, strategy, lifted_by):
    (found,) = problems(route("pager", "namespace=shop", "severity=page"), namespace=namespace, strategy=strategy)
    assert (found.result, found.reason, found.field) == ("failed", "RouteNeverMatches", "spec.route.matchers")
    assert (
        f'requires {{namespace="shop"}}, and Alertmanager monitoring/main adds namespace="{namespace}"' in found.message
    )
    assert found.remedy.startswith("Move the AlertmanagerConfig to namespace shop, or ")
    assert found.remedy.endswith(f"alertmanagerConfigMatcherStrategy.type to {lifted_by}.")


@pytest.mark.parametrize(
    "options", [{"namespace": "billing", "strategy": "None"}, {"strategy": EXCEPT_OWN}, {"is_base": True}]
)
def test_unrestricted_route_gets_no_remark(options):
    top = route("pager", routes=[route("pager", "namespace=shop")])
    assert {check.result for check in checks(top, **{"namespace": "monitoring", **options})} == {"ok"}


def test_restriction_is_only_a_note():
    (note,) = [check for check in checks(route("pager", "namespace=~shop|billing")) if check.result != "ok"]
    assert (note.result, note.reason) == ("note", "RestrictedToNamespace")


def test_child_route_is_named_by_its_field():
    children = [route("pager", "a=1", routes=[route("pager", "b=1"), route("pager", "a=2")]), route("pager", "a=1")]
    never, shadowed = problems(route("pager", routes=children))
    assert (never.result, never.field) == ("warning", "spec.route.routes[0].routes[1].matchers")
    assert never.message.endswith('no value satisfies {a="1", a="2"}')
    assert (shadowed.reason, shadowed.field) == ("RouteShadowed", "spec.route.routes[1]")
    assert shadowed.remedy == "Move it before spec.route.routes[0], or set continue: true on spec.route.routes[0]."


def test_unused_receiver_matters_only_if_it_has_an_integration():
    (found,) = problems(route("pager"), webhook("pager"), {"name": "null"}, webhook("mail"))
    assert (found.reason, found.field) == ("ReceiverUnused", "spec.receivers[2]")


def test_receiver_without_an_integration_may_be_intended():
    assert problems(route("null"), {"name": "null"}) == []
    (found,) = problems(route("chat"), {"name": "chat", "slack_configs": [{"channel": "#a"}]})
    assert found.reason == "ReceiverEmpty"
    assert "spec.receivers[0].slack_configs" in found.message


@pytest.mark.parametrize(
    ("spec", "result"),
    [
        ({"receivers": [webhook("pager")]}, "failed"),
        ({"receivers": [webhook("pager")], "inhibitRules": [{"equal": ["a"]}]}, "warning"),
        ({"inhibitRules": [{"equal": ["a"]}]}, "ok"),
    ],
)
def test_without_a_route(spec, result):
    assert [check.result for check in diagnose_spec(member(spec))] == [result]
