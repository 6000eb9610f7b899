"""For varied edits of a Prometheus and an Alertmanager, `triad plan` predicts what the operator then does."""

import pytest

from tests.support.cli.predictions import Predictions

PVC = "PersistentVolumeClaim"
DELETE = {"whenScaled": "Delete", "whenDeleted": "Delete"}


def manifest(kind, spec):
    return {"apiVersion": "monitoring.coreos.com/v1", "kind": kind, "metadata": {"name": "x"}, "spec": dict(spec)}


def storage(size):
    return {"volumeClaimTemplate": {"spec": {"resources": {"requests": {"storage": size}}}}}


def waves(entry):
    return [(restart["wave"], restart["pod"].partition("-")[2]) for restart in entry["restarts"]]


def losses(entry):
    return [(loss["kind"], loss["name"], loss["replicated"]) for loss in entry["dataLoss"]]


@pytest.fixture
def predictions(triad, cluster, kubectl, namespace):
    return Predictions(triad, cluster, kubectl, namespace)


def test_prometheus(predictions):
    spec = {
        "replicas": 2,
        "minReadySeconds": 0,
        "ruleSelector": {},
        "podMonitorSelector": {},
        "storage": storage("1Gi"),
    }

    def edit(*others, **changes):
        spec.update(changes)
        kept = {name: value for name, value in spec.items() if value is not None}
        return predictions.check(*others, manifest("Prometheus", kept), ordered_removal=False)

    assert edit()["added"] == ["prometheus-x-0", "prometheus-x-1"]

    rule = manifest("PrometheusRule", {"groups": [{"name": "g", "rules": [{"record": "one", "expr": "vector(1)"}]}]})
    reloaded = edit(rule, scrapeInterval="20s", shards=2)
    assert (waves(reloaded), len(reloaded["added"])) == ([], 2)
    assert "The configuration is reloaded without a restart." in reloaded["notes"]

    rolled = edit(logLevel="debug", persistentVolumeClaimRetentionPolicy=DELETE)
    assert waves(rolled) == [(1, "x-1"), (2, "x-0"), (3, "x-shard-1-1"), (4, "x-shard-1-0")]

    fewer_shards = edit(shards=None)
    assert losses(fewer_shards) == [(PVC, f"prometheus-x-db-prometheus-x-shard-1-{n}", False) for n in (0, 1)]

    expanded = edit(storage=storage("2Gi"))
    assert (waves(expanded), losses(expanded)) == ([], [])

    smaller = edit(replicas=1, logLevel=None)
    assert (waves(smaller), losses(smaller)) == ([(1, "x-0")], [(PVC, "prometheus-x-db-prometheus-x-1", False)])


def test_alertmanager(predictions):
    spec = {"replicas": 2, "configSecret": "config", "storage": {"emptyDir": {}}, "minReadySeconds": 0}
    predictions.apply(manifest("Alertmanager", spec))

    spec |= {"logLevel": "debug", "updateStrategy": {"type": "OnDelete"}}
    assert waves(predictions.check(manifest("Alertmanager", spec))) == []

    del spec["updateStrategy"]
    rolled = predictions.check(manifest("Alertmanager", spec))
    assert waves(rolled) == [(1, "x-1"), (2, "x-0")]
    assert losses(rolled) == [("Pod", f"alertmanager-x-{n}", True) for n in (1, 0)]

    persistent = predictions.check(manifest("Alertmanager", {**spec, "storage": storage("1Gi")}))
    assert waves(persistent) == [(1, "x-1"), (1, "x-0")]
    assert losses(persistent) == [("Pod", f"alertmanager-x-{n}", False) for n in (1, 0)]
