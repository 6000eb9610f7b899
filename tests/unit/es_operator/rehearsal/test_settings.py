"""No form of a setting connects a copy to another cluster."""

import pytest

from common.sdk import Refused
from tests.support.es.observations import node_set, spec_of
from tests.support.es.rehearsal import copy_of


def with_node(**container):
    return spec_of(node_set(podTemplate={"spec": {"containers": [{"name": "elasticsearch", **container}]}}))


@pytest.mark.parametrize(
    "remote",
    [
        {"cluster.remote.a.seeds": ["x"]},
        {"cluster": {"remote": {"a": {"seeds": ["x"]}}}},
        {"cluster.remote": {"a.seeds": ["x"]}},
    ],
)
def test_remote_cluster_is_removed_and_other_settings_stay(remote):
    other = {"discovery": {"zen.fd.ping_timeout": "5s"}}
    copy, unchecked = copy_of(spec_of(node_set(config=remote), config=remote | other))
    assert (copy["config"], copy["nodeSets"][0]["config"]) == (other, {})
    assert "spec.config lacks cluster.remote.a.seeds" in unchecked


def test_monitoring_exporter_is_disabled():
    copy, _ = copy_of(spec_of(config={"xpack.monitoring.exporters.a": {"type": "http", "enabled": True}}))
    assert copy["config"] == {
        "xpack.monitoring.exporters.a": {"type": "http"},
        "xpack.monitoring.exporters.a.enabled": False,
    }


def test_only_variables_that_are_known_to_be_harmless_stay():
    names = ("cluster.name", "ES_SETTING_DISCOVERY_SEED__HOSTS", "cluster.remote.a.seeds", "TZ")
    keys = {"secretRef": {"name": "keys"}}
    others = [{"configMapRef": {"name": "seeds"}}, {"secretRef": {"name": "new"}}, keys | {"prefix": "cluster.remote."}]
    variables = {("secretRef", "keys"): ("TOKEN",), ("configMapRef", "seeds"): ("discovery.seed_hosts",)}
    spec = with_node(env=[{"name": name, "value": "x"} for name in names], envFrom=[keys, *others])
    (node,) = copy_of(spec, variables=variables)[0]["nodeSets"][0]["podTemplate"]["spec"]["containers"]
    assert (node["env"], node["envFrom"]) == ([{"name": "TZ", "value": "x"}], [keys])


@pytest.mark.parametrize(
    "container",
    [
        {"args": ["-Ecluster.remote.a.seeds=x"]},
        {"command": ["sh", "-c", "cd\nES_SETTING_CLUSTER_NAME=x exec elasticsearch"]},
        {"env": [{"name": "ES_PATH_CONF", "value": "/own"}]},
        {"volumeMounts": [{"name": "own", "mountPath": "/usr/share/elasticsearch/config/elasticsearch.yml"}]},
    ],
)
def test_settings_that_cannot_be_removed_are_refused(container):
    with pytest.raises(Refused, match="Move the settings"):
        copy_of(with_node(**container))
