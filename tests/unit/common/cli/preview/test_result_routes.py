"""`triad plan --offline` warns of the routes that the manifests prove useless."""

import json

import pytest
import yaml

from tests.support.prom.routes import STACK_CONFIG, route, webhook

SHADOWED = route("pager", routes=[route("pager", "team=a"), route("pager", "team=a", "severity=page")])


def manifest(version, kind, name, **fields):
    return {"apiVersion": version, "kind": kind, "metadata": {"name": name, "namespace": "monitoring"}, **fields}


def server(**spec):
    return [
        manifest("monitoring.coreos.com/v1", "Alertmanager", "main", spec={"alertmanagerConfigSelector": {}, **spec}),
        manifest("v1", "Secret", "alertmanager-main", stringData={"alertmanager.yaml": STACK_CONFIG}),
    ]


@pytest.fixture
def warnings(plan):
    def run(top, *others):
        spec = {"route": top, "receivers": [webhook("pager")]}
        config = manifest("monitoring.coreos.com/v1alpha1", "AlertmanagerConfig", "team", spec=spec)
        code, output = plan(yaml.safe_dump_all([config, *others]), "--offline", "-o", "json")[:2]
        assert code == 0
        return [
            (item["reason"], item["field"]) for entry in json.loads(output)["resources"] for item in entry["findings"]
        ]

    return run


def test_route_for_another_namespace(warnings):
    top = route("pager", "namespace=shop")
    assert warnings(top, *server()) == [("RouteNeverMatches", "spec.route.matchers")]
    assert warnings(top, *server(alertmanagerConfigMatcherStrategy={"type": "None"})) == []
    assert warnings(top) == []


def test_default_configuration_of_the_stack_has_no_finding(warnings):
    assert warnings(route("pager", "severity=page"), *server()) == []


@pytest.mark.parametrize("others", [[], server(), server(alertmanagerConfiguration={"name": "team"})])
def test_shadowed_route_needs_no_server(warnings, others):
    assert warnings(SHADOWED, *others) == [("RouteShadowed", "spec.route.routes[1]")]


def test_variables_prove_nothing(warnings):
    children = [route("pager", 'team="${A}"'), route("pager", 'team="${B}"'), route("pager", 'namespace="${C}"')]
    assert warnings(route("pager", routes=children), *server()) == []
