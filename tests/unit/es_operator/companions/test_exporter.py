"""elasticsearch_exporter next to a cluster."""

from es_operator.auth.objects import desired_realm
from es_operator.operator import OPERATOR
from tests.support.es.observations import new, spec_of
from tests.support.planning import applied, resource


def pod(exporter, **spec):
    objects = applied(OPERATOR, resource("ElasticsearchCluster", "shop", spec_of(exporter=exporter, **spec)))
    return objects["Deployment/shop-es-exporter"]["spec"]["template"]["spec"]


def test_it_verifies_the_cluster_and_never_gets_the_private_key():
    spec = pod({})
    assert spec["containers"][0]["args"] == [
        "--es.uri=https://shop-es:9200",
        "--es.all",
        "--es.ca=/etc/exporter/tls/ca.crt",
    ]
    assert spec["volumes"][0]["secret"]["items"] == [{"key": "ca.crt", "path": "ca.crt"}]


def test_a_flag_of_the_user_replaces_the_operators():
    (container,) = pod({"args": ["--no-es.all", "--es.indices"]}, tls={"mode": "Off"})["containers"]
    assert container["args"] == ["--es.uri=http://shop-es:9200", "--no-es.all", "--es.indices"]
    assert "env" not in container


def test_its_user_can_only_monitor_and_exists_only_with_it():
    realm = desired_realm(new(spec_of(exporter={})).layout, None)
    assert realm.users["triad-exporter"].roles == ("triad-exporter",)
    role = realm.roles["triad-exporter"]
    assert (role["cluster"], [index["privileges"] for index in role["indices"]]) == (["monitor"], [["monitor"]])
    assert "triad-exporter" not in str(desired_realm(new().layout, None))
