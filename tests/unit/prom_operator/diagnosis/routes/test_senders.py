from types import SimpleNamespace

import msgspec
import pytest

from prom_operator.api.alertmanager import AlertmanagerSpec
from prom_operator.api.thanos_ruler import ThanosRulerSpec
from prom_operator.api.v1 import PrometheusSpec
from prom_operator.config.errors import ResourceRef
from prom_operator.diagnosis.routes.senders import Destination, ServicePort, ServiceSpec, diagnose_senders

PORTS = (ServicePort(9093, "http-web", 9093), ServicePort(443, "proxy", 8443))
SERVICES = {"main": ServiceSpec({"alertmanager": "main"}, PORTS), "other": ServiceSpec({"alertmanager": "b"}, PORTS)}
TLS = {"web": {"tlsConfig": {"certFile": "/c", "keyFile": "/k"}}}


def prometheus(namespace="monitoring", **endpoint):
    spec = {"alerting": {"alertmanagers": [{"name": "main", "port": "http-web", **endpoint}]}}
    return SimpleNamespace(ref=ResourceRef("Prometheus", namespace, "p"), spec=msgspec.convert(spec, PrometheusSpec))


def checks(*servers, received=0, all_listed=True, **spec):
    ref = ResourceRef("Alertmanager", "monitoring", "main")
    target = Destination(ref, msgspec.convert(spec, AlertmanagerSpec), {"alertmanager": "main"}, SERVICES, received)
    return list(diagnose_senders(target, servers, all_listed=all_listed))


@pytest.mark.parametrize(
    ("endpoint", "spec"),
    [
        ({"pathPrefix": "/"}, {"routePrefix": "/"}),
        ({"port": 9093, "pathPrefix": "/a/"}, {"routePrefix": "a"}),
        ({"name": "ma.*"}, {}),
        ({"scheme": "HTTPS"}, TLS),
        ({"port": "proxy"}, {"routePrefix": "/a"}),
    ],
)
def test_endpoint_that_can_work(endpoint, spec):
    assert [check.result for check in checks(prometheus(**endpoint), received=1, **spec)] == ["ok"]


@pytest.mark.parametrize(
    ("endpoint", "spec", "edit"),
    [({"port": "web"}, {}, "set port to http-web"), ({"pathPrefix": "/a"}, {}, "to /."), ({}, TLS, "scheme to https")],
)
def test_mistake_fails_unless_alerts_arrive(endpoint, spec, edit):
    (found,) = checks(prometheus(**endpoint), **spec)
    assert (found.result, edit in found.remedy) == ("failed", True)
    assert [check.result for check in checks(prometheus(**endpoint), received=1, **spec)] == ["warning"]


@pytest.mark.parametrize("server", [prometheus(name="other"), prometheus("elsewhere")])
def test_no_sender_is_claimed_only_with_all_evidence(server):
    ruler = SimpleNamespace(spec=ThanosRulerSpec(alertmanagers_url=("http://main:9093",)))
    assert [check.result for check in checks(server)] == ["failed"]
    for found in (checks(server, ruler), checks(server, received=None), checks(server, all_listed=False)):
        assert [check.result for check in found] == ["not checked"]
