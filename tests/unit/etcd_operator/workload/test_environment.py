"""Variables that users set, where they meet the operator's own."""

import pytest

from etcd_operator.operator import OPERATOR
from tests.support.planning import applied, plan, resource

METRICS = "ETCD_LISTEN_METRICS_URLS"


def legacy(*variables):
    spec = {"size": 3, "version": "3.5.21", "pod": {"etcdEnv": list(variables)}}
    return resource("EtcdCluster", "db", spec, "etcd.database.coreos.com/v1beta2")


def container(*variables):
    return applied(OPERATOR, legacy(*variables))["StatefulSet/db"]["spec"]["template"]["spec"]["containers"][0]


@pytest.mark.parametrize(
    ("given", "others"),
    [("http://0.0.0.0:2381", ""), ("http://127.0.0.1:2381", ""), ("http://[::]:9379", ",http://[::]:9379")],
)
def test_metrics_listeners_include_that_of_the_probes(given, others):
    """etcd exits if a setting is both a flag and a variable."""
    etcd = container({"name": METRICS, "value": given})
    assert [v["value"] for v in etcd["env"] if v["name"] == METRICS] == [f"http://0.0.0.0:2381{others}"]
    assert "--listen-metrics-urls" not in str(etcd) and "--listen-metrics-urls" in str(container())


def test_pod_name_may_be_repeated():
    etcd = container({"name": "POD_NAME", "valueFrom": {"fieldRef": {"fieldPath": "metadata.name"}}})
    assert [v["name"] for v in etcd["env"]].count("POD_NAME") == 1


@pytest.mark.parametrize(
    "variable",
    [
        {"name": METRICS, "value": "http://0.0.0.0:2379"},
        {"name": METRICS, "value": "https://0.0.0.0:2381"},
        {"name": METRICS, "valueFrom": {"configMapKeyRef": {"name": "a", "key": "b"}}},
        {"name": "POD_NAME", "value": "a"},
    ],
)
def test_conflict_is_rejected(variable):
    (reason,) = plan(OPERATOR, legacy(variable))["reasons"]
    assert reason.startswith(f"ReservedVariable: Environment variable {variable['name']}")
