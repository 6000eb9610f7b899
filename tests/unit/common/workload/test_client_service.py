"""The settings of the client Service, in each application that has one."""

import pytest

from common.kube.resource import SERVICE
from common.resources.decode import decode_spec
from common.testing.conformance.scenario import open_scenario
from es_operator.api.v1 import KIND as ELASTICSEARCH
from es_operator.operator import OPERATOR as ES_OPERATOR
from etcd_operator.api.v1 import KIND as ETCD
from etcd_operator.operator import OPERATOR as ETCD_OPERATOR
from tests.conformance.replicated.adapter import Cache
from tests.support.planning import applied, resource

FIELDS = {
    "type": "LoadBalancer",
    "loadBalancerClass": "example.com/internal",
    "loadBalancerSourceRanges": ["192.0.2.0/24", "2001:db8::/32"],
    "externalTrafficPolicy": "Local",
    "ipFamilyPolicy": "RequireDualStack",
    "ipFamilies": ["IPv6", "IPv4"],
}
SETTINGS = {**FIELDS, "nodePort": 30001, "labels": {"pool": "a"}, "annotations": {"example.com/a": "b"}}
SEARCH = {"version": "8.19.0", "nodeSets": [{"name": "all"}]}


def assert_configured(service):
    assert service["spec"].items() >= FIELDS.items()
    assert service["spec"]["ports"][0]["nodePort"] == 30001
    assert service["metadata"]["labels"]["pool"] == "a"
    assert service["metadata"]["annotations"]["example.com/a"] == "b"


@pytest.mark.parametrize(
    ("operator", "kind", "spec", "name"),
    [
        (ETCD_OPERATOR, "EtcdCluster", {"version": "3.6.16"}, "Service/db-client"),
        (ES_OPERATOR, "ElasticsearchCluster", SEARCH, "Service/db-es"),
    ],
)
def test_only_the_client_service_changes(operator, kind, spec, name):
    before = applied(operator, resource(kind, "db", spec))
    after = applied(operator, resource(kind, "db", spec | {"service": SETTINGS}))
    assert_configured(after[name])
    assert [one for one in after if after[one] != before[one] and not one.startswith("ConfigMap")] == [name]


def test_a_replicated_application_has_the_settings():
    with open_scenario(Cache) as scenario:
        scenario.user.edit({"spec": {"service": SETTINGS}})
        scenario.user.submit()
        scenario.wait(10)
        assert_configured(scenario.kubernetes.api.require(SERVICE, scenario.user.name))


def test_kibana_listens_on_ipv6_if_its_service_offers_it():
    built = applied(ES_OPERATOR, resource("ElasticsearchCluster", "db", SEARCH | {"kibana": {"service": SETTINGS}}))
    assert_configured(built["Service/db-es-kibana"])
    (container,) = built["Deployment/db-es-kibana"]["spec"]["template"]["spec"]["containers"]
    assert {"name": "SERVER_HOST", "value": "::"} in container["env"]


@pytest.mark.parametrize(
    ("service", "message"),
    [
        ({"loadBalancerClass": "a"}, "loadBalancerClass requires type LoadBalancer"),
        ({"loadBalancerSourceRanges": ["10.0.0.0/8"]}, "loadBalancerSourceRanges requires type LoadBalancer"),
        ({"externalTrafficPolicy": "Local"}, "externalTrafficPolicy requires type"),
        ({"type": "LoadBalancer", "loadBalancerSourceRanges": ["10.0.0.1"]}, "loadBalancerSourceRanges[0]"),
        ({"ipFamilies": ["IPv4", "IPv4"]}, "twice"),
        ({"ipFamilies": ["IPv4", "IPv6"]}, "set ipFamilyPolicy"),
        ({"ipFamilies": ["IPv4"], "ipFamilyPolicy": "PreferDualStack"}, "list both ipFamilies"),
        ({"labels": {"triad.dev/kind": "a"}}, "is reserved"),
    ],
)
def test_contradictory_settings_are_rejected(service, message):
    for kind, spec in ((ETCD, {"version": "3.6.16"}), (ELASTICSEARCH, SEARCH)):
        _, problem = decode_spec(kind, spec | {"service": service})
        assert problem.message.startswith("spec.service")
        assert message in problem.message
