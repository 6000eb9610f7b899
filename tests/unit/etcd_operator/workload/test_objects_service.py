"""The type and annotations of the client Service."""

from etcd_operator.operator import OPERATOR
from tests.support.planning import applied, plan, resource


def cluster(**service):
    return resource("EtcdCluster", "db", {"version": "3.6.16", "service": service})


def test_only_the_client_service_is_exposed():
    objects = applied(OPERATOR, cluster(type="LoadBalancer", nodePort=30379, annotations={"a": "b\nc: d"}))
    client = objects["Service/db-client"]
    members = objects["Service/db"]
    assert (client["spec"]["type"], client["spec"]["ports"][0]["nodePort"]) == ("LoadBalancer", 30379)
    assert client["metadata"]["annotations"]["a"] == "b\nc: d"
    assert members == applied(OPERATOR, cluster())["Service/db"]


def test_a_type_that_was_patched_in_before_the_field_existed_is_not_reverted():
    assert "type" not in applied(OPERATOR, cluster())["Service/db-client"]["spec"]


def test_a_node_port_needs_a_type_that_has_one():
    assert "spec.service: nodePort requires type NodePort" in str(plan(OPERATOR, cluster(nodePort=30379))["reasons"])
