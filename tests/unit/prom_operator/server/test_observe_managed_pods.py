"""The metric that limits the shipped alerts to triad's own servers."""

import re
from pathlib import Path

import yaml

from common.control.key import Key
from common.control.metrics import REGISTRY
from es_operator.operator import OPERATOR as ES
from etcd_operator.operator import OPERATOR as ETCD
from prom_operator.server.names import SERVER
from tests.support.prom.observations import Cluster, prometheus


def pod(server):
    metadata = {"name": f"prometheus-{server}-0", "namespace": "default", "uid": server, "resourceVersion": "1"}
    return {"apiVersion": "v1", "kind": "Pod", "metadata": {**metadata, "labels": SERVER.pod_selector(server, 0)}}


def is_exported(server):
    labels = {"pod_namespace": "default", "pod_name": f"prometheus-{server}-0"}
    return REGISTRY.get_sample_value("triad_managed_pod", labels) == 1


def test_adopted_pod_is_exported_for_as_long_as_its_server_is_reconciled():
    cluster = Cluster(prometheus("ours"), pod("ours"), prometheus("theirs"), pod("theirs"))
    cluster.plan("ours")
    assert (is_exported("ours"), is_exported("theirs")) == (True, False)
    cluster.operator.instrumentation.planned(Key(SERVER.kind.key, "default", "ours"), None)
    assert not is_exported("ours")


def test_operator_alerts_select_the_names_that_the_operators_export():
    rules = yaml.safe_load((Path(__file__).parents[4] / "deploy/monitoring/operators.yaml").read_text())
    prefixes = "|".join(operator.name.removesuffix("-operator") for operator in (ETCD, ES, Cluster().operator))
    expressions = [rule["expr"] for rule in rules["spec"]["groups"][0]["rules"]]
    shared = [found for found in expressions if "controller_runtime" in found or not re.search("triad[_:]", found)]
    assert shared
    assert all(f'=~"({prefixes})-operator"' in expression for expression in shared)
