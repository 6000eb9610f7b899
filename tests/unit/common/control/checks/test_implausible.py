"""A value that no pod can work with is rejected, but never stops the management of a running cluster."""

import pytest

from common.control.checks import implausible
from common.control.reporting.status import build_status
from common.control.spec import accepted_spec
from es_operator.operator import OPERATOR as ELASTICSEARCH
from etcd_operator.operator import OPERATOR as ETCD
from tests.support.planning import plan, resource
from tests.support.prom.observations import Cluster, find_applied, prometheus

MILLIBYTES = {"limits": {"memory": "512m"}}


def etcd(**spec):
    return ETCD, resource("EtcdCluster", "db", {"version": "3.6.16", **spec})


def search(**node_set):
    spec = {"version": "8.19.0", "nodeSets": [{"name": "all", "count": 3, **node_set}]}
    return ELASTICSEARCH, resource("ElasticsearchCluster", "db", spec)


@pytest.mark.parametrize(
    ("case", "field", "meant"),
    [
        (etcd(resources=MILLIBYTES), "spec.resources.limits.memory", "512Mi"),
        (etcd(resources={"requests": {"cpu": 500}}), "spec.resources.requests.cpu", "500m"),
        (etcd(storage={"size": 10}), "spec.storage.size", "10Gi"),
        (etcd(storage={"size": "10"}), "spec.storage.size", "10Gi"),
        (etcd(repository="example.com:5000/etcd:v3.6.16"), "spec.repository", "example.com:5000/etcd"),
        (search(resources=MILLIBYTES), "spec.nodeSets[0].resources.limits.memory", "512Mi"),
        (search(storage={"size": 100}), "spec.nodeSets[0].storage.size", "100Gi"),
    ],
)
def test_new_cluster_is_rejected_with_a_suggestion(case, field, meant):
    planned = plan(*case)
    (reason,) = planned["reasons"]
    assert planned["steps"] == []
    assert reason.startswith(f"InvalidSpec: {field}: ") and reason.endswith(f"Did you mean {meant}?")


@pytest.mark.parametrize(
    "case", [etcd(storage={"size": 10 << 30}), etcd(repository="example.com:5000/etcd"), search(resources={})]
)
def test_plausible_values_pass(case):
    assert plan(*case)["steps"]


def test_request_above_its_limit_is_rejected_at_the_request():
    (reason,) = plan(*search(resources={"requests": {"cpu": 2}, "limits": {"cpu": "1500m"}}))["reasons"]
    assert reason.startswith("InvalidSpec: spec.nodeSets[0].resources.requests.cpu: 2 is more than the limit of 1500m.")


@pytest.mark.parametrize("limits", [{"memory": "1024Mi"}, {"cpu": "1"}, {}])
def test_request_within_its_limit_passes(limits):
    assert plan(*etcd(resources={"requests": {"memory": "1Gi"}, "limits": limits}))["steps"]


def test_limit_with_a_wrong_unit_is_not_blamed_on_the_request():
    (reason,) = plan(*etcd(resources={"requests": {"memory": "256Mi"}, **MILLIBYTES}))["reasons"]
    assert "requests" not in reason


def verdict(planned):
    return {c.type: c.reason for c in planned.conditions if c.type in ("Accepted", "ValuesPlausible")}


def reconcile(cluster, manifest):
    """Apply the plan, and return the manifest with the status that the controller would store."""
    cluster.put(manifest)
    planned = cluster.settle()
    (key,) = cluster.world.keys_to_enqueue(cluster.operator.kinds[0].key, "default", "p")
    stored = cluster.world.resource(key)
    status = build_status(cluster.operator, stored, planned, cluster.time)
    spec = accepted_spec.spec_to_store(stored)
    metadata = manifest["metadata"] | {"annotations": {accepted_spec.ACCEPTED_SPEC_ANNOTATION: spec}}
    return manifest | {"metadata": metadata, "status": accepted_spec.status_with_spec(stored, status, spec, 0)}


def edited(manifest, **spec):
    newer = prometheus(**spec)
    return manifest | newer | {"metadata": manifest["metadata"] | newer["metadata"] | {"generation": 2}}


@pytest.mark.parametrize("has_status", [True, False])
def test_cluster_that_runs_with_the_value_is_still_managed(monkeypatch, has_status):
    cluster = Cluster()
    manifest = prometheus(resources=MILLIBYTES)
    with monkeypatch.context() as earlier_release:
        earlier_release.setattr(implausible, "mistakes", lambda spec: ())
        stored = reconcile(cluster, manifest)
    cluster.put(edited(stored if has_status else manifest, resources=MILLIBYTES, replicas=2))
    planned = cluster.plan()
    assert not planned.rejects_spec and verdict(planned)["ValuesPlausible"] == "ImplausibleValue"
    assert find_applied(planned, "StatefulSet", "prometheus-p")["spec"]["replicas"] == 2


def test_edit_that_introduces_the_value_leaves_the_last_accepted_spec_in_effect():
    cluster = Cluster()
    cluster.put(edited(reconcile(cluster, prometheus()), resources=MILLIBYTES))
    planned = cluster.plan()
    assert verdict(planned) == {"Accepted": "InvalidSpec"} and "512m" not in str(planned.steps)
    assert planned.reasons[0].message.endswith("512Mi? The cluster is still reconciled with the last accepted spec.")
